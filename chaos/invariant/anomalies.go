package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// filter chooses the anomalies that count for an invariant.
type filter func(examination, history.Anomaly) bool

// isOfNode reports whether a read shows what a node has, and not what a subscriber or listener knows.
func isOfNode(read history.Entry) bool { return read.Client == "" }

// atNodes chooses the anomalies with one of the symptoms that nodes show.
func atNodes(symptoms ...history.Symptom) filter {
	return func(_ examination, a history.Anomaly) bool {
		return isOfNode(a.First().Entry) && slices.Contains(symptoms, a.Symptom)
	}
}

func failing(_ examination, a history.Anomaly) bool { return a.First().Outcome != history.OK }

// failingClient leaves out the reads of administrators, whose APIs a server may close. In an upgrade it also leaves out their writes,
// and new configurations, for which quotas have a check of their own.
func failingClient(e examination, a history.Anomaly) bool {
	first := a.First()
	switch {
	case e.IsUpgrade && first.InSet && first.Kind != history.PersistentInstances:
		return false
	case isOfAdministrators(first.Kind) && !first.IsWrite():
		return false
	}
	return failing(e, a)
}

func isOfAdministrators(kind history.Kind) bool {
	return kind == history.Metadata || kind == history.Namespaces || kind == history.Accounts
}

// onlyAtClient chooses what a client has wrong although the nodes have had it right for long enough to tell it.
func onlyAtClient(e examination, a history.Anomaly) bool {
	if isOfNode(a.First().Entry) || failing(e, a) {
		return false
	}
	nodeExplainsIt := slices.ContainsFunc(e.Anomalies, func(other history.Anomaly) bool {
		sameKey := other.First().Name == a.First().Name && other.Key == a.Key
		// The client had it right again at most one replication after the node.
		endsWithOther := other.First().Start <= a.Until && a.Until <= other.Until+e.Replication
		return isOfNode(other.First().Entry) && sameKey && endsWithOther
	})
	return !nodeExplainsIt
}

// wrongCheck chooses the wrong results of health checks. It leaves out short errors, because checks time out on a busy machine.
func wrongCheck(e examination, a history.Anomaly) bool {
	return a.Symptom == history.NotRemoved || (a.Symptom == history.NotHealthy && a.Length() > e.Replication)
}

// changedWithoutCheck chooses the changes of a persistent instance that no health check can explain.
func changedWithoutCheck(_ examination, a history.Anomaly) bool {
	return a.Symptom == history.Changed || isUncheckedButUnhealthy(a)
}

func isUncheckedButUnhealthy(a history.Anomaly) bool {
	return a.Symptom == history.NotHealthy && a.First().Write.Value == history.Unchecked
}

// missingMember chooses members that are not UP at the end. Earlier, they may really be down.
func missingMember(e examination, a history.Anomaly) bool { return a.Lasting && !failing(e, a) }

// beyondLimits forbids the chosen anomalies to last longer than the limits allow.
func beyondLimits(chosen filter) rule {
	r := forbidding(func(e examination, a history.Anomaly) (history.Wrong, bool) {
		proof, isExceeded := e.Exceeded(e.History, a)
		return proof, isExceeded && chosen(e, a)
	})
	r.limited = true
	r.late = chosen
	return r
}

// never forbids the chosen anomalies, however short.
func never(chosen filter) rule {
	return forbidding(func(e examination, a history.Anomaly) (history.Wrong, bool) { return a.First(), chosen(e, a) })
}

// prohibition reports whether an anomaly is a violation, and returns the operation that proves it.
type prohibition func(examination, history.Anomaly) (history.Wrong, bool)

func forbidding(forbids prohibition) rule {
	return rule{forbids: forbids, find: func(e examination) *Result { return e.first(forbids) }}
}

// first describes the first forbidden anomaly, and names the other subjects that have one.
func (e examination) first(forbids prohibition) (result *Result) {
	var subjects []string
	for _, a := range e.Anomalies {
		if !e.concerns(a.First().Entry) || slices.Contains(subjects, a.First().Name) {
			continue
		}
		if o, found := forbids(e, a); found {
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
	howLong := "for " + reports.Duration(a.Length())
	if a.Lasting {
		howLong = "to the end"
	}
	evidence := []*reports.Event{o.Answer, o.Event}
	if o.Write != nil {
		evidence = slices.Insert(evidence, 0, o.Write.Event)
	}
	first := a.First()
	return violation(codeOf(a), evidence, "%s: %s at %s from %s (%s) %s",
		o.Name, e.whatWasWrong(a, o), o.Actor(), reports.Duration(first.Start), e.Phase(first.End), howLong)
}

func (e examination) whatWasWrong(a history.Anomaly, o history.Wrong) string {
	value := o.Items[a.Key]
	switch {
	case o.Outcome == history.Refused:
		return "requests were refused"
	case o.Outcome == history.Failed:
		return "requests failed"
	case value == history.Absent:
		return a.Key + " was missing"
	case o.Kind == history.Health && value == history.Ephemeral:
		return a.Key + " was listed as ephemeral"
	case o.Kind == history.Health && a.Symptom == history.NotRemoved:
		return a.Key + " answered no check, but was healthy"
	case a.Symptom == history.NotRemoved:
		return a.Key + " was still listed"
	case a.Symptom == history.NotHealthy:
		return a.Key + " was unhealthy"
	case a.Symptom == history.Stale:
		return fmt.Sprintf("%s had the old value %s", a.Key, quoted(o.Kind, value))
	default:
		return fmt.Sprintf("%s had the value %s, which nobody has written%s,", a.Key, quoted(o.Kind, value), e.inPlaceOf(a.Key, o))
	}
}

// inPlaceOf names the last value that was written for a key before a read, or returns "".
func (e examination) inPlaceOf(key string, read history.Wrong) string {
	for _, w := range slices.Backward(e.Writes) {
		if w.Name == read.Name && w.Key == key && w.Value != history.Absent && w.Start < read.Start {
			return ", in place of " + quoted(w.Kind, w.Value)
		}
	}
	return ""
}

// quoted names the fields in the value of an instance.
func quoted(kind history.Kind, value string) string {
	if !slices.Contains(ephemeral, kind) && kind != history.PersistentInstances {
		return strconv.Quote(value)
	}

	weight, zone, hasZone := strings.Cut(value, " ")
	if !hasZone {
		return "(weight " + weight + ", no metadata zone)"
	}
	return fmt.Sprintf("(weight %s, metadata zone %q)", weight, zone)
}
