package watch

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// failWith has a failure for each defect that the catalogue gives no invariant.
var failWith = map[string]func(*Stop, *reports.Run){
	hiddenUpdate: func(s *Stop, run *reports.Run) {
		s.Data.DisagreedAfter = []seed.Disagreement{{Kind: string(snapshot.Instance), How: "changed", Detail: "enabled was false, is the default"}}
		addCheck(run, "own-data", reports.Fail, "disagree", "")
	},
	"unhealthy-after-restart": func(s *Stop, run *reports.Run) {
		s.Data.Changes = []compare.Change{{Key: snapshot.Key{Kind: snapshot.Instance}, How: snapshot.Changed, Detail: "healthy was the default, is false"}}
		addCheck(run, "own-data", reports.Fail, "changed", "")
	},
	"gray-release-stops-nodes": func(s *Stop, run *reports.Run) {
		s.Data.UnreadAfter = []seed.Unread{{Part: snapshot.PartBetas, Cause: snapshot.Failed, Answer: capture.UnreadableBetas}}
		addCheck(run, "own-data", reports.Fail, "unreadable", "")
	},
	"raft-read-taken-for-write": func(_ *Stop, run *reports.Run) {
		addCheck(run, "raft-groups", reports.Fail, "stopped", "Error [type=ERROR_TYPE_STATE_MACHINE")
	},
}

func TestEachDefectThatAnUpgradeCanShowIsNamedBeforeTheRollback(t *testing.T) {
	ofRestarts := regexp.MustCompile(`restart|raft`)
	isTested := map[string]bool{}
	for _, r := range release.All() {
		defects, err := requirements.KnownDefects(r.Version)
		NewWithT(t).Expect(err).To(Succeed())

		for _, d := range defects {
			if isTested[d.ID] || (d.Scenario == "" && !ofRestarts.MatchString(d.ID)) {
				continue
			}
			isTested[d.ID] = true

			t.Run(d.ID, func(t *testing.T) {
				g := NewWithT(t)
				record, run := goodUpgrade()
				record.Start.State = stateOf("1.2.1", "1.2.1", "1.2.1")
				record.Stops[0].State = stateOf(r.Version, r.Version, r.Version)
				if at := slices.IndexFunc(d.Chaos, func(s requirements.Symptom) bool { return s.Invariant != "" }); at >= 0 {
					addCheck(run, d.Chaos[at].Invariant, reports.Fail, d.Chaos[at].Code, "")
				} else if fail := failWith[d.ID]; fail != nil {
					fail(&record.Stops[0], run)
					record.Stops[0].addLaterFields()
				} else {
					g.Expect(ofRestarts.MatchString(d.ID)).To(BeFalse(), "add the defect to remedies and to failWith")
					return // only a scenario of its own shows it
				}

				record.AddResult(run)
				next := run.Upgrade.Next
				g.Expect(next[0].Text).To(And(ContainSubstring(d.ID), ContainSubstring(d.Workaround), ContainSubstring(d.Remedy())))
				g.Expect(next[len(next)-1].Text).To(ContainSubstring("roll back"))
			})
		}
	}

	for id := range remedies {
		NewWithT(t).Expect(isTested).To(HaveKey(id))
	}
}

func TestAnotherFailureNamesNoDefect(t *testing.T) {
	record, run := goodUpgrade()
	record.Stops[0].Data.Changes = []compare.Change{{Key: snapshot.Key{Kind: snapshot.Instance}, How: snapshot.Missing}}
	addCheck(run, "own-data", reports.Fail, "lost", "")
	addCheck(run, "persistent-instances", reports.Fail, "missing", "")
	addCheck(run, "metadata", reports.Fail, "missing", "operator's metadata of a persistent instance")
	record.AddResult(run)

	NewWithT(t).Expect(run.Upgrade.Next).NotTo(ContainElement(HaveField("Text", ContainSubstring("known defect"))))
}

func TestTheSummarySaysForHowLongListsWereWrong(t *testing.T) {
	record, run := goodUpgrade()
	record.Repairs = []Repair{{Hidden: []string{"a"}, Exposure: 3 * time.Second}, {Hidden: []string{"a"}, Exposure: time.Second}}
	read := history.Wrong{Entry: history.Entry{Operation: &history.Operation{}}}
	read.Kind = history.HTTPInstances
	read.Start = 4 * time.Second
	record.History.Anomalies = []history.Anomaly{{Symptom: history.Missing, Key: "a", Operations: []history.Wrong{read}, Until: 18 * time.Second}}
	record.AddResult(run)

	at := slices.IndexFunc(run.Statements, func(s reports.Statement) bool { return s.Topic == reports.TopicUpgrade })
	for _, text := range []string{"Live instances were missing at a node for up to 14 s.", "After 2 of their starts", "up to 3 s"} {
		if !strings.Contains(run.Statements[at].Text, text) {
			t.Errorf("expected %q in %q", text, run.Statements[at].Text)
		}
	}
}

func TestOldTablesOfDerbyAreNamedFirst(t *testing.T) {
	record, run := goodUpgrade()
	addCheck(run, "own-data", reports.Fail, "unreadable", "BadSqlGrammarException:Column 'ENCRYPTED_DATA_KEY' is either not in any table")

	record.AddResult(run)

	NewWithT(t).Expect(run.Upgrade.Next[0].Text).To(HavePrefix("Embedded storage from before 2.1"))
}

func TestOnlyLostMetadataOfAPersistentInstanceFitsTheHiddenUpdate(t *testing.T) {
	for subject, fits := range map[string]bool{workload.PersistentMetadata: true, "service metadata and threshold": false} {
		record, run := goodUpgrade()
		event := &reports.Event{Seq: 7}
		read := history.Entry{Operation: &history.Operation{Subject: history.Subject{Name: subject}}, Event: event, Answer: event}
		record.History.Reads = []history.Entry{read}
		failed := checkResults{"metadata": {Evidence: []reports.Evidence{{Seq: event.Seq}}}}

		NewWithT(t).Expect(remedies[hiddenUpdate].fits(report{Record: record, run: run}, failed)).To(Equal(fits), subject)
	}
}
