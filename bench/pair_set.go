package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// DefaultSetLength leaves time to start two servers within a quarter of an hour.
const DefaultSetLength = 12 * time.Minute

// DirectMemoryOption is the option that both JVMs need for the comparison of their direct memory.
const DirectMemoryOption = leak.TrackingOption

// SetOptions describe a comparison with several scenarios.
type SetOptions struct {
	// Options are as for Pair, without a scenario.
	Options Options
	// Scenarios have a rate, which is lowered if the servers would fill this machine. They share Length, by default DefaultSetLength.
	Scenarios []*scenario.Scenario
	Length    time.Duration
	// OnlyC1 says that both servers run on Java without its compiler C2. They then reach their final speed within seconds.
	OnlyC1 bool
	// Leaks adds the search for leaks, whose time is not part of Length. It can exhaust a server that has a leak.
	Leaks bool
	// RequiresLeaks makes the verdict unresolved if that search is impossible, as with containers.
	RequiresLeaks bool
	// PIDs are the processes of running servers for that search, or 0.
	PIDs [2]int
	// Notify gets lines of progress. It may be nil.
	Notify func(string)
}

const (
	setTurn = 500 * time.Millisecond
	// A scenario has at least fewestSetTurns. After usualSetTurns, it ends at the first look that finds a clear result.
	fewestSetTurns       = 10
	usualSetTurns        = 20
	setTurnsBetweenLooks = 10
	// warmUpShare is the part of the time in which the servers get each scenario without a measurement.
	warmUpShare = 0.2
	// shortSettling is enough turns to find the rate of a scenario.
	shortSettling = 6 * setTurn
)

// setTest is a call of PairSet.
type setTest struct {
	SetOptions
	sources [2]fixtures.Source
	set     compare.Set
	end     time.Time
	rate    int // of the last measurement
	// hasRegression is true once a second test of a scenario has confirmed that the second server is worse.
	hasRegression bool
	// missing are the operations that a server cannot do.
	missing []missingPart
}

// PairSet compares two servers as Pair does, with one scenario after the other, and gives one verdict. All scenarios run once before, so
// that servers that compile their code have done so for the whole mix. Only the end of ctx gives an error.
func PairSet(ctx context.Context, o SetOptions, a, b fixtures.Source) (compare.Comparison, error) {
	length := cmp.Or(o.Length, DefaultSetLength)
	t := &setTest{SetOptions: o, sources: [2]fixtures.Source{a, b}}
	if t.Notify == nil {
		t.Notify = func(string) {}
	}

	lost := LostAPIs(a, b)
	for _, sentence := range lost {
		t.Notify(sentence)
	}

	scenarios, notes := t.choose()
	findWays(ctx, httpLoadOf(scenarios...), a, b)
	t.set.Scenarios = len(scenarios)
	t.set.Max = o.Options.Max
	t.set.Accepted = o.Options.Accepted

	// The servers clean up after the items of the search while the scenarios run.
	finishSearch := t.beginSearchForLeaks(ctx)
	t.end = time.Now().Add(length)

	t.Notify("warming both servers up")
	warmUp := time.Duration(warmUpShare * float64(length) / float64(max(1, len(scenarios))))
	if o.OnlyC1 {
		warmUp = 0
		t.set.LeaveOut("code of Java's compiler C2", "it needs --jvm-option=-XX:TieredStopAtLevel=4 and a longer --duration")
	}

	failedBefore := map[string]bool{}
	for i, s := range scenarios {
		scenarios[i], failedBefore[s.Name] = t.warmUpWhatBothCanDo(ctx, s, warmUp)
	}
	scenarios = slices.DeleteFunc(scenarios, func(s *scenario.Scenario) bool { return len(s.Operations) == 0 })

	for i, s := range scenarios {
		if ctx.Err() != nil {
			break
		}
		t.add(ctx, s, len(scenarios)-i, failedBefore[s.Name])
	}

	endOfScenarios := time.Now()
	lastItem := finishSearch()
	idle := min(time.Since(endOfScenarios), time.Since(lastItem))

	comparison := t.set.Comparison().WithLosses(lost...)
	comparison = leak.CompareLiveHeaps(ctx, comparison, o.Options.rules(), t.sources, idle, o.Options.PairOut)
	return o.Options.withMissingParts(comparison, t.missing, a).WithNotes(notes...), ctx.Err()
}

// beginSearchForLeaks returns the function that adds the outcome to the set. That function may send further items.
func (t *setTest) beginSearchForLeaks(ctx context.Context) (finish func() (lastItem time.Time)) {
	if !t.Leaks {
		t.set.LeaveOut("leaks", "it needs --leaks, which can exhaust a running server")
		return func() time.Time { return time.Time{} }
	}

	servers := [2]leak.Server{{Source: t.sources[0], PID: t.PIDs[0]}, {Source: t.sources[1], PID: t.PIDs[1]}}
	search := leak.Begin(ctx, servers, t.RequiresLeaks, t.Notify)
	search.Out = t.Options.PairOut
	return func() time.Time {
		t.set.AddLeaks(search.Finish(ctx))
		return search.LastItem()
	}
}

// choose returns the scenarios with the operations that both servers have, and notes for the verdict.
func (t *setTest) choose() (chosen []*scenario.Scenario, notes []string) {
	a := t.sources[0]
	b := t.sources[1]
	canLogIn := a.Target().User != "" && b.Target().User != ""

	for _, s := range t.Scenarios {
		if s.Authentication && !canLogIn {
			t.set.LeaveOut("authentication", "it needs --user and --password for both servers")
			continue
		}

		notes = append(notes, notesOfPair(s, a, b)...)
		served, _ := servedBy(s, a, b)
		if len(served.Operations) > 0 {
			chosen = append(chosen, served)
		}
	}
	return chosen, notes
}

// open prepares both servers for turns of a scenario. The caller must close the sides.
func (t *setTest) open(ctx context.Context, s *scenario.Scenario, length time.Duration) (sides, error) {
	whole := *s
	whole.Length = length
	o := t.Options
	o.Scenario = &whole
	return openSides(ctx, o, t.sources, setTurn)
}

// warmUpWhatBothCanDo returns the scenario without the operations that a server cannot do. firstFails is true if the first server has
// failed for another reason.
func (t *setTest) warmUpWhatBothCanDo(ctx context.Context, s *scenario.Scenario, length time.Duration) (_ *scenario.Scenario, firstFails bool) {
	s = without(s, t.missing)
	if len(s.Operations) == 0 {
		return s, false
	}

	err := t.warmUp(ctx, s, length)
	if err == nil || ctx.Err() != nil {
		return s, false
	}

	missing := findMissingParts(ctx, t.Options, s, t.sources)
	if len(missing) == 0 {
		return s, isOfFirstServer(err)
	}

	t.missing = append(t.missing, missing...)
	return t.warmUpWhatBothCanDo(ctx, s, length)
}

func (t *setTest) warmUp(ctx context.Context, s *scenario.Scenario, length time.Duration) error {
	end := time.Now().Add(length)
	both, err := t.open(ctx, s, length)
	defer both.close()
	if err != nil {
		return err
	}

	if err := both.runUnmeasured(ctx, s, end); err != nil {
		return err
	}
	if both[0].hasFailingOperation {
		return errOperationFails
	}
	return nil
}

// add compares the servers with a scenario. remaining counts it and the scenarios after it.
func (t *setTest) add(ctx context.Context, s *scenario.Scenario, remaining int, failedBefore bool) {
	// A scenario may take more than its share, because most end early. The last scenario has only what is left.
	const mostShares = 1.3
	left := max(0, time.Until(t.end))
	length := min(left, time.Duration(mostShares*float64(left)/float64(remaining)))

	rules := t.set.Of(s.Name)
	c, err := t.measure(ctx, s, length, rules)

	// A pause of one process, a late compilation or the clean-up after an earlier scenario does not happen twice. The second test needs no
	// correction for the other scenarios.
	seemsWorse := c.Outcome() == compare.Worse || c.HasUnexplainedWork()
	if err == nil && seemsWorse && !t.hasRegression {
		t.Notify(s.Name + ": seems worse, so it runs again")
		rules.Scenarios = 1
		c, err = t.measure(ctx, s, length, rules)
		t.hasRegression = err == nil && c.Outcome() == compare.Worse
	}

	outcome := string(c.Outcome())
	switch {
	case err == nil:
		outcome += fmt.Sprintf(", at %d requests/s", t.rate)
		t.set.Add(s.Name, c)
	case failedBefore && isOfFirstServer(err) && t.mayBeMissing(s): // there is nothing that the second server could be worse than
		outcome = "not compared"
		t.set.LeaveOut(s.Name, firstLine(err))
	default:
		t.set.Doubt(s.Name, firstLine(err))
	}
	t.Notify(fmt.Sprintf("%s: %s", s.Name, outcome))
}

// mayBeMissing reports whether the first server is a release of Nacos, which may be older than a scenario, or all operations of the
// scenario are declared as unsupported.
func (t *setTest) mayBeMissing(s *scenario.Scenario) bool {
	isExpected := func(o scenario.Operation) bool { return !t.Options.declares(needsOf(o, s, t.sources[0])) }
	return t.sources[0].Target().IsRelease || !slices.ContainsFunc(s.Operations, isExpected)
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}

func (t *setTest) measure(ctx context.Context, s *scenario.Scenario, length time.Duration, rules *compare.Set) (compare.Comparison, error) {
	began := time.Now()
	both, err := t.open(ctx, s, length)
	defer both.close()
	if err != nil {
		return compare.Comparison{}, err
	}

	both.startReadBack(ctx) // its writes count when the rate is fitted

	// The preparation leaves work behind, such as pushes and garbage.
	const settlingShare = 10
	settling := length / settlingShare
	if t.OnlyC1 {
		settling = shortSettling
	}

	err = both.runUnmeasured(ctx, s, time.Now().Add(settling))
	t.rate = both[0].Scenario.Rate
	if err == nil {
		err = both.runTurns(ctx, func(turns int) bool {
			isLook := turns >= usualSetTurns && turns%setTurnsBetweenLooks == 0
			isLate := turns >= fewestSetTurns && time.Since(began) >= length
			return isLate || (isLook && rules.IsClear(both[0].runs, both[1].runs))
		})
	}

	c := rules.Compare(both[0].runs, both[1].runs)
	if err != nil && !both.onlySecondFailed(ctx, c) {
		return compare.Comparison{}, err
	}
	return c, nil
}

// runUnmeasured runs at least one turn, and goes on until a time. Meanwhile it raises the rate as far as the scenario and the machine
// allow. It keeps the results only after an error, which they explain.
func (both sides) runUnmeasured(ctx context.Context, s *scenario.Scenario, end time.Time) error {
	first := both[0]
	turn := first.Scenario // both sides share it
	turn.Rate = lowestRate(s)

	for isFirst := true; isFirst || time.Now().Before(end); isFirst = false {
		if err := interleaved(ctx, both[0], both[1]); err != nil {
			return err
		}
		turn.Rate = fitRate(s, first.runs[len(first.runs)-1])
	}

	for _, side := range both {
		side.hasFailingOperation = hasFailingOperation(side.runs)
		side.runs = nil
	}
	return nil
}

// firstServerError is an error of the first server of a pair.
type firstServerError struct{ error }

func (e *firstServerError) Unwrap() error { return e.error }

func isOfFirstServer(err error) bool {
	_, is := errors.AsType[*firstServerError](err)
	return is
}
