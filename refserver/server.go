package refserver

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/connector"
	"github.com/nacos-tck/nacos-tck/refserver/internal/metrics"
	"github.com/nacos-tck/nacos-tck/refserver/internal/raftlog"
	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
	"github.com/nacos-tck/nacos-tck/refserver/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/wire/freeport"
)

// Server is a Nacos server in this process. Its methods can be called from any goroutine, those for addresses, time, state
// and connections after Start.
type Server struct {
	// given are the options before the behaviour has completed them.
	given, options options
	b              behaviour.Behaviour
	log            *slog.Logger
	clock          *clock.Clock
	faults         faults
	conns          clientConns
	requests       *requestLog
	loads          snapshotLoads
	access         *connector.AccessLog // nil without WithAccessLog
	meters         *metrics.Collector
	beats          *beatSender
	// instances is beats or, for an external server, its client.
	instances instanceClient
	existing  *externalServer // nil for the embedded server

	mu   sync.RWMutex
	http *connector.Shared
	// grpc, cluster and console are nil for servers without these ports.
	grpc, cluster, console *connector.Shared
	// reservation keeps automatic ports for the server while it is stopped.
	reservation *freeport.Reservation
	store       *store.Store // nil without a data directory
	// peers is the cluster that the server is a member of, nil for none.
	peers cluster.Peers
	disk  *raftlog.Disk // nil for a single server
	// history is what the server remembers of upgrades.
	history *upgrade.History
	// founders are the members that have a vote at the first start.
	founders []string
	// remote is peers if the members run in other processes, otherwise nil.
	remote *cluster.Remote
	// founds is set for the first start of a cluster, where all members start together and have no instances.
	founds  bool
	process *process
	// ready is when clients can use the server, in nanoseconds since 1970 by its clock.
	ready atomic.Int64
	// halted is set while a member of a cluster is stopped.
	halted bool
	ended  bool
}

// New returns a server that is not started yet. The error names the option that is wrong.
func New(opts ...Option) (*Server, error) { return newServer(newOptions(opts)) }

func newOptions(opts []Option) options {
	o := options{line: behaviour.Line25, host: "127.0.0.1", requests: defaultRequests, http: DefaultHTTPLimits(), configs: DefaultConfigSettings(), election: time.Second}
	for _, opt := range opts {
		opt(&o)
	}
	return o
}

func newServer(o options) (_ *Server, err error) {
	s := &Server{given: o, options: o, log: o.log, requests: newRequestLog(o.requests)}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	if o.behaviour != nil {
		if reflect.ValueOf(*o.behaviour).IsZero() {
			return nil, errors.New("refserver: WithBehaviour: expected a value from behaviour.ForLine, found the zero value")
		}
		s.b = *o.behaviour
	} else if s.b, err = behaviour.ForLine(o.line); err != nil {
		return nil, fmt.Errorf("refserver: %w", err)
	}
	if err := o.checkMembers(); err != nil {
		return nil, fmt.Errorf("refserver: WithMembers: %w", err)
	}
	if o.seed.Snapshot != nil && o.dial == nil {
		s.b.HealthChecks.Probes = false // the instances of a copy are those of a real deployment
	}
	if o.faster > 1 {
		s.b.Cluster = s.b.Cluster.Faster(o.faster)
	}
	s.options.authentication.resolve(&s.b)
	if err := s.options.authentication.Check(s.b.Auth); err != nil {
		return nil, fmt.Errorf("refserver: WithAuthentication: %w", err)
	}
	s.history = upgrade.NewHistory(s.b)
	s.meters = metrics.New(s.b.Metrics, time.Now)
	s.beats = &beatSender{log: s.log, all: map[instanceID]*registration{}}
	s.instances = s.beats
	if o.access != nil {
		s.access = connector.NewAccessLog(o.access, s.b.Server.AccessLogUnit)
	}
	if err := o.limits.Check(s.b.Connections); err != nil {
		return nil, fmt.Errorf("refserver: WithConnectionLimits: %w", err)
	}
	if err := o.http.Check(); err != nil {
		return nil, fmt.Errorf("refserver: WithHTTPLimits: %w", err)
	}
	if err := o.checkHTTPS(); err != nil {
		return nil, fmt.Errorf("refserver: WithHTTPS: %w", err)
	}
	for name, t := range map[string]TLS{"WithTLS": o.tls, "WithClusterTLS": o.clusterTLS} {
		if err := t.Check(s.b.Connections); err != nil {
			return nil, fmt.Errorf("refserver: %s: %w", name, err)
		}
	}
	if (o.console != nil || o.listeners.console != nil) && !s.b.API.OwnConsole {
		return nil, errors.New("refserver: WithConsolePort: expected a line whose console has a separate port; this one has it under the HTTP port")
	}
	return s, nil
}

// Start opens all ports. When it returns, the server answers. A server can be started only once.
func (s *Server) Start(ctx context.Context) error {
	if err := s.open(ctx); err != nil {
		return err
	}
	return s.run(ctx)
}

// open opens the ports and starts the clock.
func (s *Server) open(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.http != nil || s.ended || s.existing != nil {
		return errors.New("refserver: start: the server was already started: create a new one")
	}
	p, err := s.options.listen(ctx, s.b.Server.GRPC)
	if err != nil {
		return fmt.Errorf("refserver: start: %w", err)
	}
	s.clock = clock.New(s.options.now)
	if s.options.members != nil {
		s.remote, p.cluster = cluster.NewRemote(s.options.members[0], s.options.members[1:], p.cluster, s.clock, s.options.network())
		s.peers = s.remote
	}
	s.http = connector.Share(p.http)
	s.grpc = connector.Share(p.grpc)
	s.cluster = connector.Share(p.cluster)
	s.console = connector.Share(p.console)
	s.reservation = p.reservation
	return nil
}

// run serves on the open ports.
func (s *Server) run(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.begin(ctx); err != nil {
		return fmt.Errorf("refserver: start: %w", err)
	}
	s.log.Info("reference server started", "http", s.Addr(), "grpc", s.GRPCAddr(), "cluster", s.ClusterAddr(), "console", s.ConsoleAddr())
	for _, gap := range s.process.handler.UnprotectedRoutes() {
		s.log.Warn("authentication has a gap on this release line, which a hardened server closes: "+gap.What, "where", strings.Join(gap.Where, ", "))
	}
	if open := s.process.grpc.OpenTypes(); len(open) > 0 {
		s.log.Warn("authentication has a gap on this release line, which a hardened server closes: these gRPC requests need no permission", "where", strings.Join(open, ", "))
	}
	return nil
}

// Close stops the server, cuts all connections and waits until all its goroutines have ended.
func (s *Server) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.http == nil || s.ended {
		s.ended = true
		return nil
	}
	if s.process != nil && !s.halted {
		s.beats.pause()
		s.process.end()
	}
	return s.close()
}

// begin opens the data directory and starts the first process. If that fails, the server is closed.
func (s *Server) begin(ctx context.Context) (err error) {
	if err := s.openData(); err != nil {
		return errors.Join(&DataError{err}, s.close())
	}
	if s.process, err = s.newProcess(ctx); err != nil {
		return errors.Join(err, s.close())
	}
	return nil
}

// close closes what stays open over restarts.
func (s *Server) close() error {
	s.ended = true
	problems := s.closeFiles()
	s.reservation.Release()
	if s.remote != nil {
		s.remote.Close()
	}
	s.clock.Close()
	return problems
}

// closeFiles closes the ports and the data directory.
func (s *Server) closeFiles() error {
	problems := errors.Join(s.http.Close(), s.grpc.Close(), s.cluster.Close(), s.console.Close())
	return errors.Join(problems, s.closeData())
}

// halt ends the process and closes its ports until resume.
func (s *Server) halt() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.process == nil || s.halted || s.ended {
		return nil
	}
	s.halted = true
	s.beats.pause()
	s.process.end()
	if !s.b.Cluster.KeepsLog {
		return errors.Join(s.closeFiles(), s.eraseData())
	}
	return s.closeFiles()
}

// resume starts a halted server at its former addresses.
func (s *Server) resume(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.halted || s.ended {
		return nil
	}
	for _, port := range []*connector.Shared{s.http, s.grpc, s.cluster, s.console} {
		if port == nil {
			continue
		}
		l, err := s.options.listenOn(ctx, port.Addr().String())
		if err != nil {
			return errors.Join(fmt.Errorf("refserver: start again: %w", err), s.closeFiles())
		}
		port.Reopen(l)
	}
	s.halted = false
	if err := s.begin(ctx); err != nil {
		return fmt.Errorf("refserver: start again: %w", err)
	}
	return nil
}

// Restart cuts all connections and starts again on the same ports, as if the process of the server had been replaced. The
// state is read again from the data directory and WithSeed. Instances of Register, faults and the request log stay.
//
// If it fails, the server is closed.
func (s *Server) Restart() error {
	s.embedded().mu.Lock()
	defer s.mu.Unlock()
	if s.process == nil || s.halted || s.ended {
		return nil
	}
	s.beats.pause()
	s.process.end()
	next, err := s.newProcess(context.Background())
	if err != nil {
		return errors.Join(fmt.Errorf("refserver: restart: %w", err), s.close())
	}
	s.process = next
	return nil
}

// RestartKeepingState cuts all connections and starts again on the same ports with the same state, as if the server had been
// unreachable for a moment. Instances and subscriptions of gRPC connections end with their connections.
func (s *Server) RestartKeepingState() {
	s.embedded().mu.Lock()
	defer s.mu.Unlock()
	if s.process == nil || s.halted || s.ended {
		return
	}
	s.process.stopServing()
	s.process = s.startProcess(s.process.state)
}

// starting reports whether the server is still starting.
func (s *Server) starting() bool { return s.clock.Now().UnixNano() < s.ready.Load() }

// Behaviour returns how the server behaves.
func (s *Server) Behaviour() behaviour.Behaviour { return s.b }

// Addr returns host:port of the HTTP port, for clients on this machine.
func (s *Server) Addr() string {
	if s.existing != nil {
		return s.existing.http
	}
	return s.http.Address()
}

// GRPCAddr returns host:port of the gRPC port for clients, empty on lines without gRPC.
func (s *Server) GRPCAddr() string {
	if s.existing != nil {
		return s.existing.grpc
	}
	return s.grpc.Address()
}

// ClusterAddr returns host:port of the gRPC port for other servers, empty without that port.
func (s *Server) ClusterAddr() string {
	if s.existing != nil {
		return s.existing.cluster
	}
	return s.cluster.Address()
}

// ConsoleAddr returns host:port of the console, empty without a console port.
func (s *Server) ConsoleAddr() string { return s.console.Address() }

// defaultConsolePort is the console port that a server without console reports.
const defaultConsolePort = 8080

// consolePort returns the console port that the server reports to clients.
func (s *Server) consolePort() int {
	_, port, _ := net.SplitHostPort(s.ConsoleAddr())
	if n, err := strconv.Atoi(port); err == nil {
		return n
	}
	return defaultConsolePort
}

// URL returns the base URL of the HTTP API, such as http://127.0.0.1:8848/nacos. With WithHTTPS, its scheme is https.
func (s *Server) URL() string {
	scheme := "http://"
	if s.options.https != nil {
		scheme = "https://"
	}
	return scheme + s.Addr() + s.b.HTTP.ContextPath
}

// Host returns the host that clients connect to.
func (s *Server) Host() string {
	host, _, _ := net.SplitHostPort(s.Addr())
	return host
}

// Port returns the port that clients connect to: the HTTP port. They expect gRPC on this port + 1000.
func (s *Server) Port() int {
	_, port, _ := net.SplitHostPort(s.Addr())
	n, _ := strconv.Atoi(port)
	return n
}

// Now returns the server's time; see Advance.
func (s *Server) Now() time.Time { return s.embedded().clock.Now() }

// Advance moves the server's time forward by d and does everything that is due until then: instances without beats become
// unhealthy and are removed, empty services are removed, pushes are sent.
//
// It starts health checks of persistent instances but does not wait for their results. gRPC connections stay, as if their
// clients had answered in the meantime.
func (s *Server) Advance(d time.Duration) { s.embedded().clock.Advance(d) }
