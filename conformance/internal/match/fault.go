package match

import (
	"cmp"
	"fmt"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Fault is what a check has found wrong with one step. It is for checks that know the cause of their failure, so that Diagnose need
// not guess it.
type Fault struct {
	// Step is the event that shows the fault.
	Step reports.Event
	// Kind is reports.Refused for any error. Diagnose finds out whether the route is missing.
	Kind reports.DeviationKind
	// Text is the name of a missing property, and empty for a refusal. For other kinds it is a sentence without names and times.
	Text string
	// Code replaces the reason code that follows from the kind.
	Code string
	// Property, Found and Versions are as in reports.Deviation.
	Property, Found string
	Versions        []string
}

// At returns the fault with its step. It returns nil for nil.
func (f *Fault) At(step reports.Event) *Fault {
	if f == nil {
		return nil
	}

	located := *f
	located.Step = step
	return &located
}

// Quote returns a text of the server for the text of a fault.
func Quote(text string) string { return quote(text) }

// faultMatcher is the matcher of HaveNoFault.
type faultMatcher struct {
	matcherBase
	find func(engine.History) *Fault
}

// HaveNoFault matches a history in which the function finds no fault.
func HaveNoFault(find func(engine.History) *Fault) types.GomegaMatcher {
	m := &faultMatcher{find: find}
	m.matcherBase = matcherBase{what: "no step has a fault", decide: m.decide}
	return m
}

func (m *faultMatcher) decide(h engine.History) verdict {
	f := m.find(h)
	if f == nil {
		return ok()
	}

	x := read(h, f.Step)
	if f.mayBeDueToSlowness(h, x) {
		return ok()
	}

	h.AddEvidence(f.Step)
	return wrong(cmp.Or(f.Code, f.code(x)), "%s", f.reason(x))
}

// mayBeDueToSlowness reports whether the awaited answer or change may have come after the scenario gave up.
func (f *Fault) mayBeDueToSlowness(h engine.History, x Answer) bool {
	if x.isExchange() && x.IsMissing() {
		return h.Tolerance() > 0 && answersSlowly(h, f.Step)
	}
	return !f.Kind.IsCause() && h.Tolerance() > overloaded
}

func (f *Fault) code(x Answer) string {
	switch f.Kind {
	case reports.MissingProperty, reports.MissingEntry, reports.MissingMessage:
		return Missing
	case reports.Refused:
		return refusalCode(x)
	}
	return WrongBody
}

func refusalCode(x Answer) string {
	switch {
	case x.IsMissing():
		return NoAnswer
	case x.Status != 0:
		return WrongStatus
	}
	return WrongCode
}

func (f *Fault) reason(x Answer) string {
	step := f.Step.Name
	switch {
	case f.Kind == reports.Refused:
		return fmt.Sprintf("%q got %s, expected success", step, x.summary())
	case f.Kind == reports.MissingProperty:
		return fmt.Sprintf("the client cannot read %q without the property %s: it got %s", step, f.Text, x.summary())
	case f.Step.Kind == reports.KindMark:
		return fmt.Sprintf("%s: nothing came after %q", f.Text, step)
	}
	return fmt.Sprintf("%s: %q got %s", f.Text, step, x.summary())
}

// diagnoseFault describes a fault in the words of the other diagnoses, so that checks with the same cause have one finding.
func (d diagnosis) diagnoseFault(f *Fault) engine.Diagnosis {
	found := d.describeFault(f)
	found.Property = f.Property
	found.Found = f.Found
	found.Versions = f.Versions
	return found
}

func (d diagnosis) describeFault(f *Fault) engine.Diagnosis {
	x := d.examined
	found := deviation(f.Kind, x, "", f.Text)

	switch {
	case f.Kind == reports.MissingProperty:
		found = missingProperty(x, f.Text)
	case f.Kind == reports.Refused && saysNoRoute(x) && !d.usesOf(x).served:
		found = missingRoute(x)
	case f.Kind == reports.Refused:
		found = refusal(x)
	default:
		return engine.Diagnosis{Deviation: found, Event: f.Step.Ref(), Trigger: d.trigger()}
	}
	return engine.Diagnosis{Deviation: found, Event: f.Step.Ref()}
}
