package main

import (
	"fmt"
	"net/netip"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// settleTime lets a server that cannot be inspected take a request, or show a write.
const settleTime = 2 * time.Second

// outsiders play the others on a server that is not ours. As in the table of clients, they are clients of the same SDK, and use plain
// requests over gRPC if the server refuses that SDK.
type outsiders struct {
	application *application
	server      netip.AddrPort
	task        *task

	// connections has the providers that are no clients of the SDK by their port, and the observer at 0.
	connections map[int]*session.Conn
	publisher   *session.Conn
}

func doOnServer(a *application, server netip.AddrPort, t *task) error {
	o := &outsiders{application: a, server: server, task: t, connections: map[int]*session.Conn{}}
	defer o.close()
	a.others = o

	if _, err := a.call(a.creation(t.kind, server.String())); err != nil {
		return err
	}
	return t.run(a)
}

func (o *outsiders) close() {
	for _, c := range o.connections {
		c.Close()
	}
	if o.publisher != nil {
		o.publisher.Close()
	}
}

func (o *outsiders) connect(module string) (*session.Conn, error) {
	options := wire.GRPCOptions{Address: session.Address(o.server.String(), "")}
	return session.Open(o.application.ctx, options, session.Setup("nacos-tck", module), callTime)
}

// send uses the naming connection with the key, and opens it if necessary.
func (o *outsiders) send(key int, r api.Request) (api.Answer, error) {
	if o.connections[key] == nil {
		c, err := o.connect(wire.ModuleNaming)
		if err != nil {
			return api.Answer{}, err
		}
		o.connections[key] = c
	}
	return api.GRPCAnswer(o.connections[key].Request(o.application.ctx, r.Payload)), nil
}

func acknowledged(a api.Answer, err error) error {
	if err == nil && !a.Acknowledged() {
		return fmt.Errorf("expected that the server takes the data of the task, found %q %s", a.Body, a.Err)
	}
	return err
}

// asSDK sends a command to a new client with the name.
func (o *outsiders) asSDK(name string, c adapter.Command) error {
	a := o.application
	create := a.creation(o.task.kind, o.server.String())
	create.Client = name
	if _, err := a.call(create); err != nil {
		return err
	}

	c.Client = name
	_, err := a.call(c)
	return err
}

func (o *outsiders) instance(port int) api.Instance {
	service := api.Service{Namespace: "public", Group: api.DefaultGroup, Name: o.application.name}
	return api.Instance{Service: service, IP: loopback, Port: port}.With("metadata", `{"a":"b c"}`)
}

func (o *outsiders) providerAt(port int) string { return fmt.Sprint(o.application.name, "-", port) }

// register waits first, because the lastRefTime of some servers counts seconds.
func (o *outsiders) register(port int) error {
	time.Sleep(settleTime)

	// Not every SDK can end its connection without a deregistration.
	if o.task != losingClosed {
		err := o.asSDK(o.providerAt(port), adapter.Command{Op: adapter.OpRegister, Instance: new(instanceAt(port))})
		if err == nil {
			return nil
		}
	}
	return acknowledged(o.send(port, api.GRPC.Register(o.instance(port))))
}

func (o *outsiders) deregister(port int) error {
	time.Sleep(settleTime)

	if o.connections[port] != nil {
		return acknowledged(o.send(port, api.GRPC.Deregister(o.instance(port))))
	}
	_, err := o.application.call(adapter.Command{Op: adapter.OpDeregister, Client: o.providerAt(port), Instance: new(instanceAt(port))})
	return err
}

func (o *outsiders) disconnect(port int) error {
	time.Sleep(settleTime)

	o.connections[port].Close()
	delete(o.connections, port)
	return nil
}

func (o *outsiders) publish(content string) (err error) {
	defer time.Sleep(settleTime)

	if o.asSDK(o.application.name+"-"+content, adapter.Command{Op: adapter.OpPublish, Content: content}) == nil {
		return nil
	}

	if o.publisher == nil {
		o.publisher, err = o.connect(wire.ModuleConfig)
		if err != nil {
			return err
		}
	}

	r := api.GRPC.PublishConfig(api.Config{Group: api.DefaultGroup, DataID: o.application.name}, content)
	return acknowledged(api.GRPCAnswer(o.publisher.Request(o.application.ctx, r.Payload)), nil)
}

// provider asks over both transports, because a server may list instances only over one of them.
func (o *outsiders) provider() (id string, isListed bool) {
	i := o.instance(firstPort)
	overGRPC, _ := o.send(0, api.GRPC.ListInstances(i.Service)) // an empty answer lists nothing

	options := wire.HTTPOptions{Address: o.server.String(), ContextPath: "/nacos"}
	overHTTP := api.HTTPAnswer(options.Send(o.application.ctx, api.V1.ListInstances(i.Service).HTTPRequest, callTime))

	for _, a := range []api.Answer{overGRPC, overHTTP} {
		if host, isFound := a.Host(i.Address()); isFound && host.Healthy {
			return "", true
		}
	}
	return "", false
}

func (o *outsiders) subscribed() error { return nil } // register waits

func (o *outsiders) listened() error {
	time.Sleep(3 * settleTime) // some SDKs look for new listeners only every five seconds
	return nil
}
