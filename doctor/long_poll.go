package doctor

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Clients over HTTP wait for changes of configurations with long polls of 30 s. Servers hold one for at least 10 s.
const shortestPoll, pollOfClients = 10 * time.Second, 30 * time.Second

// longPoll is the outcome of a long poll that the server should hold.
type longPoll struct {
	response
	hold, lasted time.Duration
}

// startLongPoll returns nil if the client sends none, or if the user has not asked for the time that it takes.
func (x *examination) startLongPoll(ctx context.Context) <-chan longPoll {
	usesHTTP := x.api == api.V1 && (libraries.Major(x.ClientVersion) == 1 || libraries.Major(x.Version) == 1)
	switch {
	case x.hold == 0 && usesHTTP && len(x.served) == 0:
		x.skipped("whether a proxy ends long polls (--hold 30s)")
		return nil
	case x.hold == 0 && !usesHTTP, libraries.Major(x.ClientVersion) > 1:
		return nil
	}
	known := x.served
	if len(known) == 0 {
		known = []api.KnownConfig{{Config: api.Config{Namespace: x.Namespace, DataID: model.Probe}}}
	}
	hold := min(max(x.hold, shortestPoll), pollOfClients)
	request := api.LongPoll(hold, known...)
	// The server checks the permission for this parameter. Source: ServerHttpAgent of the Java clients 1.2.0 to 1.4.2.
	if namespace := known[0].Namespace; namespace != "" {
		request = request.With("tenant", namespace)
	}
	done := make(chan longPoll, 1)
	go func() {
		begin := time.Now()
		r := x.sendWithin(ctx, request, hold+hold/2) // the time limit of the Java client
		done <- longPoll{response: r, hold: hold, lasted: time.Since(begin)}
	}()
	return done
}

func (x *examination) finishLongPoll(started <-chan longPoll) {
	if started == nil {
		return
	}
	poll := <-started
	if poll.isForbidden() || poll.lacksModule() {
		x.skipped(fmt.Sprintf("long polls, which the server answers with %d", poll.Status))
		return
	}
	x.examined("long poll of " + poll.hold.String())
	level := Problem
	if x.api != api.V1 { // the client is not known to send any
		level = Note
	}
	evidence := fmt.Sprintf("After %v of %v, %s", poll.lasted.Round(100*time.Millisecond), poll.hold, poll.response)
	switch changed := poll.ChangedConfigs(); {
	case poll.isLimited():
		x.rateLimit(level, poll.response)
	case poll.Status != http.StatusOK:
		x.add(level, "long-poll", "Something ends the long polls with which clients over HTTP wait for changes.", evidence,
			"Raise the read time limit of the proxy or load balancer (in nginx proxy_read_timeout) above 45 s.")
	case len(changed) > 0:
		x.listenerLoop(changed)
	case poll.lasted < poll.hold/2:
		x.add(level, "long-poll", "Long polls are answered at once, so clients over HTTP ask without a pause.", evidence,
			"Let the proxy pass the header Long-Pulling-Timeout.")
	case poll.hold < pollOfClients:
		x.skipped("long polls of the full length (--hold 30s)")
	}
}
