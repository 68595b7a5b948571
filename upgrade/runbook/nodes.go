package runbook

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// oneByOne returns the sentence that keeps an operator from stopping two nodes at once, or "".
func (h hop) oneByOne() string {
	switch {
	case !h.IsCluster || h.Platform == StatefulSet:
		return ""
	case h.Platform == Compose:
		return "Go on to the next host only when the command has passed."
	}

	return "Go on to the next node only when the command has passed."
}

// leavesRaftLogs reports whether the receiving release cannot read the Raft logs of the other.
func (h hop) leavesRaftLogs(writer, reader string) bool {
	return upgradefacts.HasRaftLog(writer, h.IsCluster) && upgradefacts.CannotReadRaftLog(writer, reader)
}

// leftOut returns the argument with which a copy of the data leaves out the files that would harm the receiving release.
func (h hop) leftOut(writer, reader string) string {
	patterns := nonEmpty(
		when(h.leavesRaftLogs(writer, reader), upgradefacts.RaftLogs),
		when(upgradefacts.DemandsRaftIdentity(writer) != upgradefacts.DemandsRaftIdentity(reader), upgradefacts.RaftIdentityState))

	return when(len(patterns) > 0, " "+shellWord(strings.Join(patterns, " ")))
}

// stepForNodes returns a step whose title says that it does something to each node.
func (h hop) stepForNodes(verb string) *step {
	if h.IsCluster {
		return newStep(verb + " one node after the other")
	}

	return newStep(verb + " the server")
}

func (h hop) replace() *step {
	s := h.stepForNodes("Replace")
	s.say("Unpack the new release to `$NEW`. Carry over your changes of `bin/startup.sh`, and put releases of your plugins that fit " +
		"the new version into `$NEW/plugins`. The command appends your old properties to the shipped ones, so yours decide.")
	prepare := h.prepareNode(s)
	s.say("The command checks all that it can, compares the sizes of the heap, and tries the new version as a single server with "+
		"your local settings. Only then does it stop the node, and start the new version on a copy of the data. %s", h.describeReplacement())

	s.sayHowToTry(s.define(h.function("try_new"),
		h.checkFolders(), prepare, checkPrograms(h.To)+" && has_tck", "try_start "+h.newVersion+" "+portProperty(h.To)))

	check := s.define(h.function("check_node"),
		`is_unused && has_room "$OLD" "$NEW"`,
		checkPrograms(h.To)+` && has_tck && can_start "$OLD" && can_start "$NEW"`,
		`is_node_at_url "$OLD" && runs_version `+h.oldVersion+` "$URL"`,
		h.checkHealth(),
		when(h.dropsDoubleWrite(), "at_all_nodes double_write_is_closed"))

	// The trial takes a minute, so the checks come before it and after it. A Raft snapshot would hide the writes of the preparation.
	stop := s.define(h.function("stop_old"),
		h.requireBackups(when(h.hasSchemaStep(), h.name("schema"))),
		prepare,
		check,
		"check_heap",
		h.recheck(when(h.leaves1x(), upgradefacts.OptionsToLeave1x)),
		"adopt_user",
		"try_start "+h.newVersion+" "+portProperty(h.To),
		check,
		when(h.needsPreparation(), "prepare_cluster "+h.newVersion),
		when(h.leavesRaftLogs(h.From, h.To) && !h.needsPreparation(), `write_raft_snapshot "$URL"`),
		"remember_java",
		"verified_on_node may-be-replaced",
		`stop_node "$OLD"`)
	start := s.define(h.function("start_new"),
		"require_on_node may-be-replaced",
		"copy_data"+h.leftOut(h.From, h.To),
		h.startNew(),
		"verified_on_node replaced",
		h.putBack(),
		when(!h.leaves1x(), repairNode(h.To, `"$NEW"`))) // in the mode of 1.x, a gRPC client would keep other nodes from changing theirs

	return s.run(EachNode, s.define(h.function("upgrade_node"), h.checkFolders(), unless("was_stopped", stop), start))
}

func (s *step) sayHowToTry(function string) {
	s.say("For the trial alone, which needs no backup and stops nothing, enter `%s`.", function)
}

func (h hop) describeReplacement() string {
	const (
		preparation = "Right before the first node, it writes the settings of your services again with their present values, because " +
			"the new version converts only recent writes."
		withoutLogs = "The copy has the Raft snapshots and not the Raft logs, on which the new version would fail, perhaps only at a later start."
		freeze      = "Stop all writes of persistent instances and services first: a change in the seconds before the stop would be lost."
	)

	leavesLogs := h.leavesRaftLogs(h.From, h.To)

	return strings.Join(nonEmpty(
		when(leavesLogs, withoutLogs),
		when(leavesLogs && !h.IsCluster, freeze),
		when(h.needsPreparation(), preparation),
		h.oneByOne(),
		when(h.putBack() != "", "It then puts back the persistent instances, settings and switches, which a single server loses in this step."),
		when(!h.IsCluster, "Clients get no answers meanwhile.")), " ")
}

func portProperty(version string) string {
	if release.Compare(version, "3.0.0") >= 0 {
		return "nacos.server.main.port"
	}

	return "server.port"
}

// startNew returns the commands that start the new version, and wait for all nodes.
func (h hop) startNew() string {
	return chain(
		`start_node "$NEW"`+when(h.leaves1x(), " "+shellWord(upgradefacts.OptionsToLeave1x)),
		`await_node "$NEW" `+h.newVersion,
		when(h.IsCluster, "wait_for "+h.checkHealth()))
}

// repairNode returns the command that follows each start of a version in a folder, or "".
func repairNode(version, folder string) string {
	return when(upgradefacts.MayHideUpdates(version), "repair_node "+folder)
}

// explainRestart returns the step of the restart without its commands.
func (h hop) explainRestart() *step {
	s := h.stepForNodes("Restart")
	s.say("Some damage shows only when a new version starts on files that it has written itself. Find that out while you have "+
		"the time and the backups.%s", when(h.oneByOne() != "", " "+h.oneByOne()))
	if h.changesMode() {
		s.say("**The command first closes double write. That ends a rollback to 1.x with the current data.**")
	}
	if h.IsCluster && upgradefacts.MayFallBackTo1x(h.To) {
		s.say("%s", upgradefacts.JointStartWarning)
	}

	return s
}

// closeDoubleWrite returns the commands that come before the first restart in the mode of 2.x, or "".
func (h hop) closeDoubleWrite() string {
	return when(h.changesMode(), chain(
		"at_all_nodes runs_version "+h.newVersion+" && at_all_nodes has_left_1x",
		unless("at_all_nodes double_write_is_closed", "close_double_write")))
}

func (h hop) restart() *step {
	s := h.explainRestart()
	stop := s.define(h.function("stop_new"),
		checkPrograms(h.To)+` && has_tck && can_start "$NEW" && is_node_at_url "$NEW"`,
		h.checkHealth(),
		h.closeDoubleWrite(),
		`stop_node "$NEW"`,
		"verified_on_node stopped-for-restart")

	return s.run(EachNode, s.define(h.function("restart_node"),
		h.checkFolders(),
		"require "+h.name("compared"),
		"require_on_node replaced",
		`has_no_unit_for "$OLD" "$NEW" `+h.name("units"),
		unless("require_on_node stopped-for-restart", stop),
		h.startNew(),
		repairNode(h.To, `"$NEW"`)))
}
