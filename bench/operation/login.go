package operation

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// errNoToken does not quote the answer, in which a gateway may repeat the password.
var errNoToken = errors.New("the server answered a login without a token")

// findLogin returns the encoded login on a route that the server has, and the lifetime of its tokens.
func (s *Session) findLogin(ctx context.Context) (message []byte, lifetime time.Duration, err error) {
	const defaultLifetime = 5 * time.Hour
	anonymous := s.target.HTTPOptions()
	anonymous.Credentials = nil
	c := client.NewHTTP(anonymous, s.timeout)
	defer c.Close()

	for _, r := range api.Logins(s.target.User, s.target.Password) {
		message, err = client.EncodeHTTP(anonymous, s.target.Complete(r).HTTPRequest)
		if err != nil {
			return nil, 0, err
		}

		status, body, err := c.Do(ctx, message)
		if err != nil {
			return nil, 0, fmt.Errorf("log in: %w", err)
		}

		grant := api.Answer{Status: status, Body: string(body)}.Grant()
		if status != http.StatusOK || grant.AccessToken == "" {
			continue
		}
		if grant.TokenTTL <= 0 || grant.TokenTTL > int64(defaultLifetime.Seconds()) {
			return message, defaultLifetime, nil
		}
		return message, time.Duration(grant.TokenTTL) * time.Second, nil
	}
	return nil, 0, errNoToken
}

// logsIn reports whether the server has given the session a token for a password.
func (s *Session) logsIn() bool {
	_, isLogin := s.target.Credentials.(login)
	return isLogin && s.target.User != ""
}

func hasToken(answer []byte) bool { return api.Answer{Body: string(answer)}.Grant().AccessToken != "" }

func (s *Session) loginHTTP(ctx context.Context) (Operation, error) {
	if !s.logsIn() {
		return Operation{}, errors.New("expected a server with authentication: add --user and --password")
	}

	message, _, err := s.findLogin(ctx)
	return Operation{Send: func(ctx context.Context, worker int, _ plan.Arrival) (load.Traffic, error) {
		_, body, err := s.http[worker].Do(ctx, message)
		if err == nil && !hasToken(body) {
			err = errNoToken
		}
		return load.Traffic{Out: len(message), In: len(body)}, err
	}}, err
}
