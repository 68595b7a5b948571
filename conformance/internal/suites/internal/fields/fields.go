// Package fields has the check that a request of the server over gRPC has the fields that official clients need.
package fields

import (
	"fmt"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/reports"
)

// field is a property that an official client cannot do without, and its kind in JSON.
type field struct{ name, kind string }

// commonFields are those of all requests. The Rust client drops a request whose headers are not an object, and all clients repeat
// the id in their response.
var commonFields = []field{{"headers", "object"}, {"requestId", "string"}}

// requestFields has the further fields of each request of the server, by the variant of its check.
var requestFields = map[string][]field{
	"detection":     nil,
	"reset":         nil,
	"config-change": {{"dataId", "string"}, {"group", "string"}},
	"push":          {{"serviceInfo", "object"}},
}

// serviceFields are those of serviceInfo that the Rust client has no default for.
var serviceFields = []field{
	{"name", "string"}, {"groupName", "string"}, {"clusters", "string"}, {"cacheMillis", "number"}, {"lastRefTime", "number"},
	{"checksum", "string"}, {"reachProtectionThreshold", "boolean"},
}

// Check reads the first event of a name. Whether the request comes at all is the subject of other checks.
func Check(variant, event string) suites.Check {
	return suites.NewCheck("request-fields."+variant+"-grpc", func(g gomega.Gomega, h engine.History) {
		if _, came := h.Named(event).First(); !came {
			h.Decide(reports.Inapplicable, reports.NoRequest, "the server has sent no such request")
		}

		// Each field is a symptom, so that the excuse for one missing field hides no other field.
		var symptoms []reports.Symptom
		var lacked []string
		request := match.HaveResponse(event)
		for _, f := range fieldsOf(variant) {
			request = request.Satisfying(f.String(), f.isIn)

			isPresent, _ := match.HaveResponse(event).Satisfying(f.String(), f.isIn).Match(h)
			if !isPresent {
				symptoms = append(symptoms, reports.Symptom{Code: match.WrongBody, Property: f.name})
				lacked = append(lacked, f.name)
			}
		}

		h.ReportSymptoms(symptoms)
		g.Expect(h).To(request, "no valid %s", match.List(lacked))
	}).Of("connection").Over(suites.GRPC)
}

func fieldsOf(variant string) []field {
	all := slices.Concat(commonFields, requestFields[variant])
	if variant == "push" {
		for _, f := range serviceFields {
			all = append(all, field{"serviceInfo." + f.name, f.kind})
		}
	}
	return all
}

func (f field) String() string { return fmt.Sprintf("%q as a JSON %s", f.name, f.kind) }

func (f field) isIn(request match.Answer) bool {
	var value any = request.JSON()
	for name := range strings.SplitSeq(f.name, ".") {
		object, _ := value.(map[string]any)
		value = object[name]
	}

	switch value.(type) {
	case map[string]any:
		return f.kind == "object"
	case string:
		return f.kind == "string"
	case float64:
		return f.kind == "number"
	case bool:
		return f.kind == "boolean"
	}
	return false
}
