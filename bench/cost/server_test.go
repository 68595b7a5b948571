// Package cost compares the CPU time that the load generator needs for a request with that of other clients. It is a module of its
// own, because it needs them:
//
//	go test -C bench/cost -bench .
package cost

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"

	"google.golang.org/grpc"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// asServer makes this test binary a server of a kind, so that the CPU time of the server is not that of the clients.
const asServer = "NACOS_TCK_COST_SERVER"

// Kinds of servers.
const (
	bare      = "bare"
	reference = "reference"
)

func TestMain(m *testing.M) {
	serve := map[string]func() error{bare: serveBare, reference: serveReference}[os.Getenv(asServer)]
	if serve == nil {
		os.Exit(m.Run())
	}
	if err := serve(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	_, _ = io.Copy(io.Discard, os.Stdin) // the server ends with its input
}

// serveReference starts the reference server, and prints both addresses.
func serveReference() error {
	s, err := refserver.New()
	if err != nil {
		return err
	}
	if err := s.Start(context.Background()); err != nil {
		return err
	}
	fmt.Println(s.Addr(), s.GRPCAddr())
	return nil
}

// answer is as long as a list of two instances.
var answer = []byte(`{"resultCode":200,"x":"` + strings.Repeat("x", 600) + `"}`)

// serveBare starts servers that only send the answer over HTTP and gRPC, and prints both addresses.
func serveBare() error {
	web, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	rpc, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	go http.Serve(web, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write(answer) }))
	s := grpc.NewServer()
	grpcpb.RegisterRequestServer(s, echo{})
	grpcpb.RegisterBiRequestStreamServer(s, echo{})
	go s.Serve(rpc)
	fmt.Println(web.Addr(), rpc.Addr())
	return nil
}

// echo is the part of a Nacos server that connections need.
type echo struct {
	grpcpb.UnimplementedRequestServer
	grpcpb.UnimplementedBiRequestStreamServer
}

func (echo) Request(_ context.Context, p *grpcpb.Payload) (*grpcpb.Payload, error) {
	kind := p.GetMetadata().GetType()
	if kind == "ServerCheckRequest" || kind == "HealthCheckRequest" {
		return wire.Raw(strings.TrimSuffix(kind, "Request")+"Response", []byte(`{"resultCode":200}`), "", nil), nil
	}
	return wire.Raw(kind, answer, "", nil), nil
}

func (echo) RequestBiStream(s grpcpb.BiRequestStream_RequestBiStreamServer) error {
	for {
		if _, err := s.Recv(); err != nil {
			return nil
		}
	}
}

// start runs a server in a separate process.
func start(b *testing.B, kind string) (web, rpc string) {
	b.Helper()
	c := exec.Command(os.Args[0])
	c.Env = append(os.Environ(), asServer+"="+kind)
	c.Stderr = os.Stderr
	in, err := c.StdinPipe()
	if err != nil {
		b.Fatal(err)
	}
	out, err := c.StdoutPipe()
	if err != nil {
		b.Fatal(err)
	}
	if err := c.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		in.Close()
		_ = c.Wait()
	})
	if _, err := fmt.Fscan(out, &web, &rpc); err != nil {
		b.Fatal(err)
	}
	return web, rpc
}
