package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// One request can damage a server, so that later requests fail. A fresh server that gets only those later requests shows nothing.
// So a fresh server clears a suspect only if the server of the main run has recovered too. Otherwise both builds get the earlier
// requests of that server again, and then the suspect. That is a replay.

const (
	// A server can get into a state by chance, and then all its attempts agree. So only whole replays count as repetitions.
	replaysToConfirm = 2
	mostReplays      = 3
)

// ToAskAgain returns a round for the server of the main run, with the failed checks that it can get again.
// The sweep has already asked again for its cases, because its server ends before the run does.
func (l *List) ToAskAgain(run *reports.Run, canAsk func(check string) bool) Round {
	l.current = lists.Filter(slices.Concat(l.entriesOf(run)...), func(s *suspect) bool { return canAsk(s.Check) })
	return Round{Cases: casesOf(l.current), Times: 2, SequentialTimes: 1}
}

// CountAskedAgain gets the results of that round, and notes which suspects the server no longer shows. A suspect without a
// result counts as still present.
func (l *List) CountAskedAgain(results []reports.CheckResult) {
	for _, s := range l.current {
		asked := *s
		asked.count(results, nil)
		s.hasEnded = asked.New.Of > 0 && asked.New.Shown == 0
	}
}

// NextReplay returns the suspects for one replay, or a round without cases. Checks with the same place can share a replay.
func (l *List) NextReplay(placeOf func(check string) string) Round {
	waiting := lists.Filter(l.repeated, l.needsReplay)
	l.current = forOneRun(lists.Filter(waiting, func(s *suspect) bool { return placeOf(s.Check) == placeOf(waiting[0].Check) }))

	// A single replay can clear a suspect. So it has the size of the second round: the first round has too few attempts to tell a
	// frequent fault from chance.
	return roundFor(casesOf(l.current), 1)
}

func (l *List) needsReplay(s *suspect) bool {
	switch {
	case len(s.replays) > 0:
		return s.Decision == decision.Open
	case l.hasBaseline:
		return !s.hasEnded && s.isAbsentOnFreshServer()
	}

	// Against a file, a replay takes as long as the whole run. It is needless if the suspect is known to come by chance, or is only late.
	isExplained := s.hasEnded || s.New.Shown > 0 || s.Old.Shown > 0 || !slices.ContainsFunc(s.findings, isNotMistimed)
	return s.isAbsentOnFreshServer() && !isExplained && !l.hasFailure()
}

func isNotMistimed(s reports.Symptom) bool { return !decision.IsMistimed(s) }

// isAbsentOnFreshServer reports whether the repetitions would let the run pass without having shown what the main run has found.
func (s *suspect) isAbsentOnFreshServer() bool {
	switch s.Decision {
	case reports.DecisionKnown, reports.DecisionRare:
		return s.New.Shown == 0
	case reports.DecisionFailed: // the main run has had another value, or there would be no suspect
		return s.hasAcceptedValue
	}
	return s.Decision == reports.DecisionFlaky
}

// CountReplay is Count for a replay. The counts are then those of the last replay.
func (l *List) CountReplay(onNew, onOld []reports.CheckResult) {
	onFreshOld := map[*suspect]reports.Frequency{}
	for _, s := range l.current {
		if len(s.replays) == 0 {
			onFreshOld[s] = s.Old
		}

		s.forgetCounts()
		s.count(onNew, onOld)
		if !l.hasBase { // the run of the baseline has had the same earlier requests
			s.Old = l.stored(s)
		}
	}

	for _, s := range l.current {
		s.addReplay(l.weighReplay(s, onFreshOld[s]))
	}
}

// weighReplay returns what one replay proves. If a fresh server of the old build has shown the suspect, its attempts can prove that
// the suspect is not new. They never prove a change: that server has not had the earlier requests, so it may show the suspect less often.
func (l *List) weighReplay(s *suspect, onFreshOld reports.Frequency) reports.Decision {
	evidence := l.evidenceOf(s)
	alone := decision.DecideReplay(evidence)
	if onFreshOld.Shown == 0 || alone == reports.DecisionKnown {
		return alone
	}

	evidence.Control = evidence.Control.Plus(onFreshOld)
	if decision.DecideReplay(evidence) != reports.DecisionKnown {
		return alone
	}

	s.Old = evidence.Control
	return reports.DecisionKnown
}

func (s *suspect) addReplay(outcome reports.Decision) {
	isIntended := outcome == reports.DecisionFailed && s.hasAcceptedValue
	if isIntended && len(s.replays) == 0 { // it stays an accepted change, which needs no earlier requests
		s.replays = []reports.Decision{outcome}
		s.Decision = outcome
		return
	}
	if isIntended { // an earlier replay has shown another value, and this replay has not
		outcome = reports.DecisionFlaky
	}

	s.replays = append(s.replays, outcome)
	s.Replays = len(s.replays)
	s.Decision = decideReplays(s.replays)
}

// forgetCounts resets what the earlier repetitions have found, so that an accepted value of theirs cannot excuse a replay.
func (s *suspect) forgetCounts() {
	s.New = reports.Frequency{}
	s.Old = reports.Frequency{}
	s.Value = ""
	s.hasAcceptedValue = false

	for _, r := range s.races {
		r.onNew = reports.Frequency{}
		r.onOld = reports.Frequency{}
	}
}

// decideReplays returns what the replays so far prove together, or Open.
func decideReplays(replays []reports.Decision) reports.Decision {
	last := replays[len(replays)-1]
	changed := len(lists.Filter(replays, func(d reports.Decision) bool { return d == reports.DecisionFailed }))

	switch {
	case last != reports.DecisionFailed && last != reports.DecisionFlaky:
		return last
	case changed == replaysToConfirm:
		return reports.DecisionFailed
	case changed == 0 || len(replays) == mostReplays:
		return reports.DecisionFlaky
	}
	return decision.Open
}
