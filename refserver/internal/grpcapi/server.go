// Package grpcapi is the gRPC API of the reference server: connections, set-up, dispatch, liveness and pushes. Packages naming
// and config carry out the requests.
package grpcapi

import (
	"errors"
	"log/slog"
	"math"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	_ "google.golang.org/grpc/encoding/gzip" // clients may compress
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/locks"
	"github.com/nacos-tck/nacos-tck/refserver/internal/metrics"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/ownedlocks"
	"github.com/nacos-tck/nacos-tck/refserver/internal/rewrite"
)

// Call is a unary request for Options.Gate.
type Call struct {
	// Connection is the connection id.
	Connection string
	// Type is the payload type. It can be empty.
	Type string
	// Headers are the headers of the message. They must not be changed.
	Headers map[string]string
	Body    []byte
	// Done is closed when the client cancels the call.
	Done <-chan struct{}
	// Tap is that of the connection.
	Tap Tap
}

// Decision is what Options.Gate wants done with a call. The zero value serves it.
type Decision struct {
	// Rejection is the response, unless it is nil.
	Rejection *Rejection
	// Respond, unless it is nil, gets the response and returns the one to send.
	Respond func(Message) Message
	// Unanswered, unless it is nil, is called in place of Respond if no response can be sent.
	Unanswered func()
}

// Rejection is an error response to a call that is not served.
type Rejection struct {
	// Code is the error code; the result code is 500.
	Code    int
	Message string
}

// Options configure a Server.
type Options struct {
	Behaviour behaviour.Behaviour
	Naming    *naming.Registry
	Configs   *config.Store
	Locks     *locks.Table
	// OwnedLocks replace Locks on lines whose locks have owners.
	OwnedLocks *ownedlocks.Table
	// Accounts is nil for a server without authentication.
	Accounts *accounts.Directory
	Limits   Limits
	// TLS is for the port for clients, ClusterTLS for the port for servers.
	TLS, ClusterTLS TLS
	// Log can be nil, like the functions below.
	Log *slog.Logger
	// Gate is called before each unary call. It can block.
	Gate func(Call) Decision
	// Starting reports whether the server is still starting.
	Starting func() bool
	// Observe is called after each unary call.
	Observe func(metrics.Call)
	// PushDelay returns the delay of the next push.
	PushDelay func() time.Duration
}

// Server serves the two gRPC services of Nacos, on the port for clients and on the port for servers.
type Server struct {
	line     behaviour.Behaviour
	b        behaviour.Connections // of line
	naming   *naming.Registry
	configs  *config.Store
	accounts *accounts.Directory
	log      *slog.Logger
	gate     func(Call) Decision
	observe  func(metrics.Call)
	starting func() bool
	// serving is the number of unary calls in progress.
	serving   atomic.Int64
	pushDelay func() time.Duration

	grpc *grpc.Server
	// clock is the clock of connections. It is not the clock of the domains, so that connections survive Server.Advance.
	clock     *clock.Clock
	deadlines *responseTimeouts
	handlers  map[string]handler
	limits    atomic.Pointer[Limits]
	// tls has the settings of the port for clients under false, and of the port for servers under true.
	tls        map[bool]TLS
	locks      *locks.Table
	ownedLocks *ownedlocks.Table
	cached     map[string]*encodedPayload
	requestID  atomic.Int64
	stop       sync.Once
	// rewrites are empty except in mutants.
	rewrites rewrite.Rules

	// admission is held while the limits are checked and a connection is registered.
	admission sync.Mutex

	mu          sync.Mutex
	connections map[string]*connection
	ejecting    ejectOrder
	// unnamedServices are the services that clients tried to write without a namespace, a group or a name.
	unnamedServices map[naming.ServiceKey]bool
}

// readBuffer is the size of the read buffer of each connection. Requests are small, and there can be many idle connections.
const readBuffer = 4 << 10

// writeBuffer is the size of the write buffer of each connection that is writing. With the default of 32 KiB, these buffers would
// be most of the cost of a push to thousands of clients. Larger messages take several writes.
const writeBuffer = 8 << 10

// window is the number of bytes that a client can send before the server has read them. With a fixed size, grpc-go sends no
// pings to measure the bandwidth.
const window = 1 << 20

// workers is the number of goroutines that serve one call after the other, so that their stacks do not have to grow for each. The
// stream of a client keeps one. When all are busy, calls get new goroutines.
const workers = 128

// maxReadFactor limits what is read of oversized messages, as a multiple of the allowed size. Up to this limit, the response has
// the text of a Java server.
const maxReadFactor = 4

// New returns a server that also delivers the pushes of naming and configurations.
func New(o Options) *Server {
	s := &Server{
		line: o.Behaviour, b: o.Behaviour.Connections,
		naming: o.Naming, configs: o.Configs, accounts: o.Accounts, log: o.Log, gate: o.Gate, observe: o.Observe, starting: o.Starting, pushDelay: o.PushDelay,
		clock: clock.New(nil), connections: map[string]*connection{}, unnamedServices: map[naming.ServiceKey]bool{},
	}
	s.deadlines = newResponseTimeouts(s.clock)
	if s.starting == nil {
		s.starting = func() bool { return false }
	}
	if s.pushDelay == nil {
		s.pushDelay = func() time.Duration { return 0 }
	}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	s.locks = o.Locks
	s.ownedLocks = o.OwnedLocks
	if s.ownedLocks != nil {
		s.ownedLocks.SetNotifier(s.notifyWaiter)
	}
	s.rewrites = rewrite.Compile(o.Behaviour.Mutation)
	s.cached = cachedResponses()
	s.handlers = s.newHandlers()
	s.tls = map[bool]TLS{false: o.TLS, true: o.ClusterTLS}
	s.grpc = grpc.NewServer(
		grpc.Creds(&tlsCredentials{insecure.NewCredentials(), s}),
		grpc.ForceServerCodecV2(newCodec(s.b.MaxMessage, s.line.Requests.ResetsOversized)),
		grpc.MaxRecvMsgSize(maxReadFactor*s.b.MaxMessage),
		grpc.MaxConcurrentStreams(math.MaxInt32),
		grpc.StaticStreamWindowSize(window),
		grpc.StaticConnWindowSize(window),
		grpc.MaxHeaderListSize(8192),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: 2 * time.Hour, Timeout: 20 * time.Second}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 5 * time.Minute}),
		grpc.ReadBufferSize(readBuffer),
		grpc.WriteBufferSize(writeBuffer),
		grpc.UnknownServiceHandler(unimplemented),
		grpc.WaitForHandlers(true),
		grpc.NumStreamWorkers(workers),
	)
	s.grpc.RegisterService(&grpc.ServiceDesc{
		ServiceName: "Request",
		Streams:     []grpc.StreamDesc{{StreamName: "request", Handler: s.serveCall}},
	}, nil)
	s.grpc.RegisterService(&grpc.ServiceDesc{
		ServiceName: "BiRequestStream",
		Streams:     []grpc.StreamDesc{{StreamName: "requestBiStream", Handler: s.serveStream, ServerStreams: true, ClientStreams: true}},
	}, nil)
	s.naming.SetPusher(naming.Connection, s)
	s.naming.SetFuzzyWatchNotifier(s.message)
	s.configs.SetNotifier(s)
	s.startLimits(o.Limits)
	if s.b.DetectionPeriod > 0 {
		s.clock.After(s.b.DetectionInitial, s.detect)
	}
	return s
}

// Serve accepts the connections of clients until Close. It closes the listener.
func (s *Server) Serve(l net.Listener) error { return s.serve(&listener{Listener: l, server: s}) }

// ServeCluster accepts the connections of other servers until Close. It closes the listener.
func (s *Server) ServeCluster(l net.Listener) error {
	return s.serve(&listener{Listener: l, server: s, cluster: true})
}

func (s *Server) serve(l *listener) error {
	if err := s.grpc.Serve(l); !errors.Is(err, grpc.ErrServerStopped) {
		return err
	}
	return nil
}

// shutdownGrace is the time between the end of the streams and the end of the connections.
const shutdownGrace = 100 * time.Millisecond

// errStopping is the status of streams when the server stops. Source: measured 2.5.1, where it is the code of a reset.
var errStopping = status.New(codes.Canceled, "the server stops")

// Close ends all streams and connections, as a real server does on SIGTERM, and waits until all goroutines of the server have
// ended. Options.Gate must not call it.
func (s *Server) Close() {
	s.stop.Do(func() {
		s.clock.Close()
		for _, c := range s.all() {
			if on := c.currentStream(); on != nil {
				on.finish(errStopping)
			}
		}
		gone := make(chan struct{})
		go func() {
			defer close(gone)
			s.grpc.GracefulStop()
		}()
		select {
		case <-gone:
		case <-time.After(shutdownGrace):
		}
		s.grpc.Stop()
		<-gone
	})
}
