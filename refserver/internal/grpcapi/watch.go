package grpcapi

import (
	"errors"

	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// watch starts or stops watching the services that match a pattern. The connection need not be a naming client.
// Source: nacos 3.0.3 naming/src/main/java/com/alibaba/nacos/naming/remote/rpc/handler/NamingFuzzyWatchRequestHandler.java:53-85.
func (s *Server) watch(c call, r *wire.NamingFuzzyWatchRequest) (any, *errorResponse) {
	if no := requireOperation(r.WatchType, wire.WatchServices, wire.CancelWatchServices); no != nil {
		return nil, no
	}
	if r.GroupKeyPattern == nil {
		return nil, nullPointer("the pattern")
	}
	answer := wire.NamingFuzzyWatchResponse{Response: wire.OK()}
	if *r.WatchType == wire.CancelWatchServices {
		s.naming.Unwatch(c.id, text(r.GroupKeyPattern))
		return answer, nil
	}
	var known []string
	if r.ReceivedGroupKeys != nil {
		known = make([]string, 0, len(r.ReceivedGroupKeys))
	}
	for _, key := range r.ReceivedGroupKeys {
		known = append(known, text(key))
	}
	err := s.naming.Watch(c.id, text(r.GroupKeyPattern), known, bool(r.Initializing))
	var e *naming.Error
	if errors.As(err, &e) && e.Flavour == naming.Checked {
		answer.Response = failed(e.Code, e.Message)
		return answer, nil
	}
	return s.outcome(err, answer)
}

// message sends a request about watched services; see naming.Registry.SetFuzzyWatchNotifier.
func (s *Server) message(client string, request interface{ Common() *wire.Request }, done func(error)) {
	c := s.find(client)
	if c == nil {
		done(nil)
		return
	}
	s.sendRequest(c, request, s.line.Push.AckTimeout, func(err error) {
		if errors.Is(err, ErrGone) {
			err = nil
		}
		done(err)
	})
}
