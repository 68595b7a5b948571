package runbook

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// move has the instructions for new servers of the last version beside the old ones. The old servers are only read.
type move struct {
	Runbook
	from, to string
}

func (r Runbook) asMove() move {
	return move{Runbook: r, from: cmp.Or(r.Version, r.Hops[0].From), to: r.Hops[len(r.Hops)-1].To}
}

func (m move) steps() []*step {
	return []*step{m.start(), m.copy(), m.moveClients(), m.finish(), m.wayBack()}
}

// blocks returns all that follows the result in the runbook.
func (m move) blocks() []string {
	blocks := slices.Concat([]string{"## What a move does not copy"}, m.losses().blocks, []string{"## Before you begin"}, m.introduction().blocks)
	for i, s := range m.steps() {
		blocks = append(append(blocks, fmt.Sprintf("## %d. %s", i+1, s.title)), s.blocks...)
	}
	return blocks
}

func (m move) losses() *step {
	const mostUsers = 20
	users := when(len(m.Users) > 0, " ("+escape(plaintext.List(m.Users, ", ", mostUsers))+")")

	s := newStep("").say("No API lists the following data, so the commands can copy it only through MySQL.")
	s.say("%s", strings.Join([]string{
		"| data | is copied if | otherwise |",
		"|---|---|---|",
		"| the passwords of users" + users + ", and further administrators | the new servers have MySQL | you set each password in step 2. Only `nacos` is an administrator |",
		"| releases for a tag (\"tag variants\") | both sides have MySQL | step 4 names them, and says no. Publish them at the new servers, and accept that they are not copied |",
		"| the history of configurations | both sides have MySQL | it stays at the old servers |",
		"| quotas, gray releases by a rule, the AI registry | never | create them at the new servers yourself |",
	}, "\n"))

	var findings []plan.Finding
	for _, h := range m.Hops {
		findings = append(findings, h.Findings...)
	}
	if findings = slices.DeleteFunc(findings, func(f plan.Finding) bool { return !f.ConcernsMove() || f.IsUncertain }); len(findings) > 0 {
		s.say("The plan has also found this:").list(findings)
	}
	return s
}

func (m move) introduction() *step {
	s := newStep("")
	s.say("Paste the blocks into sh or bash on Linux, in their order, on a machine with `nacos-tck`, `curl`, and the clients of MySQL if you use it. "+
		"Stay on that machine: it "+
		"remembers what has been copied. A command ends at its first failure, with a line `STOP:` that says what to do. You can paste each block again. "+
		"`%s` has what each command does.", Move.FunctionsFile())
	s.say("%s, and set these variables to your values.",
		cmp.Or(when(m.inContainers(), "Go to this folder"), "Unpack Nacos "+escape(m.to)+" to a new folder. Then go to the folder of this runbook"))

	return s.code("sh", append(m.variables(), `. "$WORK/`+Move.FunctionsFile()+`"`))
}

func (m move) inContainers() bool { return m.Home.Platform != Distributions }

// newAddresses are examples. A single server gets the next free ports of its host, which are ten above its own.
func (m move) newAddresses(old []string) []string {
	host, digits, _ := net.SplitHostPort(old[0])
	port, _ := strconv.Atoi(digits) // 0 for no number

	if m.IsCluster {
		return []string{"new-1:8848", "new-2:8848", "new-3:8848"}
	}
	return []string{net.JoinHostPort(cmp.Or(host, "127.0.0.1"), strconv.Itoa(cmp.Or(port, usualPort)+10))}
}

func (m move) variables() []string {
	old := m.addresses(m.Home)
	next := m.newAddresses(old)
	own := next[0]
	if m.IsCluster {
		own = "127.0.0.1:8848"
	}

	lines := []string{
		EachShell,
		"NODES=" + shellWord(m.withPath(old)) + "  # all old nodes",
		"NEW_NODES=" + shellWord(m.withPath(next)) + "  # all new nodes; each also opens its port - 1000, + 1000 and + 1001 on all interfaces",
		"URL=" + shellWord("http://"+own+m.ContextPath) + "  # " +
			cmp.Or(when(m.inContainers(), "only its scheme and its path count"), "the new node, as its own machine sees it"),
		when(!m.inContainers(), "OLD="+shellWord(m.Home.Definition.Dir)+"  # the folder of an old node, for its properties; empty for none"),
		when(!m.inContainers(), "NEW=/opt/nacos-new  # the unpacked release"),
		`WORK="$PWD"  # this folder, which gets the copies; they have your secrets`,
		"WAIT=300  # the limit of each wait, in seconds",
	}

	var oldDatabase, newDatabase, password string
	if m.HasDatabase {
		oldDatabase = shellWord(m.Home.databaseOptions())
		newDatabase = "'-h 127.0.0.1 -P 3306 -u nacos nacos_new'"
		password = "'the password of that account'"
	}
	lines = append(lines,
		"DB="+oldDatabase+"  # empty for embedded storage; for MySQL: '-h HOST -P PORT -u USER NAME'",
		"export MYSQL_PWD="+password+when(password == "", "  # the password of that account"),
		"NEW_DB="+newDatabase+"  # the same for the new nodes; that database must exist, and be empty",
		"NEW_MYSQL_PWD="+password,
		when(!m.inContainers(), "NEW_DB_OPTIONS='serverTimezone=UTC'  # further options of its JDBC URL"))

	return append(nonEmpty(lines...), m.loginVariables()...)
}

func (m move) start() *step {
	s := newStep("Start the new servers")
	s.say("The new servers get new secrets, and ask for a login from their first start if the old servers do. `new-server.env` has those settings.")

	prepare := s.define("prepare_move",
		"has_tck",
		"at_all_nodes runs_version "+shellWord(m.from),
		"at_all_nodes can_log_in",
		"prepare_new_database",
		"write_new_settings")

	if m.inContainers() {
		m.explainContainers(s.run(Once, prepare))
		return s
	}

	s.say("The command takes your properties from `$OLD`, except for the database, the members and the addresses. It adds no profile and no plugin. " +
		"Export `JAVA_HOME` and `JAVA_OPT` first if Nacos needs them.")
	start := s.define("start_new_server",
		`is_release "${NEW-}" `+shellWord(m.to)+" && "+checkPrograms(m.to),
		when(!m.IsCluster, prepare),
		unless("require_on_node configured", m.configure(s)),
		"require_on_node configured",
		"start_beside",
		when(!m.IsCluster, "await_new_server "+shellWord(m.to)))

	if m.IsCluster {
		s.run(Once, prepare).say("Copy this folder and `nacos-tck` to each new node, and set the variables there too.").run(EachNode, start)
	} else {
		s.run(Once, start)
	}
	return s.say("For containers, enter only `%s`, and start the official image with the variables of `new-server.env`.", prepare)
}

// configure returns the function that writes the properties of a new node.
func (m move) configure(s *step) string {
	pathProperty := "server.servlet.context-path"
	if release.Compare(m.to, "3.0.0") >= 0 {
		pathProperty = "nacos.server.contextPath"
	}

	commands := slices.Concat(
		[]string{"is_unused", "draft_without_old_systems"},
		hop{Hop: Hop{From: m.from, To: m.to}}.renames(),
		[]string{
			when(m.ContextPath != usualPath, "set_property "+pathProperty+" "+shellWord(cmp.Or(m.ContextPath, "/"))),
			"install_new_settings " + portProperty(m.to) + " " + upgradefacts.TokenSecretProperty(m.to),
			"verified_on_node configured",
		})
	return s.define("configure_new_server", commands...)
}

func (m move) explainContainers(s *step) {
	give := "`env_file: new-server.env`"
	if m.Home.Platform == StatefulSet {
		give = "a Secret from `kubectl create secret generic nacos-new --from-env-file new-server.env`, in `envFrom`"
	}

	s.say("Copy your definition under a new name, change the copy as follows, and start it. Leave the old containers running.")
	s.say("%s", strings.Join([]string{
		"- The image is " + plaintext.Code(deployment.ImageOf(m.Home.Image, m.to)) + ".",
		"- Replace the variables that begin with `NACOS_AUTH_` by " + give + ".",
		"- Use a new volume for `/home/nacos/data`, and other members. **Name no database but `$NEW_DB`**, also in mounted properties.",
		"- Publish the main port as in `NEW_NODES`, and the port 1000 above it likewise.",
		"- Give each container a fixed host name, and `PREFER_HOST_MODE=hostname`.",
		"- Check the copy before you start it: `nacos-tck upgrade check --home FILE --to " + escape(m.to) + "`.",
	}, "\n"))
}

func (m move) copy() *step {
	s := newStep("Copy the data")
	s.say("The command creates the administrator `nacos` with the password of the old one. It saves the new database, and then copies what has " +
		"changed since the last copy. **Make all changes at the old servers until the move ends**, and paste the block again to copy them.")

	s.run(Once, s.define("copy_to_new",
		"at_all_nodes runs_version "+shellWord(m.from),
		"await_new_nodes "+shellWord(m.to),
		"save_new_database",
		"copy_history "+shellWord(m.to),
		`copy_snapshot "$@"`,
		"copy_tags "+shellWord(m.from)+" "+shellWord(m.to)))

	if !m.NeedsLogin && len(m.Users) == 0 {
		s.mentioned = []string{"set_password"}
		return s.say("If the output names users with random passwords, give each its password with `set_password USER 'PASSWORD'`.")
	}

	var commands []string
	for _, user := range m.Users {
		commands = append(commands, "set_password "+shellWord(user)+" 'the password of that user'")
	}
	s.say("Without `NEW_DB`, the copied users have random passwords. Give each user the password that its clients have.")
	return s.run(WithoutDatabase, cmp.Or(strings.Join(commands, "\n"), "set_password USER 'the password of that user'"))
}

func (m move) moveClients() *step {
	const mostClients = 20

	s := newStep("Move the clients")
	s.say("Give each application the addresses of `NEW_NODES`. Clients of Nacos 2 and later also need the port 1000 above each. A provider at one " +
		"side is invisible at the other, so move it together with its consumers, or let it register at both. If a provider registers its " +
		"persistent instance at the new servers by itself, enter `copy_to_new --healthy-instances keep`.")
	if len(m.Clients) > 0 {
		s.say("The plan has seen clients at %s.", escape(plaintext.List(m.Clients, ", ", mostClients)))
	}
	return s.say("The next step lists the clients that still use the old servers. It cannot see those that only read over HTTP.")
}

func (m move) finish() *step {
	s := newStep("End the move")
	s.say("The command copies once more, and compares both sides. Stop the old servers only after its line `OK: you can stop the old nodes`. " +
		"If it asks you to accept a loss, put the flags that it prints behind `finish_move`.")

	commands := []string{"copy_to_new"}
	for _, kind := range snapshot.UnlistedKindsOn(m.from) {
		if kind.HasTags {
			count := "if_only_tags " + shellWord(kind.Name) + " " + shellWord(kind.Rows) + " " + shellWord(m.from)
			commands = append(commands, `flag=$(`+count+`) && set -- "$@" ${flag:+"$flag"}`)
		}
	}
	return s.run(Once, s.define("finish_move", append(commands, `ask_for_cutover "$@"`)...))
}

func (m move) wayBack() *step {
	s := newStep("The way back")
	s.say("The old servers have only been read, so give the clients their old addresses again. Keep their folders and their database until you " +
		"no longer need that. This lists what only the new servers have; repeat those changes at the old servers:")

	return s.run(OnTheWayBack, `tck snapshot diff "$NEW_NODES" "$NODES"`)
}
