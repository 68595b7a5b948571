package explore

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Server is one of the two servers of a run.
type Server struct {
	// Target has its API set.
	Target *fixtures.Target
	// Feature reports whether the server has a feature.
	Feature func(name string) fixtures.Support
	// IsDisposable is true if the server ends with the run.
	IsDisposable bool
	// Forbidden has the kinds of writes that would harm the server, each with the reason.
	Forbidden map[string]string
}

func (s Server) has(feature string) bool { return s.Feature(feature) == fixtures.Answered }

// side is a server during a run.
type side struct {
	Server
	// callers are the credentials for the values of sequence.Caller. They are nil without authentication.
	callers map[string]wire.Credentials
	// isRestricted is true if the server has forbidden the user of the run to create them.
	isRestricted bool
	// ctx ends with the run. It has the marker with which sessions notice that the server is slow to show writes.
	ctx context.Context
}

// harmOf returns why a step must not be sent to the server, "" if it may.
func (side *side) harmOf(step sequence.Step) string {
	c := sequence.Call{Step: step}
	request, _ := c.Request()
	if reason := side.Forbidden[string(harm.WriteOf(request))]; reason != "" {
		return reason
	}
	if reason := side.Forbidden[string(harm.ManyConfigs)]; reason != "" && step.Operation().ChangesConfig() {
		return reason
	}
	isDeregistration := request.Method == http.MethodDelete && request.Item == api.InstanceItem || step.Do == "deregister-persistent"
	switch {
	case side.Target.Cluster == nil || side.IsDisposable:
	case isDeregistration && step.IsPersistent():
		return "deregistering a persistent instance that does not exist can stop Raft on a cluster"
	case step.HasSignsInService():
		return "a node that forwards a request can decode its name twice, and the run could then not undo it"
	case step.Do == "delete-config-by-id":
		return "some clusters keep serving a configuration that was deleted by its id"
	}
	for _, undo := range c.Undo(side.Target.API) {
		// Servers remove empty services by themselves, and gRPC removes the configurations that it has published.
		isRemovedOtherwise := undo.Item == api.ServiceItem || undo.Item == api.ConfigItem && step.Version() == api.GRPC
		if !isRemovedOtherwise && !side.has(undo.Feature) {
			return "the run could not undo it without " + undo.Feature
		}
	}
	return ""
}

// ChecksLogins reports whether the run has a login for a server, and the server refuses clients without one.
func ChecksLogins(ctx context.Context, t *fixtures.Target) bool {
	if t.User == "" || t.HTTP == "" {
		return false
	}
	anonymous := *t
	anonymous.Credentials = nil
	read := t.API.GetConfig(api.Config{DataID: "tck-probe"})
	return api.HTTPAnswer(anonymous.HTTPOptions().Send(ctx, read.HTTPRequest, client.RequestTimeout)).IsForbidden()
}

// open prepares a server. The caller must call done, which removes what was prepared.
func (s Server) open(ctx context.Context, withCallers bool) (_ *side, done func()) {
	opened := &side{Server: s, ctx: ctx}
	stopWatching := func() {}
	if s.has(fixtures.HTTP) {
		opened.ctx, stopWatching = client.WatchVisibility(ctx, s.Target)
	}
	// The users belong to a session that lasts until done is called.
	isReady, isDone := make(chan struct{}), make(chan struct{})
	var owner sync.WaitGroup
	owner.Go(func() {
		unrecorded := engine.NewRecorder("", time.Now(), func(reports.Event) {})
		_ = client.Run(ctx, s.Target, unrecorded, api.AnyHTTP, func(session *client.Session) { // it has no prerequisites
			if withCallers {
				opened.createCallers(session)
			}
			close(isReady)
			<-isDone
		})
	})
	<-isReady
	return opened, func() {
		stopWatching()
		close(isDone)
		owner.Wait()
	}
}

// grants are the users that a run creates, with the namespace and the action that each is permitted.
var grants = []struct{ caller, namespace, action string }{
	{sequence.Writer, sequence.Namespace, "rw"},
	{sequence.Reader, sequence.Namespace, "r"},
	{sequence.Stranger, sequence.Namespace + "-stranger", "rw"},
}

// accountCacheTime is how long a change of accounts may take: Nacos reloads them every 15 s.
const accountCacheTime = 20 * time.Second

// createCallers adds no caller unless the user of the run may create accounts.
func (side *side) createCallers(s *client.Session) {
	password := rand.Text()
	for _, grant := range grants {
		name := []string{s.Name(grant.caller)}
		isCreated := side.createAccount(s, api.User, url.Values{"username": name}, password) &&
			side.createAccount(s, api.Role, url.Values{"username": name, "role": name}, "") &&
			side.createAccount(s, api.Permission, url.Values{"role": name, "resource": {grant.namespace + ":*:*"}, "action": {grant.action}}, "")
		if !isCreated {
			return
		}
	}
	// A server that gives a user too few rights must be found, so no read can tell when the rights hold.
	s.Sleep(accountCacheTime)
	side.callers = map[string]wire.Credentials{sequence.Nobody: nil, sequence.Forger: client.Token("forged")}
	for _, grant := range grants {
		side.callers[grant.caller] = client.Token(s.As(nil).Send("login", s.API.Login(s.Name(grant.caller), password)).Grant().AccessToken)
	}
}

// createAccount repeats what the server rejects because its cache does not have the user or the role yet.
func (side *side) createAccount(s *client.Session, kind api.AccountKind, id url.Values, password string) bool {
	if s.UndoAtEnd("delete a "+string(kind)+" of a test", s.API.DeleteAccount(kind, id)) != nil {
		return false
	}
	var a api.Answer
	s.WatchEvery(2*time.Second, accountCacheTime, func() bool {
		a = s.Send("create", s.API.CreateAccount(kind, id, password))
		return a.Acknowledged() || a.IsRefused() || a.LacksRoute()
	})
	side.isRestricted = a.IsRefused()
	return a.Acknowledged()
}
