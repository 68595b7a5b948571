package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// withoutValues returns the warning about accepted changes that lack their values, or none.
func (b *Baseline) withoutValues() []Statement {
	broad := slices.DeleteFunc(slices.Clone(b.Accepted), func(a Acceptance) bool { return a.Value != "" || a.Case == "" })
	if len(broad) == 0 {
		return nil
	}

	text := fmt.Sprintf("The accepted changes allow any value for %s, also a wrong one. To renew them with the values of this build, repeat the run: "+
		"nacos-tck conformance --baseline DIRECTORY --expectations FILE --write-expectations FILE", Number(len(broad), "case"))
	return []Statement{{Topic: TopicBroadExcuses, Kind: StatementWarning, Text: text}}
}

// unusedStatements returns the warnings about the acceptances that match no difference.
func (r *Run) unusedStatements() (all []Statement) {
	const risk = ", because they could hide a later change."

	tested := lists.Filter(r.UnusedAcceptances, func(a Acceptance) bool { return !slices.Contains(r.UntestedAcceptances, a) })
	if len(tested) > 0 {
		all = append(all, unusedStatement(tested, "Remove those cases"+risk))
	}

	// The user of a narrowed run knows that it leaves cases out.
	if len(r.UntestedAcceptances) > 0 && !r.Baseline.IsNarrowed {
		all = append(all, unusedStatement(r.UntestedAcceptances, "The run may not have compared those cases. Remove them unless another run needs them"+risk))
	}
	return all
}

func unusedStatement(unused []Acceptance, advice string) Statement {
	// An entry of the file has an acceptance for each of its cases.
	entries := lists.GroupBy(unused, func(a Acceptance) [3]string { return [3]string{a.Cause + a.Everywhere.Property, a.Value, a.Reason} })
	s := Statement{
		Topic: "unused-acceptances", Kind: StatementWarning,
		Text: fmt.Sprintf("The expectations file has %s with %s that the run does not have. %s",
			Number(len(entries), "accepted change"), Number(len(unused), "case"), advice),
	}
	for _, a := range unused {
		detail := strings.TrimSuffix(a.Case+": "+a.Cause+": "+a.Value, ": ")
		if r := a.Everywhere; r.Property != "" {
			detail = fmt.Sprintf("all cases: %s from %s to %s", r.Property, r.From, r.To)
		}
		s.Details = append(s.Details, detail)
	}
	return s
}
