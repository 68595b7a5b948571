package runbook

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// steps returns the instructions for a hop.
func (h hop) steps() []*step {
	if h.Platform != Distributions {
		return []*step{h.backUp(), h.watch(), h.replaceContainers(), h.check(), h.restartContainers(), h.checkAgain()}
	}

	return []*step{h.backUp(), h.watch(), h.replace(), h.check(), h.restart(), h.checkAgain()}
}

func (h hop) backUp() *step {
	s := newStep("Freeze changes and back up").list(h.findings())
	h.listEdits(s)
	if h.number > 1 {
		s.say("In each shell, set `OLD` to the %s that was `NEW`, and `NEW` to the %[1]s for this step.", h.Platform.installation())
	}
	if ports := h.newPorts(); len(ports) > 0 {
		s.say("Open the new ports:\n\n%s", strings.Join(ports, "\n"))
	}

	s.say("Ask people and pipelines to change no configurations, accounts and persistent instances.%s", when(h.leaves1x(),
		" Stop all writes of persistent instances and services, which can now stop Raft for good. Let no client use gRPC yet."))
	s.say("The command checks the plan on your servers; read its notes. It saves %s. %s", h.describeBackups(), strings.Join(nonEmpty(
		"These files have your secrets.",
		when(h.mustCloseDoubleWrite(), "It closes double write, which ends a rollback to 1.x with the current data."),
		when(len(h.Schema) > 0, "It then runs the statements of `schema.sql`, while the old nodes keep running, and checks the tables again."),
		when(h.Platform == Distributions, "The folder `$OLD` of each node stays as it is, and is the backup of its files.")), " "))

	snapshot := s.define(h.function("snapshot"),
		"at_all_nodes runs_version "+h.oldVersion,
		"check_plan "+h.newVersion+" "+h.name("plan"),
		when(h.mustCloseDoubleWrite(), "at_all_nodes has_left_1x && close_double_write"),
		"save_snapshot "+h.snapshotFile(),
		"verified "+h.name("snapshot"))

	var dump, schema string
	if h.HasDatabase {
		dump = s.define(h.function("dump"), "dump_database "+h.dumpFile()+" check_dump", "verified "+h.name("dump"))
	}
	if h.hasSchemaStep() {
		schema = s.define(h.function("change_tables"),
			h.requireBackups(),
			when(len(h.Schema) > 0, chain("check_dump "+h.dumpFile(), fmt.Sprintf("apply_schema %d %d", h.number, len(h.Schema)))),
			h.checkTables(),
			"verified "+h.name("schema"))
	}

	return s.run(Once, s.define(h.function("back_up"),
		when(h.number > 1, fmt.Sprintf("require %d-done", h.number-1)),
		unless("require "+h.name("snapshot"), snapshot),
		unless("require "+h.name("dump"), dump),
		schema))
}

// findings leaves out the advice on Java for containers, whose images bring their own Java and start script.
func (h hop) findings() []plan.Finding {
	return slices.DeleteFunc(slices.Clone(h.Findings), func(f plan.Finding) bool {
		return h.Platform != Distributions && (f.ID == "java" || f.ID == "start-script")
	})
}

func (h hop) describeBackups() string {
	if h.HasDatabase {
		return "a snapshot and a dump of the database"
	}

	return "a snapshot; if the nodes use an external database, dump it yourself"
}

// requireBackups returns the command which demands the backups, and further steps.
func (h hop) requireBackups(further ...string) string {
	steps := append([]string{"require", h.name("snapshot"), when(h.HasDatabase, h.name("dump"))}, further...)
	return strings.Join(nonEmpty(steps...), " ")
}

func (h hop) newPorts() []string {
	main := h.mainPort()

	return nonEmpty(
		when(h.crosses("2.0.0"), fmt.Sprintf("- The main port + 1000 (%d) for clients, also on load balancers, as plain TCP.", main+1000)),
		when(h.leaves1x(), fmt.Sprintf(
			"- The main port + 1001 (%d) between the nodes. They still need the main port, and the main port - 1000 (%d).", main+1001, main-1000)),
		when(h.crosses("3.0.0"), "- Port 8080 for the people who use the console. If a node has another program there, set `nacos.console.port`."))
}

func (h hop) watch() *step {
	const command = `tck upgrade --target "$NODES" --to %s --read-only --wait "${WAIT:-300}s" --out step-%d`

	s := newStep("Start watching").say(`Go on when this says "Upgrade the servers now". It only reads.`)

	return s.run(SecondShell, s.define(h.function("watch"), fmt.Sprintf(command, h.newVersion, h.number)))
}

func (h hop) check() *step {
	s := newStep("Check the result")
	s.say("Press Enter in the second shell. Its report must say PASSED, or have only findings that you have accepted after a rehearsal. "+
		"Then compare with the backup. Any later publication counts as a difference.%s",
		when(h.changesMode(), " The command first waits until all nodes have left the mode of 1.x, usually for less than a minute."))
	s.run(Once, s.define(h.function("compare"),
		"at_all_nodes runs_version "+h.newVersion,
		when(h.changesMode(), "wait_for at_all_nodes has_left_1x"),
		when(!h.leaves1x(), h.repairHealth("compared")),
		h.compare("compared")))

	s.say("If items or fields such as tags are missing, this lists what can be put back. Add `--apply` to write that, and compare again.")

	return s.run(AfterLoss, "tck snapshot restore "+h.snapshotFile()+` --target "$NODES" --update`)
}

// repairHealth returns the command for the known defect unhealthy-after-restart that precedes a comparison, or "".
func (h hop) repairHealth(step string) string {
	return when(release.Compare(h.To, "2.0.0") >= 0, "repair_health "+h.snapshotFile()+" "+h.name(step))
}

// compare returns the command that compares the nodes with the backup, and records that as a step.
func (h hop) compare(step string) string {
	return "compare_with " + h.snapshotFile() + " " + h.name(step)
}

func (h hop) checkAgain() *step {
	s := newStep("Compare again, and end the freeze").say("Paste this when each node has been restarted.%s", when(h.repairHealth("done") != "",
		" A start can make a persistent instance without a health check unhealthy. The command first registers such instances again."))
	s.run(Once, s.define(h.function("finish"),
		"require "+h.name("compared"),
		"at_all_nodes runs_version "+h.newVersion,
		h.checkHealth(),
		h.resumeRollouts(`"$NEW"`),
		h.repairHealth("done"),
		h.compare("done")))

	if h.Platform == StatefulSet {
		s.say("The StatefulSet has its update strategy again. **Put the image, the probes and `JAVA_OPT` into your manifest or the values of your " +
			"chart now**, or their next use would start the old version.")
	}

	return s.say("Allow changes again. Restart one of your applications, and publish a change that it must get. "+
		"Keep the %s `$OLD` and the backups until you no longer need a rollback.", h.Platform.installation())
}
