package tunnel

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/launch/kube/kubectl"
)

func TestTheRelayGoesThroughTheProxy(t *testing.T) {
	g := NewWithT(t)
	// The proxy answers the first byte of a connection with the address that was asked for.
	bastion := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Proxy-Authorization") != "Basic bWU6cmlnaHQ=" {
			w.WriteHeader(http.StatusProxyAuthRequired)
			return
		}
		conn, _, _ := http.NewResponseController(w).Hijack()
		defer conn.Close()
		io.WriteString(conn, "HTTP/1.1 200 OK\r\n\r\n")
		conn.Read(make([]byte, 1))
		io.WriteString(conn, r.Method+" "+r.Host)
	}))
	defer bastion.Close()

	var tunnel Tunnel
	ask := func(password string) string {
		r, err := startRelay(kubectl.Route{
			Proxy:  &url.URL{Scheme: "http", Host: bastion.Listener.Addr().String(), User: url.UserPassword("me", password)},
			Server: &url.URL{Scheme: "https", Host: "api.invalid"},
		}, tunnel.interrupt)
		g.Expect(err).To(Succeed())
		defer r.Close()

		conn, err := net.Dial("tcp", r.Addr().String())
		g.Expect(err).To(Succeed())
		defer conn.Close()
		io.WriteString(conn, "?")
		answer, _ := io.ReadAll(conn)
		return string(answer)
	}

	g.Expect(ask("right")).To(Equal("CONNECT api.invalid:443"))
	g.Expect(tunnel.Interruption()).To(BeEmpty())
	g.Expect(ask("wrong")).To(BeEmpty())
	g.Expect(tunnel.Interruption()).To(ContainSubstring("407 Proxy Authentication Required"))
}
