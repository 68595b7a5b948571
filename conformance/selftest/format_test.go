package selftest

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestFormatOfJSONDoesNotMatter evaluates the recording of a correct server again, with white space in its JSON and the
// properties in another order.
func TestFormatOfJSONDoesNotMatter(t *testing.T) {
	testenv.Long(t)
	for _, line := range []string{line, lineWithV3} {
		t.Run(line, func(t *testing.T) {
			log := new(*recordLine(t, line))
			log.Events = slices.Clone(log.Events)
			for i := range log.Events {
				log.Events[i].Data = reformatBody(t, log.Events[i].Data)
			}
			for _, r := range notPassing(t, line, log) {
				t.Errorf("%s: expected pass, found %s (%s): %s", r.Check, r.Verdict, r.Code, r.Reason)
			}
		})
	}
}

// TestAnotherSuccessFailsOnlyItsChecks evaluates a recording again in which successful writes have the data true instead of "ok".
func TestAnotherSuccessFailsOnlyItsChecks(t *testing.T) {
	testenv.Long(t)
	log := new(*recordLine(t, lineWithV3))
	log.Events = slices.Clone(log.Events)
	for i, e := range log.Events {
		if !bytes.Contains(e.Data, []byte(`"method":"GET"`)) {
			log.Events[i].Data = bytes.ReplaceAll(e.Data, []byte(`\"data\":\"ok\"`), []byte(`\"data\":true`))
		}
	}
	var failed []string
	for _, r := range notPassing(t, lineWithV3, log) {
		failed = append(failed, r.Check)
	}
	gomega.NewWithT(t).Expect(failed).To(gomega.ConsistOf(
		"naming.lifecycle.registration-answer.v3", "naming.lifecycle.deregistration-answer.v3", "naming.details.null-in-metadata.v3"))
}

// notPassing evaluates a recording again, and returns the results that a correct server does not have.
func notPassing(t *testing.T, line string, log *reports.Log) (found []reports.Result) {
	all, err := conformance.Suites(line)
	if err != nil {
		t.Fatal(err)
	}
	for _, suite := range all {
		recorded := slices.DeleteFunc(suite.Checks, func(c engine.Check) bool { return slices.Contains(c.Labels, suites.LabelSDK) })
		for _, r := range engine.Evaluate(recorded, log, conformance.Trust()) {
			if r.Verdict != reports.Pass && r.Verdict != reports.Inapplicable && !isDefect(line, r.Check) {
				found = append(found, r)
			}
		}
	}
	return found
}

// reformatBody writes the body in the data of an event in another way when it is JSON.
func reformatBody(t *testing.T, data json.RawMessage) json.RawMessage {
	var exchange map[string]any
	if json.Unmarshal(data, &exchange) != nil {
		return data
	}
	text, _ := exchange["body"].(string)
	var body any
	if json.Unmarshal([]byte(text), &body) != nil {
		return data
	}
	formatted, err := json.MarshalIndent(body, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	exchange["body"] = string(formatted)
	changed, err := json.Marshal(exchange)
	if err != nil {
		t.Fatal(err)
	}
	return changed
}
