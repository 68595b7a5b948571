package bench

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// access says how a server answers reads without credentials. One refused read shows that the server checks logins.
type access int

const (
	unanswered access = iota // the server lacks the protocol or the routes, or has failed
	served
	refused
)

const anonymousTimeout = 30 * time.Second

// authenticationGap returns a clause that says how a server fails to require a login of clients, or "" if it requires one. A server
// can accept a login even if its authentication is off.
func authenticationGap(ctx context.Context, t *fixtures.Target) string {
	overHTTP := anonymousAccessOverHTTP(ctx, t)
	overGRPC := anonymousAccessOverGRPC(ctx, t)

	switch {
	case overHTTP == served:
		return "it serves such a request over HTTP"
	case overGRPC == served:
		return "it serves such a request over gRPC"
	case overHTTP == unanswered && overGRPC == unanswered:
		return "it neither refuses nor serves such a request"
	}
	return ""
}

// warnOfOptionalLogin tells the user if a scenario with authentication would measure a server that checks no tokens.
func warnOfOptionalLogin(c *cobra.Command, s *scenario.Scenario, t *fixtures.Target) {
	if !s.Authentication {
		return
	}

	if gap := authenticationGap(c.Context(), t); gap != "" {
		cli.Notifier(c)(fmt.Sprintf("This test may not show the cost of authentication. It expects the server to refuse a request "+
			"without a login, but %s: start it with %s=true.", gap, fixtures.AuthenticationProperty))
	}
}

// clientReads returns a read of each module, because a server can run only naming or only configuration.
func clientReads(version *api.Version) []api.Request {
	const name = "nacos-tck-probe"
	return []api.Request{
		version.ListInstances(api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: name}),
		version.GetConfig(api.Config{Group: api.DefaultGroup, DataID: name}),
	}
}

func anonymousAccessOverHTTP(ctx context.Context, t *fixtures.Target) (found access) {
	options := t.HTTPOptions()
	options.Credentials = nil
	if options.Address == "" {
		return unanswered
	}

	for _, read := range append(clientReads(api.V1), clientReads(api.V3)...) {
		answer := api.HTTPAnswer(options.Send(ctx, read.HTTPRequest, anonymousTimeout))
		switch {
		case answer.IsForbidden():
			return refused
		case answer.Status == http.StatusOK || answer.IsNotFound():
			found = served
		}
	}
	return found
}

func anonymousAccessOverGRPC(ctx context.Context, t *fixtures.Target) (found access) {
	options := t.GRPCOptions()
	options.Credentials = nil
	if options.Address == "" {
		return unanswered
	}

	ctx, cancel := context.WithTimeout(ctx, anonymousTimeout)
	defer cancel()
	conn, err := session.Open(ctx, options, session.Setup("nacos-tck", wire.ModuleNaming), anonymousTimeout)
	if err != nil {
		return unanswered
	}
	defer conn.Close()

	for _, read := range clientReads(api.GRPC) {
		answer := api.GRPCAnswer(conn.Request(ctx, read.Payload))
		switch {
		case api.GRPC.Result(answer).Code == wire.CodeForbidden:
			return refused
		case answer.Acknowledged() || answer.IsNotFound():
			found = served
		}
	}
	return found
}
