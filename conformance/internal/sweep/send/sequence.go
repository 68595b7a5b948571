package send

import (
	"context"
	"maps"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/testcase"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/view"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
)

// loggedIn is the caller with the token of the last login of a sequence.
const loggedIn = "user"

// sendSequence sends each step of a case once, in a separate namespace. The steps after the request of the case may write too.
func (a *Attempt) sendSequence(ctx context.Context, c *testcase.Case) {
	a.Variables["space"] = a.Variables["id"]
	maps.Copy(a.Variables, c.ForAllSteps)
	a.tokens = map[string]wire.Credentials{"": a.credentials, "forger": client.Token("forged")}
	a.senders = map[int]string{}
	a.waits = map[int]time.Duration{}

	for _, s := range c.Given {
		if s.Route == nil {
			a.waitInSequence(ctx, s.Wait)
			continue
		}

		answer := a.sendAsCaller(ctx, s)
		if result := view.OutcomeOf(s.Route, answer.Answer); result != compare.Accepted {
			a.block(s, answer, result)
			return
		}
	}

	a.request = len(a.sent)
	a.Whole.Answer = a.answerTo(ctx, c, testcase.Step{Route: c.Route, With: c.ForRequestAndReads})

	for _, s := range c.Reads {
		if s.Route == nil {
			a.waitInSequence(ctx, s.Wait)
		} else {
			a.Whole.Reads = append(a.Whole.Reads, a.answerTo(ctx, c, s))
		}
	}
}

// waitInSequence also waits in a case that runs alone, and until a slow server has caught up.
func (a *Attempt) waitInSequence(ctx context.Context, kind string) {
	if kind == testcase.Reload {
		poll.Sleep(ctx, reloadTime)
		a.waits[len(a.sent)-1] += reloadTime
	}

	a.catchUp(ctx)
}

func (a *Attempt) answerTo(ctx context.Context, c *testcase.Case, s testcase.Step) baseline.Answer {
	reader := a.WholeReader(s.Route, s.With)
	reader.Entries = c.Entries
	reader.ShowsOthers = reader.ShowsOthers && c.Entries != baseline.AllEntries

	answer, _ := a.ReadWhole(reader, a.sendAsCaller(ctx, s))
	return answer
}

// sendAsCaller sends a step with the token of the caller that it names, and keeps the token of a login.
func (a *Attempt) sendAsCaller(ctx context.Context, s testcase.Step) Response {
	name := s.With["caller"]
	a.credentials = a.tokens[name]
	a.senders[len(a.sent)] = name
	s.With = description.Variables{"connection": name}.And(s.With)

	answer := a.Send(ctx, s.Route, s.With)
	if s.Route.Name == "login" {
		a.tokens[loggedIn] = client.Token(answer.Grant().AccessToken)
	}
	return answer
}
