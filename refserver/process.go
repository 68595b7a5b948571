package refserver

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/connector"
	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/rewrite"
	"github.com/nacos-tck/nacos-tck/refserver/internal/udppush"
	"github.com/nacos-tck/nacos-tck/wire"
)

// process is the server from one start or restart to the next.
type process struct {
	state
	handler *httpapi.Handler
	http    *http.Server
	console *http.Server // nil without console
	grpc    *grpcapi.Server
	udp     *udppush.Server
	// leave ends the answers to other members of the cluster.
	leave func()
	// over is closed when the process ends. It ends waiting requests.
	over chan struct{}
	// serving counts the goroutines that accept connections, clients the HTTP connections.
	serving, clients sync.WaitGroup
}

// newProcess loads the state and serves it on all ports.
func (s *Server) newProcess(ctx context.Context) (*process, error) {
	st, err := s.loadState(ctx)
	if err != nil {
		return nil, err
	}
	s.ready.Store(s.clock.Now().Add(s.options.starting).UnixNano())
	s.loadInstances(st)
	s.beats.resume(s.clock, s.domains(st))
	return s.startProcess(st), nil
}

// startProcess serves a state on all ports.
func (s *Server) startProcess(st state) *process {
	p := &process{state: st, over: make(chan struct{}), leave: func() {}}
	s.ready.Store(s.clock.Now().Add(s.options.starting).UnixNano())
	open := s.options.openPackets()
	p.udp = udppush.New(udppush.Options{
		Behaviour: s.b.Datagrams, Clock: s.clock, Open: open, Delay: s.faults.pushDelay, Log: s.log,
		Sending: s.sendingDatagram, Received: s.receivedDatagram,
		Encode: func(to naming.Subscription, view wire.ServiceInfo) []byte { return p.handler.PushData(to, view) },
	})
	p.handler = httpapi.New(httpapi.Options{
		Registry: p.registry, Configs: p.configs, Accounts: p.accounts, Cluster: p.member, Upgrade: p.upgrade,
		Leader: p.leader(), Loader: loader{p}, Datagrams: p.udp, Port: s.Port, ConsolePort: s.consolePort,
		Starting:      s.starting,
		Snapshot:      p.snapshot,
		Metrics:       func(w io.Writer) error { return s.writeMetrics(p, w) },
		ConfigMetrics: p.configMetrics,

		RemoteSubscriptions: func() []naming.Subscription { return p.remoteClients().Subscriptions },
		RemoteListeners:     func() []config.ClientListener { return p.remoteClients().Listeners },

		Intercept: func(next http.Handler) http.Handler {
			return s.interceptHTTP(p, s.withStatusPage(st, rewrite.HTTP(s.b.Mutation, next)))
		},
	})
	p.http = p.newHTTP(s, s.options.record.recordHTTP(s.Addr(), s.interpreter(p), p.handler))
	p.grpc = grpcapi.New(grpcapi.Options{
		Behaviour: s.b, Naming: p.registry, Configs: p.configs, Accounts: p.accounts, Locks: p.locks, OwnedLocks: p.ownedLocks,
		Limits: s.options.limits, Log: s.log,
		TLS: s.options.tls, ClusterTLS: s.options.clusterTLS,
		Gate:      func(c grpcapi.Call) grpcapi.Decision { return s.interceptGRPC(p, c) },
		PushDelay: s.faults.pushDelay, Observe: s.meters.GRPC, Starting: s.starting,
	})
	if open != nil && s.b.Datagrams.Pushes {
		p.registry.SetPusher(naming.Ephemeral, p.udp)
		p.registry.SetPusher(naming.Poller, p.udp)
	}
	if p.member != nil {
		registerClientsOfMember()
		p.leave = s.peers.Serve(cluster.Service{Receive: p.receive, HTTP: p.handler})
	}
	p.serve(s, "HTTP", s.httpListener(clientListener{s.http.Open(), s, HTTP}), p.http.Serve)
	if s.grpc != nil {
		p.serve(s, "gRPC", clientListener{s.grpc.Open(), s, GRPC}, p.grpc.Serve)
	}
	if s.cluster != nil && s.grpc != nil {
		p.serve(s, "cluster", s.cluster.Open(), p.grpc.ServeCluster)
	}
	if s.console != nil {
		p.console = p.newHTTP(s, p.handler.Console())
		p.serve(s, "console", s.httpListener(s.console.Open()), p.console.Serve)
	}
	return p
}

// httpListener adds TLS and the limits of HTTP to a port.
func (s *Server) httpListener(on net.Listener) net.Listener {
	if s.options.https != nil {
		on = connector.TLSListener(on, s.options.https, s.log)
	}
	return s.options.http.Listener(on)
}

func (p *process) newHTTP(s *Server, h http.Handler) *http.Server {
	if s.options.https != nil {
		h = connector.MarkTLS(h)
	}
	server := s.options.http.Server(h)
	server.ConnState = p.trackConn
	server.ErrorLog = slog.NewLogLogger(s.log.Handler(), slog.LevelDebug)
	return server
}

func (p *process) serve(s *Server, what string, on net.Listener, serve func(net.Listener) error) {
	p.serving.Go(func() {
		if err := serve(on); err != nil && !errors.Is(err, http.ErrServerClosed) {
			s.log.Error("port failed", "port", what, "error", err)
		}
	})
}

// trackConn implements http.Server.ConnState.
func (p *process) trackConn(_ net.Conn, state http.ConnState) {
	switch state {
	case http.StateNew:
		p.clients.Add(1)
	case http.StateClosed, http.StateHijacked:
		p.clients.Done()
	default:
	}
}

// end cuts all connections and waits until all goroutines of the process have ended.
func (p *process) end() {
	p.stopWrites()
	p.stopServing()
	p.state.close()
}

// stopServing cuts all connections and keeps the state.
func (p *process) stopServing() {
	close(p.over)
	p.leave()
	p.http.Close()
	if p.console != nil {
		p.console.Close()
	}
	p.grpc.Close()
	p.serving.Wait()
	p.clients.Wait()
	p.handler.Close()
	p.udp.Close()
}
