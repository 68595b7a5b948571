package served

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// tryOtherCalls tries the further reads of the official clients, as far as the basic ones work.
func (r *reader) tryOtherCalls(ctx context.Context, v *api.Version, stored snapshot.Snapshot) {
	if r.isOpen(v, forConfigs) {
		r.try(ctx, v, forMissingConfigs, r.tryMissingConfig)
		r.try(ctx, v, forRepeatedConfigs, r.repeated(r.tryConfig))
	}
	encrypted := releasedConfig(stored, func(c seed.Config) bool { return snapshot.DataKeyOf(c) != "" })
	if v == api.V1 && r.isOpen(v, forConfigs) && encrypted != nil {
		r.try(ctx, v, forDataKeys, r.tryDataKey(*encrypted))
	}
	if r.isOpen(v, forListeners) {
		r.try(ctx, v, forCurrentListeners, r.tryCurrentListener)
	}
	if !r.isOpen(v, forInstances) {
		return
	}
	r.try(ctx, v, forRepeatedInstances, r.repeated(r.tryInstances))
	if v != api.GRPC && r.token != "" {
		r.try(ctx, v, forForgedTokens, r.tryForgedToken)
	}
	service := serviceInUse(stored)
	if service == nil {
		return
	}
	about := func(send func(context.Context, *api.Version, api.Service) (api.Answer, string)) attempt {
		return func(ctx context.Context, v *api.Version) (api.Answer, string) {
			return send(ctx, v, snapshot.IDOfService(*service))
		}
	}
	r.try(ctx, v, forClusters, about(r.tryCluster))
	if v != api.V3 { // there, only administrators list services
		r.try(ctx, v, forServices, about(r.tryServiceList))
	}

	// A subscription to an unused name would create that service.
	service = r.serviceToSubscribe(stored)
	if v == api.GRPC && service != nil {
		r.try(ctx, v, forSubscribers, about(r.trySubscriber))
	}
}

// serviceInUse returns a service with instances, or nil.
func serviceInUse(stored snapshot.Snapshot) *seed.Service {
	if at := slices.IndexFunc(stored.Services, func(s seed.Service) bool { return len(s.Instances) > 0 }); at >= 0 {
		return &stored.Services[at]
	}
	return nil
}

// releasedConfig returns a chosen configuration that clients can read, or nil.
func releasedConfig(stored snapshot.Snapshot, isChosen func(seed.Config) bool) *seed.Config {
	if at := slices.IndexFunc(stored.Configs, func(c seed.Config) bool { return c.Beta == "" && !c.TenantPublic && isChosen(c) }); at >= 0 {
		return &stored.Configs[at]
	}
	return nil
}

// tryDataKey looks for the header without which clients cannot decrypt a content. Not every release sends it.
func (r *reader) tryDataKey(c seed.Config) attempt {
	return func(ctx context.Context, v *api.Version) (api.Answer, string) {
		request, _ := configRequest(v, c)
		a, header := r.ask(ctx, request)
		if a.Status == http.StatusOK && header["Encrypted-Data-Key"] == "" {
			return a, c.DataID + " comes without the header Encrypted-Data-Key"
		}
		return problemUnless(a.Status == http.StatusOK, a)
	}
}

func (r *reader) listWithToken(ctx context.Context, v *api.Version, token string) api.Answer {
	options := r.node.HTTPOptions()
	options.Credentials = wire.Token(token)
	return api.HTTPAnswer(options.Send(ctx, v.ListInstances(api.Service{Name: unusedName}).HTTPRequest, client.AnswerTime))
}

// tryForgedToken also has a problem on a server without authentication. It then had one before the upgrade, and does not count.
func (r *reader) tryForgedToken(ctx context.Context, v *api.Version) (api.Answer, string) {
	a := r.listWithToken(ctx, v, unusedName)
	if a.Status == http.StatusOK {
		return a, "a token that no node has issued is accepted"
	}
	return a, ""
}

// tryTokenOf finds a node with another secret. Clients log in at one node, and send that token to all.
func (r *reader) tryTokenOf(ctx context.Context, other *reader) {
	at := slices.IndexFunc(clientVersions, func(v *api.Version) bool { return v != api.GRPC && r.isOpen(v, forInstances) })
	if other == r || other.token == "" || at < 0 {
		return
	}
	r.try(ctx, clientVersions[at], forOtherTokens, func(ctx context.Context, v *api.Version) (api.Answer, string) {
		a := r.listWithToken(ctx, v, other.token)
		if a.IsForbidden() {
			return a, "it refuses the token of " + other.node.HTTP + "; give all nodes the same secret"
		}
		return a, ""
	})
}

// tryMissingConfig matters because Spring asks for several configurations at each start, most of which do not exist.
func (r *reader) tryMissingConfig(ctx context.Context, v *api.Version) (api.Answer, string) {
	a, _ := r.ask(ctx, v.GetConfig(api.Config{DataID: unusedName}))
	return problemUnless(v.ServedConfig(a, nil).NotFound, a)
}

// repeated sends a request several times, and so finds a rate limit or a slow node. One or two failures can be chance.
func (r *reader) repeated(send attempt) attempt {
	const (
		times, mostFailures = 10, 2
		clientTimeout       = 3 * time.Second
	)
	return func(ctx context.Context, v *api.Version) (a api.Answer, problem string) {
		failures := 0
		for sent := 1; sent <= times; sent++ {
			limited, cancel := context.WithTimeout(ctx, r.Interval+clientTimeout) // a request first waits for its turn
			a, problem = send(limited, v)
			if problem != "" && limited.Err() != nil {
				problem = "no answer within the 3 s for which clients wait"
			}
			cancel()
			if problem == "" {
				continue
			}
			if failures++; failures > mostFailures {
				return a, fmt.Sprintf("%d of %d have failed: %s", failures, sent, problem)
			}
		}
		return api.Answer{Status: http.StatusOK}, ""
	}
}

// tryCurrentListener finds a node that makes its listeners ask again and again.
func (r *reader) tryCurrentListener(ctx context.Context, v *api.Version) (api.Answer, string) {
	const falseChange = "a listener with the current content is notified of a change"
	current := api.KnownConfig{Config: api.Config{DataID: unusedName}}
	if v == api.GRPC {
		a, _ := r.ask(ctx, api.Listen(true, current))
		if len(a.ChangedConfigs()) > 0 {
			return a, falseChange
		}
		return problemUnless(a.Acknowledged(), a)
	}
	limited, cancel := context.WithTimeout(ctx, r.Interval+time.Second)
	defer cancel()
	a, _ := r.ask(limited, api.LongPoll(notificationTime, current))
	switch {
	case limited.Err() != nil: // the node holds the poll
		return api.Answer{Status: http.StatusOK}, ""
	case len(a.ChangedConfigs()) > 0:
		return a, falseChange
	case a.Status == http.StatusOK:
		return a, "a poll is answered at once, and not held"
	}
	return problemUnless(false, a)
}

// tryCluster asks for a cluster that the service does not have. Clients choose their zone in this way.
func (r *reader) tryCluster(ctx context.Context, v *api.Version, s api.Service) (api.Answer, string) {
	a, _ := r.ask(ctx, v.ListInstances(s, unusedName))
	listed, isList := listedInstances(a)
	if len(listed) > 0 {
		return a, "a query for one cluster gets the instances of another"
	}
	return problemUnless(isList, a)
}

// tryServiceList matters because gateways make their routes from this list.
func (r *reader) tryServiceList(ctx context.Context, v *api.Version, s api.Service) (api.Answer, string) {
	a, _ := r.ask(ctx, v.ListServices(s))
	names, isList := a.ServiceNames()
	count, _ := a.Count()
	mayBeOnLaterPage := len(names) > 0 && count > len(names)
	if isList && !slices.Contains(names, s.Name) && !mayBeOnLaterPage {
		return a, "the list lacks " + s.Grouped()
	}
	return problemUnless(isList, a)
}
