package refserver_test

import (
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testcert"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// expectOverTLS sends a GET, or a POST if there is a form, and looks for a text in the error or in "status location body".
func expectOverTLS(t *testing.T, config *tls.Config, url, form, expected string) {
	t.Helper()
	method := http.MethodGet
	if form != "" {
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(form))
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	transport := &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true}
	defer transport.CloseIdleConnections()
	response, err := transport.RoundTrip(request)
	found := fmt.Sprint("failed: ", err)
	if err == nil {
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		found = fmt.Sprintf("%d %s %s", response.StatusCode, response.Header.Get("Location"), body)
	}
	if !strings.Contains(found, expected) {
		t.Errorf("%s: expected %q, found %q", url, expected, found)
	}
}

func newHTTPS(t *testing.T) (server refserver.Option, client *tls.Config) {
	ca := testcert.New(t)
	config := ca.Server(testcert.Options{}).ServerConfig(nil)
	config.NextProtos = []string{"h2"} // as in a configuration that is also used for gRPC
	return refserver.WithHTTPS(config), ca.ClientConfig()
}

const plainRefused = "400  Bad Request\r\nThis combination of host and port requires TLS.\r\n"

func TestHTTPSBeforeAndAfterRestart(t *testing.T) {
	https, client := newHTTPS(t)
	for _, line := range []behaviour.Line{behaviour.Line14, behaviour.Line25, behaviour.Line30} {
		options := []refserver.Option{https, refserver.WithLine(line)}
		if line == behaviour.Line30 {
			options = append(options, refserver.WithConsolePort(0))
		}
		s := refserver.RunT(t, options...)
		for range 2 {
			expectOverTLS(t, client, s.URL()+"/v1/ns/instance?serviceName=a&ip=127.0.0.1&port=80", "weight=1", "200  ok")
			expectOverTLS(t, client, s.URL(), "", "302 https://"+s.Addr()+"/nacos/")
			expectOverTLS(t, nil, "http://"+s.Addr(), strings.Repeat("a", 100_000), plainRefused)
			if console := s.ConsoleAddr(); console != "" {
				expectOverTLS(t, client, "https://"+console+"/v3/console/server/state", "", "200 ")
				expectOverTLS(t, nil, "http://"+console, "", plainRefused)
			}
			if err := s.Restart(); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestHTTPSClusterForwardsWrites(t *testing.T) {
	https, client := newHTTPS(t)
	c := refserver.RunCluster(t, 3, https)
	for i := range c.Size() { // only one of them is responsible for the instance
		expectOverTLS(t, client, c.Node(i).URL()+"/v1/ns/instance?serviceName=a&ip=127.0.0.1&port=80", "weight=1", "200  ok")
	}
}

func TestHTTPSCertificates(t *testing.T) {
	ca, other := testcert.New(t), testcert.New(t)
	valid, expired := testcert.Options{}, testcert.Options{NotAfter: time.Now().Add(-time.Hour)}
	known := ca.ClientConfig(ca.Client(valid))
	for name, test := range map[string]struct {
		server   testcert.Certificate
		client   *tls.Config
		expected string
	}{
		"valid":          {ca.Server(valid), known, "302 "},
		"anonymous":      {ca.Server(valid), ca.ClientConfig(), "failed: "},
		"unknown client": {ca.Server(valid), ca.ClientConfig(other.Client(valid)), "failed: "},
		"expired client": {ca.Server(valid), ca.ClientConfig(ca.Client(expired)), "failed: "},
		"unknown server": {other.Server(valid), known, "unknown authority"},
		"expired server": {ca.Server(expired), known, "has expired"},
		"other name":     {ca.Server(testcert.Options{Names: []string{"nacos.test"}}), known, "certificate for 127.0.0.1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := refserver.RunT(t, refserver.WithHTTPS(test.server.ServerConfig(ca)))
			expectOverTLS(t, test.client, s.URL(), "", test.expected)
		})
	}
}

func TestHTTPSClosesConnectionsWithoutHandshake(t *testing.T) {
	https, _ := newHTTPS(t)
	limits := refserver.DefaultHTTPLimits()
	limits.Silence = 50 * time.Millisecond
	conn, err := net.Dial("tcp", refserver.RunT(t, https, refserver.WithHTTPLimits(limits)).Addr())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Minute))
	if _, err := io.ReadAll(conn); err != nil {
		t.Errorf("expected the server to close the connection: %v", err)
	}
}

func TestHTTPSWrongOptions(t *testing.T) {
	https, _ := newHTTPS(t)
	for says, options := range map[string][]refserver.Option{
		"with a certificate":  {refserver.WithHTTPS(&tls.Config{})},
		"without WithMembers": {https, refserver.WithMembers("127.0.0.1:7000", "127.0.0.1:7000")},
	} {
		if _, err := refserver.New(options...); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("expected %q, found %v", says, err)
		}
	}
}
