package served

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// clientVersions are the APIs of the official clients, none of which uses v2.
var clientVersions = []*api.Version{api.V1, api.GRPC, api.V3}

// reader reads one node as its clients do.
type reader struct {
	*client.Client
	node    *fixtures.Target
	options Options
	hasV3   bool
	apis    []seed.ClientAPI
	// unread has the reads of items that a failure has prevented.
	unread []seed.Unread
	// sample is one of the stored configurations, or nil.
	sample *seed.Config
	// token is that of the last login at this node, or empty.
	token string

	// conn is nil without gRPC, and grpcErr says why.
	conn    *session.Conn
	grpcErr error
	// pushed is the last push, or nil.
	pushed atomic.Pointer[api.Answer]
}

func newReader(node *fixtures.Target, o Options) *reader {
	return &reader{Client: client.New(node, o.Rate), node: node, options: o}
}

func (r *reader) close() {
	r.Client.Close()
	if r.conn != nil {
		r.conn.Close()
	}
}

// ask is Ask over the one gRPC connection that a client keeps.
func (r *reader) ask(ctx context.Context, request api.Request) (api.Answer, map[string]string) {
	if request.Payload == nil {
		return r.Ask(ctx, request)
	}

	r.AwaitTurn(ctx)
	ctx, cancel := context.WithTimeout(ctx, client.AnswerTime)
	defer cancel()

	return api.GRPCAnswer(r.conn.Request(ctx, request.Payload)), nil
}

// read returns the sorted mismatches between the stored items and what clients get.
func (r *reader) read(ctx context.Context, stored snapshot.Snapshot, showsProgress bool) (all []seed.Mismatch) {
	const progressPeriod = 2 * time.Second
	reads := r.planReads(stored)
	var mu sync.Mutex
	reported := time.Now()
	_ = client.InParallel(ctx, len(reads), func(i int) error { // a request that fails is a mismatch
		read := reads[i]
		found := read.examine(ctx)
		mu.Lock()
		defer mu.Unlock()
		if showsProgress && r.options.Progress != nil && time.Since(reported) >= progressPeriod {
			reported = time.Now()
			r.options.Progress(fmt.Sprintf("reading as a client: %d of %d", i, len(reads)))
		}
		for _, m := range found {
			m.Kind = string(read.key.Kind)
			m.Namespace = read.key.Namespace
			m.Name = read.key.Name
			m.Node = r.node.HTTP
			m.Version = read.version.Name
			all = append(all, m)
		}
		return nil
	})
	slices.SortFunc(all, compareMismatches)
	return all
}

// clientRead is one request for one item.
type clientRead struct {
	key     snapshot.Key
	version *api.Version
	examine func(context.Context) []seed.Mismatch
}

func (r *reader) planReads(stored snapshot.Snapshot) (reads []clientRead) {
	configs := map[snapshot.Key]*seed.Config{}
	for i, c := range stored.Configs {
		if c.Tag == "" && !c.TenantPublic {
			configs[snapshot.KeyOf(c)] = &stored.Configs[i]
		}
	}
	for _, v := range clientVersions {
		for key, c := range configs {
			request, canAsk := configRequest(v, *c)
			if !canAsk || !r.isOpen(v, forConfigs) {
				continue
			}
			other := configs[counterpart(key)]
			reads = append(reads, clientRead{key: key, version: v, examine: func(ctx context.Context) []seed.Mismatch {
				a, header := r.ask(ctx, request)
				return examineConfig(*c, other, v, a, header)
			}})
		}
		for i := 0; i < len(stored.Services) && r.isOpen(v, forInstances); i++ {
			s := &stored.Services[i]
			key := snapshot.ServiceKey(snapshot.Service, *s, "")
			reads = append(reads, clientRead{key: key, version: v, examine: func(ctx context.Context) []seed.Mismatch {
				a, _ := r.ask(ctx, v.ListInstances(snapshot.IDOfService(*s)))
				return examineService(*s, v, a)
			}})
		}
	}
	return reads
}

// counterpart returns the beta of a configuration, or the configuration of a beta.
func counterpart(key snapshot.Key) snapshot.Key {
	if key.Kind == snapshot.Beta {
		return key.Owner()
	}
	key.Kind = snapshot.Beta
	return key
}

// configRequest returns the request of a client. A beta can be read only over v1, which takes the address of a client from a proxy.
func configRequest(v *api.Version, c seed.Config) (request api.Request, canAsk bool) {
	request = v.GetConfig(api.Config{Namespace: snapshot.OmitDefault(c.Namespace, api.DefaultNamespace), Group: c.Group, DataID: c.DataID})
	if c.Beta == "" {
		return request, true
	}
	address, _, _ := strings.Cut(c.Beta, ",")
	request.Header = map[string]string{"X-Forwarded-For": address}
	_, err := netip.ParseAddr(address)
	return request, v == api.V1 && err == nil
}
