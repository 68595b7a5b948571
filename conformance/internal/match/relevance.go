package match

import (
	"net/http"
	"net/netip"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file decides which steps of a scenario can be the cause of a failure. A scenario serves several checks, and sends invalid
// requests on purpose.

func (d diagnosis) isExamined(step Answer) bool { return step.Event.Ref() == d.examined.Event.Ref() }

// awaitsMessage reports whether the check has failed for a message that did not come.
func (d diagnosis) awaitsMessage() bool { return d.verdict.message != "" }

// needs reports whether the check reads the step, or the step prepares what it reads.
func (d diagnosis) needs(step Answer) bool {
	return d.isExamined(step) || slices.Contains(d.Reads, step.Event.Name) || d.prepares(step)
}

// prepares reports whether the step is a write to the examined data, or the last read of a wait that has expired.
func (d diagnosis) prepares(step Answer) bool {
	next := slices.IndexFunc(d.steps, func(s Answer) bool { return s.Event.Seq > step.Event.Seq })
	isLastOfWait := next >= 0 && d.steps[next].Event.Name == WaitExpired
	return (step.isWrite() || isLastOfWait) && d.concernsExamined(step)
}

// mayHaveCaused is false for a read that the failed assertion has not looked at. A read changes nothing, so the evidence of that
// assertion stands, whatever has become of the read.
func (d diagnosis) mayHaveCaused(step Answer) bool {
	isOfEvidence := step.Event.Name == d.examined.Event.Name || slices.Contains(d.Result.Evidence, step.Event.Ref())
	hasOwnEvidence := d.Result.Verdict == reports.Fail && d.examined.Event.Name != "" && !d.awaitsMessage()
	return step.isWrite() || isOfEvidence || !hasOwnEvidence
}

// hasWorkedLater reports whether the very same request has succeeded before the failure, as a beat does that the scenario repeats.
func (d diagnosis) hasWorkedLater(step Answer) bool {
	return slices.ContainsFunc(d.stepsUpToFailure(), func(later Answer) bool {
		return later.Event.Seq > step.Event.Seq && later.Event.Name == step.Event.Name && later.request == step.request && !later.isError()
	})
}

// isRequired reports whether a check of the scenario requires this outcome of the step.
func (d diagnosis) isRequired(step Answer, o outcome) bool {
	return slices.ContainsFunc(d.Neighbours, func(a engine.Asserted) bool {
		m, is := a.Matcher.(*ResponseMatcher)
		return is && m.step == step.Event.Name && m.wants == o
	})
}

// isProvoked reports whether the scenario has sent the request to get an error.
func (d diagnosis) isProvoked(step Answer) bool {
	if d.isExamined(step) && d.response.wants != anyOutcome {
		return d.response.wants == failure
	}
	return d.isRequired(step, failure)
}

// shouldHaveWorked reports whether something shows that the scenario has relied on the step: a check requires its success or measures
// from it, the scenario has waited in vain or has ended, or data is missing.
func (d diagnosis) shouldHaveWorked(step Answer) bool {
	expired := func(s Answer) bool { return s.Event.Name == WaitExpired && s.Event.Seq > step.Event.Seq }
	return d.isRequired(step, success) || slices.Contains(d.Result.Evidence, step.Event.Ref()) ||
		slices.ContainsFunc(d.stepsUpToFailure(), expired) || d.Result.Verdict == reports.Untestable ||
		d.verdict.state == api.Absent || d.examined.IsNotFound() || d.awaitsMessage()
}

// mayBeUnknownToNacos reports whether the scenario may have asked for a route that Nacos lacks too. Such a route is rare in a run.
func (d diagnosis) mayBeUnknownToNacos(step Answer) bool {
	const usual = 3 // scenarios
	if d.isExamined(step) && d.response.status == http.StatusGone {
		return true
	}
	if d.usesOf(step).scenarios >= usual {
		return false
	}
	if d.isProvoked(step) {
		wantsOtherError := d.isExamined(step) && slices.Contains([]int{http.StatusBadRequest, http.StatusInternalServerError}, d.response.status)
		return !wantsOtherError
	}
	return !d.isExamined(step) && !slices.Contains(d.Reads, step.Event.Name) && !d.shouldHaveWorked(step)
}

// concernsExamined is false if the step and the examined request are about different services or configurations.
func (d diagnosis) concernsExamined(step Answer) bool {
	own := step.request.names()
	examined := d.examined.request.names()
	return len(own) == 0 || len(examined) == 0 || slices.ContainsFunc(own, func(name string) bool { return slices.Contains(examined, name) })
}

// isForOtherInstance reports whether the check asks for some instances of the scenario, and neither for the step nor for its instance.
func (d diagnosis) isForOtherInstance(step Answer) bool {
	if step.request.parameter("ip") == "" || slices.Contains(d.Reads, step.Event.Name) {
		return false
	}
	asksForOthers := false
	for _, name := range d.Reads {
		address := Fact(d.History, name)
		if address == step.request.address() {
			return false
		}
		_, err := netip.ParseAddrPort(address)
		asksForOthers = asksForOthers || err == nil
	}
	return asksForOthers
}
