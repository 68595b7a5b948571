package result

import "fmt"

// Threshold is the outcome of a limit, such as query:p99<20ms, for one operation or for all.
type Threshold struct {
	Rule      string  `json:"rule"`
	Operation string  `json:"operation"`
	Value     float64 `json:"value"`
	Unit      string  `json:"unit"`
	Met       bool    `json:"met"`
	// Doubt says why a threshold is neither met nor failed.
	Doubt string `json:"doubt,omitempty"`
}

// Failed reports whether the server is beyond the limit.
func (t Threshold) Failed() bool { return !t.Met && t.Doubt == "" }

func (t Threshold) String() string {
	text := fmt.Sprintf("%s: %.6g %s for %s", t.Rule, t.Value, t.Unit, t.Operation)
	switch {
	case t.Met:
		return "met: " + text
	case t.Failed():
		return "FAILED: " + text
	}
	return "undecided: " + text + ": " + t.Doubt
}
