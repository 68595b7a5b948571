package sweep

import (
	"context"
	"maps"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
)

// loggedIn is the caller with the token of the last login of a sequence.
const loggedIn = "user"

// sendSequence sends each step of a case once, in a separate namespace. The steps after the request of the case may write too.
func (a *attempt) sendSequence(ctx context.Context, c *testCase) {
	a.variables["space"] = a.variables["id"]
	maps.Copy(a.variables, c.subject)
	a.tokens = map[string]wire.Credentials{"": a.credentials, "forger": client.Token("forged")}
	a.senders = map[int]string{}
	a.waits = map[int]time.Duration{}

	for _, s := range c.given {
		if s.route == nil {
			a.waitInSequence(ctx, s.wait)
			continue
		}

		answer := a.sendAsCaller(ctx, s)
		if result := outcomeOf(s.route, answer.Answer); result != accepted {
			a.block(s, answer, result)
			return
		}
	}

	a.request = len(a.sent)
	a.whole.Answer = a.answerTo(ctx, c, step{route: c.route, with: c.with})

	for _, s := range c.reads {
		if s.route == nil {
			a.waitInSequence(ctx, s.wait)
		} else {
			a.whole.Reads = append(a.whole.Reads, a.answerTo(ctx, c, s))
		}
	}
}

// waitInSequence also waits in a case that runs alone, and until a slow server has caught up.
func (a *attempt) waitInSequence(ctx context.Context, kind string) {
	if kind == reload {
		poll.Sleep(ctx, reloadTime)
		a.waits[len(a.sent)-1] += reloadTime
	}

	areVisible := a.awaitEarlierWrites(ctx)
	a.isSlow = a.isSlow || !areVisible
}

func (a *attempt) answerTo(ctx context.Context, c *testCase, s step) baseline.Answer {
	reader := a.wholeReader(s.route, s.with)
	reader.Entries = c.entries
	reader.ShowsOthers = reader.ShowsOthers && c.entries != baseline.AllEntries

	answer, _ := a.readWhole(reader, a.sendAsCaller(ctx, s))
	return answer
}

// sendAsCaller sends a step with the token of the caller that it names, and keeps the token of a login.
func (a *attempt) sendAsCaller(ctx context.Context, s step) response {
	name := s.with["caller"]
	a.credentials = a.tokens[name]
	a.senders[len(a.sent)] = name
	s.with = description.Variables{"connection": name}.And(s.with)

	answer := a.send(ctx, s.route, s.with)
	if s.route.Name == "login" {
		a.tokens[loggedIn] = client.Token(answer.Grant().AccessToken)
	}
	return answer
}
