package operation

import (
	"context"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// extraHTTP returns a client of a node for requests beside the load. It is closed with the session.
func (s *Session) extraHTTP(node int) *client.HTTP {
	c := client.NewHTTP(s.node(node).HTTPOptions(), s.timeout)
	s.extra = append(s.extra, c)
	return c
}

// encodeHTTP returns the bytes of a request in the form that the server needs.
func (s *Session) encodeHTTP(r api.Request) ([]byte, error) {
	return client.EncodeHTTP(s.target.HTTPOptions(), s.target.Complete(r).HTTPRequest)
}

// askHTTP returns the whole answer to a request. That is too slow for the load itself.
func (s *Session) askHTTP(ctx context.Context, c *client.HTTP, r api.Request) (api.Answer, error) {
	message, err := s.encodeHTTP(r)
	if err != nil {
		return api.Answer{}, err
	}
	status, body, err := c.Do(ctx, message)
	return api.Answer{Status: status, Body: string(body)}, err
}

// askGRPC is askHTTP for a payload.
func (s *Session) askGRPC(ctx context.Context, c *connection, payload any) (api.Answer, error) {
	message, err := client.EncodeGRPC(s.target.GRPCOptions(), payload)
	if err != nil {
		return api.Answer{}, err
	}
	conn, _ := c.state()
	payloadType, body, err := conn.Do(ctx, message)
	return api.Answer{Type: string(payloadType), Body: string(body)}, err
}

// acknowledged returns a function that turns the result of a write into an error, unless the server has accepted it.
func acknowledged(v *api.Version) func(api.Answer, error) error {
	return func(answer api.Answer, err error) error {
		if err == nil && !answer.Acknowledged() {
			return refused(v, answer)
		}
		return err
	}
}
