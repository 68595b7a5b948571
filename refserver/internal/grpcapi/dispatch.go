package grpcapi

import (
	"context"
	"slices"

	"google.golang.org/grpc"
	"google.golang.org/grpc/status"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// handler serves one type of request on a registered connection.
type handler func(c *connection, p *grpcpb.Payload) (any, *errorResponse)

// serveCall answers one unary call. Errors of handlers are in the payload, not in the gRPC status.
func (s *Server) serveCall(_ any, ss grpc.ServerStream) error {
	m := new(message)
	if err := ss.RecvMsg(m); err != nil {
		return err
	}
	if m.err != nil {
		return m.err
	}
	ctx := ss.Context()
	body, decision := s.observed(ctx, &m.payload)
	answer, err := s.encode(body)
	if ctx.Err() != nil {
		err = status.FromContextError(ctx.Err()).Err() // the client has given up
	}
	if err != nil {
		if decision.Unanswered != nil {
			decision.Unanswered()
		}
		return err
	}
	if decision.Respond != nil {
		response, err := answer.message()
		if err != nil {
			return err
		}
		if answer, err = decision.Respond(response).encode(""); err != nil {
			return err
		}
	}
	return ss.SendMsg(answer)
}

// decide asks Options.Gate.
func (s *Server) decide(ctx context.Context, c *connection, p *grpcpb.Payload) Decision {
	if s.gate == nil {
		return Decision{}
	}
	return s.gate(Call{
		Connection: c.id, Type: p.GetMetadata().GetType(), Headers: p.GetMetadata().GetHeaders(), Body: p.GetBody().GetValue(),
		Done: ctx.Done(), Tap: c.tap,
	})
}

func (s *Server) answer(c *connection, p *grpcpb.Payload, r *Rejection) (any, *errorResponse) {
	if r != nil {
		return nil, newErrorResponse(r.Code, r.Message)
	}
	if s.starting() {
		return nil, newErrorResponse(wire.CodeStarting, "Server is starting,please try later.")
	}
	return s.dispatchRewritten(s.rewrites, c, p)
}

// dispatch runs the checks that come before the handler, in the order of the line, and then the handler.
// Source: nacos 2.5.1 core/src/main/java/com/alibaba/nacos/core/remote/grpc/GrpcRequestAcceptor.java:81-220; measured.
func (s *Server) dispatch(c *connection, p *grpcpb.Payload) (any, *errorResponse) {
	payloadType := p.GetMetadata().GetType()
	if s.b.ForbidsClusterTypes && !c.cluster && slices.Contains(s.line.Requests.BetweenServers, payloadType) {
		return nil, newErrorResponse(wire.CodeBadGateway, " invoke "+payloadType+" from sdk is forbidden")
	}
	if payloadType == "ServerCheckRequest" {
		answer := wire.ServerCheckResponse{Response: wire.OK()}
		if s.b.AbilityTables {
			answer.SupportAbilityNegotiation = new(wire.Bool(s.b.NegotiatesAbilities))
		}
		if s.b.NamesConnection {
			answer.ConnectionID = wire.Text(c.id)
		}
		return answer, nil
	}
	handle := s.handlers[payloadType]
	if handle == nil && s.b.TypeBeforeRegistration {
		return nil, s.unknownType()
	}
	if s.b.NeedsSetup && !c.isRegistered() {
		return nil, newErrorResponse(s.b.UnregisteredCode, "Connection is unregistered.")
	}
	if handle == nil {
		return nil, s.unknownType()
	}
	return handle(c, p)
}

func (s *Server) unknownType() *errorResponse {
	return newErrorResponse(s.b.UnknownTypeCode, "RequestHandler Not Found")
}
