package watch

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

const clusterSize = 3

// accessToken is the answer to each login.
const accessToken = "token-of-nacos-tck"

// acceptAnyLogin lets an application keep the account of its real servers. Without authentication, no request needs the token.
func acceptAnyLogin(r refserver.IncomingRequest) *refserver.Failure {
	if !strings.HasPrefix(r.Operation, "POST ") || !strings.HasSuffix(r.Operation, "/login") {
		return nil
	}
	return &refserver.Failure{Status: http.StatusOK, Message: `{"accessToken":"` + accessToken + `","tokenTtl":18000,"globalAdmin":true}`}
}

// access makes the servers ask for a login where the servers of a snapshot did, because other users of this machine reach their ports.
// The application keeps its account, whose hash is in the snapshot. A snapshot without contents has neither secrets nor such hashes.
func access(data seed.Seed, line behaviour.Behaviour) refserver.Option {
	if data.WasOpen() || !data.About().Contents {
		return refserver.WithRequestFilter(acceptAnyLogin)
	}

	keys := launch.NewKeys()
	var a refserver.Authentication
	a.Admin = true
	a.Console = true
	a.Secret = keys.Secret
	a.IdentityKey = launch.IdentityKey
	a.IdentityValue = keys.Identity
	if !data.HasAdministrator() {
		a.Password = rand.Text()
	}

	// Only Nacos 3 can protect its API for administrators alone.
	ofClients, _, _ := data.Logins()
	a.Open = ofClients || data.About().Anonymous[seed.ReadConfigs] != seed.Allowed || release.Compare(line.Server.Version, "3.0.0") < 0
	a.Hardened = a.Open

	return refserver.WithAuthentication(a)
}

// startServers starts a cluster with the data of the seed. Unlike the servers for a library, it keeps the known defects of its release
// line, because the application will meet those defects too.
func (r *run) startServers() error {
	line, err := behaviour.ForLine(behaviour.Line(r.Line))
	if err != nil {
		return err
	}
	line.HealthChecks.Probes = false // persistent instances keep the health that the seed gives them
	r.cluster, err = r.Cluster(clusterSize, refserver.WithBehaviour(line), refserver.WithPort(r.Port), refserver.WithSeed(r.Seed),
		access(r.Seed, line), refserver.WithFasterCluster(10))
	if err != nil {
		return err
	}
	for i := range clusterSize {
		r.servers = append(r.servers, r.cluster.Node(i))
		if err := keepAlive(r.cluster.Node(i), r.Seed); err != nil {
			return err
		}
	}
	r.awaitConvergence()
	return nil
}

// awaitConvergence gives the servers a moment to agree. They never do beside an application that keeps writing.
func (r *run) awaitConvergence() {
	ctx, cancel := context.WithTimeout(r.Context(), 3*time.Second)
	defer cancel()
	_ = r.cluster.WaitConverged(ctx)
}

// keepAlive sends the heartbeats for the healthy ephemeral instances of a seed, which would otherwise expire during the run.
func keepAlive(server *refserver.Server, data seed.Seed) error {
	for _, service := range data.Services {
		for _, instance := range service.Instances {
			if !service.Ephemeral || instance.Healthy != nil && !*instance.Healthy {
				continue
			}
			asInSeed := func(s *seed.Service, i *seed.Instance) {
				s.Namespace = service.Namespace
				s.Group = service.Group
				*i = instance
			}
			if err := server.Register(service.Name, instance.IP, instance.Port, asInSeed); err != nil {
				return err
			}
		}
	}
	return nil
}

// handOver ends the seed's copy of each instance that the application registers itself, as in a snapshot of the servers that it runs
// on. The copy would hide what the application does.
func (r *run) handOver() {
	var wishes []*wish
	r.read(func(t *trace.Trace) { wishes = keptInstances(t) })

	for _, w := range wishes {
		if w.instance == nil {
			continue
		}

		names := []refserver.InstanceOption{refserver.InNamespace(w.item.Namespace), refserver.InGroup(w.item.Group), refserver.InCluster(w.instance.Cluster)}
		for _, server := range r.servers {
			isInSeed := server.StopBeats(w.item.Name, w.instance.IP, w.instance.Port, names...) == nil
			if isInSeed && w.endsWithConnection() { // over HTTP, the registration has replaced the copy
				r.Check(server.Deregister(w.item.Name, w.instance.IP, w.instance.Port, names...))
			}
		}
	}
}

// emptyContents are valid contents without any setting, by the extension of a data id.
var emptyContents = map[string]string{
	".yaml": comment, ".yml": comment, ".properties": comment, ".toml": comment, ".json": "{}\n",
}

const comment = "# written by nacos-tck\n"

// changeableConfig returns a configuration that the application listens to, with a change that means nothing: a line break at its
// end. If the servers have none of them, it creates one without settings.
func (r *run) changeableConfig() (trace.Item, config.Publication, bool) {
	var listened []trace.Item
	r.read(func(t *trace.Trace) {
		for _, h := range holdings(t, trace.Listener) {
			isOwn := len(t.Requests(0, trace.Publish, h.Item)) > 0
			if !isOwn && !strings.HasPrefix(h.Item.Name, "cipher-") { // a line break would damage an encrypted content
				listened = append(listened, h.Item)
			}
		}
	})
	stored := r.servers[0].Configs()
	find := func(item trace.Item) int {
		return slices.IndexFunc(stored, func(c config.Config) bool { return c.Key == r.keyOf(item) })
	}
	for _, item := range listened {
		if i := find(item); i >= 0 {
			return item, config.Publication{Key: stored[i].Key, Content: stored[i].Content + "\n", Type: stored[i].Type}, true
		}
	}
	for _, item := range listened {
		if content, known := emptyContents[path.Ext(item.Name)]; known {
			r.note(createdMark+item.String(), "")
			return item, config.Publication{Key: r.keyOf(item), Content: content}, true
		}
	}
	return trace.Item{}, config.Publication{}, false
}

// keyOf returns the key that the application listens to. Before line 3.0, "public" and the default namespace are two.
func (r *run) keyOf(item trace.Item) config.Key {
	key := r.servers[0].ConfigKey(item.Name)
	key.Group = item.Group
	key.Namespace = cmp.Or(item.Namespace, key.Namespace)
	named := key
	named.Namespace = cmp.Or(item.Namespace, "public")
	for _, server := range r.servers {
		for _, listener := range server.ConfigListeners() {
			if listener.Key == named {
				return named
			}
		}
	}
	return key
}

// prepareChange returns the configurations that change publishes: one, or none.
func (r *run) prepareChange() (changed []trace.Item, change func()) {
	item, publication, found := r.changeableConfig()
	if !found {
		return nil, func() {}
	}
	return []trace.Item{item}, func() { r.Check(r.servers[0].PutConfig(publication)) }
}

// changeService makes the servers push a service that the application subscribes to, and returns that subscription, or nil. The new
// instance is disabled, so no client gets it.
func (r *run) changeService() *trace.Holding {
	var subscribed []*trace.Holding
	r.read(func(t *trace.Trace) { subscribed = holdings(t, trace.Subscription) })
	return trace.First(subscribed, func(h *trace.Holding) bool {
		disabled := func(s *seed.Service, i *seed.Instance) {
			s.Namespace = h.Item.Namespace
			s.Group = h.Item.Group
			i.Enabled = new(false)
		}
		for _, server := range r.servers {
			if server.Register(h.Item.Name, "192.0.2.1", 9, disabled) != nil {
				return false // the service has persistent instances
			}
		}
		return true
	})
}
