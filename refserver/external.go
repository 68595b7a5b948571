package refserver

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// ExistingVariable is the environment variable with the address of a server for RunT: host:port of its HTTP port, or
// host:port,grpc-port if the gRPC port is not 1000 above it.
const ExistingVariable = "NACOS_TCK_EXISTING"

// externalServer has the addresses of a server that this process did not start.
type externalServer struct {
	t                   T
	http, grpc, cluster string
}

// dialTimeout limits how long an external server may take to accept a connection.
const dialTimeout = 5 * time.Second

// externalFromEnv returns the server of ExistingVariable, nil if it is not set.
func externalFromEnv(t T) (*externalServer, error) {
	text := os.Getenv(ExistingVariable)
	if text == "" {
		return nil, nil
	}
	e, err := parseExisting(text)
	if err != nil {
		return nil, fmt.Errorf("%s=%s: expected host:port or host:port,grpc-port: %w", ExistingVariable, text, err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), dialTimeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", e.http)
	if err != nil {
		return nil, fmt.Errorf("%s=%s: expected a server to listen there: %w", ExistingVariable, text, err)
	}
	e.t = t
	return e, conn.Close()
}

func parseExisting(text string) (*externalServer, error) {
	address, grpcText, _ := strings.Cut(text, ",")
	host, portText, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	port, err := strconv.ParseUint(portText, 10, 16)
	if err != nil {
		return nil, fmt.Errorf("HTTP port: %w", err)
	}
	at := func(offset int) string { return net.JoinHostPort(host, strconv.Itoa(int(port)+offset)) }
	e := &externalServer{http: at(0), grpc: at(wire.GRPCOffset), cluster: at(wire.ClusterOffset)}
	if grpcText != "" {
		if _, err := strconv.ParseUint(grpcText, 10, 16); err != nil {
			return nil, fmt.Errorf("gRPC port: %w", err)
		}
		e.grpc = net.JoinHostPort(host, grpcText)
	}
	return e, nil
}

// checkExternal returns the given options that an external server does not support.
func (o options) checkExternal() (names []string) {
	for _, option := range []struct {
		name  string
		given bool
	}{
		{"WithBehaviour", o.behaviour != nil}, {"WithListeners", o.listeners != ports{}}, {"WithDataDir", o.data != ""}, {"WithSeed", !o.seed.IsZero()}, {"WithPacketListener", o.packets != nil},
		{"WithDialer", o.dial != nil}, {"WithClock", o.now != nil}, {"WithRequestFilter", o.filter != nil},
		{"WithAuthentication", o.authentication != Authentication{}},
		{"WithAccessLog", o.access != nil}, {"WithTLS", o.tls != TLS{}}, {"WithClusterTLS", o.clusterTLS != TLS{}},
		{"WithHTTPS", o.https != nil}, {"WithRecord", o.record != nil},
		{"WithStartupDelay", o.starting != 0}, {"WithMembers", o.members != nil}, {"WithMemoryNetwork", o.memory != nil}, {"WithConfigSettings", o.configs != DefaultConfigSettings()}, {"WithConnectionLimits", !reflect.ValueOf(o.limits).IsZero()},
	} {
		if option.given {
			names = append(names, option.name)
		}
	}
	return names
}

// External reports whether this is the server of ExistingVariable. It has addresses only; methods that need more fail the test.
func (s *Server) External() bool { return s.existing != nil }

// embedded returns the server, or fails the test if it is external.
func (s *Server) embedded() *Server {
	if e := s.existing; e != nil {
		e.t.Helper()
		e.t.Fatalf("refserver: %s needs the embedded server, but %s=%s makes this test use the server there: "+
			"unset the variable, or check External first", calledMethod(), ExistingVariable, os.Getenv(ExistingVariable))
	}
	return s
}

// calledMethod returns the name of the method of Server that the test called.
func calledMethod() (name string) {
	callers := make([]uintptr, 8)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	for {
		frame, more := frames.Next()
		_, method, ok := strings.Cut(frame.Function, "refserver.(*Server).")
		if !ok {
			return cmp.Or(name, "this method")
		}
		if name = method; !more {
			return name
		}
	}
}
