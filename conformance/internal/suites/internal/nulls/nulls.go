// Package nulls finds the optional properties of a request over gRPC whose value null keeps the request from having its effect.
//
// The checks of the official clients see only the consequence, such as a subscriber without instances. With the facts of this package,
// the report makes one finding of them all.
package nulls

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Kind is a kind of request that official clients send with nulls.
type Kind struct {
	// Name begins the names of its steps.
	Name string
	// OfClient returns the request of this kind in the table of clients.
	OfClient func(official.Client) string
	// Prepare creates new items for one request. Its steps must begin with the name.
	Prepare func(s *client.Session, name string) Trial
}

// Trial is a request without nulls, for which a scenario has prepared the server.
type Trial struct {
	Connection *client.Connection
	Request    api.Request
	// HasEffect gets the answer to the request, and may wait.
	HasEffect func(api.Answer) bool
}

// worksSuffix ends the mark of a kind whose request has had its effect with all nulls.
const worksSuffix = "-works"

// Search sends a request of each kind with all nulls of the clients. If that has no effect, it sends each null alone.
func Search(s *client.Session, kinds []Kind) {
	var parts []func()
	for _, k := range kinds {
		parts = append(parts, func() { k.search(s) })
	}
	s.Parallel(parts...)
}

func (k Kind) search(s *client.Session) {
	properties := k.properties()

	all, hasEffect := k.try(s, "all", properties)
	if hasEffect {
		s.Mark(k.Name + worksSuffix)
		return
	}
	if all.Answer == "" { // a rehearsal gets no answer
		return
	}

	plain, hasEffect := k.try(s, "none", nil)
	if !hasEffect {
		return
	}

	payloadType, _, _ := strings.Cut(plain.Request, " ")
	found := reports.RefusedNulls{Type: payloadType, Accepted: plain}
	for _, property := range properties {
		if alone, hasEffect := k.try(s, property, []string{property}); !hasEffect {
			found.Properties = append(found.Properties, property)
			found.Refused = alone
		}
	}

	// Either only several nulls together are refused, or the server was late.
	if len(found.Properties) == 0 {
		found.Properties = properties
		found.Refused, hasEffect = k.try(s, "again", properties)
		if hasEffect {
			s.Mark(k.Name + worksSuffix)
			return
		}
	}
	s.RecordValue(reports.EventRefusedNulls, found)
}

// properties returns the sorted properties for which any client sends null. A name with a dot is a property of an inner object.
func (k Kind) properties() (all []string) {
	for _, c := range official.Clients {
		_, body, _ := strings.Cut(k.OfClient(c), " ")

		var object map[string]any
		_ = json.Unmarshal([]byte(strings.ReplaceAll(body, "{port}", "0")), &object) // a client over HTTP adds nothing
		all = append(all, nullsIn(object, "")...)
	}

	slices.Sort(all)
	return slices.Compact(all)
}

func nullsIn(object map[string]any, prefix string) (names []string) {
	for _, name := range slices.Sorted(maps.Keys(object)) {
		switch value := object[name].(type) {
		case nil:
			names = append(names, prefix+name)
		case map[string]any:
			names = append(names, nullsIn(value, name+".")...)
		}
	}
	return names
}

// try sends the request for new items, with null for the properties.
func (k Kind) try(s *client.Session, name string, properties []string) (_ reports.Example, hasEffect bool) {
	trial := k.Prepare(s, k.Name+"-"+strings.ToLower(strings.ReplaceAll(name, ".", "-")))

	payloadType := wire.TypeOf(trial.Request.Payload)
	body := withNulls(trial.Request.Payload, properties)
	answer := trial.Connection.Call("with-nulls", payloadType, body)

	example := reports.Example{Request: payloadType + " " + body, Answer: strings.TrimSpace(answer.Type + " " + answer.Body + answer.Err)}
	return example, trial.HasEffect(answer)
}

// withNulls returns the JSON of a payload.
func withNulls(payload any, properties []string) string {
	var object map[string]any
	encoded, _ := wire.Marshal(payload) // the payloads of package api always encode
	_ = json.Unmarshal(encoded, &object)

	for _, property := range properties {
		outer, inner, isNested := strings.Cut(property, ".")
		if !isNested {
			object[property] = nil
			continue
		}

		nested, exists := object[outer].(map[string]any)
		if !exists {
			nested = map[string]any{}
			object[outer] = nested
		}
		nested[inner] = nil
	}

	encoded, _ = json.Marshal(object)
	return string(encoded)
}

// Verify returns the function of the check for a scenario that has called Search.
func Verify(kinds []Kind) func(gomega.Gomega, engine.History) {
	return func(g gomega.Gomega, h engine.History) {
		var cases []string
		for _, fact := range h.Named(reports.EventRefusedNulls).Events() {
			var found reports.RefusedNulls
			g.Expect(json.Unmarshal(fact.Data, &found)).To(gomega.Succeed())

			for _, property := range found.Properties {
				cases = append(cases, property+" of "+found.Type)
			}
		}

		if len(cases) > 0 {
			slices.Sort(cases)
			fail(h, slices.Compact(cases))
		}

		for _, k := range kinds {
			if _, works := h.Named(k.Name + worksSuffix).First(); !works {
				h.Decide(reports.Untestable, "prerequisite", fmt.Sprintf("a server is needed that carries out an ordinary %s over gRPC", k.Name))
			}
			g.Expect(h).To(match.HaveResponse(k.Name+"-all.with-nulls").WithProperty("resultCode", wire.CodeSuccess))
		}
	}
}

func fail(h engine.History, cases []string) {
	var symptoms []reports.Symptom
	for _, name := range cases {
		symptoms = append(symptoms, reports.Symptom{Code: match.WrongCode, Case: name})
	}

	h.ReportSymptoms(symptoms)
	h.AddEvidence(h.Named(reports.EventRefusedNulls).Events()...)
	h.Decide(reports.Fail, match.WrongCode, fmt.Sprintf("a request with null in %s has no effect", strings.Join(cases, " or ")))
}
