package reports

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// TopicUpgrade is the topic of the statement that sums up an upgrade.
const TopicUpgrade = "upgrade"

// testClientsNote stands above the time line of an upgrade.
const testClientsNote = "All clients in this time line are test clients of this run, not your applications. The run ends some of them on purpose."

// UpgradeResult has what an operator must know first about an upgrade. Its texts are sentences for people.
type UpgradeResult struct {
	// Rehearsal is false for the real upgrade of a deployment.
	Rehearsal bool `json:"rehearsal"`
	// From, Via and To are versions. To is empty if the run does not know it.
	From string   `json:"from"`
	Via  []string `json:"via,omitempty"`
	To   string   `json:"to,omitempty"`
	// WentBack is true if a rehearsal has ended with a rollback.
	WentBack bool `json:"wentBack,omitempty"`
	// Began and Ended enclose the replacement of the nodes. They are absent if it has not begun.
	Began time.Time `json:"began,omitzero"`
	Ended time.Time `json:"ended,omitzero"`
	// ReadOnly is true if the run has written nothing.
	ReadOnly bool `json:"readOnly,omitempty"`
	// Nodes says which versions run now, and what is wrong with the nodes.
	Nodes string `json:"nodes"`
	// Data says what was lost and what was kept.
	Data string `json:"data"`
	// NotServed says for how long a client that tries every node was not served.
	NotServed string `json:"notServed"`
	// Shown says what an inconclusive run has shown nevertheless.
	Shown string     `json:"shown,omitempty"`
	Next  []NextStep `json:"next"`
}

// NextStep is something to do after a run.
type NextStep struct {
	Text string `json:"text"`
	// Command is a line for a shell. It has no passwords.
	Command string `json:"command,omitempty"`
}

// title begins the heading of a report. show presents a text that a server or a user has chosen.
func (r *Run) title(show func(string) string) string {
	u := r.Upgrade
	if u == nil {
		return r.Kind.title() + " of " + show(r.Target.title())
	}

	title := "Upgrade"
	if u.Rehearsal {
		title += " rehearsal"
	}

	title += " from " + show(u.From)
	if len(u.Via) > 0 {
		title += " via " + show(plaintext.JoinWithAnd(u.Via))
	}
	if u.To != "" {
		title += " to " + show(u.To)
	}
	if u.WentBack {
		title += " and back"
	}
	return title
}

// occasion says what kind of run it was, and when: "Real upgrade, 2026-03-01 21:10:03 to 21:12:40 UTC."
func (r *Run) occasion() string {
	if r.Upgrade.Rehearsal { // the time of its replacement matches no log of the user
		began := r.Start.Add(-r.Preparation)
		return "Rehearsal, " + describePeriod(began, began.Add(time.Duration(r.Summary.Seconds*float64(time.Second)))) + "."
	}

	return "Real upgrade, " + r.upgradeTime() + "."
}

// upgradeTime is the time of the whole run if no node was replaced.
func (r *Run) upgradeTime() string {
	if r.Upgrade.Began.IsZero() {
		return "run started " + r.Start.UTC().Format(time.DateTime) + " UTC"
	}

	return describePeriod(r.Upgrade.Began, r.Upgrade.Ended)
}

func describePeriod(began, ended time.Time) string {
	began = began.UTC()
	ended = ended.UTC()

	layout := time.TimeOnly
	if began.Format(time.DateOnly) != ended.Format(time.DateOnly) {
		layout = time.DateTime
	}
	return fmt.Sprintf("%s to %s UTC", began.Format(time.DateTime), ended.Format(layout))
}

// Topics of the statements that say what an upgrade has not shown.
const (
	topicRestart     = "upgrade-restart"
	topicNotCompared = "upgrade-not-compared"
)

// about returns the summaries and warnings with some topics, in the order of the topics.
func (r *Run) about(topics ...string) (found []Statement) {
	for _, topic := range topics {
		for _, s := range r.statements(StatementSummary, StatementWarning) {
			if s.Topic == topic {
				found = append(found, s)
			}
		}
	}
	return found
}

// without leaves out the statements with some topics.
func without(all []Statement, topics ...string) []Statement {
	return slices.DeleteFunc(all, func(s Statement) bool { return slices.Contains(topics, s.Topic) })
}

// isRealUpgrade is true for a run that nobody can repeat.
func (r *Run) isRealUpgrade() bool { return r.Upgrade != nil && !r.Upgrade.Rehearsal }

// leftOnServer returns what remains of the run on the servers of the user.
func (r *Run) leftOnServer() string {
	sentences := slices.Concat(r.Cleanup.Failures(), r.Cleanup.notes(""))
	for i, sentence := range sentences {
		sentences[i] = capitalize(sentence)
	}

	switch {
	case len(sentences) > 0:
		return strings.Join(sentences, " ")
	case r.Upgrade.Rehearsal:
		return "Nothing: the rehearsal had servers of its own."
	case r.Upgrade.ReadOnly:
		return "Nothing: the run has only read."
	case r.Stop != nil && r.Stop.Cause == CauseLogCut:
		return "Not known, because the recording ends before the clean-up."
	}
	return "Nothing."
}
