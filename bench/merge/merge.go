// Package merge joins the results of several load generators that sent the parts of one plan.
package merge

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/histogramlog"
	"github.com/nacos-tck/nacos-tck/bench/internal/identity"
	"github.com/nacos-tck/nacos-tck/bench/internal/threshold"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Results joins all parts of a plan, and writes the joined histograms to a file unless its name is empty. Latencies come from the
// histograms, so that nothing is lost.
func Results(parts []Part, histograms string) (*result.Run, error) {
	if err := check(parts); err != nil {
		return nil, err
	}
	slices.SortFunc(parts, func(a, b Part) int { return a.Run.Load.Part.Index - b.Run.Load.Part.Index })
	merged := withoutOwnFigures(*parts[0].Run)
	if usesWorkers := merged.Load.Rate == 0; usesWorkers {
		merged.Load.Workers *= len(parts) // the parts divide a rate among them, but each has all workers
	}
	recorder := record.New(operationNames(merged)...)
	for _, p := range parts {
		join(merged, p.Run)
		recorder.AddErrors(p.Run.Operations)
	}
	if histograms != "" {
		if err := recorder.WriteHistograms(histograms); err != nil {
			return nil, err
		}
	}
	recorder.Start(merged.Start)
	if err := replayHistograms(parts, recorder); err != nil {
		return nil, errors.Join(err, recorder.Close())
	}
	merged.Total, merged.Operations = recorder.Totals()
	merged.Seconds = recorder.Seconds()
	merged.Server = server(parts, merged.Total.Counts)
	merged.Work = work(parts, merged.Total.OK)
	merged.Cleanup = cleanup(parts)
	checkStarts(merged, parts)
	checkTargets(merged, parts)
	merged.Thresholds = threshold.Judge(thresholdRules(parts), merged, recorder)
	return merged, recorder.Close()
}

// withoutOwnFigures returns the result of a part as the start of the merged one. It keeps the description of the test, and clears
// what belongs to this part alone or what join adds up.
func withoutOwnFigures(run result.Run) *result.Run {
	run.Command = "" // no single command repeats all parts
	run.Load.Part = result.Part{}
	run.Server = nil
	run.Drift = nil

	run.Generator = result.Generator{}
	run.Stop = nil
	run.Reconnections = 0
	run.Pushes = 0
	run.Unanswered = 0
	run.ReadBack = nil
	run.Problems = nil
	return &run
}

func operationNames(run *result.Run) (names []string) {
	for _, o := range run.Operations {
		names = append(names, o.Name)
	}
	return names
}

func thresholdRules(parts []Part) (rules []string) {
	for _, p := range parts {
		for _, t := range p.Run.Thresholds {
			rules = append(rules, t.Rule)
		}
	}
	return rules
}

// replayHistograms records the first interval of all parts as one interval, then the second one, and so on.
func replayHistograms(parts []Part, recorder *record.Recorder) error {
	var replays []*record.Replay
	for _, p := range parts {
		replays = append(replays, record.NewReplay(strings.NewReader(p.Histograms), p.Run))
	}
	for {
		latestEnd := 0.0 // in seconds
		for i, replay := range replays {
			end, err := replay.AddNext(recorder)
			if err != nil {
				return fmt.Errorf("part %d: %w", i, err)
			}
			latestEnd = max(latestEnd, end)
		}
		if latestEnd == 0 {
			return nil // no part has another interval
		}
		recorder.EndInterval(time.Duration(latestEnd*float64(time.Second)), record.Usage{})
	}
}

// checkTargets names all targets, and adds a problem if the parts did not have the same one.
func checkTargets(merged *result.Run, parts []Part) {
	var names []string
	for _, p := range parts {
		names = append(names, p.Run.Target.Name)
	}
	slices.Sort(names)
	names = slices.Compact(names)
	if len(names) > 1 {
		merged.Target.Name = strings.Join(names, ", ")
		merged.Problems = append(merged.Problems, "the parts had different targets: their figures add up only for nodes of one cluster")
	}
}

// cleanup returns what all parts have left on the server.
func cleanup(parts []Part) (all *reports.Cleanup) {
	for _, p := range parts {
		all = all.Join(p.Run.Cleanup)
	}
	return all
}

// server returns the cost of a common server. The part that measured it has divided its CPU time by its own requests only.
func server(parts []Part, all result.Counts) *result.Server {
	for _, p := range parts {
		if r := p.Run; r.Server != nil && !r.Target.Own {
			s := *r.Server
			s.CPU *= float64(r.Total.OK+r.Total.Failed) / float64(max(1, all.OK+all.Failed))
			s.Connections *= int64(len(parts))
			s.MemoryPerConnection /= int64(len(parts))
			return &s
		}
	}
	return nil
}

// work adds up what the clients of all parts got. The other counts of a common server already include the requests of all parts.
func work(parts []Part, requests int64) result.Work {
	all := result.Work{}
	for _, p := range parts {
		if p.Run.Work == nil {
			return nil
		}

		for kind, amount := range p.Run.Work {
			isOfClients := kind == result.Pushes || kind == result.SentBytes
			if !amount.IsKnown() || (!isOfClients && p.Run.Target.Own) {
				continue
			}

			if isOfClients {
				amount.Total += all[kind].Total
			}
			amount.Requests = requests
			all[kind] = amount
		}
	}
	return all
}

// checkStarts changes the verdict if the parts did not run together: their rates then do not add up.
func checkStarts(merged *result.Run, parts []Part) {
	const maxDelayFraction = 0.05 // of the duration
	maxDelaySeconds := max(1, maxDelayFraction*merged.Load.Duration)
	last := slices.MaxFunc(parts, func(a, b Part) int { return a.Run.Start.Compare(b.Run.Start) }).Run
	delaySeconds := last.Start.Sub(merged.Start).Seconds()
	if delaySeconds > maxDelaySeconds {
		merged.Verdict = worse(merged.Verdict, result.Verdict{Value: result.GeneratorLimit})
		merged.Verdict.Reasons = append(slices.Clone(merged.Verdict.Reasons), fmt.Sprintf(
			"part %d began %.1f s after the first one: give all parts the same --start, with enough time to prepare",
			last.Load.Part.Index, delaySeconds))
	}
}

func worse(a, b result.Verdict) result.Verdict {
	if slices.Index(result.Values(), b.Value) > slices.Index(result.Values(), a.Value) {
		return b
	}
	return a
}

// check returns an error unless the parts are those of one plan.
func check(parts []Part) error {
	if len(parts) == 0 {
		return errors.New("expected the results of all parts, found none")
	}
	first := parts[0].Run
	found := map[int]bool{}
	for _, p := range parts {
		part := p.Run.Load.Part
		switch {
		case len(p.Run.Operations) > histogramlog.MaxOperations:
			return inputfile.Exceeded("results with at most %d operations", histogramlog.MaxOperations)
		case part.Of == 0:
			return errors.New("expected results of bench --part, found one of a whole plan")
		case part.Of != len(parts):
			return fmt.Errorf("expected %d results, one for each part, found %d", part.Of, len(parts))
		case found[part.Index]:
			return fmt.Errorf("expected one result for each part, found several for part %d/%d", part.Index, part.Of)
		case p.Run.Load.String() != first.Load.String():
			return fmt.Errorf("expected equal loads, found %s with %s, and %s with %s",
				first.Scenario.Name, first.Load, p.Run.Scenario.Name, p.Run.Load)
		case p.Run.Load.Seed != first.Load.Seed:
			return fmt.Errorf("expected parts of one plan, found the seeds %d and %d", first.Load.Seed, p.Run.Load.Seed)
		case !slices.EqualFunc(p.Run.Operations, first.Operations, func(a, b result.Operation) bool { return a.Name == b.Name }):
			return fmt.Errorf("expected the same operations in all parts, found others in part %d/%d", part.Index, part.Of)
		case identity.Difference(first, p.Run) != "":
			return fmt.Errorf("expected equal loads, found different scenarios: %s", identity.Difference(first, p.Run))
		case p.Run.Target.Kind() != first.Target.Kind():
			return fmt.Errorf("expected one target, found %s and %s", first.Target.Kind(), p.Run.Target.Kind())
		}
		found[part.Index] = true
	}
	return nil
}

// join adds what is not in the histograms. Of lateness and verdicts, the worst one counts.
func join(into, from *result.Run) {
	g := &into.Generator
	g.CPU += from.Generator.CPU / float64(from.Load.Part.Of)
	g.Allocations += from.Generator.Allocations / float64(from.Load.Part.Of)
	g.CPUShare = max(g.CPUShare, from.Generator.CPUShare)
	g.OthersShare = max(g.OthersShare, from.Generator.OthersShare)
	g.Scheduling = max(g.Scheduling, from.Generator.Scheduling)
	g.Pause = max(g.Pause, from.Generator.Pause)
	g.Waiting += from.Generator.Waiting
	if from.Generator.Lateness.P99 >= g.Lateness.P99 {
		g.Lateness = from.Generator.Lateness
	}
	if into.Stop == nil {
		into.Stop = from.Stop
	}
	if from.Start.Before(into.Start) {
		into.Start = from.Start
	}
	into.Verdict = worse(into.Verdict, from.Verdict)
	into.Reconnections += from.Reconnections
	into.Pushes += from.Pushes
	into.Unanswered += from.Unanswered
	into.ReadBack = result.AddReadBack(into.ReadBack, from.ReadBack...)
	into.Problems = append(into.Problems, from.Problems...)
}
