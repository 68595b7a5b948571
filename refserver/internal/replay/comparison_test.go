package replay

import (
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"
)

// Difference is one between two recordings.
type Difference struct {
	Scenario string
	// Step is the id of the step, empty when the whole scenario could not be run.
	Step string
	// Request is what the step sends, shortened, for readers.
	Request string
	// What names the place in the answer and both values, the expected one first: ".status: 200 ≠ 404".
	What string
}

// usualTolerance is by how many seconds times may differ when a step gives no other tolerance.
const usualTolerance = 1.5

// Compare returns where a recording differs from the expected one. Values that cannot repeat are not compared, and times
// only where the scenario says so. Steps that only one of them has are differences.
func Compare(expected, found *Recording) ([]Difference, error) {
	wanted, err := expected.records()
	if err != nil {
		return nil, err
	}
	seen, err := found.records()
	if err != nil {
		return nil, err
	}
	c := comparison{newNormalizer(expected, expected.head.Keep), newNormalizer(found, expected.head.Keep)}
	byStep := map[string]*recorded{}
	for i := range seen {
		byStep[seen[i].Step] = &seen[i]
	}
	var all []Difference
	add := func(r *recorded, texts ...string) {
		for _, text := range texts {
			all = append(all, Difference{expected.head.Scenario, r.Step, r.request(), text})
		}
	}
	for i := range wanted {
		step := &wanted[i]
		other, ok := byStep[step.Step]
		if !ok {
			add(step, "missing")
			continue
		}
		delete(byStep, step.Step)
		add(step, c.records(step, other)...)
	}
	for i := range seen {
		if byStep[seen[i].Step] == &seen[i] {
			add(&seen[i], "not expected")
		}
	}
	return all, nil
}

// request is what a record says was sent.
func (r *recorded) request() string {
	const most = 90
	for _, text := range []string{r.HTTP, r.GRPC, r.Watch, r.Beat} {
		if runes := []rune(text); len(runes) > most {
			return string(runes[:most])
		} else if text != "" {
			return text
		}
	}
	return ""
}

// comparison knows how to normalize the values of both recordings.
type comparison struct{ expected, found *normalizer }

// records returns how two records of one step differ.
func (c comparison) records(a, b *recorded) []string {
	var all []string
	switch {
	case a.Changes != nil || b.Changes != nil:
		all = c.changes(a, b)
	case a.Wire != nil || b.Wire != nil:
		all = ends(a, b)
	case a.Seen != nil || b.Seen != nil:
		all = c.messages(a, b)
	}
	all = append(all, c.answers("", a.Response, b.Response)...)
	all = append(all, c.answers("serverCheck", a.ServerCheck, b.ServerCheck)...)
	if a.Timed {
		if ta, tb := seconds(a.Response["took"]), seconds(b.Response["took"]); math.Abs(ta-tb) > usualTolerance {
			all = append(all, fmt.Sprintf("took %v ≠ %v", ta, tb))
		}
	}
	return all
}

// answers compares HTTP responses or gRPC messages. Of HTTP, only those headers count that the scenario names.
func (c comparison) answers(place string, a, b map[string]any) []string {
	if a == nil && b == nil {
		return nil
	}
	return differences(place, c.expected.value(answer(a)), c.found.value(answer(b)))
}

func answer(response map[string]any) map[string]any {
	compared := maps.Clone(response)
	delete(compared, "t")
	delete(compared, "took")
	if _, message := response["type"]; !message {
		delete(compared, "headers")
	}
	return compared
}

// changes compares the values of a watched answer, and then their times.
func (c comparison) changes(a, b *recorded) []string {
	first, second := settled(a.Changes), settled(b.Changes)
	if all := differences("values", values(c.expected, first), values(c.found, second)); len(all) > 0 {
		return all
	}
	var all []string
	for i := range first {
		if math.Abs(first[i].By-second[i].By) > tolerance(a) {
			all = append(all, fmt.Sprintf("time %v ≠ %v for %s", first[i].By, second[i].By, excerpt(textOf(first[i].Value))))
		}
	}
	return all
}

func values(n *normalizer, changes []change) any {
	all := make([]any, len(changes))
	for i := range changes {
		all[i] = n.value(changes[i].Value)
	}
	return all
}

// settled leaves out an empty list that was seen in the first second only: what was written just before was not visible yet.
func settled(changes []change) []change {
	if len(changes) > 1 && changes[1].By < 1 {
		if list, ok := changes[0].Value.([]any); ok && len(list) == 0 {
			return changes[1:]
		}
	}
	return changes
}

// messages compares pushes, datagrams or probes, and how the stream ended.
func (c comparison) messages(a, b *recorded) []string {
	all := differences("seen", contents(c.expected, a.Seen), contents(c.found, b.Seen))
	if ea, eb := end(a), end(b); ea != eb {
		all = append(all, fmt.Sprintf("ended: %q ≠ %q", ea, eb))
	}
	if len(all) > 0 || a.Tolerance == 0 {
		return all
	}
	for i := range a.Seen {
		ta, tb := seconds(a.Seen[i]["t"])-a.From, seconds(b.Seen[i]["t"])-b.From
		if math.Abs(ta-tb) > a.Tolerance {
			all = append(all, fmt.Sprintf("push time %.3f ≠ %.3f for %v", ta, tb, a.Seen[i]["type"]))
		}
	}
	return all
}

func contents(n *normalizer, seen []map[string]any) any {
	all := make([]any, len(seen))
	for i := range seen {
		content := maps.Clone(seen[i])
		delete(content, "t")
		delete(content, "bytes")
		all[i] = n.value(content)
	}
	return all
}

func end(r *recorded) string {
	if r.Ended == nil {
		return ""
	}
	return r.Ended.How
}

// ends compares when the server closed a frozen connection.
func ends(a, b *recorded) []string {
	first, second := closings(a), closings(b)
	if len(first) == len(second) {
		apart := false
		for i := range first {
			apart = apart || math.Abs(first[i]-second[i]) > tolerance(a)
		}
		if !apart {
			return nil
		}
	}
	return []string{fmt.Sprintf("closed at %.2f ≠ %.2f", first, second)}
}

func closings(r *recorded) []float64 {
	var all []float64
	for _, a := range r.Wire {
		if a.Closed {
			all = append(all, a.T-r.From)
		}
	}
	return all
}

func tolerance(r *recorded) float64 {
	if r.Tolerance > 0 {
		return r.Tolerance
	}
	return usualTolerance
}

// seconds reads a time of a record.
func seconds(v any) float64 {
	var s float64
	_, _ = fmt.Sscan(fmt.Sprint(v), &s) // 0 for a step without an answer, which is a difference by itself
	return s
}

// differences compares normalized values. A text of Java about a null pointer equals any other: it depends on how long the
// server has run.
func differences(place string, a, b any) []string {
	if text, ok := a.(string); ok && strings.Contains(text, nullPointer) {
		return nil
	}
	switch a := a.(type) {
	case map[string]any:
		if b, ok := b.(map[string]any); ok {
			return objectDifferences(place, a, b)
		}
	case []any:
		if b, ok := b.([]any); ok {
			if len(a) != len(b) {
				return []string{fmt.Sprintf("%s: %d items ≠ %d items", place, len(a), len(b))}
			}
			var all []string
			for i := range a {
				all = append(all, differences(fmt.Sprintf("%s[%d]", place, i), a[i], b[i])...)
			}
			return all
		}
	default:
		if equal(a, b) {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s: %s ≠ %s", place, excerpt(textOf(a)), excerpt(textOf(b)))}
}

func objectDifferences(place string, a, b map[string]any) []string {
	keys := maps.Clone(a)
	maps.Copy(keys, b)
	var all []string
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		va, ina := a[key]
		vb, inb := b[key]
		switch {
		case ina && inb:
			all = append(all, differences(place+"."+key, va, vb)...)
		case strings.Contains(fmt.Sprint(keys[key]), nullPointer):
		case ina:
			all = append(all, fmt.Sprintf("%s.%s: %s ≠ absent", place, key, excerpt(textOf(va))))
		default:
			all = append(all, fmt.Sprintf("%s.%s: absent ≠ %s", place, key, excerpt(textOf(vb))))
		}
	}
	return all
}

// equal compares scalars, numbers by value: 1 equals 1.0.
func equal(a, b any) bool {
	if a == nil || b == nil {
		return a == b
	}
	if na, nb, ok := numbers(a, b); ok {
		return na.Cmp(nb) == 0
	}
	return a == b
}

func numbers(a, b any) (x, y *big.Rat, ok bool) {
	na, aNumber := a.(fmt.Stringer) // json.Number
	nb, bNumber := b.(fmt.Stringer)
	if !aNumber || !bNumber {
		return nil, nil, false
	}
	x, aRead := new(big.Rat).SetString(na.String())
	y, bRead := new(big.Rat).SetString(nb.String())
	return x, y, aRead && bRead
}
