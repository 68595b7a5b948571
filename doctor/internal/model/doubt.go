package model

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// UncertainTitle begins the title of a note that would be a problem if the files were all that the application has.
const UncertainTitle = "If the files are complete: "

// Doubt is a reason why the real client may have other settings than the examined one. The problems that depend on these settings
// become notes.
type Doubt struct {
	Reason string
	// IDs name the findings that depend on the settings. Without ids, all findings do.
	IDs []string
}

// The ids of the findings that depend on a client's account, on its settings for services, and on any of its settings.
var (
	AccountFindings = []string{"login", "permission"}
	ServiceFindings = slices.Concat(AccountFindings, []string{"namespace", "other-place", "no-instances", "instance-type"})
	LookupFindings  = slices.Concat(ServiceFindings, []string{"no-config", "similar-config", "public-namespace"})
)

// MissingServiceFindings say that a service is not where the client looks for it.
var MissingServiceFindings = []string{"other-place", "no-instances"}

// Concerns reports whether a finding depends on the doubtful settings.
func (d Doubt) Concerns(f finding.Finding) bool { return d.IDs == nil || slices.Contains(d.IDs, f.ID) }

// Advice for what the files of an application do not show.
const (
	WatchAdvice = "To see what the application really registers and asks for, run it with nacos-tck client watch -- COMMAND."
	LogAdvice   = "Run the application with nacos-tck client watch, or read its log and the files in ~/logs/nacos: they show what it asks for."
)

// NewFinding returns a finding with its evidence in one line.
func NewFinding(level finding.Level, id, title, evidence, next string) finding.Finding {
	return finding.Finding{ID: id, Level: level, Title: title, Evidence: strings.Join(strings.Fields(evidence), " "), Next: next}
}
