package served

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The requests in seed.ClientAPI.
const (
	forConfigs     = "configurations"
	forInstances   = "instances"
	forListeners   = "listeners"
	forSubscribers = "subscribers"
	forLogins      = "logins"

	forForgedTokens      = "refusals of invalid tokens"
	forOtherTokens       = "tokens of another node"
	forMissingConfigs    = "reads of missing configurations"
	forRepeatedConfigs   = "repeated reads of configurations"
	forRepeatedInstances = "repeated reads of instances"
	forCurrentListeners  = "waiting listeners"
	forDataKeys          = "data keys"
	forClusters          = "instances by cluster"
	forServices          = "lists of services"
)

// unusedName is that of a configuration and a service that do not exist.
const unusedName = "nacos-tck-unused"

// notificationTime is the shortest time for which servers hold a poll. It is also ample for a push.
const notificationTime = 10 * time.Second

// tryAPIs finds out which kinds of requests the node answers.
func (r *reader) tryAPIs(ctx context.Context, stored snapshot.Snapshot, nodeVersion string) {
	r.hasV3 = release.Compare(nodeVersion, "3.0.0") >= 0
	r.sample = releasedConfig(stored, func(seed.Config) bool { return true })
	for _, v := range clientVersions {
		if r.options.AllRequests && r.node.User != "" && v != api.GRPC { // clients of gRPC log in over HTTP too
			r.try(ctx, v, forLogins, r.tryLogin)
		}
		if slices.Contains(r.options.Unsupported, v.Client) {
			continue
		}
		if v == api.GRPC {
			r.connect(ctx, nodeVersion)
		}
		r.try(ctx, v, forConfigs, r.tryConfig)
		r.try(ctx, v, forInstances, r.tryInstances)
		if !r.options.AllRequests {
			continue
		}
		if v != api.V3 { // v3 has no listeners
			r.try(ctx, v, forListeners, r.tryListener)
		}
		r.tryOtherCalls(ctx, v, stored)
	}
}

func (r *reader) connect(ctx context.Context, nodeVersion string) {
	const connectTime = 5 * time.Second
	if release.Is1x(nodeVersion) {
		r.grpcErr = fmt.Errorf("version %s has no gRPC", nodeVersion)
		return
	}
	o := r.GRPC
	o.Address = session.Address(r.node.HTTP, r.node.GRPC)
	o.Received = func(m wire.StreamMessage) {
		if m.Type == "NotifySubscriberRequest" {
			r.pushed.Store(&api.Answer{Type: m.Type, Body: m.Body})
		}
	}
	r.conn, r.grpcErr = session.Open(ctx, o, session.Setup("nacos-tck", wire.ModuleNaming), connectTime)
}

// attempt sends a request, and returns its answer and why it does not work, or "".
type attempt func(context.Context, *api.Version) (a api.Answer, problem string)

// try records the result of an attempt, which it repeats while the node is busy.
func (r *reader) try(ctx context.Context, v *api.Version, request string, send attempt) {
	found := seed.ClientAPI{Request: request, Version: v.Name, Node: r.node.HTTP}
	var a api.Answer
	poll.Until(ctx, client.RetryTime, client.RetryPause, func() bool {
		if v == api.GRPC && r.grpcErr != nil {
			found.Problem = r.grpcErr.Error()
			return true
		}
		a, found.Problem = send(ctx, v)
		isBusy := a.IsMissing() || a.Status == http.StatusTooManyRequests || a.Status == http.StatusServiceUnavailable
		return !isBusy && a.Type != "ErrorResponse" // gRPC has no status that says busy
	})
	r.apis = append(r.apis, found)

	// A caller that asks for all requests evaluates their problems itself. The port of gRPC is optional.
	isExpected := v == api.V1 || (v == api.V3 && r.hasV3)
	if found.Problem != "" && !r.options.AllRequests && isExpected && (client.MayPass(a) || a.IsForbidden()) {
		r.unread = append(r.unread, seed.Unread{
			Part: snapshot.PartClientReads, Name: DescribeAPI(found), Node: r.node.HTTP,
			Cause: client.AnswerError{Answer: a}.Cause(), Answer: found.Problem,
		})
	}
}

func (r *reader) isOpen(v *api.Version, request string) bool {
	return slices.Contains(r.apis, seed.ClientAPI{Request: request, Version: v.Name, Node: r.node.HTTP})
}

func problemUnless(works bool, a api.Answer) (api.Answer, string) {
	switch {
	case works:
		return a, ""
	case a.LacksRoute():
		return a, fmt.Sprintf("the API is closed (status %d)", a.Status)
	}
	return a, client.AnswerError{Answer: a}.Error()
}

// tryLogin matters because the token of the run can outlast a login that no longer works.
func (r *reader) tryLogin(ctx context.Context, v *api.Version) (api.Answer, string) {
	login := v.Login(r.node.User, r.node.Password)
	if v == api.V1 {
		login.Path = "/v1/auth/users/login" // as in the official clients
	}
	a, _ := r.ask(ctx, login)
	grant := a.Grant()
	r.token = cmp.Or(grant.AccessToken, r.token)
	if grant.AccessToken != "" && grant.TokenTTL <= 0 {
		return a, "the token has no lifetime, so clients log in again and again"
	}
	return problemUnless(grant.AccessToken != "", a)
}

func (r *reader) tryConfig(ctx context.Context, v *api.Version) (api.Answer, string) {
	a, _ := r.ask(ctx, v.GetConfig(api.Config{DataID: unusedName}))
	if a.Status == http.StatusNotFound && a.LacksRoute() && r.sample != nil {
		// Clients look only at the status. A configuration that exists tells an unusual text from a missing route.
		request, _ := configRequest(v, *r.sample)
		if stored, _ := r.ask(ctx, request); stored.Status == http.StatusOK {
			return stored, ""
		}
	}
	return problemUnless(v.ServedConfig(a, nil).IsAbsent && !a.LacksRoute(), a)
}

func (r *reader) tryInstances(ctx context.Context, v *api.Version) (api.Answer, string) {
	a, _ := r.ask(ctx, v.ListInstances(api.Service{Name: unusedName}))
	_, isList := listedInstances(a)
	return problemUnless(isList, a)
}

func (r *reader) tryListener(ctx context.Context, v *api.Version) (api.Answer, string) {
	outdated := api.KnownConfig{Config: api.Config{DataID: unusedName}, MD5: api.MD5(unusedName)}
	request := api.LongPoll(notificationTime, outdated)
	if v == api.GRPC {
		request = api.Listen(true, outdated)
	}
	a, _ := r.ask(ctx, request)
	isTold := len(a.ChangedConfigs()) > 0
	if !isTold && (a.Status == http.StatusOK || a.Acknowledged()) {
		return a, "a listener is not told that its content is outdated"
	}
	return problemUnless(isTold, a)
}

// trySubscriber waits for the push with which servers follow each subscription. The subscription ends with the connection.
func (r *reader) trySubscriber(ctx context.Context, v *api.Version, s api.Service) (api.Answer, string) {
	r.conn.AwaitModules(ctx)
	query := func() []string {
		listed, _ := r.ask(ctx, v.ListInstances(s))
		return usableIn(listed)
	}
	listed := query()
	a, _ := r.ask(ctx, api.Subscribe(s, true))
	if !a.Acknowledged() {
		return problemUnless(false, a)
	}
	if !poll.Until(ctx, notificationTime, notificationTime/100, func() bool { return r.pushed.Load() != nil }) {
		return a, "a subscriber gets no push"
	}
	// The response of 2.0 has the disabled instances, and counts them for the protect threshold. The push then replaces it.
	responseAgrees := slices.Equal(usableIn(a), listed) || hasDisabled(a)
	agrees := responseAgrees && slices.Equal(usableIn(*r.pushed.Load()), listed)
	if !agrees && slices.Equal(query(), listed) { // otherwise the service has changed meanwhile
		return a, "a subscriber gets other instances than a query"
	}
	return a, ""
}

func hasDisabled(a api.Answer) bool {
	listed, _ := listedInstances(a)
	return slices.ContainsFunc(listed, func(i listedInstance) bool { return !generic.Deref(i.Enabled, true) })
}
