package invariant

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/reports"
)

// defectsOfChaos returns the defects that have rules.
func defectsOfChaos(t *testing.T) []requirements.Defect {
	areas, err := requirements.Load()
	NewWithT(t).Expect(err).To(Succeed())

	return slices.DeleteFunc(requirements.Defects(areas), func(d requirements.Defect) bool { return len(d.Chaos) == 0 })
}

// worstCoveredBy returns the worst violation that a rule allows, with as few circumstances as possible.
func worstCoveredBy(rule reports.Signature) reports.Signature {
	first := func(w reports.Words) reports.Words { return reports.Words(cmp.Or(w.List()...)) }

	var writes []string
	for _, alternatives := range rule.Writes.List() {
		writes = append(writes, strings.Split(alternatives, "|")[0])
	}

	return reports.Signature{
		Data: first(rule.Data), Writes: reports.WordsOf(writes...), LastWrite: first(rule.LastWrite), Fault: first(rule.Fault),
		Written: first(rule.Written), Given: rule.Given, Read: first(rule.Read), Wrong: rule.Wrong,
		Nodes: cmp.Or(rule.Nodes, reports.OneNode), Lasts: cmp.Or(rule.Lasts, reports.AWhile),
	}
}

// worseNeighbours returns the violations that differ in one step from the worst violation that a rule allows.
func worseNeighbours(rule reports.Signature) map[string]reports.Signature {
	worst := worstCoveredBy(rule)
	all := map[string]reports.Signature{}
	add := func(name string, applies bool, change func(*reports.Signature)) {
		if applies {
			neighbour := worst
			change(&neighbour)
			all[name] = neighbour
		}
	}
	next := func(values []string, value string) string { return values[slices.Index(values, value)+1] }

	add("at more nodes", worst.Nodes != reports.AllNodes, func(s *reports.Signature) { s.Nodes = next(reports.NodeCounts, s.Nodes) })
	add("for longer", worst.Lasts != reports.ForGood, func(s *reports.Signature) { s.Lasts = next(reports.Lengths, s.Lasts) })
	add("in other data", rule.Data != "", func(s *reports.Signature) { s.Data = "other" })
	add("in another read", rule.Read != "", func(s *reports.Signature) { s.Read = "other" })
	add("after other writes", rule.Writes != "", func(s *reports.Signature) { s.Writes = "other" })
	add("after another last write", rule.LastWrite != "", func(s *reports.Signature) { s.LastWrite = "other" })
	add("without a fault", rule.Fault != "", func(s *reports.Signature) { s.Fault = "" })
	add("for a write after the recovery", rule.Written != "", func(s *reports.Signature) { s.Written = "later" })
	add("also in another property", !rule.Wrong.Has(reports.AnyValues), func(s *reports.Signature) { s.Wrong += ",other" })

	for _, way := range reports.WrongWords {
		add("also "+way, !rule.Wrong.Has(way), func(s *reports.Signature) { s.Wrong += reports.Words("," + way) })
	}
	for i, word := range rule.Given.List() {
		add("without "+word, true, func(s *reports.Signature) { s.Given = reports.WordsOf(slices.Delete(rule.Given.List(), i, i+1)...) })
	}
	return all
}

// TestTheWorseNeighboursOfEachRuleFail asks all rules of each release with the defect, because one defect could cover for another.
func TestTheWorseNeighboursOfEachRuleFail(t *testing.T) {
	defects := defectsOfChaos(t)
	isExcused := func(version, invariant string, s reports.Signature) bool {
		codes := explain(invariant, []reports.Signature{s}).codes
		return slices.ContainsFunc(defects, func(d requirements.Defect) bool {
			hasCode := func(rule requirements.Symptom) bool {
				return rule.Invariant == invariant && slices.Contains(codes, rule.Code)
			}
			return d.Affects(version) && slices.ContainsFunc(d.Chaos, hasCode)
		})
	}

	for _, d := range defects {
		for i, rule := range d.Chaos {
			if rule.Where == (reports.Signature{}) {
				continue
			}

			t.Run(fmt.Sprint(d.ID, " ", i+1), func(t *testing.T) {
				g := NewWithT(t)
				g.Expect(rule.Where.Wrong.Has(reports.WrongForeign)).To(BeFalse(), "no defect may cover a value that nobody has written")

				for _, r := range release.All() {
					if !d.Affects(r.Version) {
						continue
					}

					g.Expect(isExcused(r.Version, rule.Invariant, worstCoveredBy(rule.Where))).To(BeTrue())
					for name, neighbour := range worseNeighbours(rule.Where) {
						g.Expect(isExcused(r.Version, rule.Invariant, neighbour)).To(BeFalse(), "%s on %s", name, r.Version)
					}
				}
			})
		}
	}
}

func TestRulesHaveOnlyKnownWords(t *testing.T) {
	g := NewWithT(t)

	var operationNames []string
	for _, op := range operations.Load().Operations {
		operationNames = append(operationNames, op.Name)
	}

	for _, d := range defectsOfChaos(t) {
		for _, rule := range d.Chaos {
			w := rule.Where
			if w == (reports.Signature{}) {
				g.Expect(rule.Code).To(BeElementOf(LoserServed, EmptyAfterStart, DeadlockInStart, LostWakeupInStart, NoLeaderInStart), "%s needs the key where", d.ID)
			}

			for key, words := range map[string]reports.Words{"data": w.Data, "fault": w.Fault, "written": w.Written, "given": w.Given} {
				for _, word := range words.List() {
					g.Expect(wordsOfKey(key)).To(ContainElement(word), "%s: %s", d.ID, key)
				}
			}

			named := reports.WordsOf(string(w.Read), string(w.LastWrite), strings.ReplaceAll(string(w.Writes), "|", ","))
			for _, name := range named.List() {
				g.Expect(operationNames).To(ContainElement(name), d.ID)
			}
		}
	}
}
