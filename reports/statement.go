package reports

import (
	"cmp"
	"slices"
)

// Statement is something that a reader must know about a run, and that is not the verdict of a check: what an upgrade has lost, or
// which defects a release is known to have. It never changes the exit code.
type Statement struct {
	// Topic is a stable name for programs, such as "known-defects".
	Topic string        `json:"topic"`
	Kind  StatementKind `json:"kind"`
	// Text is one or two sentences that can be read alone.
	Text string `json:"text"`
	// Details are shown as a list below the text.
	Details []string `json:"details,omitempty"`
	// ShortText and ShortDetails replace the text and the details where a report has little room. Most statements lack them.
	ShortText    string   `json:"shortText,omitempty"`
	ShortDetails []string `json:"shortDetails,omitempty"`
	// Files are the files beside the report that the text names.
	Files []string `json:"files,omitempty"`
}

// TopicCrashes is the topic of the warnings about the crashes of two builds. They are annotations too, because their run can pass.
const TopicCrashes = "crashes"

// TopicRestarts is the topic of the warning of a run that has gone on after crashes.
const TopicRestarts = "restarts-after-crashes"

// StatementKind says where reports show a statement.
type StatementKind string

const (
	StatementSummary StatementKind = "summary" // the result in the user's terms, next to the verdict
	StatementWarning StatementKind = "warning" // needs attention also if the run has passed; below the verdict
	StatementNote    StatementKind = "note"    // how the run was made; at the end
)

// FirstDetails returns the details that fit on the first screen, and MoreDetails the others. Notes come after that screen,
// so only the notes about repetitions are shortened.
func (s Statement) FirstDetails() []string {
	const most = 5
	details := s.attached()
	isWhole := s.Kind == StatementNote && s.Topic != TopicRecordedAgain && s.Topic != topicSuspects
	if isWhole || len(details) <= most+1 {
		return details
	}
	return details[:most]
}

// MoreDetails returns those after FirstDetails.
func (s Statement) MoreDetails() []string { return s.attached()[len(s.FirstDetails()):] }

// attached returns the details that stand directly below the text. Known defects would push the findings down, so they follow them.
func (s Statement) attached() []string {
	if s.Topic == TopicKnownDefects {
		return nil
	}
	return s.Details
}

const knownDefectsTitle = "Known defects of this release"

// knownDefects returns the details of the statements about known defects.
func (r *Run) knownDefects() []string {
	var defects []string
	for _, s := range r.Statements {
		if s.Topic == TopicKnownDefects {
			defects = append(defects, s.Details...)
		}
	}
	return defects
}

// statements returns those of some kinds, in the order of the kinds.
func (r *Run) statements(kinds ...StatementKind) []Statement {
	ordered := slices.Clone(r.Statements)
	slices.SortStableFunc(ordered, func(a, b Statement) int { return cmp.Compare(a.rank(), b.rank()) })

	var found []Statement
	for _, kind := range kinds {
		for _, s := range ordered {
			if s.Kind == kind {
				found = append(found, s)
			}
		}
	}
	return found
}

// rank orders the statements of one kind. What a verdict does not cover limits its worth, so that comes first.
func (s Statement) rank() int {
	switch {
	case s.Topic == TopicNotCovered:
		return -1
	case s.Topic == TopicKnownFailuresMet && s.Kind == StatementSummary:
		return 1
	}
	return 0
}

// hasStatement reports whether the run says something about a topic.
func (r *Run) hasStatement(topic string) bool {
	return slices.ContainsFunc(r.Statements, func(s Statement) bool { return s.Topic == topic })
}

// TopicRunbook is the topic of the note whose details are the steps of an upgrade. The page shows it near the top.
const TopicRunbook = "runbook"

// The files that a rehearsal of an upgrade writes beside the page.
const (
	RunbookFile = "runbook.md"
	SchemaFile  = "schema.sql"
)

// TopicNotCovered is the topic of the summary that says what a run has not written or read. Reports show it directly after the verdict.
const TopicNotCovered = "not-covered"

// TopicReproductions is the topic of the warning with a command for each finding of a chaos run.
const TopicReproductions = "reproductions"

// TopicKnownDefects is the topic of the statement that lists the known defects of the tested release.
const TopicKnownDefects = "known-defects"

// TopicKnownFailuresMet is the topic of the statement that names the known defects and intermittent failures which a run has met.
const TopicKnownFailuresMet = "known-failures-met"

// The topics of notes with long lists, which the console shortens.
const (
	TopicRecordedAgain = "recorded-again" // the scenarios that were repeated
	TopicSweep         = "sweep"          // the routes that the sweep has left out, with a detail for each reason
)
