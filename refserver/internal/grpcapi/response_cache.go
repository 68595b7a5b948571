package grpcapi

import (
	"sync"

	"github.com/nacos-tck/nacos-tck/wire"
)

// cachedResponses returns the successful responses to instance requests, which are the most frequent, by their verb.
func cachedResponses() map[string]*encodedPayload {
	ready := map[string]*encodedPayload{}
	for _, verb := range []string{"", wire.VerbRegister, wire.VerbDeregister} {
		answer := wire.InstanceResponse{Response: wire.OK()}
		if verb != "" {
			answer.Type = new(wire.Text(verb))
		}
		e, err := encodeMessage(answer, "")
		if err != nil {
			panic(err) // cannot happen: all fields can be encoded
		}
		ready[verb] = e
	}
	return ready
}

// healthy is the response to a health check, which idle clients send every five seconds.
var healthy = wire.HealthCheckResponse{Response: wire.OK()}

var encodedHealthy = sync.OnceValues(func() (*encodedPayload, error) { return encodeMessage(healthy, "") })

func (s *Server) encode(answer any) (*encodedPayload, error) {
	if r, ok := answer.(wire.HealthCheckResponse); ok && r == healthy {
		return encodedHealthy()
	}
	if r, ok := answer.(wire.InstanceResponse); ok && bool(r.Success) {
		if e := s.cached[text(r.Type)]; e != nil {
			return e, nil
		}
	}
	return encodeMessage(answer, "")
}
