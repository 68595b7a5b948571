package reports

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// newResults returns the checks that have an unexpected result for another reason than their differences.
// A step that went wrong on the old build too explains no new failure, so such a check gets the deviation of its own assertion.
func (r *Run) newResults() []CheckResult {
	isOld := map[cause]bool{}
	for _, c := range r.Checks {
		if c.deviates() && c.Expectation.Excuse == ExcuseFailedInBaseline && c.Deviation.Kind != MissingRoute {
			isOld[c.Deviation.cause()] = true
		}
	}

	checks := filter(r.Checks, func(c CheckResult) bool { return c.Expectation.Status != Expected && c.Code != Changed })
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
	for _, s := range Unexcused(first, Expecting(first.ID, first.BaselineSymptoms)) {
		properties = append(properties, s.Property)
	}
	if len(properties) > 0 && !slices.Contains(properties, "") && len(p.Checks) == 1 {
		return route + " no longer has a valid " + someOf(properties, mostInTitle)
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

// followsWrite reports whether a check has failed at the data of a write whose ordinary effect has changed.
func (c CheckResult) followsWrite(d *checkDifference) bool {
	if !d.blamesWrite || !d.Answer.IsOrdinary || c.Deviation == nil || c.Deviation.AfterWrite != d.request() {
		return false
	}

	switch kind := c.Deviation.Kind; d.Answer.form() {
	case otherValue:
		return kind == WrongContent && mentions(c.Reason, d.Answer.Property)
	case fewerItems:
		return kind == WrongContent || kind == MissingMessage || kind == MissingEntry
	default:
		return kind == WrongContent || kind == MissingMessage
	}
}

// failsBecauseOf returns a function that reports whether the evidence of a failed check has one of the new answers of an entry.
// An entry explains no check with a worse impact, because the check would lose its heading.
func (c CheckResult) failsBecauseOf() func(entry) bool {
	var exchanges []exchange
	for _, e := range c.Evidence {
		var x exchange
		if json.Unmarshal(e.Data, &x) == nil {
			exchanges = append(exchanges, x)
		}
	}

	return func(e entry) bool {
		return e.Fails() && failed(c.Verdict) && e.impact <= c.impact() && slices.ContainsFunc(e.Differences, func(d *checkDifference) bool {
			hasMet := func(x exchange) bool { return c.hasMet(d.Difference, x) }
			return c.followsWrite(d) || c.isEffectOf(d.Difference) || slices.ContainsFunc(exchanges, hasMet)
		})
	}
}

// hasMet reports whether an exchange of the check shows a difference. The same route is not enough, because most checks share a few reads.
func (c CheckResult) hasMet(d Difference, x exchange) bool {
	a := d.answer()
	if !x.isFor(a.Route) || x.Status != a.After.Status {
		return false
	}

	isDirect := !d.IsEffect && (a.IsOrdinary || a.IsOfCaller)
	switch {
	case a.isAboutData() && a.Part == PartProperty && !a.isOfWholeBody():
		return (isDirect || a.AgedItem != "") && mentions(c.Reason, a.Property)
	case a.isAboutData():
		return isDirect && a.Part != PartOrder // the checks accept lists in any order
	case a.After.Class == AnswerSuccess && a.IsOfCaller: // the evidence must be the request that should have been forbidden, and no set-up
		return c.Area == authArea && len(c.Evidence) == 1 && c.impact() != newError && c.impact() != accessRefused
	case a.After.Class == AnswerSuccess:
		return c.Deviation != nil && c.Deviation.Kind == Accepted
	}
	return a.Part == PartStatus && hasWordsOf(x.Body, a.After.gist())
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

func hasWordsOf(text, words string) bool {
	return !slices.ContainsFunc(strings.Fields(words), func(word string) bool { return !strings.Contains(text, word) })
}
