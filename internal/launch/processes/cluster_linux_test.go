package processes

import (
	"bufio"
	"bytes"
	"net/netip"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/procfs"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// allowsNamespaces asks another program, so that a defect of this package cannot pass for a limit of the machine.
func allowsNamespaces() bool {
	return exec.Command("unshare", "-Urnpf", "--mount-proc", "true").Run() == nil
}

func TestFaultsThatNeedNamespaces(t *testing.T) {
	g := setUp(t)
	began := time.Now()
	var reason string
	o := forFaults(3, nodeCommand("old", "{host}"))
	o.Notify = func(message string) { reason = message }
	c := startCluster(t, g, o)
	push, err := c.Nodes()[0].ListenPacket(netip.MustParseAddrPort("127.0.0.1:0"))
	g.Expect(err).To(Succeed())
	defer push.Close()
	push.SetDeadline(time.Now().Add(time.Minute))
	g.Eventually(c.ask(0, "/udp", push.LocalAddr().String())).Should(Equal(noError))
	size, _, err := push.ReadFrom(make([]byte, 10))
	g.Expect(size, err).To(Equal(len("hello")))
	if reason != "" {
		g.Expect(allowsNamespaces()).To(BeFalse(), reason)
		g.Expect(c.CanInject(cluster.Fault{Kind: cluster.Partition, Nodes: []int{0}})).
			To(MatchError(ContainSubstring("user namespaces")))
		testenv.Missing(t, "root or user namespaces")
	}

	connects := func(from, to int) AsyncAssertion { return g.Eventually(c.ask(from, "/tcp", c.Nodes()[to].HTTP)) }
	g.Expect(c.during(cluster.Fault{Kind: cluster.Partition, Port: cluster.RaftPort}, func() {
		connects(0, 1).Should(Equal(noError))
	})).To(BeEmpty())
	for _, f := range []cluster.Fault{
		{Kind: cluster.Partition},
		{Kind: cluster.Loss, Share: 1, Port: cluster.HTTPPort},
		{Kind: cluster.Delay, By: time.Second},
		{Kind: cluster.Throttle, Rate: 50},
	} {
		g.Expect(c.during(f, func() {
			connects(0, 1).Should(HavePrefix("dial tcp " + c.Nodes()[1].HTTP))
			connects(1, 2).Should(Equal(noError))
		})).To(ContainSubstring("packet"))
		connects(0, 1).Should(Equal(noError))
	}
	var capture bytes.Buffer
	g.Expect(c.Cluster.(cluster.Capturer).WriteCapture(&capture, began, time.Now())).To(Succeed())
	g.Expect(capture.String()).To(And(ContainSubstring("hello"), Not(ContainSubstring("GET /nacos"))))

	g.Expect(c.during(cluster.Fault{Kind: cluster.FullDisk}, func() {
		g.Eventually(c.ask(0, "/write", "a")).Should(HaveSuffix("no space left on device"))
		g.Eventually(c.ask(1, "/write", "a")).Should(Equal(noError))
	})).To(ContainSubstring("no space"))
	g.Eventually(c.ask(0, "/write", "a")).Should(Equal(noError))
}

func TestNodesReturnWithNewAddresses(t *testing.T) {
	if !allowsNamespaces() {
		testenv.Missing(t, "root or user namespaces")
	}

	g := setUp(t)
	o := forFaults(2, nodeCommand("old", "{host}"))
	fault := cluster.Fault{Kind: cluster.NewAddress, Nodes: []int{0}}
	g.Expect(startCluster(t, g, o).CanInject(fault)).To(MatchError(ContainSubstring("only all at once")))

	var members []string
	o.Program.SetMembers = func(_ process.Place, all []string) error {
		members = all
		return nil
	}
	c := startCluster(t, g, o)
	g.Eventually(c.ask(0, "/write", "a")).Should(Equal(noError))

	const first, other = "198.51.100.1:8848", "198.51.100.101:8848"
	for _, move := range []struct{ from, to string }{{first, other}, {other, first}} {
		effect, err := c.during(fault, func() { g.Eventually(c.ask(0, "/version", "")).ShouldNot(Equal("old")) })
		g.Expect(effect, err).To(Equal("node 0 was killed, and got the address " + strings.TrimSuffix(move.to, ":8848")))
		g.Expect(members).To(Equal([]string{move.to, c.Nodes()[1].HTTP}))

		g.Eventually(c.ask(0, "/read", "a")).Should(Equal("written"))
		g.Eventually(c.ask(1, "/tcp", move.to)).Should(Equal(noError))
		g.Expect(c.ask(1, "/tcp", move.from)()).NotTo(Equal(noError))

		mover := c.Cluster.(cluster.Mover)
		g.Expect([]string{mover.FirstAddress(move.to), mover.FirstAddress(move.from)}).To(Equal([]string{first, ""}))
	}
}

// Namespaces without a name, and their devices and mounts, exist only as long as their processes.
func TestKilledToolLeavesNothing(t *testing.T) {
	type machine struct{ name, wrapper, networkFaults string }
	machines := []machine{
		{name: "this machine", wrapper: `exec "$@"`},
		{name: "without root", wrapper: `exec unshare --map-user=1000 --map-group=1000 "$@"`, networkFaults: noError},
		// A user without a mapping cannot make namespaces.
		{name: "without namespaces", wrapper: `exec unshare --user "$@"`, networkFaults: "root or user namespaces"},
	}
	for _, m := range machines {
		t.Run(m.name, func(t *testing.T) {
			if m.networkFaults != "" && !allowsNamespaces() {
				testenv.Missing(t, "root or user namespaces")
			}
			g := setUp(t)
			self, _ := os.Executable()
			command := `(trap '' TERM HUP; setsid sleep 600 &); ` + nodeCommand("old", "{host}")
			tool := exec.Command("sh", "-c", m.wrapper, "sh", self, "tool", command)
			tool.Stderr = os.Stderr
			tool.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
			input, _ := tool.StdinPipe()
			defer input.Close()
			output, _ := tool.StdoutPipe()
			g.Expect(tool.Start()).To(Succeed())
			g.Expect(bufio.NewReader(output).ReadString('\n')).To(ContainSubstring(m.networkFaults))
			g.Eventually(func() []procfs.ProcStat { return process.Descendants(tool.Process.Pid) }).
				Should(ContainElements(HaveField("Comm", "sleep"), HaveField("State", "T")))
			started := process.Descendants(tool.Process.Pid)
			g.Expect(os.ReadFile("/proc/self/mounts")).NotTo(ContainSubstring(os.TempDir()))
			g.Expect(teardown.Recover(t.Context())).To(Equal(teardown.Report{Running: 1}))

			g.Expect(syscall.Kill(-tool.Process.Pid, syscall.SIGKILL)).To(Succeed())
			tool.Wait()
			g.Eventually(func() []procfs.ProcStat { return slices.DeleteFunc(slices.Clone(started), hasEnded) }).Should(BeEmpty())
			g.Expect(teardown.Recover(t.Context())).To(HaveField("Done", ConsistOf(HavePrefix("remove the directory"))))
		})
	}
}

func TestMonitor(t *testing.T) {
	g := setUp(t)
	c := startCluster(t, g, forFaults(1, nodeCommand("old", "{host}")))
	monitor := c.Cluster.(cluster.Monitor)
	g.Eventually(c.ask(0, "/write", "a")).Should(Equal(noError))
	used := monitor.Usage(t.Context(), 0)
	g.Expect([]int64{used.Memory, used.Files, used.Threads}).To(HaveEach(BeNumerically(">", 2)))
	g.Expect(monitor.Ended(t.Context(), 0)).To(BeEmpty())
	c.during(cluster.Fault{Kind: cluster.Stop}, func() {
		g.Expect(monitor.Ended(t.Context(), 0)).To(HaveSuffix("shutting down"))
		g.Expect(monitor.Usage(t.Context(), 0).Disk).To(BeEquivalentTo(len("written")))
	})
}

func hasEnded(before procfs.ProcStat) bool {
	p, err := procfs.NewProc(before.PID)
	if err != nil {
		return true
	}
	now, err := p.Stat()
	return err != nil || now.Starttime != before.Starttime || now.State == "Z"
}

func TestFileLimit(t *testing.T) {
	g := setUp(t)
	c := startCluster(t, g, forFaults(1, nodeCommand("old", "{host}")))
	g.Expect(c.during(cluster.Fault{Kind: cluster.FileLimit}, func() {
		g.Expect(c.ask(0, "/write", "a")()).NotTo(Equal(noError))
	})).To(ContainSubstring("no new connection"))
	g.Eventually(c.ask(0, "/write", "a")).Should(Equal(noError))
}
