package selftest

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/suites"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestFormatOfJSONDoesNotMatter evaluates the recording of a correct server again, with white space in its JSON and the
// properties in another order.
func TestFormatOfJSONDoesNotMatter(t *testing.T) {
	for _, line := range []string{line, lineWithV3} {
		t.Run(line, func(t *testing.T) {
			log := new(*recordLine(t, line))
			log.Events = slices.Clone(log.Events)
			for i := range log.Events {
				log.Events[i].Data = reformatBody(t, log.Events[i].Data)
			}
			all, err := conformance.Suites(line)
			if err != nil {
				t.Fatal(err)
			}
			for _, suite := range all {
				recorded := slices.DeleteFunc(suite.Checks, func(c engine.Check) bool { return slices.Contains(c.Labels, suites.LabelSDK) })
				for _, r := range engine.Evaluate(recorded, log, conformance.Trust()) {
					if r.Verdict != reports.Pass && r.Verdict != reports.Inapplicable && !isDefect(line, r.Check) {
						t.Errorf("%s: expected pass, found %s (%s): %s", r.Check, r.Verdict, r.Code, r.Reason)
					}
				}
			}
		})
	}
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
