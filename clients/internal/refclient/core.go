// Package refclient is a small, correct Nacos client that speaks the protocol of adapters. It exists to test the checks for clients:
// it passes all of them, and with one of its Defects it fails the check of that rule.
//
// It follows the Java client, over gRPC as that of Nacos 2 and 3, and over HTTP as that of Nacos 1. It uses package time and a
// network in memory, and never waits while it holds a mutex, so that it runs in a testing/synctest bubble.
package refclient

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

const (
	// name is what the client calls itself. Servers push over UDP only to clients with a name and version that they know.
	name = "Nacos-Java-Client:v1.4.8"
	// ownIP is the address at which the client receives pushes over UDP.
	ownIP = "127.0.0.1"
	// defaultContextPath begins the paths of HTTP requests, unless the settings have another context path.
	defaultContextPath = "/nacos"
	// requestTimeout limits each request but a long poll.
	requestTimeout = javaclient.RequestTimeout
	// busyPause is the pause of defects that repeat something as fast as they can. Without any pause, virtual time would stand still.
	busyPause = 40 * time.Millisecond
	// never is longer than any test.
	never = 1000 * time.Hour
)

// core is what a naming client and a configuration client have in common: settings, servers, the login, and background tasks.
type core struct {
	settings adapter.Command // the command that has created the client
	network  *memnet.Network
	defects  Defects
	habits   Habits
	servers  serverList
	login    login
	// crash ends the process, for a defect.
	crash func()
	// wasRefused is set, for a defect, when a server has answered with an error.
	wasRefused atomic.Bool

	// ctx ends when the client is closed, and with it all tasks.
	ctx    context.Context
	cancel context.CancelFunc
	tasks  *sync.WaitGroup

	mu sync.Mutex
	// httpServer is the server that has answered the last HTTP request.
	httpServer string
}

// start reads the list of servers and logs in. Tasks repeat both, so a failure does not stop the client. The client ends with the
// context of its process at the latest.
func (c *core) start(process context.Context) {
	c.ctx, c.cancel = context.WithCancel(process)
	if !c.defects.KeepsScheme {
		c.settings.Servers = withoutScheme(c.settings.Servers)
	}
	c.servers.replace(c.settings.Servers)
	if c.defects.KnowsOneServer && len(c.settings.Servers) > 1 {
		c.servers.replace(c.settings.Servers[:1])
	}
	switch {
	case c.settings.AddressServer == "":
	case c.defects.KeepsReadingAddressServer:
		c.followAddressServer(process)
	default:
		c.followAddressServer(c.ctx)
	}
	if c.settings.Username != "" && !c.habits.LogsInWithinCall {
		c.logInIfDue()
		c.every(loginInterval, c.logInIfDue)
	}
}

// every runs a task again and again until the client is closed, with a pause before each run.
func (c *core) every(interval time.Duration, task func()) {
	c.tasks.Go(func() {
		for poll.Sleep(c.ctx, interval) {
			task()
		}
	})
}

// signal wakes a task. Signals that arrive before the task looks count as one.
type signal chan struct{}

func newSignal() signal { return make(signal, 1) }

func (s signal) raise() {
	select {
	case s <- struct{}{}:
	default:
	}
}

func (s signal) clear() {
	select {
	case <-s:
	default:
	}
}

// wait returns when the signal is raised or the time is over. It reports false if ctx ends first.
func (s signal) wait(ctx context.Context, limit time.Duration) bool {
	select {
	case <-s:
	case <-time.After(limit):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// refusal is an error that a server has answered with.
type refusal struct {
	code int // the HTTP status, or the error code over gRPC
	text string
}

func (r *refusal) Error() string { return fmt.Sprintf("error %d: %s", r.code, r.text) }

// codeOf returns the code of a refusal, and 0 for other errors.
func codeOf(err error) int {
	if r, refused := errors.AsType[*refusal](err); refused {
		return r.code
	}
	return 0
}

// refused returns the error for an answer with a code, and asks for a new token if the server has not accepted the present one.
func (c *core) refused(code int, text string) error {
	c.wasRefused.Store(true)
	if code == http.StatusForbidden && !c.defects.KeepsRefusedToken {
		c.login.expire()
	}
	return &refusal{code, text}
}

// sendHTTP sends a request to one server after the other, until one gives an answer that is not its own failure. The error is nil for
// status 200.
func (c *core) sendHTTP(ctx context.Context, r api.Request, limit time.Duration) (api.Answer, error) {
	if token := c.token(r); token != "" {
		r = r.With("accessToken", token)
	}
	if c.defects.SendsPassword {
		r = r.With("username", c.settings.Username).With("password", c.settings.Password)
	}
	if c.habits.SendsForms && strings.HasPrefix(r.Path, "/v1/ns/") && (r.Method == http.MethodPost || r.Method == http.MethodPut) {
		r = r.InForm()
	}
	c.mu.Lock()
	servers := c.servers.from(c.httpServer)
	if c.defects.RotatesWithoutRetry && len(servers) > 0 {
		c.httpServer = c.servers.after(c.httpServer)
		servers = []string{c.httpServer}
	}
	c.mu.Unlock()

	answer := api.Answer{Err: "the list of servers is empty"}
	for _, server := range servers {
		answer = api.HTTPAnswer(c.sendTo(ctx, server, r.HTTPRequest, limit))
		if answer.Err == "" && (answer.Status < http.StatusInternalServerError || c.defects.StaysOnFailingServer) {
			c.mu.Lock()
			c.httpServer = server
			c.mu.Unlock()
			break
		}
	}
	switch {
	case answer.Err != "":
		return answer, errors.New(answer.Err)
	case answer.Status != http.StatusOK:
		return answer, c.refused(answer.Status, answer.Body)
	}
	return answer, nil
}

// sendTo sends an HTTP request to one server.
func (c *core) sendTo(ctx context.Context, server string, r wire.HTTPRequest, limit time.Duration) wire.HTTPExchange {
	header := map[string]string{"User-Agent": name, "Client-Version": name, "Nacos-Request-Id": c.newRequestID()}
	maps.Copy(header, r.Header)
	r.Header = header

	contextPath := defaultContextPath
	if c.settings.ContextPath != "" && !c.defects.IgnoresContextPath {
		contextPath = c.settings.ContextPath
	}
	return wire.HTTPOptions{Address: server, ContextPath: contextPath, Dial: c.network.Dial}.Send(ctx, r, limit)
}

// newRequestID returns a random UUID.
func (c *core) newRequestID() string {
	random := rand.Uint64N(1 << 48)
	if c.defects.RepeatsRequestID {
		random = 0
	}
	return fmt.Sprintf("00000000-0000-4000-8000-%012x", random)
}

// decode reads the body of a message into a payload. What a server leaves out or garbles stays empty.
func decode[T any](body string) T {
	var payload T
	_ = wire.Unmarshal([]byte(body), &payload)
	return payload
}

// text returns a property of a payload, "" for null.
func text(t *wire.Text) string {
	if t == nil {
		return ""
	}
	return string(*t)
}
