package tunnel

import (
	"bytes"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/net/websocket"
)

func tunnelTo(t *testing.T, kubelet http.Handler) *Tunnel {
	g := NewWithT(t)
	dir, err := os.MkdirTemp("", "tunnel") //nolint:usetesting // the path of a socket must be short
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { os.RemoveAll(dir) })
	listener, err := net.Listen("unix", filepath.Join(dir, "proxy"))
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { listener.Close() })
	go http.Serve(listener, kubelet)
	return &Tunnel{proxy: &proxy{socket: listener.Addr().String(), open: t.Context()}, opening: make(chan struct{}, 1)}
}

// TestWritesOfAnySizeArriveWhole reads with the WebSocket library of Kubernetes, which does not join the frames of a message.
func TestWritesOfAnySizeArriveWhole(t *testing.T) {
	g := NewWithT(t)
	received := make(chan []byte, 1)
	kubelet := websocket.Server{Handler: func(socket *websocket.Conn) {
		var data, message []byte
		for websocket.Message.Receive(socket, &message) == nil {
			if len(message) > 0 && message[0] == dataChannel {
				data = append(data, message[1:]...)
			}
		}
		received <- data
	}}
	tunnel := tunnelTo(t, kubelet)
	for _, size := range []int{1, 4096, frameSize - 1, frameSize, frameSize + 1, 1 << 20} {
		conn, err := tunnel.Dial(t.Context(), "nacos-0", 8848)
		g.Expect(err).To(Succeed())
		sent := bytes.Repeat([]byte("x"), size)
		g.Expect(conn.Write(sent)).To(Equal(size))
		g.Expect(conn.Close()).To(Succeed())
		g.Expect(len(<-received)).To(Equal(size))
	}
}

func TestARefusalIsNotHiddenByALateWrite(t *testing.T) {
	g := NewWithT(t)
	closed := make(chan struct{})
	kubelet := websocket.Server{Handler: func(socket *websocket.Conn) {
		_ = websocket.Message.Send(socket, []byte{errorChannel, 1, 0})
		_ = websocket.Message.Send(socket, append([]byte{errorChannel}, "dial tcp: connection refused"...))
	}}
	tunnel := tunnelTo(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer close(closed)
		kubelet.ServeHTTP(w, r)
	}))
	conn, err := tunnel.Dial(t.Context(), "nacos-0", 1)
	g.Expect(err).To(Succeed())
	defer conn.Close()
	<-closed
	g.Expect(conn.Write([]byte("GET"))).To(Equal(3))
	g.Expect(conn.Read(make([]byte, 1))).Error().To(MatchError(syscall.ECONNREFUSED))
	g.Expect(conn.Write([]byte("GET"))).Error().To(MatchError(syscall.EPIPE))
}
