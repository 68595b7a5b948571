package runbook_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/operator"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// containers are the nodes a and b, as folders. The functions of an engine have run only on real engines.
type containers struct {
	*WithT
	t      *testing.T
	dir    string
	blocks operator.Blocks
	// setup has the commands before each block.
	setup string
}

func newContainers(t *testing.T, p runbook.Platform) *containers {
	book := runbook.Runbook{
		Deployment: runbook.Deployment{Platform: p, IsCluster: true, ContextPath: "/nacos"},
		Hops:       []runbook.Hop{{From: "1.4.8", To: "2.0.4"}},
	}
	testenv.Program(t, "curl")
	c := &containers{WithT: NewWithT(t), t: t, dir: t.TempDir(), blocks: operator.Parse(book.Markdown("passed"))}
	c.Expect(book.Save(c.dir, "passed")).To(Succeed())
	c.setup = c.blocks[0].Text + "\nNAMES='a b' OLD=old NEW=new WAIT=0\n"

	return c
}

// start replaces the engine by testdata/containers.sh, and starts both nodes with the old image.
func (c *containers) start() {
	standIns, err := os.ReadFile("testdata/containers.sh")
	c.Expect(err).To(Succeed())
	c.setup += string(standIns)

	c.passes(`for NODE in a b; do mkdir -p "$(node)/data" && echo old >"$(node)/stopped" && start_container; done`)
}

func (c *containers) run(commands string) (string, error) {
	shell := exec.CommandContext(c.t.Context(), testenv.Program(c.t, "dash"), "-c", c.setup+commands)
	shell.Dir = c.dir
	shell.Env = []string{"PATH=" + os.Getenv("PATH"), "KUBECONFIG=" + os.DevNull}
	output, err := shell.CombinedOutput()

	return string(output), err
}

func (c *containers) passes(commands string) string {
	c.t.Helper()
	output, err := c.run(commands)
	c.Expect(err).To(Succeed(), "%s\n%s", commands, output)

	return output
}

func (c *containers) stops(commands, message string) {
	c.t.Helper()
	output, err := c.run(commands)
	c.Expect(err).To(HaveOccurred(), commands)
	c.Expect(output).To(ContainSubstring(message))
}

func (c *containers) follow(blocks operator.Blocks) {
	c.t.Helper()
	for _, b := range blocks {
		if b.Where == runbook.Once || b.Where == runbook.EachHost {
			c.passes(b.Text)
		}
	}
}

// state returns the images that have started on the data of a node, and after a slash the images that have written its Raft log.
func (c *containers) state(node string) string {
	history, _ := os.ReadFile(filepath.Join(c.dir, "nodes", node, "data/history"))
	writers, _ := os.ReadFile(filepath.Join(c.dir, "nodes", node, "data/protocol/raft/group/log/writers"))

	return strings.Join(strings.Fields(string(history)+" / "+string(writers)), " ")
}

func TestContainersGoForwardAndBothWaysBack(t *testing.T) {
	for _, p := range []runbook.Platform{runbook.Compose, runbook.StatefulSet} {
		c := newContainers(t, p)
		c.start()
		replace := c.blocks.Forward(1).In("Replace")[0].Text
		c.stops(replace, "1-snapshot has not been verified")
		c.follow(c.blocks.Forward(1).In("back up"))

		// A failure ends the command, and the next paste goes on where it has stopped.
		c.stops("SETTINGS=wrong\n"+replace, "has the problems above")
		c.stops("TRIAL=fails\n"+replace, "The trial has not started")
		c.Expect(filepath.Join(c.dir, "nodes/a/running")).To(BeAnExistingFile())
		c.stops("FULL=a\n"+replace, "is unchanged, but was not saved")
		c.stops("BROKEN=a\n"+replace, "1-copied-a")
		c.Expect(c.state("b")).To(Equal("old / old"))

		// The first rollback leaves out the node that was never stopped.
		c.follow(c.blocks.BackWithCurrentData(1))
		c.Expect([]string{c.state("a"), c.state("b")}).To(Equal([]string{"old old / old", "old / old"}))
		c.stops(replace, "A rollback of this step has begun")

		c.passes(c.blocks.BackFromBackups(1).In("After")[1].Text)
		c.follow(c.blocks.Forward(1))
		c.passes(replace)
		c.Expect([]string{c.state("a"), c.state("b")}).To(Equal([]string{"old old new new / new new", "old new new / new new"}))

		c.follow(c.blocks.BackFromBackups(1))
		c.Expect([]string{c.state("a"), c.state("b")}).To(Equal([]string{"old old old / old old", "old old / old old"}))
		c.Expect(c.passes("tar -xOf before-1.b.replaced.tar data/history")).To(HaveSuffix("old\nnew\nnew\n"))
	}
}

func TestAComposeFileMustHaveTheImageAndTheOptions(t *testing.T) {
	// Compose 1 quotes and folds as here. Compose 2 does not fold.
	const config = `name: p
services:
  a:
    environment:
      JAVA_OPT: -Dfirst=1
        -Dsecond=2
      NACOS_AUTH_IDENTITY_KEY: '123'
      image: other
    image: "new"
  ab:
    environment:
      NACOS_AUTH_TOKEN: SecretKey012345678901234567890123456789012345678901234567890123456789
    image: old
volumes:
  a:
    image: other
`
	c := newContainers(t, runbook.Compose)
	c.Expect(os.WriteFile(filepath.Join(c.dir, "config"), []byte(config), 0o644)).To(Succeed())
	c.setup += "PROJECT=. COMPOSE=cat NODE=a; docker() { :; }\n"

	c.passes("define_node new '-Dsecond=2 -Dfirst=1'")
	c.Expect(c.passes("variable NACOS_AUTH_IDENTITY_KEY; variable NACOS_AUTH_TOKEN")).To(Equal("123\n\n"))
	c.stops("define_node new -Dsecond", "lacks -Dsecond")
	c.stops("NODE=ab; define_node new", "Expected the image new for ab in your Compose file, found old")
}

func TestTheValueOfASecretNeverGetsIntoAStatefulSet(t *testing.T) {
	c := newContainers(t, runbook.StatefulSet)
	c.setup += `stop_rollouts() { :; }; kube() { echo "$*" >>changes; }; in_node() { printf %s "$RUNNING"; }
template_field() { case $1 in *"$SOURCE") echo "${RUNNING:-name}" ;; esac; }; RUNNING=-Ddb.password=hunter2` + "\n"

	for _, source := range []string{"secretKeyRef", "secretRef"} {
		c.stops("SOURCE="+source+"; define_node new -Da=1", "ADDED_OPTIONS='-Da=1'")
		c.passes("SOURCE=" + source + " ADDED_OPTIONS=-Da=1; define_node new -Da=1")
		c.passes("SOURCE=" + source + "; define_node new")
	}
	c.Expect(filepath.Join(c.dir, "changes")).NotTo(BeAnExistingFile())

	c.Expect(c.passes("SOURCE=.value RUNNING=-Db=2; define_node new -Da=1; cat changes")).To(HaveSuffix("JAVA_OPT=-Db=2 -Da=1\n"))
	c.Expect(c.passes("SOURCE=secretRef RUNNING=; define_node new -Da=1; cat changes")).To(HaveSuffix("JAVA_OPT=-Da=1\n"))
}

func TestTheProbesOfAStatefulSetMustPassInTheTrial(t *testing.T) {
	c := newContainers(t, runbook.StatefulSet)
	c.setup += `in_trial() { grep -q 'url = served'; }; template_field() { echo '{"httpGet":{}}'; }; settings='#probe a served :1/a'` + "\n"

	c.passes("check_probes 1")
	c.stops("settings=\"$settings\n#probe b gone :1/b\"; check_probes 1", "does not answer the b (:1/b)")
	c.stops("TRIAL=skip; try_image 3.0.3 port 1", "enter: verified 1-probes")
	c.passes("verified 1-probes; TRIAL=skip; try_image 3.0.3 port 1")
}
