package reports

import (
	"fmt"
	"math"
)

// drawing is a period of an overview. Horizontal positions are percentages of its width.
type drawing struct {
	Title     string
	Height    int
	Bands     []box
	Lanes     []drawnLane
	Violation float64
	Ticks     []tick
}

type drawnLane struct {
	Name  string
	Y     int
	Boxes []box
}

type box struct {
	X, Width float64
	Severity Severity
	Text     string
}

func drawingsOf(o *Overview) []drawing {
	if len(o.lanes()) == 0 {
		return nil
	}
	whole := o.draw("The whole scenario", o.whole())
	if o.centre() == o.whole() {
		return []drawing{whole}
	}
	return []drawing{o.draw("Around the first violation", o.centre()), whole}
}

func (o *Overview) draw(title string, p period) drawing {
	const laneHeight, narrowest = 15, 0.3
	percent := func(share float64) float64 { return math.Round(1000*share) / 10 }
	boxes := func(spans []Span) (all []box) {
		for _, s := range p.visible(spans) {
			width := max(percent(p.share(s.To)-p.share(s.From)), narrowest)
			all = append(all, box{percent(p.share(s.From)), width, s.Severity, fmt.Sprintf("%.1f to %.1f s: %s", s.From, s.To, s.Text)})
		}
		return all
	}
	d := drawing{Title: title, Bands: boxes(o.Faults), Violation: percent(p.share(o.Violation))}
	if o.Violation > 0 {
		d.Title += fmt.Sprintf("; the dashed line is the first violation, at %.1f s", o.Violation)
	}
	for _, l := range o.lanes() {
		if drawn := boxes(l.Spans); len(drawn) > 0 {
			d.Lanes = append(d.Lanes, drawnLane{Name: l.Name, Y: d.Height, Boxes: drawn})
			d.Height += laneHeight
		}
	}
	for _, t := range p.ticks() {
		d.Ticks = append(d.Ticks, tick{percent(p.share(t)), fmt.Sprintf("%g s", t)})
	}
	return d
}
