package doctor

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
)

const forwardTCP = "Forward the port as TCP (in nginx with a stream block, in Envoy with tcp_proxy), not as HTTP."

// grpcPort connects as clients since 2.0 do.
func (x *examination) grpcPort(ctx context.Context) {
	x.examined("gRPC port")
	address := x.target.GRPC
	if err := x.dial(ctx, address); err != nil {
		x.add(Problem, "grpc-port", "Clients since 2.0 cannot connect: nothing answers on the gRPC port "+address+".", err.Error(),
			"Open the port in firewalls, and publish it when the server runs in a container. Clients add 1000 to the main port. "+
				"If another port leads there, name it here with --grpc, and set nacos.server.grpc.port.offset in Java clients.")
		return
	}
	if x.hasTLSProblem(x.target.FindGRPC(ctx)) {
		return
	}
	if x.target.GRPCTLS != nil {
		x.examined("TLS of the gRPC port")
	}
	first := x.open(ctx)
	if first == nil {
		return
	}
	defer first.Close()
	x.examined("gRPC connection")
	second := x.open(ctx)
	if second == nil {
		return
	}
	defer second.Close()
	if first.LacksAck && second.LacksAck {
		x.add(Problem, "setup-ack", "The server does not acknowledge the set-up of connections, which Java clients since 2.3 wait for.",
			"It announces that it negotiates abilities, and no SetupAckRequest arrives.", "A proxy may hold back the stream. "+forwardTCP)
	}
	if first.ID != "" && first.ID == second.ID {
		x.add(Problem, "shared-connection", "A proxy sends several clients over one connection.",
			fmt.Sprintf("Two connections have the same id on the server: %s.", first.ID), forwardTCP)
		return
	}
	x.emptyNamespace(ctx, first)
	if x.Hold > 0 {
		x.hold(ctx, first)
	}
}

// open sets up a connection as a client does. If that fails, it adds the reason and returns nil.
func (x *examination) open(ctx context.Context) *session.Conn {
	c, err := session.Open(ctx, x.target.GRPCOptions(), session.Setup("nacos-tck-doctor", wire.ModuleNaming), 2*timeout)
	failure, failed := errors.AsType[*session.Error](err)
	switch {
	case !failed:
	case failure.Step == session.Connecting:
		x.add(Problem, "grpc-port", "The port "+x.target.GRPC+" does not speak gRPC.", err.Error(),
			forwardTCP+" If the gRPC port is another one, name it with --grpc.")
	case failure.Step == session.Checking:
		x.add(Problem, "grpc-port", "The gRPC port does not answer as a Nacos server.", err.Error(),
			"Wait until the server has started. If it has, a proxy may change the requests: "+forwardTCP)
	case failure.Step == session.Streaming:
		x.add(Problem, "long-connection", "The long connection of clients cannot be opened.", err.Error(), forwardTCP)
	case failure.Loss.Type != "" || failure.Loss.End == "completed": // a proxy that cannot forward the stream ends it with an error
		x.add(Problem, "connection-limit", "The server refuses new connections.", "It closed a connection that was being set up. "+failure.Loss.Body,
			"Remove the limit of connections (the file data/loader/limitRule, or the plugin nacos.plugin.control), or add nodes.")
	case failure.Loss.End != "":
		x.add(Problem, "long-connection", "The long connection of clients is closed at once.", "The stream ended with: "+failure.Loss.End, forwardTCP)
	default:
		x.add(Problem, "unregistered", "The server does not know a connection that was set up.", err.Error(),
			"Requests of one client probably reach different servers or connections. "+forwardTCP)
	}
	return c
}

// hold keeps the connection open, without requests of the client, for the chosen time.
func (x *examination) hold(ctx context.Context, c *session.Conn) {
	x.examined("gRPC connection for " + x.Hold.String())
	begin := time.Now()
	select {
	case <-time.After(x.Hold):
	case <-ctx.Done():
	case <-c.Lost():
		loss := c.Loss()
		if loss.End == "" { // the server moves clients to other nodes
			return
		}
		x.add(Problem, "long-connection", "Something closes connections that are idle.",
			fmt.Sprintf("The connection ended after %v: %s", loss.At.Sub(begin).Round(time.Second), loss.End),
			"Raise the idle time limit of the proxy or load balancer (in nginx proxy_timeout) above one minute.")
	}
}
