package judge

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/view"
)

// AttemptResult has the facts of an attempt that a decision needs.
type AttemptResult struct {
	Whole baseline.Attempt
	// Differs is the result of Oracle.Differs.
	Differs, DiffersFromNacos, WaitsLong bool
	// ShowsNoEffect is true for an accepted write that can take time to show, and after which the reads show no change.
	// MayBeLate is true if the attempt has not waited for the effect as long as a write may take.
	ShowsNoEffect, MayBeLate bool
	// MissesRole is true if the server has not found a role. Nacos forgets a role that is created while it reloads all roles.
	// Source: nacos 2.5.1 plugin/auth/impl/roles/NacosRoleServiceImpl.java, reload and addPermission
	MissesRole bool
	// Before has what the reads have shown without the write.
	Before []view.Answer
	// Commands repeat the attempt, if it differs from the baseline. Request is the index of the command that the case is about.
	Commands []string
	Request  int
}

// IsAsExpected is the opposite of Differs.
func (r AttemptResult) IsAsExpected() bool { return !r.Differs }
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
	// Missing is the number of attempts to make next. The other fields are empty unless it is 0.
	Missing int
	// changes are the differences from the baseline that count, and proof has the attempts that show them.
	changes []baseline.Change
	proof   []AttemptResult
	// Answers are for the next baseline.
	Answers []baseline.Attempt
}

// DecideDifference decides whether the differences of a case from its baseline count. differingCases is the number of cases of its check
// in which all attempts differ. Errors that only some attempts show are counted over the whole run, by baseline.File.NewErrors.
func DecideDifference(file *baseline.File, old baseline.Case, attempts []AttemptResult, differingCases int) Decision {
	const (
		usualAttempts = 1 + Repetitions
		manyAttempts  = 2 + baseline.OrderSamples
		fewCases      = 4
	)

	// A server that can still give the old answers has not changed them. Other attempts may have read too early.
	if slices.ContainsFunc(attempts, AttemptResult.IsAsExpected) {
		return Decision{Answers: old.Attempts}
	}
	if len(attempts) < usualAttempts {
		return Decision{Missing: 1}
	}

	// A change must show in all attempts, so one failed set-up or one passing error would hide it.
	proof := withoutUnlessAll(attempts, AttemptResult.isIncomplete)
	proof = withoutUnlessAll(proof, AttemptResult.hasError)
	changes := file.Changes(old, WholeAnswers(proof))

	// Random names can change an order, and a server may choose between two answers, as between two instances with one address.
	// Three attempts would then differ in one run of 16. An edit of a server mostly changes more than a few cases.
	mayBeChance := len(proof) < usualAttempts || differingCases <= fewCases || slices.ContainsFunc(changes, baseline.Change.DependsOnOrder)
	if mayBeChance && len(attempts) < manyAttempts {
		return Decision{Missing: manyAttempts - len(attempts)}
	}
	return Decision{changes: changes, proof: proof, Answers: lastAnswers(file, proof)}
}

// withoutUnlessAll removes the attempts that have a fault, unless all attempts have it.
func withoutUnlessAll(attempts []AttemptResult, hasFault func(AttemptResult) bool) []AttemptResult {
	rest := slices.DeleteFunc(slices.Clone(attempts), hasFault)
	if len(rest) == 0 {
		return attempts
	}
	return rest
}

// DecideAnswers decides whether the answers to a case without a baseline are confirmed. For a costly case, one attempt can be enough.
func DecideAnswers(file *baseline.File, attempts []AttemptResult, isCostly bool) Decision {
	if len(attempts) == 0 {
		return Decision{Missing: 1}
	}

	answers := lastAnswers(file, attempts)
	last := attempts[len(attempts)-1]
	isInDoubt := last.Differs || last.isIncomplete() || last.MissesRole // one bad moment of the server can meet both first attempts
	mayBeEarly := !last.WaitsLong && (isInDoubt || last.ShowsNoEffect)

	switch {
	case len(answers) > 1 && answers[0].IsComplete() != answers[1].IsComplete(): // a timeout does not show that the answers vary
		return Decision{Missing: 1}
	case isCostly && (!isInDoubt || last.WaitsLong):
	case len(attempts) == 1:
		return Decision{Missing: 1}
	case last.WaitsLong && attempts[len(attempts)-2].WaitsLong: // what these attempts disagree on varies
	case len(answers) > 1 || mayBeEarly:
		return Decision{Missing: 1}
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

// Repetitions is how often a difference must show again before it counts.
const Repetitions = 2
