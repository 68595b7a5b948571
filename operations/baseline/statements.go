package baseline

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Statements says what a comparison leaves out because of the age of the baseline, and because of the properties that the user has marked.
func (f *File) Statements(marked []Varying) (all []reports.Statement) {
	if f.Rules.Edition < currentEdition {
		all = append(all, reports.Statement{
			Topic: "earlier-rules", Kind: reports.StatementSummary,
			Text: "The baseline has the rules and the requests of an earlier nacos-tck. To renew them, test a good build with --out and without --baseline.",
		})
	}

	var used, unused, broad, objects, details []string
	for _, v := range marked {
		cases, isObject := f.reachOf(v)
		switch {
		case isObject:
			objects = append(objects, v.Property)
		case cases == 0:
			unused = append(unused, v.Property)
		}
		if cases == 0 {
			continue
		}

		used = append(used, v.Property)
		details = append(details, fmt.Sprintf("%s, in %d of %d cases: %s", v.Property, cases, len(f.Cases), v.Reason))
		if isUserData(v.Property) {
			broad = append(broad, v.Property)
		}
	}

	add := func(topic string, kind reports.StatementKind, properties, details []string, format string) {
		const mostNamed = 5
		if len(properties) > 0 {
			text := fmt.Sprintf(format, plaintext.List(properties, ", ", mostNamed))
			all = append(all, reports.Statement{Topic: topic, Kind: kind, Text: text, Details: details})
		}
	}

	add("varying", reports.StatementSummary, used, details, "The expectations file allows any value of the same type for %s.")
	add("unused-varying", reports.StatementWarning, unused, nil,
		"Unused under varying: %s. The baseline has no such property in these operations, so correct or remove the entry.")
	add(reports.TopicBroadExcuses, reports.StatementWarning, broad, nil,
		"Too broad under varying: %s. Clients depend on that value, and wrong data now passes. Accept single changes instead.")
	add(reports.TopicBroadExcuses, reports.StatementWarning, objects, nil,
		"Too broad under varying: %s. The content of an object is still compared, so name the property within it.")
	return all
}

// reachOf counts the cases in which an entry hides a value, and reports whether its property is an object in any case.
func (f *File) reachOf(v Varying) (cases int, isAnyObject bool) {
	isObject := func(value any) bool {
		_, is := value.(map[string]any)
		return is
	}

	for _, c := range f.Cases {
		var values []any
		for _, a := range c.allAnswers() {
			values = append(values, v.valuesIn(a)...)
		}

		isAnyObject = isAnyObject || slices.ContainsFunc(values, isObject)
		if slices.ContainsFunc(values, func(value any) bool { return !isObject(value) }) {
			cases++
		}
	}
	return cases, isAnyObject
}

func (c Case) allAnswers() (all []Answer) {
	for _, attempt := range c.Attempts {
		all = append(all, attempt.answers()...)
	}

	for _, timeline := range c.Timelines {
		for _, span := range timeline.Spans {
			all = append(all, span.Answer)
		}
	}
	return all
}
