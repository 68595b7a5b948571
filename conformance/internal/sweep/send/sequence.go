package send

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/wire"
)

// loggedIn is the caller with the token of the last login of a sequence.
const loggedIn = "user"

// sendSequence sends each step of a case once. The steps after the request of the case may write too.
func (a *Attempt) sendSequence(ctx context.Context, c *testcase.Case) {
	isCreated := a.beginSequence(ctx, c)
	if !isCreated {
		return
	}

	changesOfState := len(a.changes)
	a.Cleanup = c.Cleanup
	a.request = len(a.sent)
	a.Whole.Answer = a.answerTo(ctx, c, testcase.Step{Route: c.Route, With: c.ForRequestAndReads})
	if c.Route.ChangesServer && a.Whole.Answer.Outcome == compare.Refused {
		a.refused = a.changes[changesOfState:] // the server would refuse the undo too
	}

	for _, s := range c.Reads {
		if s.Route == nil {
			a.waitInSequence(ctx, c, s.Wait)
		} else {
			a.Whole.Reads = append(a.Whole.Reads, a.answerTo(ctx, c, s))
		}
	}
	a.discardIfExpired(c)
}

// beginSequence sends the steps before the request of a case, in a separate namespace. It returns false if the server refuses a step.
func (a *Attempt) beginSequence(ctx context.Context, c *testcase.Case) bool {
	if c.Needs == "" {
		a.Variables["space"] = a.Variables["id"]
	}
	maps.Copy(a.Variables, c.ForAllSteps)
	a.tokens = map[string]wire.Credentials{"": a.credentials, "forger": client.Token("forged")}
	a.senders = map[int]string{}
	a.waits = map[int]time.Duration{}
	a.began = time.Now()

	for _, s := range c.Given {
		if s.Route == nil {
			a.waitInSequence(ctx, c, s.Wait)
			continue
		}

		answer := a.sendAsCaller(ctx, s)
		result := view.OutcomeOf(s.Route, answer.Answer)
		hasYielded := s.Route.TakeYields(answer.Body, a.Variables)
		if result != compare.Accepted || !hasYielded {
			a.block(s, answer, result)
			return false
		}
	}
	return true
}

// discardIfExpired discards a life cycle that has taken so long that the server may have dropped its data or its connections.
func (a *Attempt) discardIfExpired(c *testcase.Case) {
	switch {
	case c.Property == "" || time.Since(a.began) < instanceLife:
	case hasExpiringInstances(c):
		a.discard(expiredData)
	case c.Route.Area.Name == operations.NamingArea && time.Since(a.began) >= remainsLife:
		a.discard(expiredData)
	case c.Route.Name == "lock" || c.Route.Name == "unlock":
		a.discard(expiredData)
	case a.hasLostConnection():
		a.discard(lostConnection)
	}
}

func hasExpiringInstances(c *testcase.Case) bool {
	needsHeartbeats := func(s testcase.Step) bool { return s.IsEphemeral() && s.Route.API != operations.GRPC }
	return c.Route.Area.Name == operations.NamingArea && slices.ContainsFunc(c.Requests(), needsHeartbeats)
}

// waitInSequence also waits in a case that runs alone, and until a slow server has caught up.
func (a *Attempt) waitInSequence(ctx context.Context, c *testcase.Case, kind string) {
	switch kind {
	case testcase.UntilDown, testcase.UntilUp:
		a.awaitStatus(ctx, kind)
		return
	case testcase.Reload:
		poll.Sleep(ctx, reloadTime)
		a.waits[len(a.sent)-1] += reloadTime
	}

	// A repetition waits as long as the catalogue allows a write to take. Instances would expire meanwhile, and catchUp watches instances anyway.
	least := distinctPause
	if a.pace == LongWaits && c.Property != "" && !hasExpiringInstances(c) {
		least = client.VisibleWithin()
	}
	a.catchUp(ctx, least)
}

// awaitStatus waits until the server reports a status. If it never does, the reads after the wait show that.
func (a *Attempt) awaitStatus(ctx context.Context, status string) {
	const period = 5 * time.Second // of the job in Nacos
	metrics := testcase.AsServer(a.run.Line.Steps["get-metrics"])
	probe := a.run.NewAttempt(a.pace)

	poll.Until(ctx, 3*period, 250*time.Millisecond, func() bool { return strings.Contains(probe.Send(ctx, metrics, nil).Body, `"`+status+`"`) })
	a.discard(probe.Discarded)
	a.waits[len(a.sent)-1] += period + time.Second
}

func (a *Attempt) answerTo(ctx context.Context, c *testcase.Case, s testcase.Step) baseline.Answer {
	return a.wholeAnswer(c, s, a.sendAsCaller(ctx, s))
}

func (a *Attempt) wholeAnswer(c *testcase.Case, s testcase.Step, response Response) baseline.Answer {
	reader := a.WholeReader(s.Route, s.With)
	reader.Entries = c.Entries
	reader.ShowsOthers = reader.ShowsOthers && c.Entries != baseline.AllEntries
	reader.IgnoresOrder = c.Property != ""

	answer, _ := a.ReadWhole(reader, response)
	return answer
}

// sendAsCaller sends a step with the token of the caller that it names, and keeps the token of a login.
func (a *Attempt) sendAsCaller(ctx context.Context, s testcase.Step) Response {
	name := s.With["caller"]
	a.credentials = a.tokens[name]
	a.senders[len(a.sent)] = name
	s.With = operations.Variables{"connection": name}.And(s.With)

	answer := a.Send(ctx, s.Route, s.With)
	if s.Route.Name == "login" {
		a.tokens[loggedIn] = client.Token(answer.Grant().AccessToken)
	}
	return answer
}
