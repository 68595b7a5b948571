package runbook

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

// rollbacks has two ways to the old release, and what follows either way. The first way keeps the changes since the upgrade.
func (h hop) rollbacks() []*step {
	return []*step{h.rollbackWithCurrentData(), h.rollbackFromBackups(), h.afterRollback()}
}

func (h hop) rollbackWithCurrentData() *step {
	s := newStep(fmt.Sprintf("Rollback of step %d, with the current data", h.number)).list(h.FindingsBack)
	rehearsed := "No rehearsal has taken this way; `upgrade --rollback` does so for its last step."
	if h.WentBack {
		rehearsed = "The rehearsal includes this way; see its result at the top."
	}
	s.say("%s New tables and columns can stay.%s", rehearsed, when(h.changesMode(),
		" It is open only while double write is on. Stop all writes of persistent instances first, and move gRPC clients to HTTP."))

	if h.Platform == Distributions {
		h.returnFolders(s)
	} else {
		h.returnContainers(s)
	}
	if h.crosses("3.0.0") {
		h.deleteCopies(s)
	}

	return s
}

// refusesOldNodes reports whether all new nodes must stop before an old node starts.
func (h hop) refusesOldNodes() bool {
	return h.IsCluster && upgradefacts.DemandsRaftIdentity(h.To) && !upgradefacts.DemandsRaftIdentity(h.From)
}

const stopAllFirst = "The new nodes refuse old nodes, so stop all nodes first. Clients get no answers meanwhile."

func (h hop) returnFolders(s *step) {
	stop := s.define(h.function("return_node"),
		h.checkFolders(),
		"require_on_node "+h.name("prepared"),
		when(h.changesMode(), "at_all_nodes double_write_is_open"),
		checkPrograms(h.From)+` && can_start "$OLD" && can_return`,
		"abandon_new",
		when(h.leavesRaftLogs(h.To, h.From), "try_raft_snapshot"),
		`stop_node "$NEW"`,
		"return_data"+h.leftOut(h.To, h.From),
		"verified_on_node returned")
	start := chain(h.checkFolders(), "require_on_node returned", `start_node "$OLD"`)

	if h.refusesOldNodes() {
		s.say(stopAllFirst).run(EachNode, stop)
		s.say("When all have stopped, start them:").run(AfterAllNodes, s.define(h.function("start_returned"), start, h.checkUnitsOfRollback()))
	} else {
		if h.IsCluster {
			s.say("Leave out the nodes that you have not stopped. %s", h.oneByOne())
		}
		s.run(EachNode, s.define(h.function("roll_back_node"),
			unless("require_on_node returned", stop),
			start,
			`await_node "$OLD" `+h.oldVersion,
			when(h.IsCluster, "wait_for "+h.checkHealth()),
			h.checkUnitsOfRollback()))
	}
}

func (h hop) deleteCopies(s *step) {
	s.say("Nacos 3 has copied each configuration of the default namespace to the tenant `public`, and the old release does not " +
		"update these copies. At the next upgrade, a copy brings back a deleted configuration, or keeps the nodes from starting.")
	if !h.HasDatabase {
		return
	}

	s.say("Delete the copies when all nodes run the old release, before you allow changes again:")
	s.run(Once, s.define(h.function("delete_copies"),
		"wait_for at_all_nodes runs_version "+h.oldVersion,
		"check_dump "+h.dumpFile(),
		"dump_current_rows",
		"delete_copies config_info 'data_id, group_id, md5'",
		"delete_copies config_info_gray 'data_id, group_id, gray_name, md5'"))
}

func (h hop) rollbackFromBackups() *step {
	s := newStep(fmt.Sprintf("Rollback of step %d, from the backups", h.number))
	s.say("Take this way if the first one fails or is closed. All changes since the backup are lost, and clients get no answers meanwhile. "+
		"The four commands check the backups, stop the nodes, %s, and start the nodes without waiting for them.", h.describeLoading())

	s.run(Once, s.define(h.function("check_backups"),
		h.requireBackups(),
		when(h.HasDatabase, "check_dump "+h.dumpFile()),
		"verified "+h.name("may-go-back")))

	stop, start := h.restoreFolder, h.startRestoredFolder
	if h.Platform != Distributions {
		stop, start = h.stopForBackups, h.startRestoredContainers
	}
	stop(s)

	load := "verified " + h.name("loaded")
	if h.HasDatabase {
		load = "load_dump " + h.dumpFile() + " " + h.name("loaded")
	}
	s.run(Once, s.define(h.function("load_backup"), "require "+h.name("may-go-back"), "at_all_nodes is_closed", load))
	start(s)

	return s
}

func (h hop) restoreFolder(s *step) {
	s.run(EachNode, s.define(h.function("restore_node"),
		h.checkFolders(),
		"require "+h.name("may-go-back"),
		checkPrograms(h.From)+` && can_start "$OLD"`,
		"abandon_new",
		`stop_node "$NEW" && stop_node "$OLD"`,
		"restore_data",
		"verified_on_node restored"))
}

func (h hop) startRestoredFolder(s *step) {
	s.run(EachNode, s.define(h.function("start_restored"),
		h.checkFolders(),
		"require "+h.name("loaded"),
		"require_on_node restored",
		`start_node "$OLD"`,
		h.checkUnitsOfRollback()))
}

func (h hop) checkUnitsOfRollback() string {
	return `has_no_unit_for "$NEW" "$OLD" ` + h.name("units-back")
}

func (h hop) describeLoading() string {
	if h.HasDatabase {
		return "load the dump after saving the rows that it replaces"
	}

	return "check that all have stopped (load the dump of an external database then)"
}

func (h hop) afterRollback() *step {
	s := newStep(fmt.Sprintf("After either rollback of step %d", h.number))
	s.run(Once, s.define(h.function("compare_rollback"),
		"withdraw "+h.name("compared")+" "+h.name("done"),
		"wait_for at_all_nodes runs_version "+h.oldVersion,
		"wait_for "+h.checkHealth(),
		h.withProbes("restore_probes"),
		h.resumeRollouts(`"$OLD"`),
		when(upgradefacts.MayHideUpdates(h.From), `{ tck upgrade repair --target "$NODES" || echo "WARNING: the repair has failed."; }`),
		h.compare("back")))

	s.say("If the comparison finds a loss, restore it as in %d.4. Another attempt needs new backups, so move the old ones away. "+
		"%s", h.number, h.Platform.beforeRetry())

	return s.run(BeforeRetry, fmt.Sprintf("require %s && archive_attempt %d", h.name("back"), h.number))
}
