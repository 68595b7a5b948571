package sweep

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// read sends a case that changes nothing.
func (a *attempt) read(ctx context.Context, c *testCase) {
	if c.readsAllPages {
		a.readAllPages(ctx, c)
		return
	}
	a.observe(c, a.sendCase(ctx, c))
}

// sendCase sends the request that a case is about, as its caller.
func (a *attempt) sendCase(ctx context.Context, c *testCase) response {
	with := c.with
	if c.caller != nil {
		administrator := a.credentials
		defer func() { a.credentials = administrator }()
		a.credentials = a.tokens[c.caller.name]
		with = with.And(description.Variables{"connection": "caller"})
	}

	a.request = len(a.sent)
	a.skipsUndo = c.noUndo
	defer func() { a.skipsUndo = false }()
	return a.sendBroken(ctx, c.route, with, c.broken)
}

func (a *attempt) observe(c *testCase, answer response) {
	v := a.viewer(c.route)
	v.isPage = c.isPage
	a.observed.Answer = v.view(answer.Answer)
	a.observed.Wording = v.wording(answer.Answer, a.observed.Answer.Outcome)

	reader := a.wholeReader(c.route, c.with.And(c.broken))
	reader.IsPage = c.isPage
	reader.Entries = c.entries
	// All callers share one namespace, so a list there shows whatever the other cases have stored at that moment.
	reader.ShowsOthers = reader.ShowsOthers || c.lacksName() || c.class == byCaller
	a.whole.Answer, _ = a.readWhole(reader, answer)
}

// lacksName reports whether a read has a blank or invalid name, which a server may take for a pattern that all items match.
func (c *testCase) lacksName() bool {
	for key := range c.broken {
		if !c.route.IsWrite() && c.route.Area.Parameters[key].NamesItem() {
			return true
		}
	}
	return false
}

// readAllPages observes the entries of all pages. It stops at the first page that is not full, because servers differ beyond the end.
func (a *attempt) readAllPages(ctx context.Context, c *testCase) {
	const pageSize, mostPages = 2, 5
	all := view{Outcome: accepted, Facts: compare.Facts{}}
	reader := a.wholeReader(c.route, nil)
	reader.IsPage = true
	a.request = len(a.sent)

	var pages []baseline.Answer
	for number := 1; number <= mostPages; number++ {
		answer := a.send(ctx, c.route, description.Variables{"pageNo": strconv.Itoa(number), "pageSize": strconv.Itoa(pageSize)})
		page, _ := a.readWhole(reader, answer)
		pages = append(pages, page)

		entries := 0
		for path, value := range a.viewer(c.route).view(answer.Answer).Facts {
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

	a.observed.Answer = all
	a.whole = baseline.Attempt{Answer: pages[0], Reads: pages[1:]}
}

// write creates the state of a case, sends its request, and reads the effect.
func (a *attempt) write(ctx context.Context, c *testCase) {
	began := time.Now()
	maps.Copy(a.variables, c.subject)
	a.create(ctx, c.given)
	if a.observed.Blocked != "" {
		return
	}

	changesOfState := len(a.changes)

	// No recording has the effect of a malformed value.
	readsEffect := len(c.reads) > 0 && (c.class != malformed || a.keepsAnswers())
	switch {
	case c.inOrder != nil:
		for _, s := range c.inOrder {
			a.send(ctx, s.route, s.with)
			a.wait(ctx, pause)
		}
	case c.class == racing:
		a.race(ctx, c)
	default:
		if readsEffect {
			a.readBefore(ctx, c)
		}
		a.observe(c, a.sendCase(ctx, c))
	}
	if !readsEffect || a.observed.Answer.Outcome == unanswered {
		return
	}

	a.wait(ctx, pause)
	a.readEffect(ctx, c)
	expires := c.route.Area.Name == description.NamingArea && c.state != "persistent"
	a.isSlow = a.isSlow || (expires && time.Since(began) > instanceLife)

	a.awaitLateEffect(ctx, c)
	a.isLost = a.seemsLost(c) && !(expires && time.Since(began) > instanceLife)
	if c.hasEffect(a.observed, c.written) {
		a.refused = nil // the clean-up must undo it all the same
	}
	if a.isAlone && a.observed.Answer.Outcome == refused && a.observed.isUnchanged() {
		a.refused = a.changes[changesOfState:] // the server would refuse the undo too
	}
}

// seemsLost reports whether the server has acknowledged a write that should have changed something, and that no read shows.
func (a *attempt) seemsLost(c *testCase) bool {
	return a.observed.Answer.Outcome == accepted && c.class != byCaller && a.observed.isUnchanged() && a.effectDiffers(c)
}

// awaitLateEffect reads again while the effect differs. A first attempt does so only to tell a late write from a lost one.
func (a *attempt) awaitLateEffect(ctx context.Context, c *testCase) {
	if !a.waitsLong {
		if !a.seemsLost(c) {
			return
		}
		a.isSlow = !a.awaitEarlierWrites(ctx) || a.isSlow
	}

	deadline := time.Now().Add(lateEffect)
	for a.effectDiffers(c) && time.Now().Before(deadline) && ctx.Err() == nil {
		poll.Sleep(ctx, time.Second)
		a.readEffect(ctx, c)
	}
}

// differs reports whether the attempt differs from the baseline, or else from the recording.
func (a *attempt) differs(c *testCase) bool {
	if old, isCompared := a.inBaseline(c); isCompared {
		return len(a.Baseline.Changes(old, []baseline.Attempt{a.whole})) > 0
	}
	return a.differsFromNacos(c)
}

func (a *attempt) differsFromNacos(c *testCase) bool {
	return c.difference(a.observed, a.recorded[c.id()]) != nil
}

// effectDiffers is differs for what can change by waiting.
func (a *attempt) effectDiffers(c *testCase) bool {
	old, isCompared := a.inBaseline(c)
	if !isCompared {
		return a.differsFromNacos(c)
	}

	return slices.ContainsFunc(a.Baseline.Changes(old, []baseline.Attempt{a.whole}), func(change baseline.Change) bool {
		return change.Answer > 0 && change.Kind != baseline.NewProperty && change.Kind != baseline.OfWording
	})
}

// readBefore reads what the write must change. Without data it reads other names, because a read can create a cache or a row.
func (a *attempt) readBefore(ctx context.Context, c *testCase) {
	if len(c.given) == 0 {
		id := a.variables["id"]
		defer func() { a.variables["id"] = id }()
		a.variables["id"] = newID()
	}

	sent := len(a.sent)
	for _, s := range c.reads {
		if s.route != nil {
			read := a.readOneBefore(ctx, c, s)
			a.observed.Before = append(a.observed.Before, read.shown)
			a.marks = append(a.marks, read.marks)
		}
	}
	a.sent = a.sent[:sent] // nobody needs these reads to repeat the case
}

func (a *attempt) readEffect(ctx context.Context, c *testCase) {
	a.observed.Reads = nil
	a.whole.Reads = nil

	for _, s := range c.reads {
		if s.route == nil {
			a.wait(ctx, s.wait)
			continue
		}

		var before baseline.Marks
		if i := len(a.observed.Reads); i < len(a.marks) && len(c.given) > 0 {
			before = a.marks[i]
		}
		shown, whole, _ := a.readOne(ctx, c, s, before)
		a.observed.Reads = append(a.observed.Reads, shown)
		a.whole.Reads = append(a.whole.Reads, whole)
	}
}

// readOne sends one of the reads that show the effect of a case.
func (a *attempt) readOne(ctx context.Context, c *testCase, s step, before baseline.Marks) (view, baseline.Answer, baseline.Marks) {
	with := c.with.And(s.with)
	answer := a.send(ctx, s.route, with)

	v := a.viewer(s.route)
	v.showsEffect = true

	reader := a.wholeReader(s.route, with)
	reader.Before = before
	whole, marks := a.readWhole(reader, answer)
	return v.view(answer.Answer), whole, marks
}

// race sends the request and its rival.
func (a *attempt) race(ctx context.Context, c *testCase) {
	a.isRacing = true
	defer func() { a.isRacing = false }()

	request := a.prepare(ctx, c.route, c.with, nil)
	rival := a.prepare(ctx, c.rival.route, c.rival.with, nil)
	defer a.takeTurn()()

	var both sync.WaitGroup
	both.Go(func() { request() })
	both.Go(func() {
		poll.Sleep(ctx, c.delay)
		rival()
	})
	both.Wait()
}
