//go:build unix

package processes

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// TestMain lets the test binary be a node, or a program that runs a cluster.
func TestMain(m *testing.M) {
	switch args := slices.Concat(os.Args, []string{""}); args[1] {
	case "node":
		runNode(args[2], args[3], args[4])
	case "tool":
		runTool(args[2])
	default:
		os.Exit(m.Run())
	}
}

func nodeCommand(version, host string) string {
	self, _ := os.Executable()
	return fmt.Sprintf("GORACE=atexit_sleep_ms=0 %s node %s %s:{port} {data} {members}", plaintext.ShellWord(self), version, host)
}

// runNode is detected as Nacos 1.4, and shows tests what a node can do.
func runNode(version, address, data string) {
	route := func(path string, answer func(argument string) any) {
		http.HandleFunc("/nacos"+path, func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, answer(r.FormValue("a"))) })
	}
	route("/v1/console/server/state", func(string) any { return `{"version":"1.4.8"}` })
	route("/v1/ns/instance/list", func(string) any { return `{"name":"a","hosts":[]}` })
	route("/version", func(string) any { return version })
	route("/write", func(name string) any { return os.WriteFile(data+"/"+name, []byte("written"), 0o600) })
	route("/read", func(name string) any {
		content, _ := os.ReadFile(data + "/" + name)
		return string(content)
	})
	for _, network := range []string{"tcp", "udp"} {
		route("/"+network, func(peer string) any {
			conn, err := net.DialTimeout(network, peer, 200*time.Millisecond)
			if err == nil {
				io.WriteString(conn, "hello")
				conn.Close()
			}
			return err
		})
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	go func() { panic(http.ListenAndServe(address, nil)) }()
	<-ctx.Done()
	fmt.Println("shutting down")
}

// runTool pauses one of two nodes, prints why it has no faults of the network, and waits.
func runTool(command string) {
	c, err := Start(context.Background(), forFaults(2, command))
	if err == nil {
		_, err = c.Inject(context.Background(), cluster.Fault{Kind: cluster.Pause, Nodes: []int{0}})
	}
	if err != nil {
		panic(err)
	}
	fmt.Println(c.CanInject(cluster.Fault{Kind: cluster.Partition, Nodes: []int{0}}))
	io.Copy(io.Discard, os.Stdin)
}
