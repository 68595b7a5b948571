package trace

import (
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// oldRequests lets a server read the requests in the logs of releases up to 0.5.0, which have no actions.
type oldRequests struct {
	// server is nil before the first such request.
	server *refserver.Server
}

// lineWithAllAPIs understands the requests of clients of all versions.
const lineWithAllAPIs behaviour.Line = "3.0"

// decode returns the part of a trace in an event of the log.
func (o *oldRequests) decode(logged reports.Event) any {
	part := decode(logged)
	if e, isEvent := part.(*Event); isEvent && e.IsRequest() && e.Actions == nil {
		e.Actions = actionsOf(o.parser().Actions(e.original(), e.originalResponse()))
	}
	return part
}

func (o *oldRequests) parser() *refserver.Server {
	if o.server != nil {
		return o.server
	}

	server, err := refserver.New(refserver.WithLine(lineWithAllAPIs), refserver.WithMemoryNetwork(new(memnet.Network)))
	if err == nil {
		err = server.Start(context.Background())
	}
	if err != nil {
		panic(fmt.Errorf("start a server to read the requests of an earlier release: %w", err))
	}

	o.server = server
	return server
}

func (o *oldRequests) close() {
	if o.server != nil {
		o.server.Close()
	}
}

// originalResponse returns the response to a request as the server has recorded it, nil if there is none.
func (e *Event) originalResponse() *refserver.Event {
	if !e.Answered {
		return nil
	}

	message := refserver.Message{Operation: e.Operation, Body: e.Body}
	if e.Protocol == refserver.GRPC {
		message.Operation = e.ResponseType
	}
	return &refserver.Event{Protocol: e.Protocol, Message: message, Status: e.Status, Code: e.ErrorCode}
}
