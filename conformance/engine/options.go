package engine

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Options select what a run records and how. The zero value records everything except slow and destructive
// scenarios and known defects.
type Options struct {
	// Select contains ids of areas, requirements or checks, or prefixes of ids. One string may contain several, separated by
	// commas. Prefixes that end in the middle of a word count only if no others match. An empty list selects everything.
	Select []string
	// Labels is an expression in Ginkgo's label filter language: "level:must && !time:slow".
	Labels string
	// Also has the ids of checks that run although Select or Labels leave them out. Reports do not show it as a part of the selection.
	Also []string
	// Levels selects requirements by level. An empty list selects all.
	Levels []reports.Level
	// Tiers selects requirements by tier. An empty list selects all.
	Tiers []string
	// All also records the slow groups.
	All bool
	// Waits is for a run that takes minutes anyway. It also records the slow groups that only need time, and schedules by Scenario.Need.
	Waits bool
	// TimePerCase is the expected pace of the scenarios that count cases, until the run has measured it.
	TimePerCase time.Duration
	// Destructive allows scenarios that change the whole target, see Class.ChangesWholeTarget.
	Destructive bool
	// Forbidden has the kinds of writes that would harm the target, each with the reason. Scenarios that make one do not run.
	Forbidden map[string]string
	// Disturbed has the kinds of writes that a healthy target can undo now and then, each with the cause. A scenario that makes one
	// is recorded once more if a check of it fails.
	Disturbed map[string]string
	// Defects also runs the checks with the label reports.LabelDefect.
	Defects bool
	// NamedDefects runs only those of them that Select names, or all if Labels mentions the label.
	NamedDefects bool
	// OneTargetEach gives every exclusive and destructive scenario its own target.
	OneTargetEach bool
	// Copies makes the run record its scenarios several times; see Plan.ResultsOfCopies.
	Copies Copies
	// Budget bounds the planned length of the recording, 0 for no bound.
	Budget time.Duration
	// MaxLive limits how many scenarios run at once, 0 for DefaultMaxLive.
	MaxLive int
	// Seed is that of the random gaps between the starts of scenarios.
	Seed uint64
	LatenessPolicy
}

// DefaultMaxLive keeps a run below the usual limit of 1024 open files.
const DefaultMaxLive = 512

// LatenessPolicy decides when measured times cannot be trusted.
type LatenessPolicy struct {
	// TrustedLateness is how late the tool may run before a timed failure is inconclusive, 0 for DefaultTrustedLateness.
	TrustedLateness time.Duration
	// TimedReasons are the reason codes that depend on the clock.
	TimedReasons []string
}

// DefaultTrustedLateness is well below the second by which the bounds of checks are widened.
const DefaultTrustedLateness = 200 * time.Millisecond

func (t LatenessPolicy) bound() time.Duration {
	if t.TrustedLateness > 0 {
		return t.TrustedLateness
	}
	return DefaultTrustedLateness
}

func (t LatenessPolicy) timed(code string) bool { return slices.Contains(t.TimedReasons, code) }

// Names reports whether the selection names a check or its requirement, and not only an area that contains it.
func (o Options) Names(check string) bool {
	requirement := check[:max(0, strings.LastIndex(check, "."))]
	return slices.ContainsFunc(splitSelectors(o.Select), func(selector string) bool {
		return strings.HasPrefix(check, selector) && strings.HasPrefix(selector+".", requirement+".")
	})
}

// asksForDefect reports whether a check with the label reports.LabelDefect is to run.
func (o Options) asksForDefect(check string) bool {
	return o.Defects || o.NamedDefects && (o.Names(check) || strings.Contains(o.Labels, reports.LabelDefect))
}

func (o Options) hasTier(c Check) bool {
	return len(o.Tiers) == 0 || slices.Contains(o.Tiers, c.Rule.Tier)
}

func (o Options) maxLive() int {
	if o.MaxLive > 0 {
		return o.MaxLive
	}
	return DefaultMaxLive
}

// Selection is the part of the options that reports show.
func (o Options) Selection() reports.Selection {
	s := reports.Selection{Select: o.Select, Labels: o.Labels, Levels: o.Levels, Tiers: o.Tiers, All: o.All, Destructive: o.Destructive, Defects: o.Defects}
	if o.Budget > 0 {
		s.Budget = o.Budget.String()
	}
	return s
}
