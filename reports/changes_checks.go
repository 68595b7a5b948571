package reports

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// newResults returns the results of ownResults, with the deviations that should name them.
//
// The deviation of a check is its first step that went wrong. Suppose that a server has always refused a subscription, and a check that
// subscribes now also fails at its assertion. The refusal is then no news, and would be a misleading title. So if the old build has had
// the same deviation, in this check or in another, the check gets the deviation of its own assertion.
func (r *Run) newResults() []CheckResult {
	isOld := map[cause]bool{}
	for _, c := range r.Checks {
		if c.deviates() && c.Expectation.Excuse == ExcuseFailedInBaseline && c.Deviation.Kind != MissingRoute {
			isOld[c.Deviation.cause()] = true
		}
	}

	checks := r.ownResults()
	for i, c := range checks {
		if !c.deviates() || c.Deviation.Consequence == nil {
			continue
		}

		own := c.Deviation.Consequence
		hadKind := slices.ContainsFunc(c.BaselineSymptoms, func(s Symptom) bool { return s.Case == string(c.Deviation.Kind) })
		if hadKind || isOld[c.Deviation.cause()] {
			checks[i].Symptoms = c.Observed() // the repetitions are compared with these symptoms
			checks[i].Deviation = &Deviation{Kind: own.Kind, Route: own.Route, Text: own.Text, AfterWrite: own.AfterWrite}
			checks[i].Blocked = false
		}
	}
	return checks
}

// titleOfChecks adds the route to the title of a problem, or else names the properties that are newly wrong.
func titleOfChecks(p Problem) string {
	first := p.Checks[0]
	route := first.route()
	if route == "" || !failed(first.Verdict) || strings.Contains(p.Title, route) {
		return p.Title
	}
	if others := len(p.routes()) - 1; others > 0 {
		return fmt.Sprintf("%s (at %s and %d more)", p.Title, route, others)
	}

	var properties []string
	for _, s := range first.Observed() {
		isOld := func(old Symptom) bool { return old.Code == s.Code && old.NarrowestCase() == s.NarrowestCase() }
		if !s.IsUnproven && !slices.ContainsFunc(first.BaselineSymptoms, isOld) {
			properties = append(properties, s.Property)
		}
	}
	if len(properties) > 0 && !slices.Contains(properties, "") && len(p.Checks) == 1 {
		return route + " no longer has a valid " + plaintext.SomeOf(properties, changes.MostInTitle)
	}
	return p.Title + " (at " + route + ")"
}

// versionedPath matches a path without the context path and the query.
var versionedPath = regexp.MustCompile(`/v\d/[^?]*`)

// route returns the route at which a check has failed, or "".
func (c CheckResult) route() string {
	if c.Deviation != nil {
		if c.Deviation.Kind == MissingMessage { // its step is only the last request before the wait
			return ""
		}
		return c.Deviation.Route
	}

	var x exchange
	if len(c.Evidence) == 0 || json.Unmarshal(c.Evidence[decisiveEvent(c)].Data, &x) != nil {
		return ""
	}
	if path := versionedPath.FindString(x.URL); path != "" {
		return x.Method + " " + path
	}
	return x.Type
}

// wasForbidden reports whether a valid request of a check with a deviation has been refused for its caller.
func (c CheckResult) wasForbidden() bool {
	var x exchange
	if c.Deviation.Kind != Refused || len(c.Evidence) == 0 || json.Unmarshal(c.Evidence[0].Data, &x) != nil {
		return false
	}
	return x.Status == http.StatusForbidden || x.Status == http.StatusUnauthorized
}

// isFor reports whether the request has a route: a method with a path, or a payload type.
func (x exchange) isFor(route string) bool {
	method, path, isHTTP := strings.Cut(route, " ")
	if !isHTTP {
		return route != "" && x.Type == route
	}

	url, _, _ := strings.Cut(x.URL, "?")
	return x.Method == method && matches("*"+path, url)
}

const (
	authArea = "auth"
	// forbiddenEffect is the requirement whose checks fail with a read, although a permission is their subject.
	forbiddenEffect = "auth.refused-without-effect"
)

// impact returns how bad the unexpected result of a check is.
func (c CheckResult) impact() changes.Impact {
	switch {
	case !failed(c.Verdict):
		return changes.NoVerdict
	case c.showsForbiddenEffect():
		return changes.AccessAllowed
	case c.Deviation == nil:
		return changes.OtherChange
	case c.wasForbidden():
		return changes.AccessRefused
	}

	switch c.Deviation.Kind {
	case MissingEntry, WrongContent, MissingProperty, MissingMessage:
		return changes.WrongData
	case Refused, MissingRoute:
		return changes.NewError
	case Accepted:
		if c.Area == authArea {
			return changes.AccessAllowed
		}
	}
	return changes.OtherChange
}

func (c CheckResult) showsForbiddenEffect() bool {
	return c.Requirement == forbiddenEffect && c.Verdict == Fail
}

var faults = map[DeviationKind]changes.Fault{
	WrongContent: changes.WrongContent, MissingEntry: changes.MissingEntry, MissingMessage: changes.MissingMessage, Accepted: changes.WronglyAccepted,
}

// forGate returns the facts by which the gate finds the changed answer that has made a check fail.
func (c CheckResult) forGate() changes.Result {
	r := changes.Result{Check: c.ID, Reason: c.Reason, Impact: c.impact(), IsAboutAccess: c.Area == authArea, ShowsForbiddenEffect: c.showsForbiddenEffect()}
	if c.Deviation != nil {
		r.Fault = faults[c.Deviation.Kind]
		r.AfterWrite = c.Deviation.AfterWrite
	}

	for _, e := range c.Evidence {
		var x exchange
		_ = json.Unmarshal(e.Data, &x) // any other event is for no route
		r.Evidence = append(r.Evidence, changes.Exchange{IsFor: x.isFor, Status: x.Status, Body: x.Body})
	}
	return r
}
