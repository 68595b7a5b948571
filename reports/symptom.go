package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// CodeUnobserved is the reason code of an assertion for which the recording does not reach far enough.
const CodeUnobserved = "unobserved"

// CauseLetIn is the cause of a symptom in which a caller has got access without the right to it.
const CauseLetIn = "let-in"

// Symptom is one way in which a check has not passed. It has no names or times of a run, so another run can show it again.
type Symptom struct {
	// Code is a reason code.
	Code string `json:"code"`
	// Cause is a narrower reason code, if the run shows why this has happened. An excuse can name either code.
	Cause string `json:"cause,omitempty"`
	// OtherCauses has further reason codes that explain the symptom just as well, separated by spaces. An excuse can name one of them too.
	OtherCauses string `json:"otherCauses,omitempty"`
	// Case says what has failed: a case of the sweep, the kind of the deviation in a scenario, or a kind of data.
	Case string `json:"case,omitempty"`
	// Property is the missing or wrong property, if the check examines several. An excuse can name the case alone, or as "case: property".
	Property string `json:"property,omitempty"`
	// Race names the race of the sweep that the case belongs to, without the delay. An excuse can name either.
	Race string `json:"race,omitempty"`
	// Count is the number of lost or wrong items among Total items. Both are absent if the check does not count.
	Count int `json:"count,omitempty"`
	Total int `json:"total,omitempty"`
	// IsLasting is true if a chaos run has seen the symptom until the end of its scenario. Known failures ignore that.
	IsLasting bool `json:"lasting,omitempty"`
	// Example is a sentence about one affected item. Only the invariant read-back writes an example, and known failures ignore it.
	Example string `json:"example,omitempty"`
	// Details has the signatures of a symptom of a chaos run. Reports up to release 0.9.0 lack it.
	Details *SymptomDetails `json:"details,omitempty"`
	// IsUnproven is true if a slow machine can explain the symptom. It needs no excuse, but gets one for the runs that prove it.
	IsUnproven bool `json:"unproven,omitempty"`
}

// String returns the symptom for people.
func (s Symptom) String() string {
	text := s.NarrowestCode()
	if name := s.NarrowestCase(); name != "" {
		text += " (" + name + ")"
	}

	switch {
	case s.Total > 0:
		return fmt.Sprintf("%s, %d of %d", text, s.Count, s.Total)
	case s.Count > 0:
		return fmt.Sprintf("%s, count %d", text, s.Count)
	}
	return text
}

// NarrowestCode returns the cause if it is known, and else the code.
func (s Symptom) NarrowestCode() string { return cmp.Or(s.Cause, s.Code) }

// NarrowestCase returns the case with its property.
func (s Symptom) NarrowestCase() string {
	if s.Case == "" || s.Property == "" {
		return s.Case + s.Property
	}
	return s.Case + ": " + s.Property
}

// KnownSymptom describes the symptoms that an expectation excuses. An empty field allows any value.
type KnownSymptom struct {
	Code string `json:"code"`
	Case string `json:"case,omitempty"`
	// Limit is the highest count. However high it is, it does not allow all items to be wrong.
	Limit int `json:"limit,omitempty"`
	// Percent is the highest count as a percentage of all items. It applies only to symptoms with a total.
	Percent int `json:"percent,omitempty"`
	// Where must cover all signatures of the symptom.
	Where Signature `json:"where,omitzero"`
}

// Kind returns the kind of deviation that the case begins with. For another case, the result is none of the kinds.
func (k KnownSymptom) Kind() DeviationKind {
	kind, _, _ := strings.Cut(k.Case, ":")
	return DeviationKind(kind)
}

// Observed returns the symptoms of a result that is no pass. There is at least one.
func (r Result) Observed() []Symptom {
	if len(r.Symptoms) == 0 {
		return []Symptom{{Code: r.Code, Case: r.CaseOfDeviation()}}
	}

	// A check reports its properties, a late state and an item that never came before the deviation is known.
	symptoms := slices.Clone(r.Symptoms)
	for i, s := range symptoms {
		if s.Property != "" || s.Cause == "too-late" || s.Cause == "never" {
			symptoms[i].Case = cmp.Or(s.Case, r.CaseOfDeviation())
		}
	}
	return symptoms
}

// CaseOfDeviation returns the case of the symptom of a check that names none.
func (r Result) CaseOfDeviation() string {
	switch {
	case r.Deviation == nil:
		return ""
	case r.Deviation.Kind == MissingRoute: // only the other selected scenarios tell a missing route from a refusal
		return string(Refused)
	}

	// A refused write and a lost write have the same reason code, because the check misses the item in both cases.
	return string(r.Deviation.Kind)
}

// Observed returns the symptoms of a check that has not passed. There is at least one.
func (c CheckResult) Observed() []Symptom {
	return Result{Code: c.Code, Deviation: c.Deviation, Symptoms: c.Symptoms}.Observed()
}
