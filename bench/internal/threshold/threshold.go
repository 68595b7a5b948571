// Package threshold checks limits for the figures of a load test, such as query:p99<20ms.
package threshold

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// rule is a parsed threshold.
type rule struct {
	// operation is empty for all requests together.
	operation string
	// figure is failed, rate, mean, max, or a percentile such as p99.
	figure     string
	percentile float64
	orEqual    bool
	limit      float64 // in ms, percent or requests per second
}

var (
	syntax = regexp.MustCompile(
		`^(?:(?P<operation>[\w/-]+):)?(?P<figure>[\w.()]+)(?P<relation>[<>])(?P<orEqual>=?)(?P<number>\d*\.?\d+)(?P<unit>[^\d.]*)$`)
	// percentileSyntax matches p99.9 and p(99.9). Only one of its two groups is filled.
	percentileSyntax = regexp.MustCompile(`^p(\d\d?(?:\.\d+)?)$|^p\((\d\d?(?:\.\d+)?)\)$`)
	synonyms         = strings.NewReplacer("median", "p50", "med", "p50", "avg", "mean", "p999", "p99.9")
)

func parse(text string) (rule, error) {
	withoutSpaces := strings.Join(strings.Fields(text), "")
	match := syntax.FindStringSubmatch(withoutSpaces)
	if match == nil {
		return rule{}, fmt.Errorf("expected a threshold such as query:p99<20ms, failed<0.1%% or rate>500, found %q", text)
	}
	group := func(name string) string { return match[syntax.SubexpIndex(name)] }
	r := rule{operation: group("operation"), figure: synonyms.Replace(group("figure")), orEqual: group("orEqual") != ""}
	r.limit, _ = strconv.ParseFloat(group("number"), 64) // the patterns allow only numbers
	if digits := percentileSyntax.FindStringSubmatch(r.figure); digits != nil {
		r.percentile, _ = strconv.ParseFloat(digits[1]+digits[2], 64)
	}
	isUpperLimit := group("relation") == "<"
	unit := group("unit")
	isLatency := r.figure == "mean" || r.figure == "max" || r.percentile > 0
	switch {
	case r.figure == "failed":
		if !isUpperLimit || unit != "%" || r.limit > 100 {
			return r, fmt.Errorf("expected an upper limit in percent, such as failed<0.1%%, found %q", text)
		}
	case r.figure == "rate":
		isPerSecond := unit == "" || unit == "/s"
		if isUpperLimit || !isPerSecond {
			return r, fmt.Errorf("expected a lower limit in requests per second, such as rate>500, found %q", text)
		}
	case isLatency:
		limit, err := time.ParseDuration(group("number") + unit)
		r.limit = float64(limit) / float64(time.Millisecond)
		if !isUpperLimit || err != nil {
			return r, fmt.Errorf("expected an upper limit with a unit, such as %s<20ms, found %q", group("figure"), text)
		}
	default:
		return r, fmt.Errorf("expected a percentile such as p99, or mean, max, failed or rate, found %q", text)
	}
	return r, nil
}

// selects reports whether the rule names an operation such as query/http, as "query/http" or as "query".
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
			continue // a repeated threshold gets one outcome
		}
		r, err := parse(text)
		selected := []result.Operation{run.Total}
		if r.operation != "" {
			selected = slices.DeleteFunc(slices.Clone(run.Operations), func(o result.Operation) bool { return !r.selects(o.Name) })
		}
		if err != nil || len(selected) == 0 {
			// An operation without requests makes the threshold fail with a doubt, so that it is not silently left out.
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
	t := result.Threshold{Operation: o.Name}
	t.Value, t.Unit = r.measure(o, run, recorder)
	t.Met = r.allows(t.Value)
	found := r.countRequests(o)
	needed := r.neededRequests()
	// A few requests can show that a limit is exceeded, but not that it is met.
	metByTooFew := t.Met && found < needed
	generatorWasDisturbed := run.Verdict.Value == result.GeneratorLimit
	switch {
	case found == 0 || metByTooFew:
		t.Met = false
		t.Doubt = fmt.Sprintf("it needs %d answers, found %d: raise --rate or --duration", needed, found)
	case !t.Met && generatorWasDisturbed && r.mightBeMetUndisturbed(t.Value, o, run.Generator):
		t.Doubt = "the load generator may be the cause"
	}
	return t
}

// measure returns the figure of the rule.
func (r rule) measure(o result.Operation, run *result.Run, recorder *record.Recorder) (value float64, unit string) {
	switch r.figure {
	case "failed":
		return float64(100*(o.Failed+o.Dropped)) / float64(max(1, o.Due())), "%"
	case "rate":
		// The limit is for the whole load, of which this load generator may have sent only one part.
		return o.Rate * float64(max(1, run.Load.Part.Of)), "requests/s"
	case "mean":
		return o.Response.Mean, "ms"
	case "max":
		return o.Response.Max, "ms"
	default:
		return recorder.Percentile(o.Name, r.percentile), "ms"
	}
}

// countRequests returns the number of requests from which the figure comes. Only successful requests have a latency.
func (r rule) countRequests(o result.Operation) int64 {
	if r.figure == "failed" || r.figure == "rate" {
		return o.Due()
	}
	return o.OK
}

// neededRequests returns the number of requests from which the figure means something: 100 for p99, and 1000 for p99.9.
func (r rule) neededRequests() int64 {
	if r.percentile == 0 {
		return 1
	}
	return int64(math.Round(100 / (100 - r.percentile)))
}

func (r rule) allows(value float64) bool {
	switch {
	case value == r.limit:
		return r.orEqual
	case r.figure == "rate":
		return value > r.limit
	default:
		return value < r.limit
	}
}

// mightBeMetUndisturbed reports whether the limit might have been met with an undisturbed load generator.
func (r rule) mightBeMetUndisturbed(value float64, o result.Operation, g result.Generator) bool {
	switch r.figure {
	case "failed":
		// The load generator can cause dropped requests, but not failed ones.
		return r.allows(float64(100*o.Failed) / float64(o.Due()))
	case "rate":
		return true // any missing request may be one that it did not send
	default:
		// It can be held up twice for one request: before it sends, and before it reads the answer.
		longestDelayMs := max(g.Lateness.Max, g.Pause, g.Scheduling)
		return r.allows(value - 2*longestDelayMs)
	}
}
