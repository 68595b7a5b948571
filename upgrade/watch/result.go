package watch

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// report is a record together with the verdicts of its run.
type report struct {
	*Record
	run     *reports.Run
	command commandLine
}

// AddResult gives a run the result of its upgrade, and the statements about it.
func (r *Record) AddResult(run *reports.Run) {
	p := report{Record: r, run: run, command: parseCommand(run.Command)}

	result := &reports.UpgradeResult{
		Rehearsal: p.isRehearsal(), ReadOnly: p.isReadOnly(), From: p.oldVersion(),
		Nodes: p.describeNodes(), Data: p.describeData(), NotServed: p.describeOutages(), Shown: p.shown(), Next: p.nextSteps(),
	}
	result.Via, result.To, result.WentBack = p.path()
	result.Began, result.Ended = r.replacement()

	summary := reports.Statement{Topic: reports.TopicUpgrade, Kind: reports.StatementSummary, Text: p.summary()}
	run.Statements = slices.Concat(run.Statements, []reports.Statement{summary}, r.Statements())
	run.Upgrade = result
}

// isRehearsal also knows a rehearsal that has ended before its first step.
func (p report) isRehearsal() bool {
	if p.Start != nil {
		return p.Start.Steps > 0
	}
	return p.command.has("from")
}

func (p report) isReadOnly() bool {
	if p.Start != nil {
		return p.Start.ReadOnly
	}
	return p.command.value("read-only") == "true"
}

func (p report) oldVersion() string {
	if p.Start != nil {
		return versionsOf(p.Start.Nodes)
	}
	return cmp.Or(release.Name(p.run.Target.Version), unknown)
}

// path returns the versions after the old one. For a run that has not come to its end, to is the version that was intended.
func (p report) path() (via []string, to string, wentBack bool) {
	if !p.isRehearsal() {
		return nil, p.goal(), false
	}

	var versions []string
	for _, s := range p.Stops {
		if s.Rollback {
			wentBack = true
		} else {
			versions = append(versions, s.label())
		}
	}
	versions = slices.Compact(versions)

	intended := p.command.version("to")
	isReached := len(versions) > 0 && (intended == "" || len(p.Stops) >= p.Start.Steps || release.Matches(versions[len(versions)-1], intended))
	if !isReached {
		return versions, intended, wentBack
	}

	last := len(versions) - 1
	return versions[:last], versions[last], wentBack
}

// goal returns the new version of a real upgrade, or "" if the user has not named it and no node has it.
func (p report) goal() string {
	if p.Start == nil {
		return p.command.version("to")
	}

	state, _ := p.lastState()
	version, hasChanged := p.newVersion(Stop{State: state})
	if hasChanged && (p.Start.To == "" || release.Matches(version, p.Start.To)) {
		return release.Name(version)
	}
	return p.Start.To
}

// lastState returns what the nodes said last. It returns false if the run has not asked them since the upgrade began.
func (r *Record) lastState() (State, bool) {
	switch {
	case r.Interrupted != nil:
		return *r.Interrupted, true
	case len(r.Stops) > 0:
		return r.Stops[len(r.Stops)-1].State, true
	}
	return State{}, false
}

// replacement returns the times of day between which the nodes got their new versions.
func (r *Record) replacement() (began, ended time.Time) {
	for _, f := range r.History.Faults {
		if f.Kind != cluster.Upgrade {
			continue
		}

		if began.IsZero() {
			began = r.History.Start.Add(f.Start)
		}
		ended = r.History.Start.Add(f.End)
	}
	return began, ended
}

func (p report) describeNodes() string {
	if len(p.Stops) == 0 {
		return p.unfinished()
	}
	return join(p.pathSentence(), p.ending(), p.harmOfRestarts(), join(p.troubles(p.Stops[len(p.Stops)-1])...))
}

func (p report) describeData() string {
	if len(p.Stops) == 0 {
		return "Not compared."
	}

	losses := join(p.losses()...)
	isHarmed := func(s Stop) bool { return !s.isExplained() }
	if slices.ContainsFunc(p.Stops, isHarmed) || p.Stops[len(p.Stops)-1].fewerEphemeral() != "" || len(p.lostTestData()) > 0 {
		return losses
	}
	return "Nothing was lost of what was compared. " + losses
}

func (p report) describeOutages() string {
	if len(p.History.Faults) == 0 {
		return "Not measured."
	}

	sentences := slices.Concat(p.namingOutages(inUpgrade).sentences(), p.configOutages(inUpgrade).sentences(),
		[]string{p.missingInstances(), p.exposure()}, p.restartOutages())
	return cmp.Or(join(sentences...), "Not measured.")
}

// proofs say what a check has shown if it passes, the most important first.
var proofs = []struct{ check, proof string }{
	{"own-data", "the upgrade kept your data"},
	{"upgraded", "every node runs the new version"},
	{"client-apis", "the calls of clients work"},
	{"raft-groups", "Raft works"},
	{"tokens", "the tokens of running clients are still valid"},
	{"authentication", "access without a login is as before"},
	{"conformance", "the servers behave as before"},
}

// shown returns what an inconclusive run has shown, and "" for other runs.
func (p report) shown() string {
	if p.run.Exit != reports.ExitInconclusive || len(p.Stops) == 0 {
		return ""
	}

	var shown []string
	if p.failure() != "" && p.Stops[len(p.Stops)-1].isExplained() { // no check passes then, although the data was compared
		shown = append(shown, "the nodes that run have your data as before")
	}

	passed := p.checksWith(func(c reports.CheckResult) bool { return c.Verdict == reports.Pass })
	for _, each := range proofs {
		if passed.has(each.check) {
			shown = append(shown, each.proof)
		}
	}

	if len(shown) == 0 {
		return ""
	}
	return strings.Join(shown, "; ") + "."
}

// checkResults has results by the names of their checks: "own-data".
type checkResults map[string]reports.CheckResult

func (p report) checksWith(chosen func(reports.CheckResult) bool) checkResults {
	found := checkResults{}
	for _, c := range p.run.Checks {
		if chosen(c) {
			found[strings.TrimPrefix(c.Requirement, "chaos.")] = c
		}
	}
	return found
}

// failedChecks returns the failures that the user does not expect.
func (p report) failedChecks() checkResults {
	return p.checksWith(func(c reports.CheckResult) bool {
		return c.Verdict == reports.Fail && c.Expectation.Status == reports.Unexpected
	})
}

// has reports whether one of the checks is among the results.
func (c checkResults) has(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return c[name].ID != "" })
}

// join makes a text of the sentences that are not empty.
func join(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(sentences), func(s string) bool { return s == "" }), " ")
}
