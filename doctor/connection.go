package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// setupTime is the time limit for setting up a connection.
const setupTime = 6 * time.Second

const forwardTCP = "Forward the port as TCP (in nginx with a stream block, in Envoy with tcp_proxy), not as HTTP."

// chooseAPI connects as the client does. If gRPC does not work, the examination goes on over HTTP.
func (x *examination) chooseAPI(ctx context.Context) {
	x.examined("versions")
	client := libraries.Major(x.ClientVersion)
	server := libraries.Major(x.Version)
	x.api = api.V1
	if client == 1 || strings.HasPrefix(x.ClientVersion, "0.") {
		x.skipped("the gRPC port, which clients of 1.x do not use")
		return
	}
	if x.Line != "" && !slices.Contains(fixtures.LinesWith(fixtures.GRPC), x.Line) {
		level := Note
		if client > 1 {
			level = Problem
		}
		x.add(level, "client-version", "Clients since 2.0 cannot use this server.",
			fmt.Sprintf("The server has version %s. Clients since 2.0 need gRPC, which servers have since 2.0.", x.Version),
			"Use a client of 1.x, or upgrade the server. Spring Cloud Alibaba has a client of 2.x since 2.2.7 and 2021.0.4.")
		return
	}
	if server > 0 && client > server {
		x.add(Note, "client-version", "The client is newer than the server.",
			fmt.Sprintf("The client has version %s, the server %s.", x.ClientVersion, x.Version),
			"Upgrade the server first: newer servers support older clients.")
	}
	switch x.conn = x.grpcPort(ctx); {
	case x.conn != nil:
		x.api = api.GRPC
		if server > 2 && x.ClientVersion == "" && !x.isJava {
			x.skipped("clients that use the v1 API, which servers since 3.2 do not have (--client 1)")
		}
	case x.send(ctx, api.V1.ListInstances(api.Service{Name: model.Probe})).lacksModule():
		x.api = api.V3
	}
}

// grpcPort returns a connection as clients since 2.0 have it, or nil after adding why they have none.
func (x *examination) grpcPort(ctx context.Context) *session.Conn {
	x.examined("gRPC port")
	if err := x.dial(ctx, x.target.GRPC); err != nil {
		x.add(Problem, "grpc-port", "Clients since 2.0 cannot connect: nothing answers on the gRPC port "+x.target.GRPC+".", err.Error(),
			x.grpcPortAdvice(ctx))
		return nil
	}
	if x.hasTLSProblem(x.target.FindGRPC(ctx)) {
		return nil
	}
	if x.target.GRPCTLS != nil {
		x.examined("TLS of the gRPC port")
		if x.Address.TLS == (fixtures.TLS{}) {
			x.add(Note, "tls", "The gRPC port has TLS.", x.target.GRPC+" speaks gRPC over TLS.",
				"Start Java clients with -Dnacos.remote.client.rpc.tls.enable=true: https:// in their address is not enough.")
		}
	}
	first := x.open(ctx)
	if first == nil {
		return nil
	}
	x.examined("gRPC connection")
	second := x.open(ctx)
	if second == nil {
		return first
	}
	defer second.Close()
	if first.LacksAck && second.LacksAck {
		x.add(Problem, "setup-ack", "The server does not acknowledge the set-up of connections, which Java clients since 2.3 wait for.",
			"It announces that it negotiates abilities, and no SetupAckRequest arrives.", "A proxy may hold back the stream. "+forwardTCP)
	}
	if first.ID != "" && first.ID == second.ID {
		x.add(Problem, "shared-connection", "A proxy sends several clients over one connection.",
			fmt.Sprintf("Two connections have the same id on the server: %s.", first.ID), forwardTCP)
		first.Close()
		return nil
	}
	return first
}

// grpcPortAdvice names the ports on both sides of a tunnel, proxy or container.
func (x *examination) grpcPortAdvice(ctx context.Context) string {
	const offset = " Clients add 1000 to the main port. If another port leads there, name it here with --grpc, and set " +
		"nacos.server.grpc.port.offset in Java clients."
	host, mainHere, _ := net.SplitHostPort(x.target.HTTP)
	grpcHere := portOf(x.target.GRPC)
	mainThere := cmp.Or(x.portOfServer(ctx), mainHere)
	number, _ := strconv.Atoi(mainThere) // both sources are ports
	grpcThere := strconv.Itoa(number + wire.GRPCOffset)
	switch {
	case isLoopback(host): // no firewall is in between
		return fmt.Sprintf("If a port-forward, an SSH tunnel or a container brings the port %s of the server here, forward its port %s too: "+
			"add %s:%[2]s to kubectl port-forward, or -p %[3]s:%[2]s to docker run.", mainThere, grpcThere, grpcHere) + offset
	case mainThere != mainHere:
		return fmt.Sprintf("The port %s leads to the port %s of the server, so forward %s to its port %s as TCP.",
			mainHere, mainThere, grpcHere, grpcThere) + offset
	}
	return "Open the port " + grpcHere + " in firewalls, and add it to the load balancer, Service or container before the server." + offset
}

// portOfServer returns the main port on which the server itself listens, "" if it does not say.
func (x *examination) portOfServer(ctx context.Context) string {
	state, _ := x.administer(ctx, (*api.Version).GetState)
	port, _ := state.Content()["server_port"].(string)
	if port == "" {
		self, _ := members.Self(ctx, x.target.HTTPOptions())
		port = portOf(self.Address)
	}
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		return ""
	}
	return port
}

// open sets up a connection as a client does. If that fails, it adds the reason and returns nil.
func (x *examination) open(ctx context.Context) *session.Conn {
	c, err := session.Open(ctx, x.target.GRPCOptions(), session.Setup("nacos-tck-doctor", wire.ModuleNaming), setupTime)
	failure, failed := errors.AsType[*session.Error](err)
	switch {
	case !failed:
	case failure.Step == session.Connecting:
		x.add(Problem, "grpc-port", "The port "+x.target.GRPC+" does not speak gRPC.", err.Error(),
			forwardTCP+" If the gRPC port is another one, name it with --grpc.")
	case failure.Step == session.Checking:
		x.add(Problem, "grpc-port", "The gRPC port does not answer as a Nacos server.", err.Error(),
			"Wait until the server has started. If it has, look for an exception in its nacos.log, such as a missing class in a server "+
				"that you have built yourself. Otherwise a proxy may change the requests. "+forwardTCP)
	case failure.Step == session.Streaming:
		x.add(Problem, "long-connection", "The long connection of clients cannot be opened.", err.Error(), forwardTCP)
	case failure.Loss.Type != "" || failure.Loss.End == "completed": // a proxy would end the stream with an error
		x.add(Problem, "connection-limit", "The server refuses new connections.",
			"It closed a connection that was being set up. "+failure.Loss.Body,
			"Remove the limit of connections (the file data/loader/limitRule, or the plugin nacos.plugin.control), or add nodes.")
	case failure.Loss.End != "":
		x.add(Problem, "long-connection", "The long connection of clients is closed at once.",
			"The stream ended with: "+failure.Loss.End, forwardTCP)
	default:
		x.add(Problem, "unregistered", "The server does not know a connection that was set up.", err.Error(),
			"Requests of one client probably reach different servers or connections. "+forwardTCP)
	}
	return c
}

// longConnections keeps open what clients keep open.
func (x *examination) longConnections(ctx context.Context) {
	poll := x.startLongPoll(ctx)
	switch {
	case x.conn != nil && x.hold > 0:
		x.holdConnection(ctx)
	case x.conn != nil:
		x.skipped("whether a proxy ends long connections (--hold 2m)")
	}
	x.finishLongPoll(poll)
}

// holdConnection keeps the gRPC connection open as the Java client does, with a health check every 5 s.
func (x *examination) holdConnection(ctx context.Context) {
	x.examined("gRPC connection for " + x.hold.String())
	begin := time.Now()
	end := time.After(x.hold)
	checks := time.NewTicker(5 * time.Second)
	defer checks.Stop()
	ended := func(how string) {
		x.add(Problem, "long-connection", "Something ends the long connections of clients.",
			fmt.Sprintf("The connection ended after %v: %s", time.Since(begin).Round(time.Second), how),
			"Remove the time limit of the proxy or load balancer (in nginx grpc_read_timeout, grpc_send_timeout or proxy_timeout). "+forwardTCP)
	}
	for {
		select {
		case <-end:
			return
		case <-ctx.Done():
			return
		case <-checks.C:
			r := x.send(ctx, api.Request{Payload: wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}})
			if r.Type != "HealthCheckResponse" && ctx.Err() == nil {
				ended(r.String())
				return
			}
		case <-x.conn.Lost():
			if loss := x.conn.Loss(); loss.End != "" { // otherwise the server moves clients to other nodes
				ended(loss.End)
			}
			return
		}
	}
}
