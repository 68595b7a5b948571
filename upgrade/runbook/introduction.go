package runbook

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// introduction explains the blocks, and defines the variables that they use.
func (r Runbook) introduction() *step {
	s := newStep("")
	s.say("%s `%s` has what each command does.", r.Platform.instructions(r.Fitting == nil || slices.Contains(r.Fitting, Compose)), r.Platform.FunctionsFile())
	if mismatch := r.home().Mismatch(); mismatch != "" {
		s.say("**%s**", mismatch)
	}
	s.say("A command ends at its first failure, with a line `STOP:` that says what to do. Your shell stays open, and the commands that " +
		"depend on it refuse to run. When you have removed the cause, paste the same block again; it goes on where it has stopped.")

	s.say("Go to this folder, and set these variables to your values.%s", when(r.Platform == Distributions,
		" Also export the `JAVA_HOME`, `JAVA_OPT`, `JAVA_OPT_EXT` and `CUSTOM_NACOS_MEMORY` with which you start Nacos."))

	return s.code("sh", append(r.variables(), `. "$WORK/`+r.Platform.FunctionsFile()+`"`))
}

// The defaults of Nacos.
const (
	usualPath = "/nacos"
	usualPort = 8848
)

// addresses returns the addresses of the nodes, or examples if they are not known.
func (d Deployment) addresses(home Home) []string {
	switch {
	case len(d.Addresses) > 0:
		return d.Addresses
	case len(home.Addresses) > 0:
		return home.Addresses
	case d.IsCluster:
		return []string{"nacos-1:8848", "nacos-2:8848", "nacos-3:8848"}
	}
	return []string{"nacos-1:8848"}
}

// withPath returns addresses as --target takes them.
func (d Deployment) withPath(addresses []string) string {
	if d.ContextPath == usualPath || d.ContextPath == "" { // nacos-tck finds only these two paths by itself
		return strings.Join(addresses, ",")
	}
	return "http://" + strings.Join(addresses, d.ContextPath+",http://") + d.ContextPath
}

// mainPort returns the port that a node listens on. The addresses of containers have published ports, which can differ from it.
func (d Deployment) mainPort() int {
	home := d.home()
	if d.Platform != Distributions || (len(d.Addresses) == 0 && home.Port != 0) {
		return cmp.Or(home.Port, usualPort)
	}

	_, digits, _ := net.SplitHostPort(d.addresses(home)[0])
	port, _ := strconv.Atoi(digits) // 0 for no number
	return cmp.Or(port, usualPort)
}

// nodeVariables say where the nodes are.
func (r Runbook) nodeVariables() []string {
	home := r.home()
	defined := home.Definition
	nodes := r.withPath(r.addresses(home))
	url := "http://127.0.0.1:" + strconv.Itoa(r.mainPort()) + r.ContextPath

	switch r.Platform {
	case Compose:
		services := cmp.Or(strings.Join(home.Names, " "), r.names("nacos", 1))
		return append([]string{
			"NODES=" + shellWord(nodes) + "  # all nodes, as this machine reaches them",
			"URL=" + shellWord(url) + "  # only its scheme and its path count",
			"PROJECT=" + shellWord(cmp.Or(defined.Dir, "/opt/nacos")) + "  # the folder of your Compose file",
			"COMPOSE=" + shellWord(home.composeCommand()) + "  # with the options that you always give it, such as -f",
			"NAMES=" + shellWord(services) + "  # the services of Nacos on this machine, in the order in which the commands take them",
		}, r.images()...)
	case StatefulSet:
		name := cmp.Or(cmp.Or(home.Names...), "nacos")
		return append([]string{
			`CONTEXT="$(kubectl config current-context)"`,
			"NODES=" + shellWord(cmp.Or(defined.Namespace, "nacos")+"/"+name) + "  # the namespace and the name of the StatefulSet",
			"CONTAINER=" + shellWord(cmp.Or(defined.Container, "nacos")) + "  # the container of Nacos in its pods",
			"URL=" + shellWord(url) + "  # a node, as its own pod sees it",
			"NAMES=" + shellWord(r.names(name+"-", 0)) + "  # all pods, in the order in which the commands take them",
		}, r.images()...)
	}

	return []string{
		"NODES=" + shellWord(nodes) + "  # all nodes",
		"URL=" + shellWord(url) + "  # the node that you work on",
		"OLD=" + shellWord(cmp.Or(defined.Dir, "/opt/nacos-old")) + "  # its folder",
		"NEW=/opt/nacos-new  # the unpacked release of the step; in the next step, this is OLD",
		r.startOptions(),
	}
}

// names numbers the nodes, as a StatefulSet and the official examples for Compose do.
func (r Runbook) names(prefix string, first int) string {
	const mostNames = 100
	count := 1
	if r.IsCluster {
		count = max(len(r.Addresses), 3)
	}

	var names []string
	for i := range min(cmp.Or(r.home().Definition.Replicas, count), mostNames) {
		names = append(names, prefix+strconv.Itoa(first+i))
	}

	return strings.Join(names, " ")
}

func (r Runbook) images() []string {
	image := r.home().Image
	versions := r.versions()
	advice := when(r.home().NeedsFixedTag, "; save your data and give them this tag first, because latest is no way back")

	return []string{
		"OLD=" + shellWord(cmp.Or(image, deployment.ImageOf("", versions[0]))) + "  # the image that the nodes run" + advice,
		"NEW=" + shellWord(deployment.ImageOf(image, versions[1])) + "  # the image of the step; in the next step, this is OLD",
	}
}

func (r Runbook) variables() []string {
	lines := slices.Concat([]string{EachShell}, r.nodeVariables(), []string{
		`WORK="$PWD"  # this folder, which gets the backups and the record of verified steps`,
		"WAIT=300  # the limit of each wait, in seconds",
	})
	if r.HasDatabase {
		lines = append(lines, "DB="+shellWord(r.Home.databaseOptions())+"  # the options of mysql, and the name of the database",
			"export MYSQL_PWD='the password of that account'")
	}
	return slices.Concat(lines, r.loginVariables(), r.unknownVersions())
}

func (d Deployment) loginVariables() []string {
	if d.NeedsLogin {
		return []string{"ADMIN=nacos", "export NACOS_TCK_PASSWORD='the password of that administrator'"}
	}
	return []string{"ADMIN=  # empty without a login; otherwise also export NACOS_TCK_PASSWORD"}
}

func (r Runbook) startOptions() string {
	switch {
	case !r.IsCluster:
		return "START='-m standalone'  # the options of bin/startup.sh"
	case r.Home.IsEmbedded:
		return "START='-p embedded'  # the options of bin/startup.sh"
	case !r.HasDatabase:
		return "START=  # the options of bin/startup.sh; with embedded storage: '-p embedded'"
	}
	return "START=  # the options of bin/startup.sh"
}

// shellWord quotes a text of the user, on one line.
func shellWord(text string) string { return plaintext.ShellWord(plaintext.Line(text)) }
