package runbook_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/operator"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// cluster is some stand-ins with their operator. The folders of the nodes have awkward names, so the variables name links to them.
type cluster struct {
	*operator.Operator
	*WithT
	t   *testing.T
	ctx context.Context
	// dir has the links, and all other files.
	dir      string
	versions []string
}

const (
	awkwardFolder = "Nacos (prod) [a+b]*"
	ownSecret     = "own-secret-0123456789-0123456789-0123456789"
	ownSecrets    = "nacos.core.auth.default.token.secret.key = " + ownSecret + "\r\n" +
		"nacos.core.auth.plugin.nacos.token.secret.key=" + ownSecret + "\n" +
		"nacos.core.auth.server.identity.key=own-key\nnacos.core.auth.server.identity.value=own-value\n"
)

type setup struct {
	nodes                 int
	isCluster, needsLogin bool
}

var (
	singleServer = setup{nodes: 1}
	// clusterOfOne runs the commands for clusters at half the cost.
	clusterOfOne = setup{nodes: 1, isCluster: true}
	clusterOfTwo = setup{nodes: 2, isCluster: true}
	withLogin    = setup{nodes: 1, isCluster: true, needsLogin: true}
)

// newCluster starts nodes with the first version, and writes a runbook that takes them through the others.
func newCluster(t *testing.T, shell string, s setup, versions ...string) *cluster {
	t.Parallel()
	testenv.Program(t, "curl")
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	t.Cleanup(cancel)
	c := &cluster{WithT: NewWithT(t), t: t, ctx: ctx, versions: versions}
	var err error
	c.dir, err = os.MkdirTemp("", "runbook") //nolint:usetesting // the name of a test may have characters that startup.sh does not survive
	c.Expect(err).To(Succeed())
	t.Cleanup(c.remove)

	book := runbook.Runbook{Deployment: runbook.Deployment{
		ContextPath: "/nacos", IsCluster: s.isCluster, HasDatabase: true, NeedsLogin: s.needsLogin,
	}}
	for range s.nodes {
		book.Addresses = append(book.Addresses, freeAddress(t))
	}
	for i, to := range versions[1:] {
		book.Hops = append(book.Hops, runbook.Hop{From: versions[i], To: to, Schema: []string{fmt.Sprintf("ALTER TABLE `a` ADD `b%d` int", i)}})
	}
	c.Expect(os.MkdirAll(c.work(""), 0o755)).To(Succeed())
	c.Expect(book.Save(c.work(""), "passed")).To(Succeed())
	c.write(c.commands(), "")
	c.write(c.database(), "a row\n")

	options := operator.Options{Shell: testenv.Program(t, shell), Environment: c.environment(), Log: logOnFailure(t)}
	for node, address := range book.Addresses {
		c.install(node, address, book.Addresses)
		options.Variables = append(options.Variables, operator.Variables{
			"URL": "http://" + address + "/nacos/", "WORK": c.work(""), "WAIT": "60",
			"NACOS_TCK_PASSWORD": password, "NEEDS_LOGIN": fmt.Sprint(s.needsLogin),
		})
	}
	c.Operator, err = operator.New(ctx, book.Markdown("passed"), options)
	c.Expect(err).To(Succeed())

	c.beginStep(1)
	for node := range s.nodes {
		c.enter(node, `start_node "$OLD"`)
		c.Eventually(func() error { return dial(book.Addresses[node]) }, "1m").Should(Succeed())
	}
	return c
}

func dial(address string) error {
	connection, err := net.Dial("tcp", address)
	if err != nil {
		return err
	}
	return connection.Close()
}

// freeAddress has a random host on the loopback network, so that no other test takes the port while a node is down.
func freeAddress(t *testing.T) string {
	host := [4]byte{127, 77}
	rand.Read(host[2:])
	listener, err := net.Listen("tcp", netip.AddrPortFrom(netip.AddrFrom4(host), 0).String())
	NewWithT(t).Expect(err).To(Succeed())
	defer listener.Close()
	return listener.Addr().String()
}

func logOnFailure(t *testing.T) func(string) {
	var mu sync.Mutex
	var lines []string
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		if t.Failed() {
			t.Log(strings.Join(lines[max(0, len(lines)-60):], "\n"))
		}
	})
	return func(line string) {
		mu.Lock()
		defer mu.Unlock()
		lines = append(lines, line)
	}
}

func (c *cluster) environment() []string {
	program, err := os.Executable()
	c.Expect(err).To(Succeed())
	standIns, err := filepath.Abs("testdata/bin")
	c.Expect(err).To(Succeed())
	return []string{
		"PATH=" + c.dir + "/bin:" + standIns + ":" + os.Getenv("PATH"), "STAND_IN=" + program, "CLUSTER=" + c.dir, "DATABASE=" + c.database(),
		"GORACE=atexit_sleep_ms=0",
	}
}

func (c *cluster) database() string        { return filepath.Join(c.dir, "database") }
func (c *cluster) commands() string        { return filepath.Join(c.dir, "logs", "commands") }
func (c *cluster) work(name string) string { return filepath.Join(c.dir, "work folder", name) }

// link returns the plain path to the folder of a node. file returns the real path of a file in that folder.
func (c *cluster) link(node int, version string) string {
	return filepath.Join(c.dir, fmt.Sprintf("c++(%d)-%s", node, version))
}

func (c *cluster) file(node int, version, name string) string {
	return filepath.Join(c.dir, awkwardFolder, fmt.Sprintf("node %d", node), version, name)
}

func (c *cluster) write(file, text string) {
	c.Expect(errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o755))).To(Succeed())
}

func (c *cluster) read(file string) string {
	content, err := os.ReadFile(file)
	c.Expect(err).To(Succeed())
	return string(content)
}

// install gives a node its first version, with the properties of an operator.
func (c *cluster) install(node int, address string, members []string) {
	first := c.versions[0]
	c.unpack(node, first)
	host, port, _ := net.SplitHostPort(address)
	portName := "server.port"
	if release.Compare(first, "3.0.0") >= 0 {
		portName = "nacos.server.main.port"
	}
	c.write(c.file(node, first, "conf/application.properties"),
		"server.tomcat.basedir=\nnacos.core.auth.system.type=ldap\n"+ownSecrets+"server.address="+host+"\n"+portName+"="+port)
	c.write(c.file(node, first, "conf/cluster.conf"), strings.Join(members, "\n")+"\n")
}

// unpack replaces the folder of a version with the files that the release ships.
func (c *cluster) unpack(node int, version string) {
	c.Expect(os.RemoveAll(c.file(node, version, ""))).To(Succeed())
	reported := version
	if r, _ := release.Find(version); r.Version == version && r.Reports != "" {
		reported = r.Reports
	}
	shipped := "nacos.core.auth.server.identity.key=serverIdentity\nnacos.core.auth.server.identity.value=security\n" +
		"nacos.plugin.auth.type=nacos\nnacos.plugin.auth.nacos.token.secret.key="
	for name, text := range map[string]string{
		"bin/version": reported, "target/nacos-server.jar": "PK\x00BOOT-INF/lib/nacos-config-" + reported + ".jarPK\x00",
		"bin/startup.sh": c.read("testdata/startup.sh"), "conf/application.properties": shipped,
	} {
		c.write(c.file(node, version, name), text)
	}
	os.Symlink(c.file(node, version, ""), c.link(node, version)) // it exists at a second attempt
}

// beginStep unpacks the new release of a step, and sets the variables.
func (c *cluster) beginStep(step int) {
	for node := range c.Variables {
		c.unpack(node, c.versions[step])
		c.set(node, operator.Variables{"OLD": c.link(node, c.versions[step-1]) + "/", "NEW": c.link(node, c.versions[step]) + "//"})
	}
}

func (c *cluster) set(node int, values operator.Variables) {
	c.Expect(c.Set(c.ctx, node, values)).To(Succeed())
}

// command returns a block that calls one of the functions behind the blocks of the runbook.
func command(text string) operator.Block { return operator.Block{Text: text} }

// enter runs a command that is no block of the runbook.
func (c *cluster) enter(node int, text string) {
	c.t.Helper()
	c.paste(node, command(text))
}

func (c *cluster) paste(node int, b operator.Block) {
	c.t.Helper()
	c.Expect(c.Paste(c.ctx, node, b)).Error().To(Succeed())
}

func (c *cluster) follow(blocks operator.Blocks) {
	c.t.Helper()
	c.Expect(blocks).NotTo(BeEmpty())
	c.Expect(c.Follow(c.ctx, blocks)).To(Succeed())
}

// stops pastes a block that must fail with a message, and leave its shell open.
func (c *cluster) stops(node int, b operator.Block, message string) {
	c.t.Helper()
	result, err := c.Paste(c.ctx, node, b)
	c.Expect(err).To(BeAssignableToTypeOf(&operator.Failure{}), "expected a failure of:\n%s", b.Text)
	c.Expect(result.Output).To(And(ContainSubstring("STOP: "), ContainSubstring(message)))
}

// refuses is stops for a block that must also change no file of a node, no backup and no row. A node that starts or stops changes a file.
func (c *cluster) refuses(node int, b operator.Block, message string) {
	c.t.Helper()
	before := c.files()
	c.stops(node, b, message)
	c.Expect(c.files()).To(Equal(before))
}

func (c *cluster) files() map[string]string {
	all := map[string]string{}
	filepath.WalkDir(c.dir, func(file string, entry fs.DirEntry, _ error) error {
		if entry.Type().IsRegular() && !strings.Contains(file, "/logs/") {
			all[strings.TrimPrefix(file, c.dir)] = c.read(file)
		}
		return nil
	})
	return all
}

// history returns the starts and stops that the data in a folder has seen.
func (c *cluster) history(node int, version string) string {
	return strings.ReplaceAll(strings.TrimSpace(c.read(c.file(node, version, historyFile))), "\n", ", ")
}

// remove ends the shells, and the nodes, which have the folder of this cluster in their environment.
func (c *cluster) remove() {
	if c.Operator != nil {
		c.Close()
	}
	processes, _ := filepath.Glob("/proc/[0-9]*/environ")
	for _, file := range processes {
		if environment, _ := os.ReadFile(file); strings.Contains(string(environment), "\x00CLUSTER="+c.dir+"\x00") {
			id, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
			syscall.Kill(id, syscall.SIGKILL)
		}
	}
	os.RemoveAll(c.dir)
}
