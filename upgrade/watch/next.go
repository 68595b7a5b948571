package watch

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Nobody repeats a real upgrade. So its next steps begin with the servers as they are now.

// earlierSnapshot is the name that the manual gives to the snapshot from before an upgrade.
const earlierSnapshot = "before.yaml"

// snapshotFile returns that name only for a run that has saved no snapshot itself.
func (p report) snapshotFile() string {
	if p.Start != nil && p.Start.Snapshot != "" {
		return p.Start.Snapshot
	}

	return earlierSnapshot
}

const loginAdvice = "Name your administrator with --user, and put the password into NACOS_TCK_PASSWORD."

type steps = []reports.NextStep

func step(text, command string) steps { return steps{{Text: text, Command: command}} }

// nextSteps returns at least one step.
func (p report) nextSteps() steps {
	if p.isRehearsal() {
		return p.afterRehearsal()
	}
	return append(p.afterUpgrade(), p.cleanUp()...)
}

func (p report) afterUpgrade() steps {
	switch {
	case p.Start == nil && !p.isCut():
		return p.beforeUpgrade()
	case p.run.Stop != nil || len(p.Stops) == 0:
		return p.afterInterruption()
	case p.run.Exit == reports.ExitFailed:
		return p.afterFailure()
	case p.run.Exit == reports.ExitInconclusive:
		return p.afterInconclusive()
	case p.run.Exit == reports.ExitExpected:
		return p.restart()
	case p.run.Exit == reports.ExitStale:
		return append(step("Remove the outdated expectations from your file. The upgrade needs no repair.", ""), p.restart()...)
	}
	return p.recheck("The run has no result that you can rely on.", p.command, readOnly)
}

func (p report) isCut() bool { return p.run.Stop != nil && p.run.Stop.Cause == reports.CauseLogCut }

func (p report) beforeUpgrade() steps {
	again := step("Start the run again. It has not begun the upgrade.", p.sameCommand())
	if p.run.Stop != nil {
		return again
	}
	return append(p.diagnose(), again...)
}

func (p report) afterInterruption() steps {
	next := p.finish()
	if len(p.Stops) == 0 {
		next = append(next, p.compareData("The run has not compared your data.", p.command)...)
	}
	return append(next, p.missedConformance()...)
}

func (p report) afterFailure() (next steps) {
	failed := p.failedChecks()
	if len(failed) == 0 { // only the clean-up has failed
		return p.diagnose()
	}

	areNodesBroken := slices.Contains([]string{"down", "stopped-again"}, failed["upgraded"].Code)
	if areNodesBroken {
		next = step("Look in the logs of the nodes that have stopped, remove the cause, and start them.", "")
	} else if failed.has("upgraded") {
		next = p.finish()
	}

	if failed.has("tokens") {
		next = append(next, reports.NextStep{
			Text: "Give every node the old secret for tokens, whose property the findings name, and restart it. Or restart all applications.",
		})
	}

	if failed.has("own-data", "switches") {
		next = append(next, p.recoverData()...)
	}

	if !areNodesBroken && failed.pointToProperties() {
		next = append(next, reports.NextStep{
			Text: "Compare application.properties of each node with the old file. Carry over the properties that the findings concern.",
		})
	}

	defects := p.knownDefects()
	if failed.has("raft-groups", "upgrade-mode") || len(next)+len(defects) == 0 {
		next = append(next, p.diagnose()...)
	}

	return slices.Concat(defects, next, p.goBack())
}

// recoverData returns nothing if the nodes only disagree, or fail to show data.
func (p report) recoverData() (next steps) {
	var hasLostDurable, hasLostEphemeral bool
	for _, c := range p.Stops[len(p.Stops)-1].Data.Changes {
		switch {
		case !c.IsLoss() || c.Kind == snapshot.Access:
		case c.Kind == snapshot.Ephemeral:
			hasLostEphemeral = true
		default:
			hasLostDurable = true
		}
	}

	if hasLostDurable {
		next = step("Plan how to restore what is lost from your snapshot, here "+p.snapshotFile()+". The command only prints that plan.",
			p.command.restore(p.snapshotFile()))
	}
	if hasLostEphemeral {
		next = append(next, reports.NextStep{
			Text: "Look in the logs of the applications whose instances are gone. Only they can register these instances again.",
		})
	}
	return next
}

// pointToProperties reports whether a check has failed that a property which was not carried over can break.
func (c checkResults) pointToProperties() bool {
	return c.has("authentication", "client-apis", "monitoring", "conformance")
}

func (p report) afterInconclusive() (next steps) {
	if p.failure() != "" {
		return slices.Concat(p.finish(), p.compareUnread(), p.missedConformance())
	}

	open := p.checksWith(func(c reports.CheckResult) bool { return c.Verdict == reports.Inconclusive })
	if open.has("own-data", "switches", "authentication") {
		next = p.compareUnread()
		if len(next) == 0 {
			next = p.compareData("The run could not compare all.", p.command)
		}
	}
	if open.has("conformance") {
		next = append(next, p.conformance()...)
	}

	for _, name := range []string{"own-data", "switches", "authentication", "conformance"} {
		delete(open, name)
	}
	if len(open) > 0 {
		next = append(next, p.recheckOpen(open)...)
	}
	return next
}

// recheckOpen is for the checks that need no data from before the upgrade.
func (p report) recheckOpen(open checkResults) steps {
	command := p.command
	advice := ""
	if slices.ContainsFunc(slices.Collect(maps.Values(open)), needsLogin) {
		command = command.withLogin()
		advice = loginAdvice
	}

	for _, check := range Checks() {
		delete(open, check.Name)
	}
	needsTestData := len(open) > 0 && !p.isReadOnly()
	if needsTestData {
		return p.recheck(join("This writes test data again.", advice), command, " --no-conformance")
	}
	return p.recheck(advice, command, readOnly)
}

func needsLogin(c reports.CheckResult) bool { return c.Obstacle == reports.ObstacleNoAdministrator }

const readOnly = " --read-only"

// watch returns the command that watches the servers until the user presses Enter, and then expects a version.
func (p report) watch(version string) string {
	return p.command.on("upgrade") + toFlag(version) + readOnly
}

// recheck runs the checks of an upgrade with a command that does nothing.
func (p report) recheck(remark string, command commandLine, mode string) steps {
	nothing := " -- true"
	if p.run.Environment.OS == "windows" {
		nothing = " -- cmd /c exit"
	}

	version := p.goal()
	if version == "" {
		version = p.oldVersion()
	}
	text := join("Check the servers as they are now, without another upgrade.", remark)
	return step(text, command.on("upgrade")+toFlag(version)+mode+nothing)
}

// finish leads to a cluster whose nodes all have the new version.
func (p report) finish() steps {
	state, isKnown := p.lastState()
	if !isKnown {
		return step("Find out which node has which version. Then finish the upgrade, or go back.", p.command.on("doctor"))
	}

	var behind []string
	goal := p.goal()
	for _, n := range state.Nodes {
		if n.Down || goal == "" || !release.Matches(n.Version, goal) {
			behind = append(behind, n.Name)
		}
	}

	switch {
	case len(behind) == 0:
		return p.recheck("All nodes have the new version.", p.command, readOnly)
	case !p.hasChangedNodes():
		return step("No node has a new version. Find out why, and start the upgrade again.", p.sameCommand())
	}
	return step("Start this command, and finish the upgrade of "+some(behind)+" when it asks.", p.watch(goal))
}

// hasChangedNodes reports whether a node is down, or has another version than before.
func (p report) hasChangedNodes() bool {
	state, _ := p.lastState()
	return slices.ContainsFunc(state.Nodes, func(n Node) bool { return n.label() != p.versionBefore(n) })
}

func (p report) goBack() steps {
	if !p.hasChangedNodes() {
		return nil
	}
	return step("If you cannot repair this within your maintenance window, start this command, and roll back by your runbook when it asks.",
		p.watch(p.oldVersion()))
}

// restart shows what a watched upgrade cannot show.
func (p report) restart() (next steps) {
	last := p.Stops[len(p.Stops)-1]
	if p.mayHaveUnreadableRaftLog(last) {
		next = step("If the nodes were started with the Raft logs of the old version, first read the warning on restarts, which has the repair.", "")
	}

	what := "restart one node after the other"
	if len(p.Start.Nodes) == 1 {
		what = "restart the server"
	}

	return append(next, reports.NextStep{
		Text:    "Start this command, and " + what + " when it asks you to upgrade. Keep the old version and its data until that has passed.",
		Command: p.watch(versionsOf(last.Nodes)),
	})
}

func (p report) diagnose() steps {
	return step("Ask the servers for the cause. The command only reads.", p.command.on("doctor"))
}

// compareUnread returns nothing if all data was compared.
func (p report) compareUnread() steps {
	unread := p.Stops[len(p.Stops)-1].Data.NotCompared()
	if len(unread) == 0 {
		return nil
	}

	const cause = "The run could not read all data."
	if !slices.ContainsFunc(unread, func(u seed.Unread) bool { return u.Cause == snapshot.Forbidden }) {
		return p.compareData(cause, p.command)
	}

	return p.compareData(join(cause, loginAdvice), p.command.withLogin())
}

func (p report) compareData(cause string, command commandLine) steps {
	text := join(cause, "Compare the servers with your snapshot from before the upgrade, here "+p.snapshotFile()+".")
	return step(text, command.diff(plaintext.ShellWord(p.snapshotFile())))
}

// missedConformance returns nothing if the conformance checks have a result, or were not asked for.
func (p report) missedConformance() steps {
	isUnwanted := p.isReadOnly() || p.command.value("no-conformance") == "true"
	hasResult := p.Conformance != nil && p.Conformance.result().Verdict != reports.Inconclusive
	if isUnwanted || hasResult || !p.hasChangedNodes() {
		return nil
	}
	return p.conformance()
}

// conformance selects no more than the upgrade would have run.
func (p report) conformance() steps {
	state, _ := p.lastState()
	deployment := harm.Deployment{Versions: []string{p.goal()}, Cluster: harm.No}
	if len(state.Nodes) > 1 {
		deployment.Cluster = harm.Yes
	}

	command := p.command.on("conformance") + " --one-way"
	if deployment.RiskOf(harm.ManyServices) != nil {
		command += " --tier core"
	}

	text := "Run the conformance checks when the servers are quiet and all upgraded. They write test data, and remove it."
	if len(state.Nodes) > 1 {
		text += " They test the first node that you name."
	}
	return step(text, command)
}

func (p report) cleanUp() steps {
	hasLeftData := p.run.Cleanup != nil && len(p.run.Cleanup.Left) > 0
	mayHaveLeftData := p.isCut() && !p.isReadOnly()
	if !hasLeftData && !mayHaveLeftData {
		return nil
	}
	return step("When all nodes answer, remove the test data that is left.", p.command.on("chaos undo"))
}

func (p report) sameCommand() string {
	return strings.TrimSpace(p.run.Command + " " + withoutReminder(p.run.CommandEnd))
}
