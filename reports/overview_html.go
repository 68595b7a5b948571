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
	Ticks     []timeTick
}

// timeTick has the seconds as its label. Clock is the same moment as a time of day, or empty.
type timeTick struct {
	tick
	Clock string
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
	if !o.Start.IsZero() {
		d.Title += ", in seconds and in UTC"
	}
	if o.Violation > 0 {
		d.Title += fmt.Sprintf("; the dashed line is the first violation, at %.1f s", o.Violation)
	}
	if o.Violation > 0 && !o.Start.IsZero() {
		d.Title += " (" + o.clock(o.Violation) + ")"
	}

	for _, l := range o.lanes() {
		if drawn := boxes(l.Spans); len(drawn) > 0 {
			d.Lanes = append(d.Lanes, drawnLane{Name: l.Name, Y: d.Height, Boxes: drawn})
			d.Height += laneHeight
		}
	}
	const mostClocks = 5 // they are wide
	ticks := p.ticks()
	for i, t := range ticks {
		each := timeTick{tick: tick{percent(p.share(t)), fmt.Sprintf("%g s", t)}}
		if len(ticks) <= mostClocks || i%2 == 0 {
			each.Clock = o.clock(t)
		}
		d.Ticks = append(d.Ticks, each)
	}
	return d
}
