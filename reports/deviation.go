package reports

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Deviation says at which step the server differed from Nacos, and how. Checks with the same kind and text have one finding.
type Deviation struct {
	Kind DeviationKind `json:"kind"`
	// Step is the name of the event.
	Step string `json:"step"`
	// Route is the method and path of its request, or the payload type.
	Route string `json:"route,omitempty"`
	// FurtherRoutes are other missing routes that the check needs.
	FurtherRoutes []string `json:"furtherRoutes,omitempty"`
	// Subject names the requests in the plural, such as Registrations. It is empty if the text is a whole sentence.
	Subject string `json:"subject,omitempty"`
	// Text says what happened, without names and times.
	Text string `json:"text"`
	// Found is the wrong property with its value, if the check has failed for one. Checks with one cause can differ in it.
	Found string `json:"found,omitempty"`
	// Versions are the measured versions of an official client that the step breaks. Only the checks of the table of clients have them.
	Versions []string `json:"versions,omitempty"`
	// Property is the path of the property whose form breaks these versions, such as serviceInfo.hosts.port.
	Property string `json:"property,omitempty"`
	// IsVague is true if the text fits many causes, so that it joins no checks.
	IsVague bool `json:"isVague,omitempty"`
	// Blocks is true if the step only prepares or observes what the check is about.
	Blocks bool `json:"blocks,omitempty"`
	// AfterWrite is the route of the last write to the examined data, as in AnswerChange.Request. Only a symptom has it.
	AfterWrite string `json:"afterWrite,omitempty"`
	// Consequence is what the check has found later, if the deviation is a cause at an earlier step.
	Consequence *Consequence `json:"consequence,omitempty"`
	// FormerKind is the kind that releases up to 0.7.0 have found, if it differs. Their excuses name that kind.
	FormerKind DeviationKind `json:"formerKind,omitempty"`
	// Stacks are the lines of the race detector's report, for the kind data-race.
	Stacks string `json:"stacks,omitempty"`
}

// Consequence describes the step at which the assertion of a check has failed. Its fields are as in Deviation.
type Consequence struct {
	Kind       DeviationKind `json:"kind"`
	Route      string        `json:"route,omitempty"`
	Text       string        `json:"text"`
	AfterWrite string        `json:"afterWrite,omitempty"`
}

// DeviationKind is the way in which a step differs from Nacos.
type DeviationKind string

// These kinds are causes: each can keep any number of checks from being examined.
const (
	MissingRoute    DeviationKind = "missing-route"    // the server has no such path, method or payload type
	MissingProperty DeviationKind = "missing-property" // an answer lacks a property
	Refused         DeviationKind = "refused"          // a valid request got an error, or no answer
	WrongSuccess    DeviationKind = "wrong-success"    // a success has another text or type
)

// These kinds are symptoms: checks that share one probably have one cause, but that is not certain.
const (
	WrongError     DeviationKind = "wrong-error"     // an error has another status, code or text
	Accepted       DeviationKind = "accepted"        // an invalid request got no error
	MissingMessage DeviationKind = "missing-message" // an awaited message did not come
	MissingEntry   DeviationKind = "missing-entry"   // a read does not show what was written
	WrongContent   DeviationKind = "wrong-content"   // a read shows another state or other data
	WrongTime      DeviationKind = "wrong-time"      // a change came too early or too late
)

// DataRace is the kind for a client library that the race detector of Go has ended.
const DataRace DeviationKind = "data-race"

// IsCause reports whether the kind explains a failure, and does not only describe it.
func (k DeviationKind) IsCause() bool {
	return slices.Contains([]DeviationKind{MissingRoute, MissingProperty, Refused, WrongSuccess}, k)
}

// sentence says what happened at this one step.
func (d Deviation) sentence() string {
	switch {
	case d.Kind == MissingRoute:
		return "The server lacks " + d.Route
	case d.Subject == "":
		return d.Text
	}
	return d.Subject + " " + d.Text
}

// proof returns one line that shows what is wrong. The reason of a check that a step has spoilt names only the consequence.
func (c CheckResult) proof() string {
	const longest = 200
	var x exchange
	isConsequence := c.deviates() && c.Deviation.Kind.IsCause() && c.Deviation.Blocks
	if !isConsequence || len(c.Evidence) == 0 || json.Unmarshal(c.Evidence[0].Data, &x) != nil {
		return c.found()
	}
	return fmt.Sprintf("%q (%s) got %s", c.Deviation.Step, c.Deviation.Route, plaintext.Cut(x.response(""), longest))
}

// markBlocked sets CheckResult.Blocked. A refusal or a missing property that concerns a single requirement is its violation: a
// server that takes no parameters from a form refuses only the registration that has them there.
func markBlocked(checks []CheckResult) {
	concerned := map[cause]map[string]bool{}
	for _, c := range checks {
		if c.deviates() {
			addRequirement(concerned, c.Deviation.cause(), c)
		}
	}
	for i, c := range checks {
		if c.deviates() && c.Deviation.Blocks {
			isAboutAnswer := c.Deviation.Kind == Refused || c.Deviation.Kind == MissingProperty
			isOwn := c.Verdict == Fail && isAboutAnswer && len(concerned[c.Deviation.cause()]) == 1
			checks[i].Blocked = !isOwn
		}
	}
}

// deviates reports whether the check has failed at a known step.
func (c CheckResult) deviates() bool { return c.Deviation != nil && failed(c.Verdict) }

func addRequirement(concerned map[cause]map[string]bool, key cause, c CheckResult) {
	if concerned[key] == nil {
		concerned[key] = map[string]bool{}
	}
	concerned[key][c.Requirement] = true
}
