package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// proposal returns an entry for the list of defects of a requirement, or a comment that says why a finding gets none.
func proposal(finding reports.Problem, versions []string) string {
	text := fmt.Sprintf("# %s\n", finding.Title)
	for _, c := range finding.Checks {
		text += fmt.Sprintf("#   %s: %s\n", c.ID, plaintext.Line(c.Reason))
	}

	var unknown []reports.Sighting
	var causes []string
	for _, s := range finding.Sightings {
		switch {
		case s.Violation.Signature.Wrong.Has(reports.WrongForeign):
			return text + "# No rule may cover a value that nobody has written.\n\n"
		case s.Symptom.Cause != "":
			causes = append(causes, s.Symptom.Cause)
		default:
			unknown = append(unknown, s)
		}
	}

	for _, code := range lists.Unique(causes) {
		text += fmt.Sprintf("# The rule with the code %s covers violations here, but did not excuse them: check the versions of its defect.\n", code)
	}
	if len(unknown) == 0 {
		return text + "# No further rule is proposed.\n\n"
	}

	text += fmt.Sprintf("- id: NAME\n  versions: [%s]\n  only: [cluster]\n  simulatedIn: []\n", strings.Join(lists.Unique(versions), ", "))
	text += fmt.Sprintf("  effect: %q\n  scenario: %s\n  chaos:\n", finding.Title+".", unknown[0].Scenario)

	for _, ofInvariant := range lists.GroupBy(unknown, requirementOf) {
		text += fmt.Sprintf("    - checks: [%s]\n      symptoms:\n", requirementOf(ofInvariant[0]))
		for _, alike := range lists.GroupBy(ofInvariant, reports.Sighting.Kind) {
			text += "        - code: NAME\n          where:\n" + keysOf(narrowestRule(alike))
		}
	}
	return text + "\n"
}

func requirementOf(s reports.Sighting) string {
	requirement, _, _ := strings.Cut(s.Check, "."+s.Scenario+" ")
	return requirement
}

// narrowestRule returns a rule that covers the sightings, and has all that they have in common.
func narrowestRule(sightings []reports.Sighting) reports.Signature {
	var all []reports.Signature
	for _, s := range sightings {
		all = append(all, s.Violation.Signature)
	}

	rule := reports.Signature{
		Data:      anyOf(all, func(s reports.Signature) reports.Words { return narrowestData(s.Data) }),
		LastWrite: anyOf(all, func(s reports.Signature) reports.Words { return s.LastWrite }),
		Fault:     anyOf(all, func(s reports.Signature) reports.Words { return worstEffect(s.Fault) }),
		Written:   anyOf(all, func(s reports.Signature) reports.Words { return phaseOf(s.Written) }),
		Wrong:     anyOf(all, func(s reports.Signature) reports.Words { return s.Wrong }),
	}
	for _, s := range all {
		rule.Nodes = worse(reports.NodeCounts, rule.Nodes, s.Nodes)
		rule.Lasts = worse(reports.Lengths, rule.Lasts, s.Lasts)
	}

	// The other invariants have no described reads.
	if len(sightings[0].Violation.Items) > 0 {
		rule.Read = anyOf(all, func(s reports.Signature) reports.Words { return s.Read })
	}

	coversAll := func(narrower reports.Signature) bool { return len(lists.Filter(all, narrower.Covers)) == len(all) }
	for _, word := range all[0].Writes.List() {
		narrower := rule
		narrower.Writes = reports.WordsOf(append(rule.Writes.List(), word)...)
		if coversAll(narrower) {
			rule = narrower
		}
	}
	for _, word := range all[0].Given.List() {
		narrower := rule
		narrower.Given = reports.WordsOf(append(rule.Given.List(), word)...)
		if coversAll(narrower) {
			rule = narrower
		}
	}
	return rule
}

// anyOf returns the words that some signatures have for a key. It returns none, which allows anything, if a signature has none.
func anyOf(all []reports.Signature, key func(reports.Signature) reports.Words) reports.Words {
	var words []string
	for _, s := range all {
		if key(s) == "" {
			return ""
		}
		words = append(words, key(s).List()...)
	}

	slices.Sort(words)
	return reports.WordsOf(slices.Compact(words)...)
}

// narrowestData returns the last word, because the general kind comes first.
func narrowestData(data reports.Words) reports.Words {
	words := data.List()
	slices.Reverse(words)
	return reports.Words(cmp.Or(words...))
}

// worstEffect returns the word for the most that a fault has done to the wrong node.
func worstEffect(fault reports.Words) reports.Words {
	rank := func(word string) int { return reports.Signature{Fault: reports.Words(word)}.RankOfFault() }

	words := fault.List()
	slices.SortStableFunc(words, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	return reports.Words(cmp.Or(words...))
}

// phaseOf leaves out the words for special moments. Each of them would let the rule cover further writes.
func phaseOf(written reports.Words) reports.Words {
	return reports.WordsOf(lists.Filter([]string{"before", "during", "after", "later", "never"}, written.Has)...)
}

func worse(mildestFirst []string, a, b string) string {
	if slices.Index(mildestFirst, a) < slices.Index(mildestFirst, b) {
		return b
	}
	return a
}

// keysOf returns a line of YAML for each key of a rule.
func keysOf(rule reports.Signature) (text string) {
	const indent = "            "

	var keys yaml.Node
	_ = keys.Encode(rule) // a signature has only texts
	for _, node := range keys.Content {
		node.Style = yaml.FlowStyle
	}

	encoded, _ := yaml.Marshal(&keys)
	for line := range strings.Lines(string(encoded)) {
		text += indent + line
	}
	return text
}
