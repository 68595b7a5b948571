//go:build unix

package main

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gorilla/websocket"
	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/kube/kubectl"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
)

// standIn is a Kubernetes with the official chart: the script testdata/kubectl/kubectl, and an API server whose port-forwards lead to
// reference servers.
type standIn struct {
	*WithT
	// ctx makes commands use the script.
	ctx     context.Context
	dir     string
	servers []*refserver.Server
	// refusal names the recorded answer to all port-forwards, unless it is nil.
	refusal atomic.Pointer[string]
}

// newStandIn starts a server for each replica.
func newStandIn(t *testing.T, replicas int, options ...refserver.Option) *standIn {
	t.Helper()
	dir, err := os.MkdirTemp("", "kube") //nolint:usetesting // the path of a socket must be short
	k := &standIn{WithT: NewWithT(t), dir: dir}
	k.Expect(err).To(Succeed())
	t.Cleanup(func() { os.RemoveAll(dir) })
	k.Expect(os.CopyFS(dir, os.DirFS("testdata/kubectl"))).To(Succeed())

	// The copy of the script could not run while a process that another test forks has it open for writing.
	script, err := filepath.Abs("testdata/kubectl/kubectl")
	k.Expect(err).To(Succeed())
	link := filepath.Join(dir, "kubectl-link")
	k.Expect(os.Symlink(script, link)).To(Succeed())
	k.ctx = kubectl.WithProgram(t.Context(), link)

	// The journal of a run belongs to the UID of its StatefulSet.
	k.edit("statefulsets.json", `"uid":"`, `"uid":"`+strings.ToLower(rand.Text()))
	k.write("denied", "")
	k.edit("statefulsets.json", `"replicas":3`, fmt.Sprint(`"replicas":`, replicas))
	if replicas == 1 {
		k.servers = append(k.servers, refserver.RunT(t, options...))
	} else {
		nodes := refserver.RunCluster(t, replicas, options...)
		for i := range replicas {
			k.servers = append(k.servers, nodes.Node(i))
		}
	}
	l, err := net.Listen("unix", filepath.Join(dir, "api"))
	k.Expect(err).To(Succeed())
	routes := http.NewServeMux()
	routes.HandleFunc("GET /api/v1/namespaces/nacos/pods/{pod}/portforward", k.forward)
	go http.Serve(l, routes)
	t.Cleanup(func() { l.Close() })
	return k
}

func (k *standIn) run(t *testing.T, args ...string) result {
	t.Helper()
	return runIn(k.ctx, t, args...)
}

func (k *standIn) read(name string) string {
	content, _ := os.ReadFile(filepath.Join(k.dir, name))
	return string(content)
}

func (k *standIn) write(name, content string) {
	k.Expect(os.WriteFile(filepath.Join(k.dir, name), []byte(content), 0o644)).To(Succeed())
}

// edit replaces text in a recording.
func (k *standIn) edit(name, old, text string) {
	k.Expect(k.read(name)).To(ContainSubstring(old))
	k.write(name, strings.ReplaceAll(k.read(name), old, text))
}

// use makes one of the other recordings the answer.
func (k *standIn) use(name, recording string) {
	k.write(name, k.read(filepath.Join("other", recording)))
}

// deny takes away the rights whose attributes match a pattern.
func (k *standIn) deny(pattern string) {
	k.write("denied", k.read("denied")+"/"+pattern+`/s/.*/{"status":{"allowed":false}}/`+"\n")
}

// keepData gives the pods claims, as persistence.enabled does.
func (k *standIn) keepData() {
	k.edit("statefulsets.json", `"serviceName"`, `"volumeClaimTemplates":[{"metadata":{"name":"data"}}],"serviceName"`)
}

// runPodsHere lets pods run this program, and find the one server at the address of its pod.
func (k *standIn) runPodsHere() {
	program, _ := os.Executable()
	k.Expect(os.Symlink(program, filepath.Join(k.dir, "program"))).To(Succeed())
	_, port, _ := net.SplitHostPort(k.servers[0].Addr())
	k.edit("statefulsets.json", `"value":"8848"`, `"value":"`+port+`"`)
	k.edit("pods.json", "10.200.0.3", "127.0.0.1")
}

// mainPort is that of the recordings.
const mainPort = 8848

// forward does what the kubelet does.
func (k *standIn) forward(w http.ResponseWriter, r *http.Request) {
	if refusal := k.refusal.Load(); refusal != nil {
		status, body, _ := strings.Cut(k.read(filepath.Join("other", *refusal)), "\n")
		code, _ := strconv.Atoi(status)
		http.Error(w, body, code)
		return
	}
	index, _ := strconv.Atoi(strings.TrimPrefix(r.PathValue("pod"), "nacos-"))
	port, _ := strconv.Atoi(r.FormValue("ports"))
	socket, err := (&websocket.Upgrader{Subprotocols: []string{"v4.channel.k8s.io"}}).Upgrade(w, r, nil)
	if err != nil {
		return
	}
	defer socket.Close()
	defer socket.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseNormalClosure, ""))
	for channel := range byte(2) {
		socket.WriteMessage(websocket.BinaryMessage, binary.LittleEndian.AppendUint16([]byte{channel}, uint16(port)))
	}
	address := map[int]string{mainPort: k.servers[index].Addr(), mainPort + wire.GRPCOffset: k.servers[index].GRPCAddr()}[port]
	pod, err := net.Dial("tcp", address)
	if err != nil {
		socket.WriteMessage(websocket.BinaryMessage, []byte("\x01"+k.read("other/connection-refused.txt")))
		return
	}
	go func() {
		defer pod.Close()
		for {
			_, message, err := socket.ReadMessage()
			if err != nil {
				return
			}
			pod.Write(message[1:])
		}
	}()
	io.Copy(dataChannel{socket}, pod)
}

type dataChannel struct{ socket *websocket.Conn }

func (c dataChannel) Write(p []byte) (int, error) {
	return len(p), c.socket.WriteMessage(websocket.BinaryMessage, append([]byte{0}, p...))
}
