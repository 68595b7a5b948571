package refserver

import (
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"net"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/connector"
	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
	"github.com/nacos-tck/nacos-tck/refserver/internal/probe"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Option configures a server.
type Option func(*options)

type options struct {
	behaviour *behaviour.Behaviour
	line      behaviour.Line
	configs   ConfigSettings

	host            string
	hostPerNode     bool
	port            int
	console         *int
	tls, clusterTLS TLS
	https           *tls.Config

	seed Seed
	data string
	// election is the election timeout of a cluster. With moves, all its members start at the same time. With seeded, another
	// member adds the seed and the administrator.
	election      time.Duration
	moves, seeded bool

	authentication Authentication
	filter         func(IncomingRequest) *Failure // runs before authentication

	limits   grpcapi.Limits
	http     HTTPLimits
	starting time.Duration
	// members are the addresses of a cluster of processes, the server's own one first; nil for none.
	members []string
	// faster divides the times of members of a cluster; 0 for 1.
	faster int

	log        *slog.Logger
	access     io.Writer
	requests   int
	record     *Record
	statusPage bool

	listeners ports
	memory    *memnet.Network
	packets   func() (net.PacketConn, error)
	dial      probe.Dial
	now       func() time.Time
}

// defaultRequests is the default size of the request log.
const defaultRequests = 256

// Behaviour.

// WithLine chooses the release line to behave like. The default is "2.5".
func WithLine(line behaviour.Line) Option { return func(o *options) { o.line = line } }

// WithBehaviour sets each difference between release lines individually. Start from behaviour.ForLine. It overrides WithLine.
func WithBehaviour(b behaviour.Behaviour) Option { return func(o *options) { o.behaviour = &b } }

// ConfigSettings are the sizes and quotas of configurations, which operators of Nacos set as properties.
type ConfigSettings = config.Settings

// DefaultConfigSettings returns the defaults of Nacos.
func DefaultConfigSettings() ConfigSettings { return config.DefaultSettings() }

// ConfigProperties returns the names of the properties that ConfigSettings.Set takes.
func ConfigProperties() []string { return config.Properties() }

// WithConfigSettings changes the sizes and quotas of configurations. Start from DefaultConfigSettings. Lines 1.4 and 2.0 use
// only MaxContent. Line 2.5 answers 500 when a quota is exceeded: real servers send 5031 to 5034, which are not valid HTTP
// statuses.
func WithConfigSettings(s ConfigSettings) Option { return func(o *options) { o.configs = s } }

// Ports.

// WithHost sets the address to listen on. The default is 127.0.0.1.
func WithHost(host string) Option { return func(o *options) { o.host = host } }

// WithHostPerNode gives each server of a cluster its own IP address, from that of WithHost on: 127.0.0.1, 127.0.0.2 and so on. Some
// clients tell servers apart by their IP address only. On macOS, these loopback addresses must be added first.
func WithHostPerNode() Option { return func(o *options) { o.hostPerNode = true } }

// WithPort sets the HTTP port, at most MaxPort. The gRPC ports are 1000 above it for clients and 1001 above it for other
// servers. The default, 0, picks free ports with these distances.
func WithPort(http int) Option { return func(o *options) { o.port = http } }

// WithConsolePort opens the port of the console, a free one if port is 0. By default the console is off. New fails if the line
// has no separate console port. Start fails with a ConsoleError if the port cannot be opened.
func WithConsolePort(port int) Option { return func(o *options) { o.console = &port } }

// State.

// WithSeed sets the state that the server has after each start and Restart. Items in the seed replace those in the data
// directory; other items stay. If the line rejects an item, nothing is written, and Start and Restart return a SeedError.
//
// The administrator of WithAuthentication keeps its password, whatever the seed says.
func WithSeed(s Seed) Option { return func(o *options) { o.seed = s } }

// WithDataDir keeps the state in a directory, which is created if it is missing: configurations with their history,
// persistent instances, settings of services, clusters and instances, namespaces, switches, users, roles and permissions.
// A write that was answered is on disk, even if the process is killed. Without it, the state is lost when the server ends.
func WithDataDir(dir string) Option { return func(o *options) { o.data = dir } }

// Access.

// WithRequestFilter calls a function before each request, over HTTP and gRPC. If it returns a failure, that is the response.
// It is called from many goroutines at once, before the body of an HTTP request is read.
func WithRequestFilter(check func(IncomingRequest) *Failure) Option {
	return func(o *options) { o.filter = check }
}

// Limits.

// ConnectionLimits limit the gRPC connections of clients. Lines since 2.3 use only Total.
type ConnectionLimits = grpcapi.Limits

// WithConnectionLimits limits the gRPC connections of clients. By default there is no limit.
func WithConnectionLimits(l ConnectionLimits) Option { return func(o *options) { o.limits = l } }

// HTTPLimits limit the HTTP port and the console.
type HTTPLimits = connector.Limits

// DefaultHTTPLimits returns the limits of real servers, which are the same on all lines.
func DefaultHTTPLimits() HTTPLimits { return connector.DefaultLimits() }

// WithHTTPLimits changes the limits of the HTTP port and the console. Start from DefaultHTTPLimits.
func WithHTTPLimits(l HTTPLimits) Option { return func(o *options) { o.http = l } }

// WithStartupDelay makes the server answer that it is still starting, for this time after Start and after each restart, by the
// server's clock. Start does not wait for it.
func WithStartupDelay(d time.Duration) Option { return func(o *options) { o.starting = d } }

// WithMembers makes the server a member of a cluster whose servers run in different processes. Self is its own address among those
// of all members: host:port of their HTTP ports. They reach each other at the cluster ports, 1001 above. To run all in one process,
// use NewCluster.
func WithMembers(self string, members ...string) Option {
	return func(o *options) { o.members = append([]string{self}, members...) }
}

// WithFasterCluster makes all times that members of a cluster keep among themselves n times shorter: delays of replication,
// intervals of comparisons and reports, and time limits. Those of clients stay as they are.
func WithFasterCluster(n int) Option { return func(o *options) { o.faster = n } }

// Logs.

// WithLogger sets the logger of the server. By default it logs nothing.
func WithLogger(log *slog.Logger) Option { return func(o *options) { o.log = log } }

// WithAccessLog writes a line for each HTTP request, in the pattern of Nacos:
//
//	127.0.0.1 - - [21/Nov/2026:15:03:29 +0000] "PUT /nacos/v1/ns/instance/beat?ip=… HTTP/1.1" 200 66 1 Nacos-Java-Client:v1.4.8 -
//
// After the request come the status, the length of the body, the time taken (in milliseconds, on line 3.0 in microseconds)
// and the headers User-Agent and Request-Source. The server makes one Write call for each line and does not close out.
func WithAccessLog(out io.Writer) Option { return func(o *options) { o.access = out } }

// WithRequestLogSize sets how many requests Server.Requests returns at most. The default is 256.
func WithRequestLogSize(n int) Option { return func(o *options) { o.requests = n } }

// Network and time of the test.

// WithListeners sets the listeners for HTTP and gRPC, for example of an in-memory network, so that the server can run in a
// testing/synctest bubble. The server closes them. Pushes over UDP then need WithPacketListener, and health checks of
// persistent instances need WithDialer.
func WithListeners(http, grpc net.Listener) Option {
	return func(o *options) {
		o.listeners.http = http
		o.listeners.grpc = grpc
	}
}

// WithClusterListener adds the listener for gRPC of other servers to those of WithListeners.
func WithClusterListener(l net.Listener) Option {
	return func(o *options) { o.listeners.cluster = l }
}

// WithConsoleListener adds the listener for the console to those of WithListeners. New fails if the line has no console port.
func WithConsoleListener(l net.Listener) Option {
	return func(o *options) { o.listeners.console = l }
}

// WithMemoryNetwork makes the server listen on a network in memory, at its usual ports, and use it for pushes over UDP and for
// health checks, so that it can run in a testing/synctest bubble. The default HTTP port is 8848.
func WithMemoryNetwork(network *memnet.Network) Option {
	return func(o *options) { o.memory = network }
}

// WithPacketListener sets how to open the UDP socket for pushes. It is called before the first push after each start. By
// default the socket has any free port.
func WithPacketListener(open func() (net.PacketConn, error)) Option {
	return func(o *options) { o.packets = open }
}

// WithDialer sets how the server connects to persistent instances for health checks. By default it uses the network.
func WithDialer(dial func(ctx context.Context, network, address string) (net.Conn, error)) Option {
	return func(o *options) { o.dial = dial }
}

// WithElectionTimeout sets how long the servers of a cluster wait for a leader that does not answer, before they elect another one.
// The default is a second. Real servers wait for at least 5 s. The first election does not wait.
func WithElectionTimeout(d time.Duration) Option { return func(o *options) { o.election = d } }

// WithClock replaces time.Now as the source of the server's time.
func WithClock(now func() time.Time) Option { return func(o *options) { o.now = now } }
