package sweep

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
)

const (
	// manyTries is how many attempts must show a difference that chance can explain.
	manyTries = 2 + baseline.OrderSamples
	// mostRounds limits the rounds for the cases whose answers are not confirmed yet.
	mostRounds = 4
	// fewCases is how many cases of a check can differ by chance. One edit of a server mostly changes more.
	fewCases = 4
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
		ShowsOthers: r.ShowsOthers || isOutsideOwnNamespace(r, a.variables.And(with)),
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

// try is what a keeper remembers of an attempt.
type try struct {
	whole baseline.Attempt
	// differs is the result of attempt.differs.
	differs, differsFromNacos, isPatient bool
	// showsNoEffect is true for an accepted write that can take time to show, and after which the reads show no change.
	showsNoEffect bool
	// commands repeat the attempt, if it differs from the baseline. request is the index of the one that the case is about.
	commands []string
	request  int
}

// keeper sends cases until their whole answers are confirmed: by the baseline, or by another attempt.
type keeper struct {
	run *run
	// record is for the attempts that checks evaluate, and count for the others.
	record, count func(*testCase, *attempt)

	mu sync.Mutex
	// tries lacks the attempts in which the server was too slow, unless they equal the baseline.
	tries map[*testCase][]try
}

// sendAll sends the cases. Afterwards the answers are in Options.Answers.
func (k *keeper) sendAll(ctx context.Context, cases []*testCase) {
	var suspects []*testCase
	var rounds sync.WaitGroup
	rounds.Go(func() { suspects = k.run.round(ctx, cases, false, k.keepAnd(k.record)) })
	for _, further := range k.furtherRounds(cases) {
		rounds.Go(func() { k.run.round(ctx, further, false, k.keepAnd(k.count)) })
	}
	rounds.Wait()

	suspects = slices.DeleteFunc(suspects, k.isCompared)
	k.run.repeatSuspects(ctx, suspects, k.keepAnd(k.record))
	k.noteOrders(cases)

	pending := slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return !c.hasWholeAnswers() })
	for range mostRounds {
		pending = slices.DeleteFunc(pending, func(c *testCase) bool { return k.missingTries(c) == 0 })
		k.repeat(ctx, pending, k.missingTries)
		k.noteOrders(pending)
	}
	k.repeat(ctx, k.rareDifferences(cases), func(c *testCase) int { return manyTries - len(k.tries[c]) })

	for _, c := range cases {
		if c.hasWholeAnswers() && k.missingTries(c) == 0 {
			k.run.Answers.Add(c.id(), k.confirmed(c))
		}
	}
}

func (k *keeper) isCompared(c *testCase) bool {
	_, exists := k.run.inBaseline(c)
	return exists
}

// furtherRounds returns the cases of the rounds beside the first one: a second attempt at each case that the baseline cannot confirm,
// and samples of the order of each list.
func (k *keeper) furtherRounds(cases []*testCase) [][]*testCase {
	var second, samples []*testCase
	for _, c := range cases {
		if c.hasWholeAnswers() && !k.isCompared(c) && !k.isCostly(c) {
			second = append(second, c)
		}

		r := c.route
		showsItems := c.name == ordinaryCase && !c.isStrict && !r.IsWrite() && r.Given != "" && r.Access != anybody
		if showsItems && (k.run.MayLeaveData || !r.Area.InDatabase) {
			samples = append(samples, c)
		}
	}

	slices.Reverse(second) // so that one bad moment of the server does not meet both attempts
	return append(slices.Repeat([][]*testCase{samples}, baseline.OrderSamples), second)
}

// isCostly reports whether each attempt leaves rows on a server that outlasts the run. One attempt that fits the recording is then enough.
func (k *keeper) isCostly(c *testCase) bool {
	return !k.run.MayLeaveData && c.route.IsWrite() && c.route.Area.Name == description.ConfigArea
}

// keepAnd returns a function for round that keeps an attempt, and passes it on.
func (k *keeper) keepAnd(next func(*testCase, *attempt)) func(*testCase, *attempt) {
	return func(c *testCase, a *attempt) {
		t := try{whole: a.whole, differs: a.differs(c), differsFromNacos: a.differsFromNacos(c), isPatient: a.isPatient}
		t.showsNoEffect = !a.isAlone && a.observed.Answer.Outcome == accepted && a.observed.isUnchanged()
		if t.differs && k.isCompared(c) {
			t.commands = a.commands()
			t.request = a.request
		}

		k.mu.Lock()
		defer k.mu.Unlock()
		if !a.isSlow || (k.isCompared(c) && !t.differs) {
			k.tries[c] = append(k.tries[c], t)
		}
		next(c, a)
	}
}

func (a *attempt) commands() (all []string) {
	for _, request := range a.sent {
		all = append(all, a.printable(request.Command()))
	}
	return all
}

func (k *keeper) noteOrders(cases []*testCase) {
	for _, c := range cases {
		k.run.Answers.NoteOrders(wholeAnswers(k.tries[c]))
	}
}

func wholeAnswers(tries []try) (all []baseline.Attempt) {
	for _, t := range tries {
		all = append(all, t.whole)
	}
	return all
}

// rareDifferences returns the cases that differ from the baseline, if their check has few such cases. A server may choose between two
// answers by chance, as between two instances with one address. Three attempts would then differ from the baseline in one run of 16.
func (k *keeper) rareDifferences(cases []*testCase) (rare []*testCase) {
	byCheck := map[string][]*testCase{}
	for _, c := range cases {
		if k.isCompared(c) && k.missingTries(c) == 0 && !slices.ContainsFunc(k.tries[c], isAsInBaseline) {
			byCheck[c.check()] = append(byCheck[c.check()], c)
		}
	}

	for _, different := range byCheck {
		if len(different) <= fewCases {
			rare = append(rare, different...)
		}
	}
	return rare
}

// repeat sends each case as often as a function says. Each round has new names.
func (k *keeper) repeat(ctx context.Context, cases []*testCase, times func(*testCase) int) {
	var lists [][]*testCase
	for _, c := range cases {
		for i := range times(c) {
			if i == len(lists) {
				lists = append(lists, nil)
			}
			lists[i] = append(lists[i], c)
		}
	}

	// A check that has a recording counts the repetitions of its cases, so it does not get these.
	note := k.keepAnd(func(c *testCase, a *attempt) {
		if k.isCompared(c) {
			k.record(c, a)
		} else {
			k.count(c, a)
		}
	})

	var rounds sync.WaitGroup
	for _, list := range lists {
		rounds.Go(func() { k.run.round(ctx, list, true, note) })
	}
	rounds.Wait()
}

// missingTries returns how many attempts the next round makes at a case, 0 if its answers are confirmed.
func (k *keeper) missingTries(c *testCase) int {
	tries := k.tries[c]
	if old, isCompared := k.run.inBaseline(c); isCompared {
		return k.missingForComparison(old, tries)
	}

	switch {
	case len(tries) == 0:
		return 1
	case k.isCostly(c) && (!tries[len(tries)-1].differs || tries[len(tries)-1].isPatient):
		return 0
	case len(tries) == 1:
		return 1
	}

	// What two patient attempts disagree on varies. Two brief attempts may both have read too early.
	earlier, last := tries[len(tries)-2], tries[len(tries)-1]
	agree := k.run.Answers.Agree(earlier.whole, last.whole)
	mayBeEarly := !last.isPatient && (last.differs || last.showsNoEffect)
	if (earlier.isPatient && last.isPatient) || (agree && !mayBeEarly) {
		return 0
	}
	return 1
}

func (k *keeper) missingForComparison(old baseline.Case, tries []try) int {
	switch {
	case slices.ContainsFunc(tries, isAsInBaseline):
		return 0
	case len(tries) <= repetitions:
		return 1
	case slices.ContainsFunc(k.run.Baseline.Changes(old, wholeAnswers(tries)), baseline.Change.DependsOnOrder):
		return max(0, manyTries-len(tries))
	}
	return 0
}

func isAsInBaseline(t try) bool { return !t.differs }

// confirmed returns the answers to keep for a case.
func (k *keeper) confirmed(c *testCase) baseline.Case {
	tries := k.tries[c]
	if old, isCompared := k.run.inBaseline(c); isCompared && slices.ContainsFunc(tries, isAsInBaseline) {
		return old
	}

	attempts := wholeAnswers(tries[max(0, len(tries)-2):])
	if len(attempts) == 2 && k.run.Answers.Agree(attempts[0], attempts[1]) {
		attempts = attempts[1:]
	}
	return baseline.Case{Steps: k.run.stepsOf(c), Attempts: attempts}
}
