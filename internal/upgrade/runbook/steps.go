package runbook

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// steps returns the instructions for a hop.
func (h hop) steps() []*step {
	var all []*step
	add := func(applies bool, s *step) {
		if applies {
			all = append(all, s)
		}
	}
	add(true, h.actOnFindings())
	add(h.dropsDoubleWrite() && !h.hasClosedDoubleWrite, closeDoubleWrite(h.oldVersion, ""))
	add(true, h.freeze())
	add(true, h.backUp())
	add(len(h.Schema) > 0, h.changeDatabase())
	add(h.crosses("2.0.0") || h.crosses("3.0.0"), h.openPorts())
	add(true, h.carryOver())
	add(true, h.watch())
	add(h.needsPreparation(), h.prepareRaft())
	add(true, h.replace())
	add(h.changesMode(), h.awaitMode())
	add(true, h.check())
	add(h.changesMode(), closeDoubleWrite(h.newVersion, "require "+h.name("compared")))
	add(true, h.restart())
	add(true, h.checkAgain())
	return all
}

func (h hop) actOnFindings() *step {
	s := newStep("Act on the findings of the plan").list(h.Findings)
	if h.number > 1 {
		s.say("In each shell, set `OLD` to the folder that was `NEW`, and `NEW` to the folder for this step.")
	}
	s.say("Check your own servers too, on one of the nodes. The instructions below solve the problems with tables, ports, properties " +
		"and Raft logs. Solve the others first.")
	return s.run(Once, `tck upgrade check --target "$NODES" --to `+h.newVersion+` --home "$(readlink -f "$OLD")"`)
}

func (h hop) freeze() *step {
	s := newStep("Freeze changes").say("Ask people and pipelines to change no configurations, accounts and persistent instances.")
	if h.IsCluster && h.crosses("2.0.0") {
		s.say("Stop all writes of persistent instances and services, which can now stop Raft for good. Let no client use gRPC yet.")
	}
	return s
}

func (h hop) backUp() *step {
	s := newStep("Back up")
	s.run(Once,
		when(h.number > 1, fmt.Sprintf("require %d-done", h.number-1)),
		"at_all_nodes runs_version "+h.oldVersion,
		"save_snapshot "+h.snapshotFile(),
		"verified "+h.name("snapshot"))
	if h.HasDatabase {
		s.run(Once, "require "+h.name("snapshot"), "dump_database "+h.dumpFile()+" check_dump", "verified "+h.name("dump"))
	} else {
		s.say("If the nodes use an external database, dump it too.")
	}
	return s.say("These files have your secrets. The folder `$OLD` of each node stays as it is, and is the backup of its files.")
}

// requireBackups returns the command which demands the backups, and further steps.
func (h hop) requireBackups(further ...string) string {
	steps := append([]string{"require", h.name("snapshot"), when(h.HasDatabase, h.name("dump"))}, further...)
	return strings.Join(strings.Fields(strings.Join(steps, " ")), " ")
}

func (h hop) changeDatabase() *step {
	s := newStep("Change the database").say("The old nodes keep running. The statements are in `schema.sql`.")
	return s.run(Once,
		h.requireBackups(),
		"check_dump "+h.dumpFile(),
		fmt.Sprintf("apply_schema %d %d", h.number, len(h.Schema)),
		"verified "+h.name("schema"))
}

func (h hop) openPorts() *step {
	s := newStep("Open the new ports")
	if h.crosses("2.0.0") {
		s.say("- The main port + 1000 (9848) for clients, also on load balancers, as plain TCP.")
	}
	if h.crosses("2.0.0") && h.IsCluster {
		s.say("- The main port + 1001 (9849) between the nodes. They still need the main port, and the main port - 1000 (7848).")
	}
	if h.crosses("3.0.0") {
		s.say("- Port 8080 for the people who use the console. If a node has another program there, set `nacos.console.port`.")
	}
	return s
}

func (h hop) watch() *step {
	s := newStep("Start watching").say(`Go on when this says "Upgrade the servers now". It only reads.`)
	const command = `tck upgrade --target "$NODES" --to %s --read-only --wait "${WAIT:-300}s" --out step-%d`
	return s.run(SecondShell, fmt.Sprintf(command, h.newVersion, h.number))
}

func (h hop) prepareRaft() *step {
	s := newStep("Prepare Raft")
	s.say("The new version converts the threshold, metadata and health checks of a service only from a recent write. So each node writes " +
		"a Raft snapshot, and then these settings are written again with their present values. Replace the first node right afterwards; " +
		"after a pause of minutes, paste this block again first.")
	return s.run(Once, h.requireBackups(), "prepare_cluster", "verified "+h.name("raft"))
}

func (h hop) awaitMode() *step {
	s := newStep("Wait until all nodes have left the mode of 1.x").say("That usually takes less than a minute.")
	return s.run(Once, "at_all_nodes runs_version "+h.newVersion, "wait_for at_all_nodes has_left_1x")
}

func (h hop) check() *step {
	s := newStep("Check the result")
	s.say("Press Enter in the second shell. Its report must say PASSED, or have only findings that you have accepted after the rehearsal. " +
		"Then compare with the backup, which excuses no publication:")
	s.run(Once,
		"at_all_nodes runs_version "+h.newVersion,
		when(h.changesMode(), "at_all_nodes has_left_1x"),
		h.compare("compared"))
	return h.offerRestore(s)
}

// compare returns the command that compares the nodes with the backup, and records that as a step.
func (h hop) compare(step string) string {
	return "compare_with " + h.snapshotFile() + " " + h.name(step)
}

func (h hop) offerRestore(s *step) *step {
	restore := "tck snapshot restore " + h.snapshotFile() + ` --target "$NODES" --update`
	s.say("If items or fields such as tags are missing, this lists what can be put back. Add `--apply` to write that, and compare again.")
	return s.run(AfterLoss, restore)
}

func closeDoubleWrite(version, requirement string) *step {
	s := newStep("Close double write")
	s.say("This ends the way back to 1.x with the current data, and must come before any release from 2.2 on.")
	return s.run(Once, requirement, "at_all_nodes runs_version "+version, "at_all_nodes has_left_1x", "close_double_write")
}

func (h hop) checkAgain() *step {
	s := newStep("Compare again, and end the freeze").say("When each node has been restarted:")
	s.run(Once,
		"require "+h.name("compared"),
		"at_all_nodes runs_version "+h.newVersion,
		h.checkHealth(),
		h.compare("done"))
	if release.Compare(h.To, "2.0.0") >= 0 {
		s.say("By a known defect of Nacos, a restart can make persistent instances unhealthy although their cluster has no health check. " +
			"Register such instances again.")
	}
	s.say("Allow changes again. Restart one of your applications, and publish a change that it must get.")
	return s.say("Keep the folder `$OLD` and the backups until you no longer need a way back.")
}
