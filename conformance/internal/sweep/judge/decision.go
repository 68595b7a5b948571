package judge

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// AttemptResult has the facts of an attempt that a decision needs.
type AttemptResult struct {
	Whole baseline.Attempt
	// Differs is the result of Oracle.Differs.
	Differs, DiffersFromNacos, WaitsLong bool
	// IsWidespread is true for an attempt that differs, if Oracle.HasOnlyWidespreadChanges.
	IsWidespread bool
	// ShowsNoEffect is true for an accepted write that can take time to show, and after which the reads show no change.
	// MayBeLate is true if the attempt has not waited for the effect as long as a write may take.
	ShowsNoEffect, MayBeLate bool
	// HasFreshData is true if the data of the case is younger than the time that a write may take to show.
	HasFreshData bool
	// HasOldData is true if the instances of the case have expired on a server that ignores their long timeouts, as r-nacos 0.8.5 does.
	HasOldData bool
	// MissesRole is true if the server has not found a role. Nacos forgets a role that is created while it reloads all roles.
	// Source: nacos 2.5.1 plugin/auth/impl/roles/NacosRoleServiceImpl.java, reload and addPermission
	MissesRole bool
	// Before has what the reads have shown without the write, and After what they have shown with it.
	Before, After []view.Answer
	// Commands repeat the attempt, if it differs from the baseline. Request is the index of the command that the case is about.
	Commands []string
	Request  int
}

func (r AttemptResult) isAsExpected() bool { return !r.Differs }
func (r AttemptResult) hasOwnChange() bool { return r.Differs && !r.IsWidespread }
func (r AttemptResult) isIncomplete() bool { return !r.Whole.IsComplete() }
func (r AttemptResult) hasError() bool     { return r.Whole.HasError() }

// WholeAnswers returns the whole answers of each attempt.
func WholeAnswers(attempts []AttemptResult) (all []baseline.Attempt) {
	for _, a := range attempts {
		all = append(all, a.Whole)
	}
	return all
}

// Decision is what the attempts at a case prove.
type Decision struct {
	// NeedsAttempt is true if the attempts are too few. Answers is then empty.
	NeedsAttempt bool
	// Answers are for the next baseline.
	Answers []baseline.Attempt
}

// DecideCompared is DecideAnswers for a case that the baseline has. A case that differs gets further attempts, which give the new value
// and the answers for the next baseline. They clear nothing: each attempt that differs makes the case a suspect.
func DecideCompared(file *baseline.File, old baseline.Case, attempts []AttemptResult) Decision {
	if len(attempts) == 0 {
		return Decision{NeedsAttempt: true}
	}

	last := attempts[len(attempts)-1]
	hasOwnChange := slices.ContainsFunc(attempts, AttemptResult.hasOwnChange)
	widespread := lists.Filter(attempts, func(a AttemptResult) bool { return a.IsWidespread })

	switch {
	// The server must be asked again after the other cases, also if an earlier attempt was right: one of them may have damaged it since.
	case last.Differs && hasOwnChange && !last.WaitsLong:
		return Decision{NeedsAttempt: true}
	case slices.ContainsFunc(attempts, AttemptResult.isAsExpected):
		return Decision{Answers: old.Attempts}
	case len(widespread) > 0:
		return Decision{Answers: []baseline.Attempt{widespread[len(widespread)-1].Whole}}
	case len(attempts) <= Repetitions:
		return Decision{NeedsAttempt: true}
	}
	return Decision{Answers: lastAnswers(file, attempts)}
}

// DecideAnswers decides whether the answers to a case without a baseline are confirmed. For a costly case, one attempt can be enough.
func DecideAnswers(file *baseline.File, attempts []AttemptResult, isCostly bool) Decision {
	if len(attempts) == 0 {
		return Decision{NeedsAttempt: true}
	}

	answers := lastAnswers(file, attempts)
	last := attempts[len(attempts)-1]
	isInDoubt := last.Differs || last.isIncomplete() || last.MissesRole // one bad moment of the server can meet both first attempts
	mayBeEarly := !last.WaitsLong && (isInDoubt || last.ShowsNoEffect)

	switch {
	case len(answers) > 1 && answers[0].IsComplete() != answers[1].IsComplete(): // a timeout does not show that the answers vary
		return Decision{NeedsAttempt: true}
	case isCostly && (!isInDoubt || last.WaitsLong):
	case len(attempts) == 1:
		return Decision{NeedsAttempt: true}
	case last.WaitsLong && attempts[len(attempts)-2].WaitsLong: // what these attempts disagree on varies
	case len(answers) > 1 || mayBeEarly:
		return Decision{NeedsAttempt: true}
	}
	return Decision{Answers: answers}
}

// lastAnswers returns the answers of the last attempt, or of the last two attempts if they disagree.
func lastAnswers(file *baseline.File, attempts []AttemptResult) []baseline.Attempt {
	answers := WholeAnswers(attempts[max(0, len(attempts)-2):])
	if len(answers) == 2 && file.Agree(answers[0], answers[1]) {
		return answers[1:]
	}
	return answers
}

// Repetitions is how often a run repeats a case that differs.
const Repetitions = 2
