//go:build unix

package main

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
)

// serveProcess is the command serve in a process of its own.
type serveProcess struct {
	*exec.Cmd
	// addresses are those of the HTTP ports.
	addresses []string
}

func startServing(t *testing.T, args ...string) *serveProcess {
	t.Helper()
	ready := filepath.Join(t.TempDir(), "ready")
	s := &serveProcess{Cmd: exec.CommandContext(t.Context(), os.Args[0], append([]string{"serve", "--ready-file", ready}, args...)...)}
	s.Env, s.Stderr = append(os.Environ(), asCommand+"=1"), t.Output()
	if err := s.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.kill)
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		content, err := os.ReadFile(ready)
		if err == nil {
			for line := range strings.Lines(string(content)) {
				if name, address, _ := strings.Cut(strings.TrimSpace(line), "="); strings.HasPrefix(name, "http") {
					s.addresses = append(s.addresses, address)
				}
			}
			return s
		}
		if time.Now().After(deadline) {
			t.Fatal("expected the server to be ready within a minute")
		}
	}
}

// kill ends the process as kill -9 does.
func (s *serveProcess) kill() {
	_ = s.Process.Kill()
	_ = s.Wait()
}

// publish publishes a configuration whose content is its name, and reports whether the server has acknowledged it.
func publish(address, name string) bool {
	answer, err := http.PostForm("http://"+address+"/nacos/v1/cs/configs", url.Values{"dataId": {name}, "group": {"G"}, "content": {name}})
	if err != nil {
		return false
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	return err == nil && string(body) == "true"
}

// TestKilledClusterKeepsWhatItAcknowledged: all servers are one process, which is killed in the middle of writes.
func TestKilledClusterKeepsWhatItAcknowledged(t *testing.T) {
	t.Parallel()
	dir, acknowledged := t.TempDir(), []string{}
	for start := range 3 {
		s := startServing(t, "--port", "0", "--nodes", "3", "--data", dir)
		if len(s.addresses) != 3 {
			t.Fatalf("expected three addresses, found %v", s.addresses)
		}
		for _, name := range acknowledged {
			for _, address := range s.addresses {
				if found := get(t, "http://"+address+"/nacos/v1/cs/configs?group=G&dataId="+name); found != name {
					t.Errorf("start %d: expected the acknowledged %s on %s, found %q", start, name, address, found)
				}
			}
		}
		names := make(chan string, 1000)
		running, stop := context.WithCancel(t.Context())
		go func() {
			defer close(names)
			for n := 0; running.Err() == nil; n++ { // some fail if a busy machine causes an election
				if name := fmt.Sprint("c", start, "-", n); publish(s.addresses[n%3], name) {
					names <- name
				}
			}
		}()
		for range 30 {
			acknowledged = append(acknowledged, <-names)
		}
		s.kill()
		stop()
		for name := range names {
			acknowledged = append(acknowledged, name)
		}
	}
	run(t, "serve", "--port", "0", "--data", dir).check(t, reports.ExitUsage, "--data: the directory "+dir+" belongs to a server of a cluster: start the cluster")
	run(t, "serve", "--port", "0", "--data", dir, "--nodes", "3", "--line", "1.4").check(t, reports.ExitUsage, `--data: the data file `+dir+`/raft.db has the model "2.x", expected "1.x"`)
}

// TestMembersSurviveKills: each server is a process. Two are killed and started again one after the other, and then
// all at once.
func TestMembersSurviveKills(t *testing.T) {
	t.Parallel()
	ports := freePorts(t, 3)
	members, dirs := make([]string, 3), make([]string, 3)
	for i, port := range ports {
		members[i], dirs[i] = "127.0.0.1:"+strconv.Itoa(port), t.TempDir()
	}
	processes := make([]*serveProcess, 3)
	start := func(all ...int) {
		var starting sync.WaitGroup
		for _, i := range all {
			starting.Go(func() {
				processes[i] = startServing(t, "--port", strconv.Itoa(ports[i]), "--members", strings.Join(members, ","), "--data", dirs[i])
			})
		}
		starting.Wait()
	}
	var acknowledged []string
	attempts := 0
	write := func(to ...int) {
		for before := len(acknowledged); len(acknowledged) < before+6; attempts++ { // some may fail during an election
			if name := fmt.Sprint("c", attempts); publish(members[to[attempts%len(to)]], name) {
				acknowledged = append(acknowledged, name)
			}
		}
	}
	start(0, 1, 2)
	write(0, 1, 2)
	for i := range 2 {
		processes[i].kill()
		write((i+1)%3, (i+2)%3)
		start(i)
	}
	for _, p := range processes {
		p.kill()
	}
	start(0, 1, 2)
	for _, member := range members {
		for _, name := range acknowledged {
			if found := get(t, "http://"+member+"/nacos/v1/cs/configs?group=G&dataId="+name); found != name {
				t.Errorf("expected the acknowledged %s on %s, found %q", name, member, found)
			}
		}
	}
	run(t, "serve", "--port", strconv.Itoa(freePorts(t, 1)[0]), "--members", members[0]).check(t, reports.ExitUsage, "--members: expected the address of this server")
}

// freePorts returns HTTP ports whose other ports are free as well.
func freePorts(t *testing.T, n int) (ports []int) {
	t.Helper()
search:
	for len(ports) < n {
		port := 7000 + rand.IntN(80)*10 // below the automatic ports of other tests, and never the gRPC port of another one
		if slices.Contains(ports, port) {
			continue
		}
		for _, offset := range []int{0, wire.GRPCOffset, wire.ClusterOffset} {
			l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:"+strconv.Itoa(port+offset))
			if err != nil {
				continue search
			}
			l.Close()
		}
		ports = append(ports, port)
	}
	return ports
}

func TestWrongClusters(t *testing.T) {
	for args, says := range map[string]string{
		"--nodes 0":                                   "--nodes: expected 1 to 50 servers, found 0",
		"--nodes 51":                                  "--nodes: expected 1 to 50 servers, found 51",
		"--nodes 3 --port 64530":                      "--port: expected a port from 1 to 64514, so that the ports of 3 servers fit above it, found 64530",
		"--nodes three --port 100":                    "--nodes",
		"--nodes 3 --members a,b":                     "--members: expected it without --nodes",
		"--port 0 --members a,b":                      "--members: expected --port with the port of this server",
		"--members a:8848,b:8848":                     "--members: expected the address of this server, 127.0.0.1:8848, in the list, found a:8848, b:8848",
		"--members 127.0.0.1:8848,127.0.0.1:8848":     "expected each member once, found 127.0.0.1:8848 twice",
		"--members 127.0.0.1:8848,127.0.0.1:9848":     "127.0.0.1:8848 and 127.0.0.1:9848 both need the port",
		"--members 127.0.0.1:8848,127.0.0.1:eighteen": "expected members as host:port",
	} {
		run(t, append([]string{"serve"}, strings.Fields(args)...)...).check(t, reports.ExitUsage, says)
	}
}
