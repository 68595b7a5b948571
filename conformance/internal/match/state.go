package match

import (
	"encoding/json"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// recordedText returns the text that the scenario recorded under the name.
func recordedText(h engine.History, name string) (string, bool) {
	e, ok := h.Kind(reports.KindFact).Named(name).First()
	if !ok {
		return "", false
	}
	var text string
	if json.Unmarshal(e.Data, &text) != nil {
		return "", false
	}
	return text, true
}

// Fact returns the text that the scenario recorded under the name, empty if there is none.
func Fact(h engine.History, name string) string {
	text, _ := recordedText(h, name)
	return text
}
