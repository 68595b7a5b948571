package reports

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// chart shows when the events of a timeline happened. Positions are percentages of its width.
type chart struct {
	Timeline, About string
	Lanes           []lane
	Marks           []mark
	Band            *band
	Ticks           []tick
}

// lane is a row of events of the same kinds.
type lane struct {
	Name string
	Y    int
	// Path has a vertical line for each event, in a box of 1000 × 10.
	Path string
}

// mark is an event that proves the verdict, with its number in the list of exchanges.
type mark struct {
	Number int
	X      float64
	Y      int
	Text   string
}

// band is the time of the requirement.
type band struct {
	X, Width float64
	Text     string
}

type tick struct {
	X     float64
	Label string
}

// laneOf is the lane of each kind of event.
var (
	laneNames = []string{"sent", "read", "received"}
	laneOf    = map[Kind]int{KindRequest: 0, KindSend: 0, KindMark: 0, KindSample: 1, KindPush: 2}
)

const laneHeight = 24

// chartsOf returns a chart for each timeline of the evidence.
func chartsOf(c CheckResult, timelines map[string]TimelineResult) []chart {
	var charts []chart
	var ids []string
	for _, e := range c.Evidence {
		if !slices.Contains(ids, e.Timeline) {
			ids = append(ids, e.Timeline)
		}
	}
	for _, id := range ids {
		if length := shownLength(c, id); length > 0 && timelines[id].Overview == nil {
			charts = append(charts, newChart(c, timelines[id], id, length))
		}
	}
	return charts
}

// shownLength returns the seconds that a chart shows: until a little after the evidence and the allowed time.
func shownLength(c CheckResult, timeline string) float64 {
	last := 0.0
	for _, e := range c.Evidence {
		if e.Timeline == timeline {
			last = max(last, e.Received)
		}
	}
	if c.Allowed != nil && c.Allowed.Timeline == timeline {
		last = max(last, c.Allowed.Until)
	}
	return 1.05 * last
}

func newChart(c CheckResult, t TimelineResult, id string, length float64) chart {
	at := func(seconds float64) float64 { return math.Round(1000*min(max(seconds/length, 0), 1)) / 10 }
	result := chart{Timeline: id, About: t.About}
	paths := make([]strings.Builder, len(laneNames))
	drawn := map[[2]int]bool{}
	for _, s := range t.Steps {
		n, shown := laneOf[s.Kind]
		x := int(10 * at(s.Received))
		if shown && s.Received <= length && !drawn[[2]int{n, x}] {
			drawn[[2]int{n, x}] = true
			fmt.Fprintf(&paths[n], "M%d 0v10", x)
		}
	}
	for n, name := range laneNames {
		result.Lanes = append(result.Lanes, lane{name, n * laneHeight, paths[n].String()})
	}
	for i, e := range c.Evidence {
		if e.Timeline == id {
			result.Marks = append(result.Marks, mark{i + 1, at(e.Received), laneOf[e.Kind]*laneHeight + laneHeight/2, fmt.Sprintf("%s after %.3f s", e.Name, e.Received)})
		}
	}
	if a := c.Allowed; a != nil && a.Timeline == id && a.Until > a.From {
		result.Band = &band{at(a.From), math.Max(at(a.Until)-at(a.From), 0.2), allowedText(c)}
	}
	step := tickStep(length)
	for n := 0; float64(n)*step <= length; n++ {
		result.Ticks = append(result.Ticks, tick{at(float64(n) * step), fmt.Sprintf("%.4g s", float64(n)*step)})
	}
	return result
}

// allowedText describes the allowed time as the requirement does, counted from its event.
func allowedText(c CheckResult) string {
	since := 0.0
	for _, e := range c.Evidence {
		if e.Timeline == c.Allowed.Timeline && e.Name == c.Allowed.Since {
			since = e.Received
		}
	}
	return fmt.Sprintf("%.4g to %.4g s after %s", c.Allowed.From-since, c.Allowed.Until-since, c.Allowed.Since)
}

// tickStep returns a round number of seconds of which 3 to 8 fit into the length.
func tickStep(length float64) float64 {
	step := math.Pow(10, math.Floor(math.Log10(length)))
	switch {
	case length/step < 2:
		return step / 4
	case length/step < 4:
		return step / 2
	}
	return step
}
