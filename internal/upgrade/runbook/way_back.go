package runbook

import "fmt"

// waysBack has two ways to the old release, and what follows either way. The first way keeps the changes since the upgrade.
func (h hop) waysBack() []*step {
	return []*step{h.backWithCurrentData(), h.backFromBackups(), h.afterWayBack()}
}

func (h hop) backWithCurrentData() *step {
	s := newStep(fmt.Sprintf("The way back from step %d, with the current data", h.number)).list(h.FindingsBack)
	rehearsed := "The rehearsal has not taken this way; `--rollback` does so for its last step."
	if h.WentBack {
		rehearsed = "The rehearsal includes this way; see its result at the top."
	}
	s.say("%s New tables and columns can stay.", rehearsed)
	if h.changesMode() {
		s.say("It is open only while double write is on. Stop all writes of persistent instances first, and move gRPC clients to HTTP.")
	}

	leftOut := h.raftLogs(h.To, h.From)
	if leftOut != "" {
		s.say("The old version cannot read the Raft logs of the new one, so it gets the data with Raft snapshots and without the logs.")
	}
	if h.IsCluster {
		s.say("Leave out the nodes that you have not stopped. %s", oneByOne)
	}
	s.run(EachNode,
		h.checkFolders(),
		"require_on_node "+h.name("prepared"),
		when(h.changesMode(), "at_all_nodes double_write_is_open"),
		checkPrograms(h.From)+` && can_start "$OLD" && can_return`,
		"abandon_new",
		when(leftOut != "", "try_raft_snapshot"),
		`stop_node "$NEW"`,
		"return_data"+leftOut,
		"verified_on_node returned")
	s.run(EachNode,
		h.checkFolders(),
		"require_on_node returned",
		`start_node "$OLD"`,
		`await_node "$OLD" `+h.oldVersion,
		when(h.IsCluster, "wait_for "+h.checkHealth()))

	if h.crosses("3.0.0") {
		h.deleteCopies(s)
	}
	return s
}

func (h hop) deleteCopies(s *step) {
	s.say("Nacos 3 has copied each configuration of the default namespace to the tenant `public`, and the old release does not " +
		"update these copies. At the next upgrade, a copy brings back a deleted configuration, or keeps the nodes from starting.")
	if !h.HasDatabase {
		return
	}
	s.say("Delete the copies when all nodes run the old release, before you allow changes again:")
	s.run(Once,
		"at_all_nodes runs_version "+h.oldVersion,
		"check_dump "+h.dumpFile(),
		"dump_current_rows",
		"delete_copies config_info 'data_id, group_id, md5'",
		"delete_copies config_info_gray 'data_id, group_id, gray_name, md5'")
}

func (h hop) backFromBackups() *step {
	s := newStep(fmt.Sprintf("The way back from step %d, from the backups", h.number))
	s.say("Take this way if the first one fails or is closed. All changes since the backup are lost, and clients get no answers meanwhile.")
	s.run(Once,
		h.requireBackups(),
		when(h.HasDatabase, "check_dump "+h.dumpFile()),
		"verified "+h.name("may-go-back"))

	s.say("Stop all nodes, and give each the files that it had before the upgrade:")
	s.run(EachNode,
		h.checkFolders(),
		"require "+h.name("may-go-back"),
		checkPrograms(h.From)+` && can_start "$OLD"`,
		"abandon_new",
		`stop_node "$NEW" && stop_node "$OLD"`,
		"restore_data",
		"verified_on_node restored")

	if h.HasDatabase {
		s.say("Then load the dump. The rows that it replaces are saved first.")
		s.run(Once, "require "+h.name("may-go-back"), "at_all_nodes is_closed", "load_dump "+h.dumpFile()+" "+h.name("loaded"))
	} else {
		s.say("If the nodes use an external database, load its dump now.")
		s.run(Once, "require "+h.name("may-go-back"), "at_all_nodes is_closed", "verified "+h.name("loaded"))
	}

	s.say("Then start all nodes. This block does not wait, because a node of a cluster is not ready without the others.")
	return s.run(EachNode, h.checkFolders(), "require "+h.name("loaded"), "require_on_node restored", `start_node "$OLD"`)
}

func (h hop) afterWayBack() *step {
	s := newStep(fmt.Sprintf("After either way back from step %d", h.number))
	s.run(Once,
		"withdraw "+h.name("compared")+" "+h.name("done"),
		"wait_for at_all_nodes runs_version "+h.oldVersion,
		"wait_for "+h.checkHealth(),
		h.compare("back"))
	h.offerRestore(s)

	s.say("Another attempt needs new backups, so move the old ones away. Also unpack the new release to an empty `$NEW` on each node, " +
		"and remove `$WORK/verified` on the other machines.")
	return s.run(BeforeRetry, "require "+h.name("back"), fmt.Sprint("archive_attempt ", h.number))
}
