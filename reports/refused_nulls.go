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

	for _, same := range lists.GroupBy(all, func(n RefusedNulls) string { return n.Type }) {
		joined := same[0]
		for _, n := range same[1:] {
			joined.Properties = slices.Concat(joined.Properties, n.Properties)
		}
		joined.Properties = slices.Compact(slices.Sorted(slices.Values(joined.Properties)))
		joined.mark(checks, events)
	}
}

func (n RefusedNulls) mark(checks []CheckResult, events []Event) {
	form := &RefusedForm{
		Title:  fmt.Sprintf("`null` in %s of %s is not understood; the same request works without it", strings.Join(n.Properties, " or "), n.Type),
		Routes: []string{n.Type}, Refused: n.Refused, Accepted: n.Accepted,
	}

	firstSent := map[string]Event{}
	for _, e := range events {
		if _, isKnown := firstSent[e.Timeline]; !isKnown && e.Kind == KindRequest && n.areIn(e) {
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
