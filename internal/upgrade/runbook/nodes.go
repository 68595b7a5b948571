package runbook

import "github.com/nacos-tck/nacos-tck/internal/upgrade"

const oneByOne = "Paste both blocks on one node, and only then go on to the next node."

// raftLogs returns the argument with which a copy of the data leaves out the Raft logs, if the receiving release cannot read them.
func (h hop) raftLogs(writer, reader string) string {
	isUnreadable := upgrade.HasRaftLog(writer, h.IsCluster) && upgrade.CannotReadRaftLog(writer, reader)
	return when(isUnreadable, " "+shellWord(upgrade.RaftLogs))
}

func (h hop) changesAfterRaftSnapshot() string {
	if h.IsCluster {
		return "The latest changes come from the other nodes."
	}
	return "Stop all writes of persistent instances and services first: a change in the seconds before the server stops would be lost."
}

func (h hop) replace() *step {
	s := newStep("Replace the server")
	if h.IsCluster {
		s = newStep("Replace one node after the other").say(oneByOne)
	} else {
		s.say("Clients get no answers meanwhile.")
	}

	leftOut := h.raftLogs(h.From, h.To)
	if leftOut != "" {
		s.say("The new version would fail on the Raft logs of the old one, perhaps only at a later start. "+
			"So the new node gets its data with the Raft snapshots and without the logs. %s", h.changesAfterRaftSnapshot())
	}

	s.say("The first block checks all that it can, and then stops the node:")
	s.run(EachNode,
		h.checkFolders(),
		h.requireBackups(when(len(h.Schema) > 0, h.name("schema")), when(h.needsPreparation(), h.name("raft"))),
		"require_on_node "+h.name("prepared"),
		`is_unused && has_room "$OLD" "$NEW"`,
		checkPrograms(h.To)+` && can_start "$OLD" && can_start "$NEW"`,
		`is_node_at_url "$OLD" && runs_version `+h.oldVersion+` "$URL"`,
		h.checkHealth(),
		when(h.dropsDoubleWrite(), "at_all_nodes double_write_is_closed"),
		"adopt_user",
		when(leftOut != "" && !h.needsPreparation(), "write_raft_snapshot"), // after the preparation, it would hide the new writes
		"verified_on_node may-be-replaced",
		`stop_node "$OLD"`)

	s.say("The second block starts the new version on a copy of the data:")
	return s.run(EachNode,
		h.checkFolders(),
		"require_on_node may-be-replaced",
		"copy_data"+leftOut,
		h.startNew(),
		`await_node "$NEW" `+h.newVersion,
		when(h.IsCluster, "wait_for "+h.checkHealth()),
		"verified_on_node replaced")
}

func (h hop) startNew() string {
	return `start_node "$NEW"` + when(h.IsCluster && h.crosses("2.0.0"), " "+shellWord(upgrade.OptionsToLeave1x))
}

func (h hop) restart() *step {
	s := newStep("Restart the server")
	if h.IsCluster {
		s = newStep("Restart one node after the other")
	}
	s.say("Some damage shows only when a new version starts on files that it has written itself. Find that out while you have "+
		"the time and the backups.%s", when(h.IsCluster, " "+oneByOne))

	s.run(EachNode,
		h.checkFolders(),
		"require "+h.name("compared"),
		"require_on_node replaced",
		checkPrograms(h.To)+` && can_start "$NEW" && is_node_at_url "$NEW"`,
		h.checkHealth(),
		when(h.changesMode(), "at_all_nodes double_write_is_closed"),
		`stop_node "$NEW"`)
	return s.run(EachNode,
		h.checkFolders(),
		"require_on_node replaced",
		h.startNew(),
		`await_node "$NEW" `+h.newVersion,
		when(h.IsCluster, "wait_for "+h.checkHealth()))
}
