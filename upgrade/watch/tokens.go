package watch

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A client keeps its token for hours, and older clients do not log in again when a node refuses it. The run does log in again, so it
// keeps one token of each node apart.

// Tokens is what the nodes have made of the tokens from before the upgrade.
type Tokens struct {
	// Accepted counts the nodes that accept their old token.
	Accepted int       `json:"accepted"`
	Refused  []Refusal `json:"refused,omitempty"`
	// Untried are the nodes whose answers show neither.
	Untried []string `json:"untried,omitempty"`
	// Expired is true if a token had reached the end of its lifetime, so that its refusal says nothing.
	Expired bool `json:"expired,omitempty"`
}

// Refusal is a node that accepts a new token, but not the old one.
type Refusal struct {
	Node string `json:"node"`
	// Property is the name of the secret in the release of that node.
	Property string `json:"property"`
}

// heldToken is a token as a running client holds it.
type heldToken struct {
	token wire.Token
	// validUntil has a margin for the clocks of the nodes.
	validUntil time.Time
}

// holdTokens logs in at each node. It leaves out a node whose clients need no token.
func holdTokens(ctx context.Context, nodes []*fixtures.Target) map[*fixtures.Target]heldToken {
	held := map[*fixtures.Target]heldToken{}
	for _, node := range nodes {
		if node.User == "" || answerToToken(ctx, node, "invalid") != refused {
			continue
		}

		asked := time.Now()
		grant := logIn(ctx, node)
		token := wire.Token(grant.AccessToken)
		if answerToToken(ctx, node, token) == accepted {
			lifetime := time.Duration(grant.TokenTTL) * time.Second
			held[node] = heldToken{token: token, validUntil: asked.Add(lifetime*9/10 - time.Second)}
		}
	}
	return held
}

// tryTokens returns nil if the run holds no token.
func tryTokens(ctx context.Context, held map[*fixtures.Target]heldToken, running []*fixtures.Target) *Tokens {
	if len(held) == 0 {
		return nil
	}

	found := &Tokens{}
	for _, node := range running {
		old, isHeld := held[node]
		if !isHeld {
			continue
		}

		switch answer := answerToToken(ctx, node, old.token); {
		case answer == accepted:
			found.Accepted++
		case answer == undecided:
			found.Untried = append(found.Untried, node.HTTP)
		case time.Now().After(old.validUntil):
			found.Expired = true
		case answerToToken(ctx, node, wire.Token(logIn(ctx, node).AccessToken)) == accepted: // otherwise the account is the cause
			version := members.Version(ctx, node.HTTPOptions())
			found.Refused = append(found.Refused, Refusal{Node: node.HTTP, Property: upgradefacts.TokenSecretProperty(version)})
		default:
			found.Untried = append(found.Untried, node.HTTP)
		}
	}
	return found
}

// logIn returns an empty grant if the node gives no token.
func logIn(ctx context.Context, node *fixtures.Target) api.Grant {
	anonymous := withToken(node, "")
	for _, login := range api.Logins(node.User, node.Password) {
		grant := members.Ask(ctx, anonymous, login).Grant()
		if grant.AccessToken != "" {
			return grant
		}
	}
	return api.Grant{}
}

// withToken replaces the login of the run, which would renew a refused token.
func withToken(node *fixtures.Target, token wire.Token) wire.HTTPOptions {
	options := node.HTTPOptions()
	options.Credentials = nil
	if token != "" {
		options.Credentials = token
	}
	return options
}

type tokenAnswer int

const (
	undecided tokenAnswer = iota
	accepted
	refused
)

// answerToToken queries instances as a client does, over whichever API the node has.
func answerToToken(ctx context.Context, node *fixtures.Target, token wire.Token) tokenAnswer {
	unused := api.Service{Name: "nacos-tck-unused"}
	var answers []api.Answer
	for _, v := range []*api.Version{api.V1, api.V3} {
		answers = append(answers, members.Ask(ctx, withToken(node, token), v.ListInstances(unused)))
	}

	isList := func(a api.Answer) bool {
		_, hasHosts := a.Hosts()
		return hasHosts || (a.IsNotFound() && !a.LacksRoute())
	}
	switch {
	case slices.ContainsFunc(answers, isList):
		return accepted
	case slices.ContainsFunc(answers, api.Answer.IsForbidden):
		return refused
	}
	return undecided
}

func examineTokens(_ *Record, s Stop) invariant.Result {
	t := s.Tokens
	switch {
	case t == nil:
		return result(reports.Inapplicable, "no-data", "the run holds no token, because it has no --user, or clients need no login")
	case len(t.Refused) > 0:
		var lines []string
		for _, r := range t.Refused {
			lines = append(lines, fmt.Sprintf("%s refuses a token from before the upgrade: its secret %s differs from the old one",
				r.Node, r.Property))
		}
		remedy := "Give every node the old secret and restart it, or restart all applications. Older clients do not log in again by themselves."
		return failure("other-secret", append(lines, remedy))
	case len(t.Untried) > 0 && (t.Accepted > 0 || t.Expired):
		return result(reports.Inconclusive, "unread", "the token from before the upgrade could not be tried at %s", some(t.Untried))
	case t.Expired:
		return result(reports.Inapplicable, "no-data", "the token from before the upgrade has expired, so clients have logged in again")
	case t.Accepted == 0:
		return result(reports.Inconclusive, "unread", "the token from before the upgrade could not be tried, because the nodes serve no client")
	}
	return passed
}
