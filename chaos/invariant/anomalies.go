package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// filter chooses the anomalies that count for an invariant.
type filter func(examination, history.Anomaly) bool

func atNodes(symptoms ...history.Symptom) filter {
	return func(_ examination, a history.Anomaly) bool {
		return a.First().Client == "" && slices.Contains(symptoms, a.Symptom)
	}
}

func failing(_ examination, a history.Anomaly) bool { return a.First().Outcome != history.OK }

// onlyAtClient chooses what a client has wrong although the nodes have had it right for long enough to tell it.
func onlyAtClient(e examination, a history.Anomaly) bool {
	o := a.First()
	return o.Client != "" && o.Outcome == history.OK && !slices.ContainsFunc(e.Anomalies, func(other history.Anomaly) bool {
		n := other.First()
		return n.Client == "" && n.Name == o.Name && other.Key == a.Key && n.Start <= a.Until && a.Until <= other.Until+e.Replication
	})
}

// missingMember chooses members that are not UP at the end. Earlier, they may really be down.
func missingMember(e examination, a history.Anomaly) bool { return a.Lasting && !failing(e, a) }

// beyondLimits forbids the chosen anomalies to last longer than the limits allow.
func beyondLimits(chosen filter) rule {
	return rule{limited: true, find: func(e examination) *Result {
		return e.first(chosen, func(a history.Anomaly) (history.Wrong, bool) { return e.Exceeded(e.History, a) })
	}}
}

// never forbids the chosen anomalies, however short.
func never(chosen filter) rule {
	return always(func(e examination) *Result {
		return e.first(chosen, func(a history.Anomaly) (history.Wrong, bool) { return a.First(), true })
	})
}

// first describes the first chosen anomaly that is forbidden, and names the other subjects that have one.
func (e examination) first(chosen filter, forbidden func(history.Anomaly) (history.Wrong, bool)) (result *Result) {
	var subjects []string
	for _, a := range e.Anomalies {
		if !e.concerns(a.First().Entry) || slices.Contains(subjects, a.First().Name) {
			continue
		}
		if o, found := forbidden(a); found && chosen(e, a) {
			result = cmp.Or(result, e.describe(a, o))
			subjects = append(subjects, o.Name)
		}
	}
	if len(subjects) > 1 {
		result.Reason += "\nAlso affected: " + strings.Join(subjects[1:], ", ")
	}
	return result
}

// describe returns the violation that an operation of an anomaly proves.
func (e examination) describe(a history.Anomaly, o history.Wrong) *Result {
	what := "requests failed"
	switch value := o.Items[a.Key]; {
	case o.Outcome == history.Refused:
		what = "requests were refused"
	case o.Outcome == history.Failed:
	case value == history.Absent:
		what = a.Key + " was missing"
	case a.Symptom == history.NotRemoved:
		what = a.Key + " was still listed"
	case a.Symptom == history.NotHealthy:
		what = a.Key + " was unhealthy"
	case a.Symptom == history.Stale:
		what = fmt.Sprintf("%s had the old value %q", a.Key, value)
	default:
		what = fmt.Sprintf("%s had the value %q, which nobody has written,", a.Key, value)
	}
	code := string(a.Symptom)
	until := "for " + reports.Duration(a.Length())
	if a.Lasting {
		until = "to the end"
	}
	if a.Lasting && a.Symptom == history.Missing {
		code = "lost"
	}
	evidence := []*reports.Event{o.Answer, o.Event}
	if o.Write != nil {
		evidence = slices.Insert(evidence, 0, o.Write.Event)
	}
	first := a.First()
	return violation(code, evidence, "%s: %s at %s from %s (%s) %s", o.Name, what, o.Actor(), reports.Duration(first.Start), e.Phase(first.End), until)
}
