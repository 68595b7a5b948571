package reports

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/page"
)

// shownOverview is a timeline with an overview, as the page shows it.
type shownOverview struct {
	TimelineResult
	// Mark is failed, known or empty.
	Mark   page.Outcome
	IsOpen bool
}

// overviews returns the timelines with a new failure, and the other timelines that have an overview. Those begin with known failures.
func (r *Run) overviews() (withFinding, others []shownOverview) {
	hasFinding := map[string]bool{}
	for _, c := range r.Checks {
		if c.IsNewFailure() {
			hasFinding[c.Area] = true
		}
	}

	var violated, quiet []shownOverview
	for _, t := range r.Timelines {
		switch {
		case t.Overview == nil:
		case hasFinding[t.Area]:
			withFinding = append(withFinding, shownOverview{TimelineResult: t, Mark: page.Failed, IsOpen: true})
		case t.Overview.Violation > 0:
			violated = append(violated, shownOverview{TimelineResult: t, Mark: page.Known, IsOpen: r.Upgrade != nil})
		default:
			quiet = append(quiet, shownOverview{TimelineResult: t})
		}
	}

	if len(withFinding)+len(violated) == 0 && len(quiet) == 1 {
		quiet[0].IsOpen = true
	}
	return withFinding, append(violated, quiet...)
}

// drawing is the time line of a scenario. Horizontal positions are percentages of its width.
type drawing struct {
	// Bands are the faults, behind all lanes.
	Bands []box
	// Lanes are the faults by their names, the nodes, and a few clients that have seen a violation. Folded are the other clients at
	// which something was wrong.
	Lanes, Folded []drawnLane
	Violation     float64
	Ticks         []timeTick
	Legend        []legendEntry
	Caption       string
}

// timeTick has the seconds as its label. Clock is the same moment as a time of day, or empty.
type timeTick struct {
	tick
	Clock string
}

type drawnLane struct {
	// Kind is "fault", "node" or "client".
	Kind, Name string
	Boxes      []box
}

type box struct {
	X, Width float64
	Severity Severity
	Text     string
}

// drawingOf returns nil if nothing has happened in the scenario.
func drawingOf(o *Overview) *drawing {
	const mostUnfoldedClients = 5
	if len(o.lanes()) == 0 {
		return nil
	}

	d := &drawing{Bands: o.boxes(o.Faults), Violation: o.percent(o.Violation), Legend: o.legend()}
	for _, same := range lists.GroupBy(o.Faults, func(s Span) string { return s.Text }) {
		d.Lanes = append(d.Lanes, drawnLane{"fault", same[0].Text, o.boxes(same)})
	}

	var unfolded, quiet int
	for i, l := range o.Lanes {
		hasViolation := slices.ContainsFunc(l.Spans, func(s Span) bool { return s.Severity == SpanViolation })
		switch {
		case l.Name == fmt.Sprint("node ", i): // the lanes begin with the nodes
			d.Lanes = append(d.Lanes, drawnLane{"node", l.Name, o.boxes(l.Spans)})
		case len(l.Spans) == 0:
			quiet++
		case hasViolation && unfolded < mostUnfoldedClients:
			unfolded++
			d.Lanes = append(d.Lanes, drawnLane{"client", l.Name, o.boxes(l.Spans)})
		default:
			d.Folded = append(d.Folded, drawnLane{"client", l.Name, o.boxes(l.Spans)})
		}
	}

	const lastTick = 95 // the label of a later tick would not fit on the page
	for _, t := range o.whole().ticks() {
		if x := o.percent(t); x <= lastTick {
			d.Ticks = append(d.Ticks, timeTick{tick{x, fmt.Sprintf("%g s", t)}, o.clock(t)})
		}
	}

	d.Caption = o.caption(quiet)
	return d
}

func (o *Overview) percent(t float64) float64 { return math.Round(1000*o.whole().share(t)) / 10 }

func (o *Overview) boxes(spans []Span) (all []box) {
	for _, s := range o.whole().visible(spans) {
		width := math.Round(10*(o.percent(s.To)-o.percent(s.From))) / 10
		all = append(all, box{o.percent(s.From), width, s.Severity, fmt.Sprintf("%.1f to %.1f s: %s", s.From, s.To, s.Text)})
	}
	return all
}

func (o *Overview) caption(quietClients int) string {
	var sentences []string
	if o.Violation > 0 {
		sentences = append(sentences, fmt.Sprintf("The dashed line is the first violation, at %.1f s.", o.Violation))
	}
	if quietClients > 0 {
		sentences = append(sentences, "Nothing was wrong at "+Number(quietClients, "other client")+".")
	}
	if !o.Start.IsZero() {
		sentences = append(sentences, "Times of day are in UTC.")
	}
	return strings.Join(sentences, " ")
}
