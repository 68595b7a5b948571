package runbook

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
)

// The steps in this file are the same for Compose and for a StatefulSet. The shell functions of each platform stop a container, reach
// its data, and start it.

// runAtEachNode adds a block that calls a function for each node, and records that as a step of the node.
func (h hop) runAtEachNode(s *step, function, step string) *step {
	where := Once
	if h.Platform == Compose {
		where = EachHost
	}

	return s.run(where, "each_node "+function+" "+h.name(step))
}

// ofNode returns the words under which verified steps of the current node are recorded.
func (h hop) ofNode(steps ...string) string {
	var words []string
	for _, step := range steps {
		words = append(words, `"`+h.name(step)+`-$NODE"`)
	}

	return strings.Join(words, " ")
}

// javaOptions returns what JAVA_OPT of the new containers must have, or "".
func (h hop) javaOptions() string {
	return strings.Join(nonEmpty(
		when(h.leaves1x(), upgradefacts.OptionsToLeave1x),
		when(h.leaves1x() && upgradefacts.NeedsFrom1xProperty(h.To), "-D"+upgradefacts.From1xProperty+"=true")), " ")
}

// resumeRollouts returns the command that ends the work on a StatefulSet whose pods run an image, or "".
func (h hop) resumeRollouts(image string) string {
	return when(h.Platform == StatefulSet, "resume_rollouts "+image+" "+h.checkHealth())
}

// withProbes returns the call of a function for the probes of a StatefulSet, or "".
func (h hop) withProbes(function string) string {
	return when(h.Platform == StatefulSet, fmt.Sprintf("%s %d", function, h.number))
}

// startContainer returns the commands that start the stopped node, and wait for all nodes.
func (h hop) startContainer(image string) string {
	return chain("start_container", "await_container "+image+" "+h.checkHealth())
}

func (h hop) replaceContainers() *step {
	s := h.stepForNodes("Replace")
	h.explainDefinition(s)
	s.say("The command checks all that it can, and tries the new image as a single server with your local settings. "+
		"Only then does it stop a node, save its data in `$WORK`, and start the new image on that data. %s", h.describeReplacement())

	trial := fmt.Sprintf("try_image %s %s %d", h.newVersion, portProperty(h.To), h.number)
	tryNode := s.define(h.function("try_node"), when(h.Platform == Compose, `define_node "$NEW"`), trial)
	s.sayHowToTry(s.define(h.function("try_new"), "withdraw_at_nodes "+h.name("tried"), "each_node "+tryNode+" "+h.name("tried")))

	check := s.define(h.function("check_node"),
		`runs_image "$OLD"`,
		h.checkHealth(),
		when(h.dropsDoubleWrite(), "at_all_nodes double_write_is_closed"))

	// The trial takes a minute, so the checks come before it and after it. A Raft snapshot would hide the writes of the preparation.
	stop := s.define(h.function("stop_old"),
		h.requireBackups(when(h.hasSchemaStep(), h.name("schema"))),
		check,
		fmt.Sprintf(`can_save_data "before-%d.$NODE.tar"`, h.number),
		when(h.Platform == StatefulSet, "keeps_data"+when(h.IsCluster, " in-cluster")),
		h.withProbes("save_probes"),
		`define_node "$NEW"`+when(h.javaOptions() != "", " "+shellWord(h.javaOptions())),
		when(h.needsSecrets(), "check_variables "+h.name("secrets")),
		when(h.startsAskingAdmins(), "check_admin_variable"),
		h.recheck(""),
		trial,
		check,
		when(h.needsPreparation(), "prepare_cluster "+h.newVersion),
		when(h.leavesRaftLogs(h.From, h.To) && !h.needsPreparation(), "at_all_nodes write_raft_snapshot"),
		"verified "+h.ofNode("stopped"),
		`stop_container "$NEW"`)

	return h.runAtEachNode(s, s.define(h.function("upgrade_node"),
		fmt.Sprintf("is_not_rolled_back %d", h.number),
		unless(fmt.Sprintf("was_replaced %d", h.number), stop),
		fmt.Sprintf("pass_data %d%s", h.number, h.leftOut(h.From, h.To)),
		h.startContainer(`"$NEW"`),
		h.putBack(),
		when(!h.leaves1x() && upgradefacts.MayHideUpdates(h.To), "repair_container")), "replaced")
}

// explainDefinition says what changes in the Compose file or in the template.
func (h hop) explainDefinition(s *step) {
	options := when(h.javaOptions() != "", " and `"+h.javaOptions()+"` in `JAVA_OPT`")
	if h.Platform == Compose {
		s.say("In your Compose file, give the nodes the image `$NEW`%s%s. **Do not run `up`**, which would replace all nodes at once.",
			options, when(len(h.newPorts()) > 0, ", and publish the new ports"))
	} else {
		s.say("The command sets the update strategy `OnDelete`, and gives the template the image `$NEW`%s. Until the restart in %d.5, an init "+
			"container holds each new pod until the command has prepared its data. If Kubernetes replaces a pod meanwhile, put that pod "+
			"first in `NAMES`, and paste the block again. Change probes only when the command asks; a rollback restores them.", options, h.number)
	}

	if h.needsSecrets() {
		s.say("Every node needs the same `NACOS_AUTH_TOKEN`, `NACOS_AUTH_IDENTITY_KEY` and `NACOS_AUTH_IDENTITY_VALUE`; " +
			"`head -c 48 /dev/urandom | base64` makes a value. The command refuses the values that Nacos has shipped. " + changeSecretsFirst)
	}
	if h.startsAskingAdmins() {
		s.say("Nacos 3 asks administrators to log in. To go on without a login, give the nodes `NACOS_AUTH_ADMIN_ENABLE=false` and " +
			"`NACOS_AUTH_CONSOLE_ENABLE=false` when the command asks. Otherwise, set `ADMIN` and export `NACOS_TCK_PASSWORD` in each shell.")
	}

	var renames []string
	for _, r := range upgradefacts.Renames(h.From, h.To) {
		renames = append(renames, "`"+r.Old+"` is now `"+r.New+"`")
	}
	if h.From != "" && len(renames) > 0 && len(h.home().Names) == 0 { // otherwise the list of changes has the names that matter
		s.say("If you mount a file of properties, rename these in it: %s.", strings.Join(renames, "; "))
	}
}

func (h hop) restartContainers() *step {
	s := h.explainRestart()
	stop := s.define(h.function("stop_new"),
		`runs_image "$NEW"`,
		h.checkHealth(),
		h.closeDoubleWrite(),
		"stop_container",
		"verified "+h.ofNode("stopped-for-restart"))

	return h.runAtEachNode(s, s.define(h.function("restart_node"),
		"require "+h.name("compared")+" "+h.ofNode("replaced"),
		unless("require "+h.ofNode("stopped-for-restart"), stop),
		h.startContainer(`"$NEW"`),
		when(upgradefacts.MayHideUpdates(h.To), "repair_container")), "restarted")
}

// sayOldImage asks for the edit that each rollback in Compose needs.
func (h hop) sayOldImage(s *step) {
	if h.Platform == Compose {
		s.say("First give the nodes the image `$OLD` again in your Compose file, and do not run `up`.")
	}
}

func (h hop) returnContainers(s *step) {
	h.sayOldImage(s)
	isUntouched := fmt.Sprintf("is_untouched %d", h.number)
	stop := s.define(h.function("return_node"),
		when(h.changesMode(), "at_all_nodes double_write_is_open"),
		`define_node "$OLD"`,
		h.withProbes("restore_probes"),
		"verified "+h.name("rollback"),
		when(h.leavesRaftLogs(h.To, h.From), "try_raft_snapshots"),
		`stop_container "$OLD"`,
		"verified "+h.ofNode("stopped-for-return"))
	stop = unless("require "+h.ofNode("stopped-for-return"), stop)
	passBack := fmt.Sprintf("pass_data_back %d%s", h.number, h.leftOut(h.To, h.From))

	if h.refusesOldNodes() {
		h.runAtEachNode(s.say(stopAllFirst), s.define(h.function("stop_for_return"), stop), "left")
		h.runAtEachNode(s.say("When all have stopped, start them:"), s.define(h.function("start_returned"),
			"require "+h.ofNode("stopped-for-return"), passBack, "start_container"), "returned")
		return
	}

	if h.IsCluster {
		s.say("%s", strings.TrimSpace("If a node is down, put it first in `NAMES`. "+h.oneByOne()))
	}
	rollBack := s.define(h.function("roll_back"), stop, passBack, h.startContainer(`"$OLD"`))
	h.runAtEachNode(s, s.define(h.function("roll_back_node"), unless(isUntouched, rollBack)), "returned")
}

func (h hop) stopForBackups(s *step) {
	h.sayOldImage(s)
	h.runAtEachNode(s, s.define(h.function("stop_for_backups"),
		"require "+h.name("may-go-back"),
		`define_node "$OLD"`,
		h.withProbes("restore_probes"),
		"verified "+h.name("rollback"),
		`stop_container "$OLD"`), "stopped-for-backups")
}

// startRestoredContainers restores the data only now, because a StatefulSet may make a pod only when the pod before it is ready.
func (h hop) startRestoredContainers(s *step) {
	restore := s.define(h.function("restore_node"), fmt.Sprintf("put_backup %d", h.number), "verified "+h.ofNode("restored"))
	h.runAtEachNode(s, s.define(h.function("start_restored"),
		"require "+h.name("loaded")+" "+h.ofNode("stopped-for-backups"),
		unless("require "+h.ofNode("restored"), restore),
		"start_container"), "started")
}
