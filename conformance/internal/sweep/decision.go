package sweep

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
)

// attemptResult has the facts of an attempt that a decision needs.
type attemptResult struct {
	whole baseline.Attempt
	// differs is the result of attempt.differs.
	differs, differsFromNacos, waitsLong bool
	// showsNoEffect is true for an accepted write that can take time to show, and after which the reads show no change.
	// mayBeLate is true if the attempt has not waited for the effect as long as a write may take.
	showsNoEffect, mayBeLate bool
	// missesRole is true if the server has not found a role. Nacos forgets a role that is created while it reloads all roles.
	// Source: nacos 2.5.1 plugin/auth/impl/roles/NacosRoleServiceImpl.java, reload and addPermission
	missesRole bool
	// before has what the reads have shown without the write.
	before []view
	// commands repeat the attempt, if it differs from the baseline. request is the index of the command that the case is about.
	commands []string
	request  int
}

func (r attemptResult) isAsExpected() bool { return !r.differs }
func (r attemptResult) isIncomplete() bool { return !r.whole.IsComplete() }
func (r attemptResult) hasError() bool     { return r.whole.HasError() }

func wholeAnswers(attempts []attemptResult) (all []baseline.Attempt) {
	for _, a := range attempts {
		all = append(all, a.whole)
	}
	return all
}

// decision is what the attempts at a case prove.
type decision struct {
	// missing is the number of attempts to make next. The other fields are empty unless it is 0.
	missing int
	// changes are the differences from the baseline that count, and proof has the attempts that show them.
	changes []baseline.Change
	proof   []attemptResult
	// answers are for the next baseline.
	answers []baseline.Attempt
}

// decideDifference decides whether the differences of a case from its baseline count. differingCases is the number of cases of its check
// in which all attempts differ. Errors that only some attempts show are counted over the whole run, by baseline.File.NewErrors.
func decideDifference(file *baseline.File, old baseline.Case, attempts []attemptResult, differingCases int) decision {
	const (
		usualAttempts = 1 + repetitions
		manyAttempts  = 2 + baseline.OrderSamples
		fewCases      = 4
	)

	// A server that can still give the old answers has not changed them. Other attempts may have read too early.
	if slices.ContainsFunc(attempts, attemptResult.isAsExpected) {
		return decision{answers: old.Attempts}
	}
	if len(attempts) < usualAttempts {
		return decision{missing: 1}
	}

	// A change must show in all attempts, so one failed set-up or one passing error would hide it.
	proof := withoutUnlessAll(attempts, attemptResult.isIncomplete)
	proof = withoutUnlessAll(proof, attemptResult.hasError)
	changes := file.Changes(old, wholeAnswers(proof))

	// Random names can change an order, and a server may choose between two answers, as between two instances with one address.
	// Three attempts would then differ in one run of 16. An edit of a server mostly changes more than a few cases.
	mayBeChance := len(proof) < usualAttempts || differingCases <= fewCases || slices.ContainsFunc(changes, baseline.Change.DependsOnOrder)
	if mayBeChance && len(attempts) < manyAttempts {
		return decision{missing: manyAttempts - len(attempts)}
	}
	return decision{changes: changes, proof: proof, answers: lastAnswers(file, proof)}
}

// withoutUnlessAll removes the attempts that have a fault, unless all attempts have it.
func withoutUnlessAll(attempts []attemptResult, hasFault func(attemptResult) bool) []attemptResult {
	rest := slices.DeleteFunc(slices.Clone(attempts), hasFault)
	if len(rest) == 0 {
		return attempts
	}
	return rest
}

// decideAnswers decides whether the answers to a case without a baseline are confirmed. For a costly case, one attempt can be enough.
func decideAnswers(file *baseline.File, attempts []attemptResult, isCostly bool) decision {
	if len(attempts) == 0 {
		return decision{missing: 1}
	}

	answers := lastAnswers(file, attempts)
	last := attempts[len(attempts)-1]
	isInDoubt := last.differs || last.isIncomplete() || last.missesRole // one bad moment of the server can meet both first attempts
	mayBeEarly := !last.waitsLong && (isInDoubt || last.showsNoEffect)

	switch {
	case len(answers) > 1 && answers[0].IsComplete() != answers[1].IsComplete(): // a timeout does not show that the answers vary
		return decision{missing: 1}
	case isCostly && (!isInDoubt || last.waitsLong):
	case len(attempts) == 1:
		return decision{missing: 1}
	case last.waitsLong && attempts[len(attempts)-2].waitsLong: // what these attempts disagree on varies
	case len(answers) > 1 || mayBeEarly:
		return decision{missing: 1}
	}
	return decision{answers: answers}
}

// lastAnswers returns the answers of the last attempt, or of the last two attempts if they disagree.
func lastAnswers(file *baseline.File, attempts []attemptResult) []baseline.Attempt {
	answers := wholeAnswers(attempts[max(0, len(attempts)-2):])
	if len(answers) == 2 && file.Agree(answers[0], answers[1]) {
		return answers[1:]
	}
	return answers
}
