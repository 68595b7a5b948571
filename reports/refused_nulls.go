package reports

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// EventRefusedNulls is the name of a fact with RefusedNulls.
const EventRefusedNulls = "refused-nulls"

// RefusedNulls are properties of a request over gRPC whose value null keeps the request from having its effect.
type RefusedNulls struct {
	Type string `json:"type"`
	// Properties have a dot if they are in an inner object: "instance.metadata".
	Properties []string `json:"properties"`
	Refused    Example  `json:"refused"`
	Accepted   Example  `json:"accepted"`
}

// markRefusedNulls sets CheckResult.RefusedForm for the checks that have failed after such a request. The server may have acknowledged the
// request, so the evidence of a check need not have it.
func markRefusedNulls(checks []CheckResult, events []Event) {
	var all []RefusedNulls
	for _, e := range events {
		var found RefusedNulls
		if e.Name == EventRefusedNulls && json.Unmarshal(e.Data, &found) == nil {
			all = append(all, found)
		}
	}
	if len(all) == 0 {
		return
	}

	slices.SortStableFunc(all, func(a, b RefusedNulls) int { return strings.Compare(a.Type, b.Type) })
	form := formOfNulls(all)

	firstSent := map[string]Event{}
	for _, e := range events {
		_, isKnown := firstSent[e.Timeline]
		if !isKnown && e.Kind == KindRequest && slices.ContainsFunc(all, func(n RefusedNulls) bool { return n.areIn(e) }) {
			firstSent[e.Timeline] = e
		}
	}

	followsRequest := func(e Evidence) bool {
		request, wasSent := firstSent[e.Timeline]
		return wasSent && e.Seq >= request.Seq
	}
	for i, c := range checks {
		isOfScenario := c.Code != CaseDiffers // the cases of the sweep share a timeline
		if c.RefusedForm == nil && failed(c.Verdict) && isOfScenario && slices.ContainsFunc(c.Evidence, followsRequest) {
			checks[i].RefusedForm = form
		}
	}
}

// formOfNulls returns one form for all types of requests: a server that fails on null in one of them usually parses the others alike.
func formOfNulls(all []RefusedNulls) *RefusedForm {
	form := &RefusedForm{Refused: all[0].Refused, Accepted: all[0].Accepted}

	var types []string
	counts := map[string]int{}
	for _, same := range lists.GroupBy(all, func(n RefusedNulls) string { return n.Type }) {
		var properties []string
		for _, n := range same {
			properties = append(properties, n.Properties...)
		}
		slices.Sort(properties)
		properties = slices.Compact(properties)

		types = append(types, same[0].Type)
		for _, property := range properties {
			counts[property]++
		}
		form.Routes = append(form.Routes, same[0].Type+" with null in "+strings.Join(properties, " or "))
	}

	requests := types[0]
	if len(types) > 1 {
		requests = fmt.Sprintf("%d types of requests over gRPC", len(types))
	}

	named := strings.Join(firstOf(byFrequency(counts), "properties"), " or ")
	form.Title = fmt.Sprintf("`null` in %s of %s is not understood; the same request works without it", named, requests)
	return form
}

// areIn reports whether an event is a request with one of the nulls.
func (n RefusedNulls) areIn(e Event) bool {
	x := exchangeIn(e.Data)
	var body map[string]any
	if x.Type != n.Type || json.Unmarshal([]byte(x.RequestBody), &body) != nil {
		return false
	}

	return slices.ContainsFunc(n.Properties, func(property string) bool {
		object := body
		if outer, inner, isNested := strings.Cut(property, "."); isNested {
			object, _ = body[outer].(map[string]any)
			property = inner
		}

		value, exists := object[property]
		return exists && value == nil
	})
}
