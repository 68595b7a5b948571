package operation

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Session has the connections of a load test, and the services and instances that it creates.
type Session struct {
	target     *fixtures.Target
	api, admin *api.Version // for the load, and for what only administrators may do
	population Population
	timeout    time.Duration
	prefix     string
	names      []string // of the operations

	nodes      []*fixtures.Target // those that have clients
	cluster    Cluster            // nil unless nodes may be killed
	boots      turns
	failedOver atomic.Bool // whether the clients of the last node are at the others

	http  []*client.HTTP // one for each worker
	extra []*client.HTTP // for requests beside the load
	grpc  []*connection

	needsInstances bool            // of the kind "grpc"
	registrations  *requests       // of the instances over gRPC
	open           context.Context // ends when the session is closed
	stop           context.CancelFunc
	connections    sync.WaitGroup
	reopened       atomic.Int64
	clients        atomic.Int64
	pushes         atomic.Int64
	pushedBytes    atomic.Int64
	beats          atomic.Int64 // that the load has sent over HTTP; see keepAlive

	sdk []fixtures.SDKClient

	subscribers subscribers
	prepared    map[string]bool // kinds of configurations and services

	markers             []marker
	rotations           map[string]*rotation // of each protocol
	clientRegistrations *requests            // of the instances of NacosBench

	releases []release // of each service
	arrivals *requests // of the instances in them

	mu      sync.Mutex
	changes []*undo.Entry
}

// Open returns the operations with the names, for workers with numbers below the given one. It creates the services and instances
// that they need. The caller must call Close, also after an error.
func Open(
	ctx context.Context, source fixtures.Source, names []string, p Population, workers int, timeout time.Duration,
) (*Session, []Operation, error) {
	s := &Session{
		target: source.Target(), api: fixtures.HTTPAPI(source), admin: fixtures.HTTPAPI(source), population: p, timeout: timeout,
		names:          names,
		rotations:      map[string]*rotation{},
		prepared:       map[string]bool{},
		prefix:         "nacos-tck-bench-" + redact.TestID(rand.Uint32()),
		subscribers:    subscribers{subjects: map[string]*subject{}},
		needsInstances: slices.ContainsFunc(names, func(name string) bool { return !slices.Contains(withOwnInstances, name) }),
	}
	s.cluster, _ = source.(Cluster)
	s.nodes = s.target.Nodes
	s.boots = newTurns()
	if p.OneNode || len(s.nodes) == 0 {
		s.nodes = []*fixtures.Target{s.target}
	}
	s.open, s.stop = context.WithCancel(context.Background())
	defer context.AfterFunc(ctx, s.stop)() // encoding a million requests takes too long to wait for
	if p.API != "" {
		if s.api = httpAPIs[p.API]; s.api == nil || source.Feature(s.api.Client) != fixtures.Answered {
			return s, nil, fmt.Errorf("expected a server with the HTTP API %s, found Nacos %s without it", p.API, s.target.Version)
		}
	}
	if risk := s.risk(ctx); risk != nil {
		return s, nil, risk
	}
	for len(s.http) < workers {
		for _, node := range s.nodes {
			s.http = append(s.http, client.NewHTTP(node.HTTPOptions(), timeout))
		}
	}
	for _, protocol := range []struct {
		name    string
		prepare func(context.Context) error
	}{{"http", s.prepareHTTP}, {"grpc", s.prepareGRPC}, {"sdk", s.prepareSDK}, {NacosBench, s.prepareNacosBench}} {
		if !usesAPI(names, protocol.name) {
			continue
		}
		if err := protocol.prepare(ctx); err != nil {
			return s, nil, fmt.Errorf("prepare the load over %s: %w", protocol.name, err)
		}
	}
	var operations []Operation
	for _, name := range names {
		if err := Check(name); err != nil {
			return s, nil, err
		}
		o, err := kinds[name].build(s, ctx)
		if err != nil {
			return s, nil, fmt.Errorf("%s: %w", name, err)
		}
		o.Name = name
		o = s.renewing(o)
		operations = append(operations, o)
	}
	return s, operations, s.prepareMarkers(ctx, names)
}

func usesAPI(names []string, protocol string) bool {
	for _, name := range names {
		if strings.HasSuffix(name, "/"+protocol) {
			return true
		}
	}
	return false
}

// node returns the server of a client.
func (s *Session) node(client int) *fixtures.Target { return s.nodes[client%len(s.nodes)] }

// service returns a service of a kind: http, grpc, or those that change.
func (s *Session) service(kind string, number int) api.Service {
	return api.Service{Name: fmt.Sprintf("%s-%s-%d", s.prefix, kind, number)}
}

// instance returns an instance by its number, from 0 to the number of all instances of a kind. Successive numbers belong to
// different services.
func (s *Session) instance(kind string, number int) api.Instance {
	i := api.Instance{
		Service: s.service(kind, number%s.population.Services),
		IP:      fmt.Sprintf("10.%d.%d.%d", number>>16&255, number>>8&255, number&255), Port: 8080,
	}
	if kind == persistent { // servers probe these, which must reach nobody else
		_, port, _ := net.SplitHostPort(s.target.HTTP)
		i.Port, _ = strconv.Atoi(port)
		i.IP = fmt.Sprintf("127.%d.%d.%d", 1+number>>16, number>>8&255, number&255)
		i = i.With("ephemeral", "false")
	}
	return withMetadata(i, s.metadata(kind))
}

// metadata returns the metadata of the instances of a kind.
func (s *Session) metadata(kind string) map[string]string {
	metadata := map[string]string{}
	if length := s.population.MetadataLength; kind == "grpc" && length > 0 {
		metadata["data"] = strings.Repeat("0", length)
	}
	if kind == "http" || kind == leavingHTTP {
		lifetime := strconv.FormatInt(s.population.Lifetime.Milliseconds(), 10)
		metadata["preserved.heart.beat.timeout"] = lifetime
		metadata["preserved.ip.delete.timeout"] = lifetime
	}
	return metadata
}

func withMetadata(i api.Instance, metadata map[string]string) api.Instance {
	if len(metadata) == 0 {
		return i
	}
	text, _ := json.Marshal(metadata) // texts can always be encoded
	return i.With("metadata", string(text))
}

// Reopened returns how many gRPC connections were lost and are open again.
func (s *Session) Reopened() int64 { return s.reopened.Load() }

// Clients returns how many clients hold a gRPC connection or a long poll.
func (s *Session) Clients() int64 { return s.clients.Load() }

// Pushes returns how many messages the server sent without a request.
func (s *Session) Pushes() int64 { return s.pushes.Load() }

// PushedBytes returns the size of the bodies of pushes, and of the answers to clients with long polls.
func (s *Session) PushedBytes() int64 { return s.pushedBytes.Load() }

// Unanswered returns how many requests over HTTP were sent again, because the server had closed their connection without an answer.
func (s *Session) Unanswered() (all int64) {
	for _, c := range s.http {
		all += c.Unanswered()
	}
	return all
}

func (s *Session) size() int { return s.population.Services * s.population.Instances }

// each calls do for the numbers below count, from several workers, until the first error.
func (s *Session) each(ctx context.Context, count int, do func(worker, number int) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var workers sync.WaitGroup
	const most = 64
	step := min(len(s.http), most)
	for worker := range step {
		workers.Go(func() {
			for number := worker; number < count && ctx.Err() == nil; number += step {
				if err := do(worker, number); err != nil {
					cancel(err)
				}
			}
		})
	}
	workers.Wait()
	return context.Cause(ctx)
}

// create is each for the requests that fill the server. On a server with other users, a worker that has waited for its answer gives
// the server three times as long to catch up.
func (s *Session) create(ctx context.Context, count int, do func(worker, number int) error) error {
	if s.target.Undo == nil || s.size() < pacedSize {
		return s.each(ctx, count, do)
	}
	return s.each(ctx, count, func(worker, number int) error {
		began := time.Now()
		if err := do(worker, number); err != nil {
			return err
		}
		select {
		case <-time.After(3 * (time.Since(began) - promptAnswer)):
		case <-ctx.Done():
		}
		return nil
	})
}

const (
	// pacedSize is the number of instances of one kind from which a preparation lasts long enough to be felt.
	pacedSize = 2000
	// promptAnswer is how long a server takes at most that is not busy.
	promptAnswer = 20 * time.Millisecond
)

// undoLater records what a request creates on a server that stays, before it is sent.
func (s *Session) undoLater(description string, r api.Request) error {
	if s.target.Undo == nil {
		return nil
	}
	c := undo.NewChange(description, s.target.Complete(r))
	// The instances of a service have entries of their own, unless they end with their connections.
	c.Expires = c.Item == api.ServiceItem
	entry, err := s.target.Undo.Record(c)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.changes = append(s.changes, entry)
	return nil
}

// deleteServicesLater records the services of a kind. Call it before their instances are registered.
func (s *Session) deleteServicesLater(kind string) error {
	if s.target.Undo == nil {
		return nil
	}
	for number := range s.population.Services {
		if err := s.deleteServiceLater(s.service(kind, number)); err != nil {
			return err
		}
	}
	return nil
}

func (s *Session) deleteServiceLater(service api.Service) error {
	if s.target.HTTP == "" { // only the server can remove it
		return nil
	}
	return s.undoLater("delete a service of a load test", s.admin.DeleteService(service))
}

// Close removes what the load test has created, and closes the connections. What it cannot remove stays in the log of the target,
// which tries again.
func (s *Session) Close() {
	s.stop()
	s.connections.Wait()
	s.closeSDK()
	fixtures.Revert(s.changes, s.target.All()...)
	for _, c := range slices.Concat(s.http, s.extra) {
		c.Close()
	}
}
