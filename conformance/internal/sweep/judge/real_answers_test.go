package judge

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// realAnswers is a file in testdata/real: a few cases and checks of two real runs.
type realAnswers struct {
	Rules baseline.Rules `json:"rules"`
	// Unordered and Sampled are as in baseline.File.
	Unordered map[string]bool `json:"unordered,omitempty"`
	Sampled   map[string]bool `json:"sampled,omitempty"`
	Cases     []realCase      `json:"cases,omitempty"`
	Checks    []realCheck     `json:"checks,omitempty"`
	// Suspects have the counts of the repetitions.
	Suspects []reports.Suspect `json:"suspects,omitempty"`
	HasBase  bool              `json:"hasBase,omitempty"`
}

type realCase struct {
	ID  string             `json:"id"`
	Old []baseline.Attempt `json:"old"`
	New baseline.Attempt   `json:"new"`
	// Before and After are as in AttemptResult.
	Before []view.Answer `json:"before,omitempty"`
	After  []view.Answer `json:"after,omitempty"`
}

// realCheck is a failed check of a scenario. Old has its symptoms on the old build.
type realCheck struct {
	Planned  reports.PlannedCheck `json:"planned"`
	Old      []reports.Symptom    `json:"old,omitempty"`
	Result   reports.Result       `json:"result"`
	Evidence []reports.Event      `json:"evidence"`
}

// readRealAnswers first writes the file, if NACOS_TCK_RUNS names two runs.
func readRealAnswers(t *testing.T, name string, ids []string) (kept realAnswers) {
	g := NewWithT(t)
	path := filepath.Join("testdata", "real", name+".json")

	if oldRun, newRun, isNamed := strings.Cut(os.Getenv("NACOS_TCK_RUNS"), ","); isNamed {
		text, err := json.Marshal(extract(g, oldRun, newRun, ids))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(os.WriteFile(path, append(text, '\n'), 0o644)).To(Succeed())
	}

	text, err := os.ReadFile(path)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(json.Unmarshal(text, &kept)).To(Succeed())
	g.Expect(ids).To(HaveLen(len(kept.Cases) + len(kept.Checks)))
	return kept
}

func extract(g Gomega, oldRun, newRun string, ids []string) realAnswers {
	old, err := baseline.Read(oldRun)
	g.Expect(err).NotTo(HaveOccurred())
	now, err := baseline.Read(newRun)
	g.Expect(err).NotTo(HaveOccurred())
	log, err := reports.ReadLog(filepath.Join(newRun, reports.LogFile))
	g.Expect(err).NotTo(HaveOccurred())

	kept := realAnswers{Rules: old.Rules, Unordered: listsOf(old.Unordered, ids), Sampled: listsOf(old.Sampled, ids)}
	for _, id := range ids {
		if c, isCase := now.Cases[id]; isCase {
			observed := lastObservation(log, id)
			kept.Cases = append(kept.Cases, realCase{id, old.Cases[id].Attempts, c.Attempts[len(c.Attempts)-1], observed.Before, observed.Reads})
		} else {
			kept.Checks = append(kept.Checks, extractCheck(g, log, id, old.Symptoms[id]))
		}
	}

	if c := log.End.Confirmation; c != nil {
		kept.HasBase = c.HasBase
		kept.Suspects = slices.DeleteFunc(c.Suspects, func(s reports.Suspect) bool {
			return !slices.Contains(ids, s.Case) && !slices.Contains(ids, s.Check)
		})
	}
	return kept
}

// listsOf returns the lists of the operations of some cases.
func listsOf(all map[string]bool, ids []string) map[string]bool {
	own := map[string]bool{}
	for _, id := range ids {
		operation, _, _ := strings.Cut(id, ".")
		for list := range all {
			if strings.HasPrefix(list, operation) {
				own[list] = true
			}
		}
	}
	return own
}

func lastObservation(log *reports.Log, id string) (observed view.Observation) {
	route, name, _ := strings.Cut(id, " ")
	isOfRoute := regexp.MustCompile(`\.` + strings.Replace(route, ".", "[.-]", 1) + "$")

	for _, e := range log.Events {
		if isOfRoute.MatchString(e.Name) && Decode[AttemptEvent](e).Case == name {
			observed = Decode[AttemptEvent](e).Observed
		}
	}
	return observed
}

func extractCheck(g Gomega, log *reports.Log, id string, old []reports.Symptom) realCheck {
	planned := slices.IndexFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.ID == id })
	g.Expect(planned).NotTo(Equal(-1), "the new run has no case or check %q", id)

	c := realCheck{Planned: log.Plan.Checks[planned], Old: old}
	c.Result = log.Results[slices.IndexFunc(log.Results, func(r reports.Result) bool { return r.Check == id })]
	for _, e := range log.Events {
		if slices.Contains(c.Result.Evidence, e.Ref()) {
			c.Evidence = append(c.Evidence, e)
		}
	}
	return c
}
