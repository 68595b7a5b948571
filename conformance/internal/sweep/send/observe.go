package send

import (
	"context"
	"maps"
	"strconv"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// read sends a case that changes nothing.
func (a *Attempt) read(ctx context.Context, c *testcase.Case) {
	switch {
	case c.Property == testcase.Pages:
		a.readPages(ctx, c)
	case c.Form == testcase.AllPages:
		a.readAllPages(ctx, c)
	case c.Form == testcase.UntilPush:
		a.readUntilPush(ctx, c)
	default:
		a.observe(c, a.sendCase(ctx, c))
	}
}

// sendCase sends the request that a case is about, as its caller.
func (a *Attempt) sendCase(ctx context.Context, c *testcase.Case) Response {
	with := c.ForRequestAndReads
	if c.Caller != nil {
		administrator := a.credentials
		defer func() { a.credentials = administrator }()
		a.credentials = a.tokens[c.Caller.Name]
		with = with.And(operations.Variables{"connection": "caller"})
	}

	a.request = len(a.sent)
	a.Cleanup = c.Cleanup
	defer func() { a.Cleanup = testcase.WithUndo }()
	return a.sendBroken(ctx, c.Route, with, c.ForRequest)
}

func (a *Attempt) observe(c *testcase.Case, answer Response) {
	v := a.viewer(c.Route)
	v.IsPage = c.Form == testcase.OnePage
	a.Observed.Answer = v.Read(answer.Answer)
	a.Observed.Wording = v.Wording(answer.Answer, a.Observed.Answer.Outcome)

	reader := a.WholeReader(c.Route, c.ForRequestAndReads.And(c.ForRequest))
	reader.IsPage = c.Form == testcase.OnePage
	reader.Entries = c.Entries
	// All callers share one namespace, so a list there shows whatever the other cases have stored at that moment.
	reader.ShowsOthers = reader.ShowsOthers || c.LacksName() || c.Class == testcase.ByCaller
	a.Whole.Answer, _ = a.ReadWhole(reader, answer)
}

// readAllPages observes the entries of all pages. It stops at the first page that is not full, because servers differ beyond the end.
func (a *Attempt) readAllPages(ctx context.Context, c *testcase.Case) {
	const pageSize, mostPages = 2, 5
	all := view.Answer{Outcome: compare.Accepted, Facts: compare.Facts{}}
	reader := a.WholeReader(c.Route, nil)
	reader.IsPage = true
	a.request = len(a.sent)

	var pages []baseline.Answer
	for number := 1; number <= mostPages; number++ {
		answer := a.Send(ctx, c.Route, operations.Variables{"pageNo": strconv.Itoa(number), "pageSize": strconv.Itoa(pageSize)})
		page, _ := a.ReadWhole(reader, answer)
		pages = append(pages, page)

		entries := 0
		for path, value := range a.viewer(c.Route).Read(answer.Answer).Facts {
			if compare.IsEntry(path) {
				all.Facts.Count(path, value)
				copies, _ := strconv.Atoi(value)
				entries += copies
			}
		}
		if entries < pageSize {
			break
		}
	}

	a.Observed.Answer = all
	a.Whole = baseline.Attempt{Answer: pages[0], Reads: pages[1:]}
}

// write creates the state of a case, sends its request, and reads the effect.
func (a *Attempt) write(ctx context.Context, c *testcase.Case) {
	a.expiresAt = expiryOfData(c, time.Now())
	maps.Copy(a.Variables, c.ForAllSteps)
	a.Create(ctx, c.Given)
	if a.Observed.Blocked != "" {
		return
	}

	changesOfState := len(a.changes)

	// No recording has the effect of a malformed value.
	readsEffect := len(c.Reads) > 0 && (c.Class != testcase.Malformed || a.run.keepsAnswers())
	switch {
	case c.InOrder != nil:
		for _, s := range c.InOrder {
			a.Send(ctx, s.Route, s.With)
			a.Wait(ctx, testcase.Pause)
		}
	case c.Class == testcase.Racing:
		a.race(ctx, c)
	default:
		if readsEffect {
			a.readBefore(ctx, c)
		}
		a.observe(c, a.sendCase(ctx, c))
	}
	if !readsEffect || a.Observed.Answer.Outcome == compare.Unanswered {
		return
	}

	// The baseline says which effect to wait for, so a case that runs alone can save the pause.
	if a.visibility != atOnce || !a.run.Oracle.IsCompared(c) {
		a.Wait(ctx, testcase.Pause)
	}
	a.readEffect(ctx, c)
	if a.hasOutlivedData() {
		a.discard(expiredData)
	}

	if a.needsLateEffect(c) {
		a.awaitLateEffect(ctx, c)
	}
	if judge.HasEffect(c, a.Observed, c.Written) {
		a.refused = nil // the clean-up must undo it all the same
	}
	if a.schedule == testcase.Alone && a.Observed.Answer.Outcome == compare.Refused && a.Observed.IsUnchanged() {
		a.refused = a.changes[changesOfState:] // the server would refuse the undo too
	}
}

// expiryOfData returns until when the server certainly keeps the data of a write, or zero if that data lasts.
func expiryOfData(c *testcase.Case, written time.Time) time.Time {
	switch {
	case c.Sends(func(r *operations.Route) bool { return r.Name == "lock" }):
		return written.Add(lockLife)
	case c.Route.Area.Name == operations.NamingArea && c.State != "persistent":
		return written.Add(instanceLife)
	}
	return time.Time{}
}

// seemsLost reports whether the server has acknowledged a write that should have changed something, and that no read shows.
func (a *Attempt) seemsLost(c *testcase.Case) bool {
	return a.Observed.Answer.Outcome == compare.Accepted && c.Class != testcase.ByCaller && a.Observed.IsUnchanged() && a.effectDiffers(c)
}

// needsLateEffect reports whether the attempt waits for another effect. A first attempt does so only to tell a late write from a lost one.
func (a *Attempt) needsLateEffect(c *testcase.Case) bool {
	isInDoubt := a.seemsLost(c) || (a.pace == LongWaits && a.effectDiffers(c))
	return isInDoubt && a.run.Oracle.IsWorthWaiting(c)
}

// awaitLateEffect reads again while the effect differs. Only an attempt that has waited can call its write lost.
func (a *Attempt) awaitLateEffect(ctx context.Context, c *testcase.Case) {
	if a.pace != LongWaits {
		a.catchUp(ctx, distinctPause)
	}

	deadline := time.Now().Add(lateEffect)
	for a.effectDiffers(c) && time.Now().Before(deadline) && ctx.Err() == nil {
		observed := a.Observed
		whole := a.Whole

		poll.Sleep(ctx, time.Second)
		a.readEffect(ctx, c)

		// A later read can prove the effect, but no further difference: the data may have expired, and a build that does not differ is
		// never read so late.
		isExpired := a.hasOutlivedData() && a.effectDiffers(c)
		if isExpired || a.run.Oracle.KeepsAllChanges(c, whole, a.Whole) {
			a.Observed = observed
			a.Whole = whole
		}
	}

	a.run.Oracle.NoteWait(c, !a.effectDiffers(c))
	if a.seemsLost(c) && !a.hasOutlivedData() {
		a.effect = lost
	}
}

// Differs reports whether the attempt differs from the baseline, or else from the recording.
func (a *Attempt) Differs(c *testcase.Case) bool { return a.run.Oracle.Differs(c, a.Observed, a.Whole) }

// hasOwnChange is Differs without the changes that many routes share.
func (a *Attempt) hasOwnChange(c *testcase.Case) bool {
	return a.Differs(c) && !a.run.Oracle.HasOnlyWidespreadChanges(c, a.Whole)
}

func (a *Attempt) effectDiffers(c *testcase.Case) bool {
	return a.run.Oracle.EffectDiffers(c, a.Observed, a.Whole)
}

// readBefore reads what the write must change. Without data it reads other names, because a read can create a cache or a row.
func (a *Attempt) readBefore(ctx context.Context, c *testcase.Case) {
	if len(c.Given) == 0 {
		id := a.Variables["id"]
		defer func() { a.Variables["id"] = id }()
		a.Variables["id"] = newID()
	}

	sent := len(a.sent)
	for _, s := range c.Reads {
		if s.Route != nil {
			read := a.readOneBefore(ctx, c, s)
			a.Observed.Before = append(a.Observed.Before, read.shown)
			a.marks = append(a.marks, read.marks)
		}
	}
	a.sent = a.sent[:sent] // nobody needs these reads to repeat the case
}

func (a *Attempt) readEffect(ctx context.Context, c *testcase.Case) {
	a.Observed.Reads = nil
	a.Whole.Reads = nil

	for _, s := range c.Reads {
		if s.Route == nil {
			a.Wait(ctx, s.Wait)
			continue
		}

		var before baseline.Marks
		if i := len(a.Observed.Reads); i < len(a.marks) && len(c.Given) > 0 {
			before = a.marks[i]
		}
		shown, whole, _ := a.readOne(ctx, c, s, before)
		a.Observed.Reads = append(a.Observed.Reads, shown)
		a.Whole.Reads = append(a.Whole.Reads, whole)
	}
}

// readOne sends one of the reads that show the effect of a case.
func (a *Attempt) readOne(ctx context.Context, c *testcase.Case, s testcase.Step, before baseline.Marks) (view.Answer, baseline.Answer, baseline.Marks) {
	if a.goesWithout(s.Route) {
		return a.readOverGRPC(ctx, c, s, before)
	}

	with := c.ForRequestAndReads.And(s.With)
	answer := a.Send(ctx, s.Route, with)

	v := a.viewer(s.Route)
	v.ShowsEffect = true

	reader := a.WholeReader(s.Route, with)
	reader.Before = before
	whole, marks := a.ReadWhole(reader, answer)
	if s.Route.Area.IsUnrecorded {
		return a.wholeView(reader, answer), whole, marks
	}
	return v.Read(answer.Answer), whole, marks
}

// race sends the request and its rival.
func (a *Attempt) race(ctx context.Context, c *testcase.Case) {
	counted := a.errorsOf
	a.errorsOf = nil // Nacos may fail the loser
	defer func() { a.errorsOf = counted }()

	request := a.Prepare(ctx, c.Route, c.ForRequestAndReads, nil)
	rival := a.Prepare(ctx, c.Rival.Route, c.Rival.With, nil)
	defer a.run.TakeTurn()()

	var both sync.WaitGroup
	both.Go(func() { request() })
	both.Go(func() {
		poll.Sleep(ctx, c.Delay)
		rival()
	})
	both.Wait()
}
