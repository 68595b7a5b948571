package lifecycle

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// nullable is a request over gRPC, with the properties for which an official client sends null.
type nullable struct {
	verb       string
	properties []string
}

// Source: nacos-sdk 0.8.3 for Rust and nacos-sdk-csharp 1.3.10; nacos-sdk-go 2.3.5 for the metadata of a deregistration
var nullables = []nullable{
	{wire.VerbRegister, []string{"requestId", "instance.instanceId", "instance.serviceName"}},
	{wire.VerbDeregister, []string{"requestId", "instance.instanceId", "instance.serviceName", "instance.metadata"}},
}

// nullProperties finds the properties whose null keeps a request from having its effect. The checks of clients only see the consequence.
func nullProperties() scenario {
	return scenario{
		ID:          "lifecycle.null-properties",
		Description: "An instance registers and deregisters with null for optional properties. If that has no effect, each null is sent alone.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			var parts []func()
			for _, n := range nullables {
				parts = append(parts, func() { n.search(s) })
			}
			s.Parallel(parts...)
		},
		Checks: []suites.Check{check("null-properties", verifyNulls).NamedByViolation()},
	}
}

func (n nullable) search(s *client.Session) {
	all, hasEffect := n.try(s, "all", n.properties)
	if hasEffect || all.Answer == "" { // a rehearsal gets no answer
		return
	}

	plain, hasEffect := n.try(s, "none", nil)
	s.Require(hasEffect, "a server that carries out an ordinary %s is needed", n.verb)

	found := reports.RefusedNulls{Type: wire.TypeOf(wire.InstanceRequest{}), Accepted: plain}
	for _, property := range n.properties {
		if alone, hasEffect := n.try(s, property, []string{property}); !hasEffect {
			found.Properties = append(found.Properties, property)
			found.Refused = alone
		}
	}

	// Either only several nulls together are refused, or the server was late.
	if len(found.Properties) == 0 {
		found.Properties = n.properties
		found.Refused, hasEffect = n.try(s, "again", n.properties)
		if hasEffect {
			return
		}
	}
	s.RecordValue(reports.EventRefusedNulls, found)
}

// try sends the request for a new instance, with null for the properties.
func (n nullable) try(s *client.Session, name string, properties []string) (_ reports.Example, hasEffect bool) {
	name = n.verb + "-" + strings.ReplaceAll(name, ".", "-")
	c := s.Connect(name)
	i := s.NewInstanceAs(name, s.NewService(strings.ToLower(name)))

	request := api.GRPC.Register(i)
	isDone := until.Listed(c.Query, i)
	if n.verb == wire.VerbDeregister {
		c.Register("register", i)
		s.AwaitVisible(isDone)

		request = api.GRPC.Deregister(i)
		isDone = until.Gone(c.Query, i)
	}

	payloadType := wire.TypeOf(request.Payload)
	body := withNulls(request.Payload, properties)
	answer := c.Call("change", payloadType, body)
	s.AwaitVisible(until.RefusedOr(answer, isDone))

	return reports.Example{Request: payloadType + " " + body, Answer: strings.TrimSpace(answer.Type + " " + answer.Body + answer.Err)}, isDone()
}

// withNulls returns the JSON of a payload. A name with a dot is a property of an inner object.
func withNulls(payload any, properties []string) string {
	var object map[string]any
	encoded, _ := wire.Marshal(payload) // the payloads of package api always encode
	_ = json.Unmarshal(encoded, &object)

	for _, property := range properties {
		if outer, inner, isNested := strings.Cut(property, "."); isNested {
			object[outer].(map[string]any)[inner] = nil
		} else {
			object[property] = nil
		}
	}

	encoded, _ = json.Marshal(object)
	return string(encoded)
}

func verifyNulls(g gomega.Gomega, h engine.History) {
	var properties []string
	for _, fact := range h.Named(reports.EventRefusedNulls).Events() {
		var found reports.RefusedNulls
		g.Expect(json.Unmarshal(fact.Data, &found)).To(gomega.Succeed())
		properties = append(properties, found.Properties...)
	}

	if len(properties) == 0 {
		for _, n := range nullables {
			g.Expect(h).To(match.HaveResponse(n.verb+"-all.change").WithProperty("resultCode", wire.CodeSuccess))
		}
		return
	}

	slices.Sort(properties)
	properties = slices.Compact(properties)

	var symptoms []reports.Symptom
	for _, property := range properties {
		symptoms = append(symptoms, reports.Symptom{Code: match.WrongCode, Case: property})
	}
	h.ReportSymptoms(symptoms)
	h.AddEvidence(h.Named(reports.EventRefusedNulls).Events()...)
	h.Decide(reports.Fail, match.WrongCode, fmt.Sprintf("a request with null in %s has no effect", strings.Join(properties, " or ")))
}
