package engine

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// EvaluateRecording is EvaluateLog for a log of any size: it reads the events of a few scenarios at a time. The log that it returns
// has only the events that reports show.
func EvaluateRecording(checks []Check, recording *reports.Recording, trust LatenessPolicy) (*reports.Log, error) {
	groups := map[string][]Check{} // by their scenarios
	var order []string
	for _, c := range checks {
		key := strings.Join(c.Scenarios, " ")
		if groups[key] == nil {
			order = append(order, key)
		}
		groups[key] = append(groups[key], c)
	}
	var results []reports.Result
	var readErr error
	ofRun := newStoredEvaluation(recording.Log, trust)
	ofRun.survey = &survey{events: ofRun.unspoiled(allEvents(recording, &readErr))}
	shown := map[reports.EventRef]reports.Event{}
	for _, key := range order {
		part := *recording.Log
		var err error
		c := ofRun.afterCrashes(groups[key][0])
		scenarios := c.Scenarios
		for _, suffix := range []string{secondRecording, thirdRecording} {
			if repeated, recorded := again(c, recording.Log, suffix); recorded {
				scenarios = slices.Concat(scenarios, repeated.Scenarios)
			}
		}
		if part.Events, err = recording.Events(scenarios...); err != nil {
			return nil, err
		}
		for _, result := range ofRun.ofPart(&part).results(groups[key]) {
			results = append(results, result)
			addShown(shown, result, part.Events)
		}
	}
	if readErr != nil {
		return nil, readErr
	}
	whole := *recording.Log
	whole.Events = slices.SortedFunc(maps.Values(shown), func(a, b reports.Event) int {
		return cmp.Or(cmp.Compare(a.Received, b.Received), cmp.Compare(a.Timeline, b.Timeline), cmp.Compare(a.Seq, b.Seq))
	})
	return withResults(checks, &whole, results, trust), nil
}

// allEvents yields the events of a recording, one scenario after the other. If it cannot read them, it ends and sets failure.
func allEvents(recording *reports.Recording, failure *error) iter.Seq[reports.Event] {
	return func(yield func(reports.Event) bool) {
		for _, end := range recording.Log.Ends {
			events, err := recording.Events(end.Timeline)
			if err != nil {
				*failure = err
				return
			}
			for _, e := range events {
				if !yield(e) {
					return
				}
			}
		}
	}
}

// addShown adds the evidence of a result and, for a failure, the other events of its scenarios without their data.
func addShown(shown map[reports.EventRef]reports.Event, result reports.Result, events []reports.Event) {
	for _, e := range events {
		_, known := shown[e.Ref()]
		switch {
		case slices.Contains(result.Evidence, e.Ref()):
			shown[e.Ref()] = e
		case !known && len(result.Evidence) > 0:
			e.Data = nil
			shown[e.Ref()] = e
		}
	}
}
