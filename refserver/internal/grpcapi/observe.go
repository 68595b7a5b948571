package grpcapi

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/metrics"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// observed answers a call and reports it to Options.Observe.
func (s *Server) observed(ctx context.Context, p *grpcpb.Payload) (any, Decision) {
	s.serving.Add(1)
	defer s.serving.Add(-1)
	begin := time.Now()
	c := connectionOf(ctx)
	decision := s.decide(ctx, c, p)
	answer, r := s.answer(c, p, decision.Rejection)
	if r != nil {
		answer = r.body(s.b)
	}
	if s.observe != nil {
		payloadType := p.GetMetadata().GetType()
		o := metrics.Call{Type: payloadType, Module: s.moduleOf(payloadType), Success: true, Thrown: r.exception(), Took: time.Since(begin)}
		if head, ok := answer.(interface{ Outcome() (int, bool) }); ok {
			o.Code, o.Success = head.Outcome()
		}
		if o.Code == wire.CodeUnregistered {
			o.Module = noModule
		}
		s.observe(o)
	}
	return answer, decision
}

// Serving returns the number of unary calls in progress.
func (s *Server) Serving() int { return int(s.serving.Load()) }

const noModule = "unknown"

// moduleOf returns the module of a request type. Source: measured 2.5.1, 3.0.3.
func (s *Server) moduleOf(payloadType string) string {
	switch {
	case s.handlers[payloadType] == nil:
		return noModule
	case payloadType == "HealthCheckRequest":
		return "internal"
	case strings.Contains(payloadType, "Config"):
		return "config"
	case strings.HasPrefix(payloadType, "Lock"):
		return "lock"
	}
	return "naming"
}

// exception returns the Java exception that the handler of a real server throws, or an empty string.
func (r *errorResponse) exception() string {
	switch {
	case r == nil || !r.thrown:
		return ""
	case r.runtime:
		return "NacosRuntimeException"
	case r.code == http.StatusInternalServerError:
		return "IllegalArgumentException"
	}
	return "NacosException"
}
