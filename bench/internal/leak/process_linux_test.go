package leak

import (
	"bufio"
	"bytes"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
	"github.com/nacos-tck/nacos-tck/bench/internal/leak/traffic"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

var (
	keeps  = flag.String("keeps", "", "run a server that keeps this for each connection, instead of the tests")
	mapped = flag.String("maps", "", "a file that this server maps into its memory")
)

func TestMain(m *testing.M) {
	flag.Parse()
	if *keeps != "" {
		serve(*keeps)
	}
	m.Run()
}

// serve prints its address, and answers one request on each connection until the process is killed.
func serve(what string) {
	if file, err := os.Open(*mapped); err == nil {
		syscall.Mmap(int(file.Fd()), 0, 1, syscall.PROT_READ, syscall.MAP_PRIVATE)
	}

	listener, _ := net.Listen("tcp", "127.0.0.1:0")
	fmt.Println(listener.Addr())
	content := bytes.Repeat([]byte{1}, 20_000)
	reader := bufio.NewReader(nil)

	for count := 0; ; count++ {
		conn, _ := listener.Accept()
		switch {
		case what == "socket":
			raw, _ := conn.(*net.TCPConn).SyscallConn()
			raw.Control(func(fd uintptr) { syscall.Dup(int(fd)) })
		case what == "file":
			syscall.Open(os.DevNull, syscall.O_RDONLY, 0)
		case what == "thread":
			locked := make(chan bool)
			go func() {
				runtime.LockOSThread()
				close(locked)
				select {}
			}()
			<-locked
		case what == "memory" || (what == "cache" && count < 1000):
			// The race detector would multiply memory of the heap.
			kept, _ := syscall.Mmap(-1, 0, len(content), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
			copy(kept, content)
		}

		reader.Reset(conn)
		http.ReadRequest(reader)
		fmt.Fprint(conn, "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n")
		conn.Close()
	}
}

// running is a server that nacos-tck has not started.
type running struct {
	fixtures.Source
	target fixtures.Target
}

func (r *running) Target() *fixtures.Target      { return &r.target }
func (*running) Feature(string) fixtures.Support { return fixtures.Answered }

type started struct {
	*running
	id int
}

func (s started) PID() int { return s.id }

func start(t *testing.T, program string, args ...string) started {
	g := NewWithT(t)
	c := exec.CommandContext(t.Context(), program, args...)
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	output, _ := c.StdoutPipe()
	g.Expect(c.Start()).To(Succeed())
	t.Cleanup(func() { c.Wait() })

	s := started{&running{}, c.Process.Pid}
	g.Expect(fmt.Fscanln(output, &s.target.HTTP)).To(Equal(1))
	return s
}

func TestProcessesThatKeepSomethingForEachConnection(t *testing.T) {
	kinds := traffic.Kinds()
	connections := kinds[slices.IndexFunc(kinds, func(k traffic.Kind) bool { return k.Item == "connection" })]

	for what, c := range map[string]struct {
		count  int
		figure figure
		amount float64
	}{
		"socket":  {80, sockets, 1},
		"file":    {80, files, 1},
		"thread":  {80, threads, 1},
		"memory":  {connections.Count, resident, 20},
		"cache":   {count: connections.Count},
		"nothing": {count: connections.Count},
	} {
		t.Run(what, func(t *testing.T) {
			g := NewWithT(t)
			a := start(t, os.Args[0], "-keeps=nothing")
			b := start(t, os.Args[0], "-keeps="+what)
			meter, _, err := newGauge(t.Context(), [2]Server{{Source: a}, {Source: b.running, PID: b.id}})
			g.Expect(err).To(Succeed())

			kind := connections
			kind.Count = c.count
			s := &Search{clients: [2]sender{traffic.NewClient(a), traffic.NewClient(b)}, read: meter.read, notify: func(string) {}}
			g.Expect(s.sendFirstRound(t.Context(), []traffic.Kind{kind})).To(Succeed())
			found := s.Finish(t.Context())

			g.Expect(found.Doubts).To(BeEmpty())
			if c.figure == "" {
				g.Expect(found.Found).To(BeEmpty())
				return
			}
			g.Expect(found.Found).To(ContainElement(And(
				HaveField("What", string(c.figure)), HaveField("Item", "connection"), HaveField("New", BeNumerically(">", 0.7*c.amount)),
			)))
		})
	}
}

func TestOnlyAStartedJVMIsAskedForItsObjects(t *testing.T) {
	const program = `class Kept {
		static Object buffer = java.nio.ByteBuffer.allocateDirect(30_000_000);
		static Object[] all = {new Kept(), new Kept(), new Kept()};
		static Object port;
		public static void main(String[] args) throws Exception {
			port = new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress());
			new Kept();
			System.out.println("ready");
			Thread.sleep(600_000);
		}
	}`

	g := NewWithT(t)
	testenv.Program(t, "jcmd")
	file := filepath.Join(t.TempDir(), "Kept.java")
	g.Expect(os.WriteFile(file, []byte(program), 0o600)).To(Succeed())
	jvm := start(t, testenv.Program(t, "java"), TrackingOption, "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", file)

	named := Server{Source: jvm.running, PID: jvm.id}
	meter, notes, err := newGauge(t.Context(), [2]Server{named, named})
	g.Expect(err).To(Succeed())
	g.Expect(meter.commands).To(BeEmpty())
	g.Expect(notes).To(ContainElement(HavePrefix("not compared: leaks of live objects")))

	found := reading{}
	for _, command := range javaCommands {
		g.Expect(found.addJVMs(t.Context(), jvm, command)).To(Succeed())
	}
	g.Expect(found["Kept"]).To(Equal(3.0))
	g.Expect(found[direct]).To(BeNumerically(">", 30_000))
}

// startLikeJVM starts a server that has mapped a file with the name of Java's library.
func startLikeJVM(t *testing.T) started {
	library := filepath.Join(t.TempDir(), "libjvm.so")
	NewWithT(t).Expect(os.WriteFile(library, []byte("x"), 0o600)).To(Succeed())
	return start(t, os.Args[0], "-keeps=nothing", "-maps="+library)
}

func TestMissingJcmdIsNamed(t *testing.T) {
	g := NewWithT(t)
	servers := [2]Server{{Source: startLikeJVM(t)}, {Source: startLikeJVM(t)}}
	t.Setenv("PATH", t.TempDir())

	meter, notes, err := newGauge(t.Context(), servers)

	g.Expect(err).To(Succeed())
	g.Expect(notes).To(ConsistOf(
		"not compared: leaks of live objects: the old server: "+inspect.ErrNoJcmd.Error(),
		"not compared: leaks of direct memory: the old server: "+inspect.ErrNoJcmd.Error(),
	))
	g.Expect(meter.read(t.Context())).To(HaveEach(HaveKey(residentOfJVM)))
}

func TestJcmdGetsOnlyTheCurrentProcess(t *testing.T) {
	const countsItsArgument = "#!/bin/sh\necho \"1: $4 8 ProcessID\"\necho Total 1 8\n"

	g := NewWithT(t)
	directory := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(directory, "jcmd"), []byte(countsItsArgument), 0o700)).To(Succeed())
	t.Setenv("PATH", directory)

	server := startLikeJVM(t)
	meter, _, err := newGauge(t.Context(), [2]Server{{Source: &server}, {Source: &server}})
	g.Expect(err).To(Succeed())

	server = startLikeJVM(t)
	g.Expect(meter.read(t.Context())).To(HaveEach(HaveKeyWithValue(figure("ProcessID"), float64(server.id))))
}

func TestAZombieCountsAsEnded(t *testing.T) {
	zombie := start(t, "echo", "ready")

	NewWithT(t).Eventually(func() error { return reading{}.addProcess(zombie.id, resident) }, "30s").Should(MatchError(os.ErrNotExist))
}
