package sweep

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
)

func (s *Sweep) keepsAnswers() bool { return s.Answers != nil }

// hasWholeAnswers is false for a race, where either order is right, and for a copy of a case that is about its wording.
func (c *testCase) hasWholeAnswers() bool { return c.class != racing && !c.isStrict }

// inBaseline returns the answers of the baseline, and false if it has none for the same requests.
func (s *Sweep) inBaseline(c *testCase) (old baseline.Case, exists bool) {
	if s.Baseline == nil || !c.hasWholeAnswers() {
		return old, false
	}

	old, exists = s.Baseline.Cases[c.id()]
	return old, exists && old.Steps == s.stepsOf(c)
}

// stepsOf returns the checksum of the requests that this run sends for a case.
func (s *Sweep) stepsOf(c *testCase) string {
	steps, isKnown := s.checksums.Load(c)
	if !isKnown {
		steps = s.formToSend(c).steps()
		s.checksums.Store(c, steps)
	}
	return steps.(string)
}

func (a *attempt) wholeReader(r *description.Route, with description.Variables) baseline.Reader {
	if !a.keepsAnswers() {
		return baseline.Reader{}
	}

	return baseline.Reader{
		Route: r.ID(), Names: a.names(), User: a.target.User, IsWrite: r.IsWrite(), IsAboutServer: r.Shows != nil,
		ShowsOthers: r.ShowsOthers || isOutsideOwnNamespace(r, a.variables.And(with)), HasOtherSettings: a.hasOtherSettings,
	}
}

// isOutsideOwnNamespace reports whether a request is for the default namespace or for all, which have the data of others.
func isOutsideOwnNamespace(r *description.Route, v description.Variables) bool {
	isOutside := func(key string) bool {
		return r.Area.Parameters[key] != nil && !strings.HasPrefix(strings.ToLower(r.Area.Expand("{"+key+"}", v)), "tck-")
	}
	return isOutside("namespace") || isOutside("searchedNamespace")
}

func (a *attempt) readWhole(reader baseline.Reader, answer response) (baseline.Answer, baseline.Marks) {
	if !a.keepsAnswers() {
		return baseline.Answer{}, nil
	}
	return reader.Read(answer.Answer, answer.header)
}

// collector sends cases until their whole answers are confirmed: by the baseline, or by another attempt.
type collector struct {
	run *run
	// record is for the attempts that checks evaluate, and count for the others.
	record, count func(*testCase, *attempt)

	mu sync.Mutex
	// attempts lacks the attempts in which the server was too slow, unless they equal the baseline.
	attempts  map[*testCase][]attemptResult
	decisions map[*testCase]decision
}

func (r *run) newCollector(record, count func(*testCase, *attempt)) *collector {
	return &collector{run: r, record: record, count: count, attempts: map[*testCase][]attemptResult{}, decisions: map[*testCase]decision{}}
}

// sendAll sends the cases. Afterwards the answers are in Options.Answers.
func (col *collector) sendAll(ctx context.Context, cases []*testCase) {
	var differing []*testCase
	var rounds sync.WaitGroup
	rounds.Go(func() { differing = col.run.round(ctx, cases, false, col.keepAnd(col.record)) })
	for _, further := range col.furtherRounds(cases) {
		rounds.Go(func() { col.run.round(ctx, further, false, col.keepAnd(col.count)) })
	}
	rounds.Wait()

	differing = slices.DeleteFunc(differing, col.isCompared)
	col.run.repeatDiffering(ctx, differing, col.keepAnd(col.record))
	col.noteOrders(cases)

	// A server that is slow in all rounds leaves cases undecided.
	const mostRounds = 5
	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return !c.hasWholeAnswers() })
	pending := col.decide(cases)
	for round := 0; round < mostRounds && len(pending) > 0; round++ {
		col.repeat(ctx, pending)
		col.noteOrders(pending)
		pending = col.decide(cases)
	}
	col.run.round(ctx, col.besideErrors(cases), false, col.keepAnd(col.count))

	for _, c := range cases {
		if d := col.decisions[c]; d.missing == 0 {
			col.run.Answers.Add(c.id(), baseline.Case{Steps: col.run.stepsOf(c), Attempts: d.answers})
		}
	}
}

// decide renews the decisions, and returns the cases that need further attempts.
func (col *collector) decide(cases []*testCase) (pending []*testCase) {
	differing := map[string]int{} // by check
	for _, c := range cases {
		attempts := col.attempts[c]
		if col.isCompared(c) && len(attempts) > repetitions && !slices.ContainsFunc(attempts, attemptResult.isAsExpected) {
			differing[c.check()]++
		}
	}

	for _, c := range cases {
		if old, isCompared := col.run.inBaseline(c); isCompared {
			col.decisions[c] = decideDifference(col.run.Baseline, old, col.attempts[c], differing[c.check()])
		} else {
			col.decisions[c] = decideAnswers(col.run.Answers, col.attempts[c], col.isCostly(c))
		}

		if col.decisions[c].missing > 0 {
			pending = append(pending, c)
		}
	}
	return pending
}

func (col *collector) isCompared(c *testCase) bool {
	_, exists := col.run.inBaseline(c)
	return exists
}

// furtherRounds returns the cases of the rounds beside the first one: a second attempt at each case that the baseline cannot confirm,
// and samples of the order of each list.
func (col *collector) furtherRounds(cases []*testCase) [][]*testCase {
	var second, samples []*testCase
	for _, c := range cases {
		if c.hasWholeAnswers() && !col.isCompared(c) && !col.isCostly(c) {
			second = append(second, c)
		}

		r := c.route
		showsItems := c.name == ordinaryCase && !c.isStrict && !r.IsWrite() && r.Given != "" && r.Access != anybody
		if showsItems && (col.run.MayLeaveData || !r.Area.InDatabase) {
			samples = append(samples, c)
		}
	}

	slices.Reverse(second) // so that one bad moment of the server does not meet both attempts
	return append(slices.Repeat([][]*testCase{samples}, baseline.OrderSamples), second)
}

// isCostly reports whether each attempt leaves rows on a server that outlasts the run. One attempt that fits the recording is then enough.
func (col *collector) isCostly(c *testCase) bool {
	return !col.run.MayLeaveData && c.route.IsWrite() && c.route.Area.Name == description.ConfigArea
}

var missingRole = regexp.MustCompile(`role .* not found`)

// keepAnd returns a function for round that keeps an attempt, and passes it on.
func (col *collector) keepAnd(next func(*testCase, *attempt)) func(*testCase, *attempt) {
	return func(c *testCase, a *attempt) {
		r := attemptResult{
			whole: a.whole, differs: a.differs(c), differsFromNacos: a.differsFromNacos(c), waitsLong: a.waitsLong, before: a.observed.Before,
			showsNoEffect: !a.readsAtOnce && a.observed.Answer.Outcome == accepted && a.observed.isUnchanged(),
			mayBeLate:     !a.isLost && !a.waitsLong,
			missesRole:    missingRole.Match(a.whole.Answer.Body),
		}
		if r.differs && col.isCompared(c) {
			r.commands = a.commands(c)
			r.request = a.request
		}

		col.mu.Lock()
		defer col.mu.Unlock()
		if !a.isSlow || (col.isCompared(c) && !r.differs) {
			col.attempts[c] = append(col.attempts[c], r)
		}
		next(c, a)
	}
}

func (col *collector) noteOrders(cases []*testCase) {
	for _, c := range cases {
		col.run.Answers.NoteOrders(wholeAnswers(col.attempts[c]))
	}
}

// repeat makes the missing attempts at each case. Each round has new names.
func (col *collector) repeat(ctx context.Context, cases []*testCase) {
	var lists [][]*testCase
	for _, c := range cases {
		for i := range col.decisions[c].missing {
			if i == len(lists) {
				lists = append(lists, nil)
			}
			lists[i] = append(lists[i], c)
		}
	}

	// A check that has a recording counts the repetitions of its cases, so it does not get these.
	note := col.keepAnd(func(c *testCase, a *attempt) {
		if col.isCompared(c) {
			col.record(c, a)
		} else {
			col.count(c, a)
		}
	})

	var rounds sync.WaitGroup
	for _, list := range lists {
		rounds.Go(func() { col.run.round(ctx, list, true, note) })
	}
	rounds.Wait()
}
