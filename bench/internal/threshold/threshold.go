// Package threshold checks limits for the figures of a load test, such as query:p99<20ms.
package threshold

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

type rule struct {
	operation, figure string
	percentile        float64
	orEqual           bool
	limit             float64 // in ms, percent or requests per second
}

var (
	syntax     = regexp.MustCompile(`^(?:([\w/-]+):)?([\w.()]+)([<>])(=?)(\d*\.?\d+)([^\d.]*)$`)
	percentile = regexp.MustCompile(`^p(\d\d?(?:\.\d+)?)$|^p\((\d\d?(?:\.\d+)?)\)$`)
	synonyms   = strings.NewReplacer("median", "p50", "med", "p50", "avg", "mean", "p999", "p99.9")
)

func parse(text string) (rule, error) {
	m := syntax.FindStringSubmatch(strings.Join(strings.Fields(text), ""))
	if m == nil {
		return rule{}, fmt.Errorf("expected a threshold such as query:p99<20ms, failed<0.1%% or rate>500, found %q", text)
	}
	r := rule{operation: m[1], figure: synonyms.Replace(m[2]), orEqual: m[4] != ""}
	below := m[3] == "<"
	unit := m[6]
	r.limit, _ = strconv.ParseFloat(m[5], 64) // the patterns allow only numbers
	if p := percentile.FindStringSubmatch(r.figure); p != nil {
		r.percentile, _ = strconv.ParseFloat(p[1]+p[2], 64)
	}
	valid := false
	expected := "a percentile such as p99, or mean, max, failed or rate"
	switch {
	case r.figure == "failed":
		valid = below && unit == "%" && r.limit <= 100
		expected = "an upper limit in percent, such as failed<0.1%"
	case r.figure == "rate":
		valid = !below && (unit == "" || unit == "/s")
		expected = "a lower limit in requests per second, such as rate>500"
	case r.figure == "mean" || r.figure == "max" || r.percentile > 0:
		limit, err := time.ParseDuration(m[5] + unit)
		r.limit = float64(limit) / float64(time.Millisecond)
		valid = below && err == nil
		expected = "an upper limit with a unit, such as " + m[2] + "<20ms"
	}
	if !valid {
		return r, fmt.Errorf("expected %s, found %q", expected, text)
	}
	return r, nil
}

func (r rule) selects(operation string) bool {
	return strings.HasPrefix(operation+"/", r.operation+"/")
}

// Check returns an error unless the text is a threshold for a test with these operations.
func Check(text string, operations []string) error {
	r, err := parse(text)
	if err == nil && r.operation != "" && !slices.ContainsFunc(operations, r.selects) {
		return fmt.Errorf("expected an operation of the scenario (%s), found %q", strings.Join(operations, ", "), text)
	}
	return err
}

// Judge returns an outcome for each threshold and each operation that it selects. The run must have its verdict.
func Judge(texts []string, run *result.Run, recorder *record.Recorder) (all []result.Threshold) {
	for i, text := range texts {
		if slices.Contains(texts[:i], text) {
			continue
		}
		r, err := parse(text)
		selected := []result.Operation{run.Total}
		if r.operation != "" {
			selected = slices.DeleteFunc(slices.Clone(run.Operations), func(o result.Operation) bool { return !r.selects(o.Name) })
		}
		if err != nil || len(selected) == 0 {
			selected = []result.Operation{{Name: r.operation}}
		}
		for _, o := range selected {
			t := r.judge(o, run, recorder)
			t.Rule = text
			all = append(all, t)
		}
	}
	return all
}

func (r rule) judge(o result.Operation, run *result.Run, recorder *record.Recorder) result.Threshold {
	t := result.Threshold{Operation: o.Name, Unit: "ms"}
	requests, needed := o.OK, int64(1)
	switch r.figure {
	case "failed":
		t.Value = float64(100*(o.Failed+o.Dropped)) / float64(max(1, o.Due()))
		t.Unit = "%"
		requests = o.Due()
	case "rate":
		t.Value = o.Rate * float64(max(1, run.Load.Part.Of))
		t.Unit = "requests/s"
		requests = o.Due()
	case "mean":
		t.Value = o.Response.Mean
	case "max":
		t.Value = o.Response.Max
	default:
		t.Value = recorder.Percentile(o.Name, r.percentile)
		needed = int64(100/(100-r.percentile) + 0.5)
	}
	t.Met = r.allows(t.Value)
	switch {
	case requests == 0 || t.Met && requests < needed:
		t.Met = false
		t.Doubt = fmt.Sprintf("it needs %d answers, found %d: raise --rate or --duration", needed, requests)
	case !t.Met && run.Verdict.Value == result.GeneratorLimit && r.excuses(t.Value, o, run.Generator):
		t.Doubt = "the load generator may be the cause"
	}
	return t
}

func (r rule) allows(value float64) bool {
	if value == r.limit {
		return r.orEqual
	}
	return (value > r.limit) == (r.figure == "rate")
}

// excuses reports whether the limit might have been met with an undisturbed load generator.
func (r rule) excuses(value float64, o result.Operation, g result.Generator) bool {
	switch r.figure {
	case "failed":
		return r.allows(float64(100*o.Failed) / float64(o.Due()))
	case "rate":
		return true
	}
	return r.allows(value - 2*max(g.Lateness.Max, g.Pause, g.Scheduling)) // it is late to send and late to read
}
