package runbook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// crosses reports whether a hop is the first one to reach a release.
func (h Hop) crosses(version string) bool {
	return h.From != "" && release.Compare(h.From, version) < 0 && release.Compare(h.To, version) >= 0
}

// changesMode reports whether the nodes start in the mode of 1.x, with double write.
func (r Runbook) changesMode(h Hop) bool {
	return r.IsCluster && h.crosses("2.0.0") && !upgrade.LacksDoubleWrite(h.To)
}

// apiOf returns the API for administrators.
func apiOf(version string) *api.Version {
	if release.Compare(version, "3.0.0") >= 0 {
		return api.V3
	}
	return api.V1
}

func (r Runbook) variables() *step {
	nodes := cmp.Or(strings.Join(r.Addresses, ","), "nacos-1:8848,nacos-2:8848,nacos-3:8848")
	if len(r.Addresses) == 0 && !r.IsCluster {
		nodes = "nacos-1:8848"
	}
	first, _, _ := strings.Cut(nodes, ",")
	word := func(text string) string { return plaintext.ShellWord(plaintext.Line(text)) }
	lines := []string{
		"NODES=" + word(nodes) + "  # all nodes",
		"URL=" + word("http://"+first+r.ContextPath) + "  # the node that you work on",
		"OLD=/opt/nacos-old  # its folder",
		"NEW=/opt/nacos-new  # the unpacked release of the step; in the next step, this is OLD",
	}
	if r.HasDatabase {
		lines = append(lines, "DB='-h 127.0.0.1 -u nacos -p nacos'  # the options of mysql, and the name of the database")
	}
	if r.NeedsLogin {
		lines = append(lines, "ADMIN=nacos", "export NACOS_TCK_PASSWORD='the password of that administrator'")
	}
	return newStep("").say("Set these variables to your values, in each shell that you use (sh or bash). " +
		"With containers or a service manager, do the same things with their commands.").run(lines...)
}

// tck returns a command of nacos-tck with the login.
func (r Runbook) tck(format string, args ...any) string {
	command := "nacos-tck " + fmt.Sprintf(format, args...)
	if r.NeedsLogin {
		command += ` --user "$ADMIN"`
	}
	return command
}

// curl returns the commands that send a request to the node, which runs a version.
func (r Runbook) curl(version, method, path, filter string) []string {
	if !r.NeedsLogin {
		return []string{fmt.Sprintf(`curl -sS -X %s "$URL%s"%s`, method, path, filter)}
	}
	return []string{
		`TOKEN=$(printf %s "$NACOS_TCK_PASSWORD" | curl -sS --data-urlencode "username=$ADMIN" --data-urlencode password@- \`,
		`  "$URL` + apiOf(version).Login("", "").Path + `" | sed 's/.*"accessToken":"\([^"]*\).*/\1/')`,
		fmt.Sprintf(`curl -sS -X %s -H "Authorization: Bearer $TOKEN" "$URL%s"%s`, method, path, filter),
	}
}

// steps returns the instructions for the hop with an index.
func (r Runbook) steps(index int) []*step {
	h := r.Hops[index]
	var all []*step
	add := func(applies bool, s *step) {
		if applies {
			all = append(all, s)
		}
	}
	wasClosed := slices.ContainsFunc(r.Hops[:index], r.changesMode)
	add(true, r.actOnFindings(h))
	add(r.IsCluster && h.crosses("2.2.0") && !release.Is1x(h.From) && !wasClosed, r.closeDoubleWrite(h.From))
	add(true, r.freeze(h))
	add(true, r.backUp(index))
	add(len(h.Schema) > 0, changeDatabase(index, h))
	add(h.crosses("2.0.0") || h.crosses("3.0.0"), r.openPorts(h))
	add(true, r.carryOver(h))
	add(true, r.watch(index))
	add(true, r.replace(h))
	add(r.changesMode(h), r.awaitMode(h))
	add(true, r.check(index))
	add(r.changesMode(h), r.closeDoubleWrite(h.To))
	add(true, newStep("End the freeze").say("Allow changes again. Keep the folder `$OLD` and the backups until you no longer need a way back."))
	return all
}

func (r Runbook) actOnFindings(h Hop) *step {
	s := newStep("Act on the findings of the plan").list(h.Findings)
	s.say("Check your own servers too, on one of the nodes. The instructions below solve the problems with tables, ports and secrets. " +
		"Solve the others first.")
	return s.run(r.tck(`upgrade check --target "$NODES" --to %s --home "$OLD"`, versionWord(h.To)))
}

func versionWord(version string) string {
	return plaintext.ShellWord(cmp.Or(plaintext.Line(version), "NEW_VERSION"))
}

func (r Runbook) freeze(h Hop) *step {
	s := newStep("Freeze changes").say("Ask people and pipelines to change no configurations, accounts and persistent instances.")
	if r.IsCluster && h.crosses("2.0.0") {
		s.say("Stop all writes of persistent instances and services, which can now stop Raft for good. Let no client use gRPC yet.")
	}
	return s
}

func (r Runbook) backUp(index int) *step {
	commands := []string{r.tck(`snapshot --target "$NODES" --contents --out before-%d.yaml`, index+1)}
	if r.HasDatabase {
		commands = append(commands, fmt.Sprintf("mysqldump --single-transaction $DB > before-%d.sql", index+1))
	}
	s := newStep("Back up").run(commands...)
	if !r.HasDatabase {
		s.say("If the nodes use an external database, dump it too.")
	}
	return s.say("These files have your secrets. The folder `$OLD` of each node stays as it is, and is the backup of its files.")
}

func changeDatabase(index int, h Hop) *step {
	s := newStep("Change the database").say("The old nodes keep running. Statements in this step: %d.", len(h.Schema))
	s.run(fmt.Sprintf(`sed -n '/^-- Step %d:/,/^-- End of step %[1]d$/p' schema.sql | mysql $DB`, index+1))
	return s.say("If MySQL says that a table or column exists already, remove that statement and those before it, and repeat the command.")
}

func (r Runbook) openPorts(h Hop) *step {
	s := newStep("Open the new ports")
	if h.crosses("2.0.0") {
		s.say("- The main port + 1000 (9848) for clients, also on load balancers, as plain TCP.")
	}
	if h.crosses("2.0.0") && r.IsCluster {
		s.say("- The main port + 1001 (9849) between the nodes. They still need the main port, and the main port - 1000 (7848).")
	}
	if h.crosses("3.0.0") {
		s.say("- Port 8080 for the people who use the console. If a node has another program there, set `nacos.console.port`.")
	}
	return s
}

func (r Runbook) watch(index int) *step {
	s := newStep("Start watching").say(`Run this in a second shell, and go on when it says "Upgrade the servers now". It only reads.`)
	return s.run(r.tck(`upgrade --target "$NODES" --to %s --read-only --out step-%d`, versionWord(r.Hops[index].To), index+1))
}

// start returns the command that starts the node in a folder.
func (r Runbook) start(folder, javaOptions string) string {
	command := `bash "` + folder + `/bin/startup.sh"`
	if javaOptions != "" {
		command = `JAVA_OPT="$JAVA_OPT ` + javaOptions + `" ` + command
	}
	switch {
	case !r.IsCluster:
		return command + " -m standalone"
	case !r.HasDatabase:
		return command + "  # with embedded storage, add: -p embedded"
	}
	return command
}

// stop returns the commands that end the node in a folder. Its port closes before the process has written its files.
func stop(folder string) []string {
	return []string{
		`PID=$(pgrep -f "` + folder + `/target/nacos-server.jar") && kill "$PID"`,
		`while kill -0 "$PID" 2>/dev/null; do sleep 1; done`,
	}
}

func awaitReadiness(version string) string {
	return `until curl -fs "$URL` + apiOf(version).GetReadiness().Path + `"; do sleep 2; done`
}

func (r Runbook) replace(h Hop) *step {
	options := ""
	if r.IsCluster && h.crosses("2.0.0") {
		options = upgrade.OptionsToLeave1x
	}
	commands := append(stop("$OLD"), `cp -a "$OLD/data" "$NEW/"`, r.start("$NEW", options), awaitReadiness(h.To))
	const ifStuck = "If it is not ready after five minutes, read `$NEW/logs/start*` and `$NEW/logs/nacos.log`, and take the way back."
	if !r.IsCluster {
		return newStep("Replace the server").say("Clients get no answers meanwhile.").run(commands...).say(ifStuck)
	}
	s := newStep("Replace one node after the other").say("On each node, with `URL` set to that node:").run(commands...).say(ifStuck)
	s.say("Watch it for 15 s. Go on to the next node only when this shows every member as UP, and no `errMsg` of Raft:")
	return s.run(r.curl(h.To, "GET", apiOf(h.To).ListMembers().Path, ` | grep -oE '"(state|errMsg)":"[^"]*"'`)...)
}

func (r Runbook) awaitMode(h Hop) *step {
	s := newStep("Wait until all nodes have left the mode of 1.x")
	s.say("Repeat this on each node until it shows `upgraded = true`. That usually takes less than a minute.")
	s.run(r.curl(h.To, "GET", "/v1/ns/upgrade/ops/metrics", "")...)
	return s.say("If a node stays at `false`, delete the empty services that it names in `service.V1.not.in.V2`.")
}

func (r Runbook) check(index int) *step {
	s := newStep("Check the result")
	s.say("Press Enter in the second shell. Its report must say PASSED, or have only findings that you have accepted after the rehearsal. " +
		"Then compare with the backup, which excuses no publication:")
	s.run(r.tck(`snapshot diff before-%d.yaml "$NODES"`, index+1))
	s.say("If items or fields such as tags are missing, this lists what it would write, and `--apply` writes it. " +
		"For other losses, take the way back.")
	s.run(r.tck(`snapshot restore before-%d.yaml --target "$NODES" --update`, index+1))
	return s.say("Last, restart one of your applications, and publish a change that it must get.")
}

func (r Runbook) closeDoubleWrite(version string) *step {
	s := newStep("Close double write").say("This ends the way back to 1.x, and must come before any release from 2.2 on.")
	return s.run(r.curl(version, "PUT", "/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false", "")...)
}
