package watch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

// A failure that fits a known defect of Nacos often has a cheaper remedy than a rollback. The catalogue says which invariants a defect
// violates, and what an operator can do. This file adds how it shows in the data and the nodes of an upgrade.

const hiddenUpdate = "update-hidden-after-restart"

// remedy is what ends the effect of a defect.
type remedy struct {
	// fits is nil for a defect that only the symptoms in the catalogue show.
	fits func(p report, failed checkResults) bool
	// command is the beginning of a command of nacos-tck, or "".
	command string
}

var remedies = map[string]remedy{
	hiddenUpdate: {
		fits: func(p report, failed checkResults) bool {
			// An instance that is gone lacks its values too.
			hidesTestValues := p.citesReadOf(failed["metadata"], workload.PersistentMetadata) && !failed.has("persistent-instances")
			return hidesTestValues || (failed.has("own-data") && p.instanceChanges().ofValues)
		},
		command: "upgrade repair",
	},
	"unhealthy-after-restart": {
		fits: func(p report, failed checkResults) bool {
			return failed.has("own-data") && p.instanceChanges().ofHealth
		},
	},
	"gray-release-stops-nodes": {
		fits: func(p report, failed checkResults) bool {
			return failed.has("own-data", "upgraded") && slices.ContainsFunc(p.comparisons(), Stop.cannotReadBetas)
		},
	},
	"raft-read-taken-for-write": {
		fits: func(_ report, failed checkResults) bool {
			return strings.Contains(failed["raft-groups"].Reason, "ERROR_TYPE_STATE_MACHINE")
		},
		command: "doctor",
	},
}

// citesReadOf reports whether the evidence of a check has a read of a subject.
func (p report) citesReadOf(c reports.CheckResult, subject string) bool {
	return slices.ContainsFunc(p.History.Reads, func(read history.Entry) bool {
		isRead := func(e reports.Evidence) bool { return e.Seq == read.Event.Seq || e.Seq == read.Answer.Seq }
		return read.Name == subject && slices.ContainsFunc(c.Evidence, isRead)
	})
}

// instanceChanges says how persistent instances have changed, at all nodes or at some.
type instanceChanges struct{ ofHealth, ofValues bool }

func (p report) instanceChanges() (found instanceChanges) {
	for _, s := range p.comparisons() {
		for _, c := range slices.Concat(s.Data.Changes, s.Edited.Changes) {
			found.ofHealth = found.ofHealth || (c.IsLoss() && c.HasOtherHealth)
			found.ofValues = found.ofValues || (c.IsLoss() && c.HasOtherValues)
		}
		for _, d := range slices.Concat(s.Data.DisagreedAfter, s.Edited.DisagreedAfter) {
			found.ofHealth = found.ofHealth || d.HasOtherHealth
			found.ofValues = found.ofValues || d.HasOtherValues
		}
	}
	return found
}

func (s Stop) cannotReadBetas() bool {
	return slices.ContainsFunc(s.Data.UnreadAfter, func(u seed.Unread) bool { return u.Answer == capture.UnreadableBetas })
}

// knownDefects returns a step for each defect of a new version that fits a failure of the run.
func (p report) knownDefects() (next steps) {
	failed := p.failedChecks()
	next = p.oldDerbyTables(failed)

	isNamed := map[string]bool{}
	for _, s := range p.comparisons() {
		for _, n := range s.Nodes {
			version := cmp.Or(n.Version, s.To)
			defects, _ := requirements.KnownDefects(version) // the run has loaded the catalogue before
			for _, d := range defects {
				if !isNamed[d.ID] && p.fits(d, failed) {
					isNamed[d.ID] = true
					next = append(next, p.remedyOf(d, version))
				}
			}
		}
	}

	return next
}

// oldDerbyTables returns a step if a finding has the error with which Derby reports the column that Nacos 2.1 has added.
func (p report) oldDerbyTables(failed checkResults) steps {
	if !strings.Contains(failed["own-data"].Reason+failed["client-apis"].Reason, "'ENCRYPTED_DATA_KEY'") {
		return nil
	}

	text := "Embedded storage from before 2.1 lacks the column encrypted_data_key, so such servers cannot be upgraded in place. " +
		"Copy their data to new servers with snapshot restore."
	if p.isRehearsal() {
		text += " If your servers use MySQL, rehearse with --mysql start."
	}

	return step(text, "")
}

func (p report) fits(d requirements.KnownDefect, failed checkResults) bool {
	if slices.Contains(d.Only, requirements.Cluster) && len(p.Start.Nodes) == 1 {
		return false
	}

	hasSymptom := func(s requirements.Symptom) bool {
		return failed.has(s.Invariant) && failed[s.Invariant].Code == s.Code
	}
	showsInUpgrade := remedies[d.ID].fits

	return slices.ContainsFunc(d.Chaos, hasSymptom) || (showsInUpgrade != nil && showsInUpgrade(p, failed))
}

// remedyOf has no command in a rehearsal, whose servers are gone.
func (p report) remedyOf(d requirements.KnownDefect, version string) reports.NextStep {
	r := remedies[d.ID]
	step := reports.NextStep{Text: join(fmt.Sprintf("This fits the known defect %s of %s.", d.ID, version), d.Effect, d.Workaround, d.Remedy())}
	switch {
	case r.command == "":
	case p.isRehearsal():
		step.Text += " On your servers, the command is nacos-tck " + r.command + "."
	default:
		step.Command = p.command.on(r.command)
	}

	return step
}
