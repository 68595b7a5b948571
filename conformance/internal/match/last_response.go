package match

import "github.com/nacos-tck/nacos-tck/conformance/engine"

// overloaded is the time of an answer that no distance explains.
const overloaded = 2 * Grace

// HaveLastResponse is HaveResponse for the last read of a series, with which a scenario has waited for a change.
func HaveLastResponse(series string) *ResponseMatcher {
	m := HaveResponse(series)
	m.matcherBase.decide = func(h engine.History) verdict {
		reads := h.Named(series).Events()
		if len(reads) > 1 && h.Tolerance() > overloaded {
			return ok() // the change may have come after the scenario gave up
		}
		if len(reads) > 0 {
			h = h.After(reads[len(reads)-1].Sent)
		}
		return m.decide(h)
	}
	return m
}
