package runbook

import (
	"cmp"
	"net"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// introduction explains the blocks, and defines the variables that they use.
func (r Runbook) introduction() *step {
	s := newStep("")
	s.say("Copy this folder and `nacos-tck` to each node. Paste the blocks into sh or bash on Linux, in their order. The first line of a "+
		"block says where: on each node, or once, on a machine that has the clients of MySQL if you use a database. `%s` has "+
		"what each command does. With containers or a service manager, do the same things with their commands.", FunctionsFile)
	s.say("A command ends at its first failure, with a line `STOP:` that says what to do. Your shell stays open, and the commands that " +
		"depend on it refuse to run. When you have removed the cause, paste the same block again; it goes on where it has stopped.")

	s.say("Go to this folder, and set these variables to your values. Also export the `JAVA_HOME`, `JAVA_OPT`, `JAVA_OPT_EXT` and " +
		"`CUSTOM_NACOS_MEMORY` with which you start Nacos.")

	return s.code("sh", append(r.variables(), `. "$WORK/`+FunctionsFile+`"`))
}

func (r Runbook) variables() []string {
	const usualPath = "/nacos"
	addresses := r.Addresses
	if len(addresses) == 0 && r.IsCluster {
		addresses = []string{"nacos-1:8848", "nacos-2:8848", "nacos-3:8848"}
	} else if len(addresses) == 0 {
		addresses = []string{"nacos-1:8848"}
	}

	nodes := strings.Join(addresses, ",")
	if r.ContextPath != usualPath && r.ContextPath != "" { // nacos-tck finds only these two paths by itself
		nodes = "http://" + strings.Join(addresses, r.ContextPath+",http://") + r.ContextPath
	}
	_, port, _ := net.SplitHostPort(addresses[0])
	url := "http://127.0.0.1:" + cmp.Or(port, "8848") + r.ContextPath

	lines := []string{
		EachShell,
		"NODES=" + shellWord(nodes) + "  # all nodes",
		"URL=" + shellWord(url) + "  # the node that you work on",
		"OLD=/opt/nacos-old  # its folder",
		"NEW=/opt/nacos-new  # the unpacked release of the step; in the next step, this is OLD",
		r.startOptions(),
		`WORK="$PWD"  # this folder, which gets the backups and the record of verified steps`,
		"WAIT=300  # the limit of each wait, in seconds",
	}
	if r.HasDatabase {
		lines = append(lines, "DB='-h 127.0.0.1 -u nacos nacos'  # the options of mysql, and the name of the database",
			"export MYSQL_PWD='the password of that account'")
	}
	if r.NeedsLogin {
		lines = append(lines, "ADMIN=nacos", "export NACOS_TCK_PASSWORD='the password of that administrator'")
	} else {
		lines = append(lines, "ADMIN=  # empty without a login; otherwise also export NACOS_TCK_PASSWORD")
	}
	return append(lines, r.unknownVersions()...)
}

func (r Runbook) startOptions() string {
	switch {
	case !r.IsCluster:
		return "START='-m standalone'  # the options of bin/startup.sh"
	case !r.HasDatabase:
		return "START=  # the options of bin/startup.sh; with embedded storage: '-p embedded'"
	}
	return "START=  # the options of bin/startup.sh"
}

// shellWord quotes a text of the user, on one line.
func shellWord(text string) string { return plaintext.ShellWord(plaintext.Line(text)) }
