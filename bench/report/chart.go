package report

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// chart is a line chart in the coordinates of its SVG element, with a table of the same figures.
type chart struct {
	Title  string
	XTicks []tick
	YTicks []tick
	Lines  []line
	Marks  []mark
	// XName is the heading of the first column of the table.
	XName string
	Rows  []row

	x func(float64) float64 // the coordinate of a place on the horizontal axis
}

type tick struct {
	At    float64
	Label string
}

// line is the path of a series. Class selects its colour and dashes.
type line struct{ Name, Class, Path string }

// mark is a vertical line for an event.
type mark struct {
	At   float64
	Text string
}

type row struct {
	Label  string
	Values []string
}

// series has values by their place on the horizontal axis. Unknown values are absent.
type series struct {
	name, class string
	values      map[float64]float64
}

// The drawing area within the SVG element, which is 480 wide and 240 high.
const (
	left   = 52.0
	right  = 458.0
	top    = 10.0
	bottom = 212.0
)

// newChart draws series. The ticks of the horizontal axis and the rows of the table are places on it.
func newChart(title, xName string, all []series, xTicks, rows []tick, logarithmic bool) chart {
	c := chart{Title: title, XName: xName}
	width := xTicks[len(xTicks)-1].At
	low := math.Inf(1)
	high := 0.0
	for _, s := range all {
		for x, y := range s.values {
			width = max(width, x)
			if high = max(high, y); y > 0 {
				low = min(low, y)
			}
		}
	}
	c.x = func(v float64) float64 { return left + (right-left)*v/max(width, 1e-9) }
	y, ticks := linear(high)
	if logarithmic && high > 0 {
		y, ticks = decades(low, high)
	}
	for _, t := range xTicks {
		c.XTicks = append(c.XTicks, tick{c.x(t.At), t.Label})
	}
	for _, v := range ticks {
		c.YTicks = append(c.YTicks, tick{y(v), number(v)})
	}
	for _, s := range all {
		c.Lines = append(c.Lines, line{s.name, s.class, s.path(c.x, y)})
	}
	for _, r := range rows {
		values := make([]string, len(all))
		for i, s := range all {
			values[i] = "–"
			if v, known := s.values[r.At]; known {
				values[i] = number(v)
			}
		}
		c.Rows = append(c.Rows, row{r.Label, values})
	}
	return c
}

// mark adds a vertical line at a place of the horizontal axis.
func (c *chart) mark(at float64, text string) { c.Marks = append(c.Marks, mark{c.x(at), text}) }

func (s series) path(x, y func(float64) float64) string {
	var places []float64
	for place := range s.values {
		places = append(places, place)
	}
	slices.Sort(places)
	var b strings.Builder
	for i, place := range places {
		command := "L"
		if i == 0 {
			command = "M"
		}
		fmt.Fprintf(&b, "%s%.1f %.1f", command, x(place), y(s.values[place]))
	}
	if len(places) == 1 {
		b.WriteString("h0") // a dot
	}
	return b.String()
}

// linear returns a scale from 0 and a few round values on it.
func linear(high float64) (func(float64) float64, []float64) {
	ticks := roundValues(high)
	return func(v float64) float64 { return bottom - (bottom-top)*v/ticks[len(ticks)-1] }, ticks
}

// roundValues returns three to ten values with equal distances, from 0 to at least high.
func roundValues(high float64) []float64 {
	if high <= 0 {
		high = 1
	}
	step := math.Pow(10, math.Floor(math.Log10(high)))
	switch {
	case high < 2*step:
		step /= 5
	case high < 5*step:
		step /= 2
	}
	values := []float64{0}
	for i := 1.0; values[len(values)-1] < high; i++ {
		values = append(values, i*step)
	}
	return values
}

// decades returns a logarithmic scale between powers of ten, for values above 0.
func decades(low, high float64) (func(float64) float64, []float64) {
	first := math.Floor(math.Log10(low))
	last := math.Ceil(math.Log10(high))
	last = max(last, first+1)
	var ticks []float64
	for exponent := first; exponent <= last; exponent++ {
		ticks = append(ticks, math.Pow(10, exponent))
	}
	return func(v float64) float64 { return bottom - (bottom-top)*(math.Log10(v)-first)/(last-first) }, ticks
}

// number writes three digits, and all digits of larger numbers.
func number(v float64) string {
	if math.Abs(v) >= 100 {
		return fmt.Sprintf("%.0f", v)
	}
	return fmt.Sprintf("%.3g", v)
}
