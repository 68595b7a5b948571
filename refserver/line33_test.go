package refserver_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/wire"
)

// lockClient is the connection of a lock client, with the types of the notifications that it has got.
type lockClient struct {
	*wire.GRPCConn
	t *testing.T

	mu       sync.Mutex
	notified []string
}

func (s site) lockClient() *lockClient {
	c := &lockClient{t: s.t}
	c.GRPCConn = dialAs(s.t, wire.GRPCOptions{Address: s.GRPCAddr(), Dial: s.net.Dial, Received: func(m wire.StreamMessage) {
		var n wire.LockNotificationRequest
		if m.Type == "LockNotificationRequest" && json.Unmarshal([]byte(m.Body), &n) == nil {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.notified = append(c.notified, string(n.NotificationType))
		}
	}}, "lock")
	return c
}

// expect sends an operation for a reentrant lock of ten seconds, with further properties, and looks for a text in the answer.
func (c *lockClient) expect(operation, properties, want string) {
	c.t.Helper()
	body := fmt.Sprintf(`{"lockOperationEnum":%q,"lockInstance":{"key":"k","lockType":"REENTRANT","expiredTime":10000%s}}`, operation, properties)
	if x := c.Call(c.t.Context(), "LockOperationRequest", []byte(body), nil); !strings.Contains(x.Body, want) {
		c.t.Errorf("%s: expected %s, found %s", body, want, x.Body)
	}
}

// expectNotified waits for a time and compares the notifications since the last call.
func (c *lockClient) expectNotified(after time.Duration, want string) {
	c.t.Helper()
	time.Sleep(after)
	c.mu.Lock()
	defer c.mu.Unlock()
	if got := strings.Join(c.notified, " "); got != want {
		c.t.Errorf("expected the notifications %q, found %q", want, got)
	}
	c.notified = nil
}

func TestLine33LocksHaveOwnersAndQueues(t *testing.T) {
	t.Parallel()
	clusterBubble(t, func(_ *testing.T, servers cluster) {
		a, b, c := servers.at(0).lockClient(), servers.at(1).lockClient(), servers.at(2).lockClient()
		const waits, retries = `,"waitTime":60000`, `,"waitTime":60000,"waiterRetry":true`
		a.expect("ACQUIRE", "", `"reentrantCount":1`)
		a.expect("ACQUIRE", "", `"reentrantCount":2`)
		a.expect("ACQUIRE", `,"expiredTime":0`, "must be non-zero")
		a.expect("ACQUIRE", `,"lockType":"NON_REENTRANT"`, `"result":true`)
		a.expect("ACQUIRE", `,"lockType":"NON_REENTRANT"`, `"result":false`)
		b.expect("RELEASE", "", "not held by this owner")
		b.expect("RENEW", "", `"result":false`)
		b.expect("ACQUIRE", "", "held by another owner")
		b.expect("ACQUIRE", waits, `"waitPosition":0`)
		c.expect("ACQUIRE", `,"waitTime":9223372036854775807`, `"waitPosition":1`)

		a.expect("RELEASE", "", `"reentrantCount":1`)
		b.expectNotified(time.Second, "")
		a.expect("RELEASE", "", `"reentrantCount":0`)
		b.expectNotified(time.Second, "AVAILABLE")
		c.expect("ACQUIRE", retries, "Only queue head")
		b.expect("ACQUIRE", retries, `"result":true`)

		a.expect("ACQUIRE", `,"waitTime":2000`, `"waitPosition":1`)
		a.expectNotified(8*time.Second, "")
		b.expect("RENEW", "", `"result":true`)
		c.expectNotified(8*time.Second, "")
		c.expectNotified(4*time.Second, "AVAILABLE")
		c.expect("ACQUIRE", retries, `"result":true`)

		a.expect("ACQUIRE", waits, `"waitPosition":0`)
		b.expect("ACQUIRE", waits, `"waitPosition":1`)
		a.expect("CANCEL_WAIT", "", `"result":true`)
		c.Close()
		b.expectNotified(2*time.Second, "AVAILABLE")
	}, refserver.WithLine("3.3"))
}

func TestLine33LeavesOutContentThatTheClientHas(t *testing.T) {
	t.Parallel()
	const sumOfA = "0cc175b9c0f1b6a831c399e269772661"
	bubble(t, func(t *testing.T, s site) {
		if err := s.PutConfig(config.Publication{Key: s.ConfigKey("app"), Content: "a"}); err != nil {
			t.Fatal(err)
		}
		for sum, current := range map[string]bool{sumOfA: true, "other": false, "": false} {
			body := fmt.Sprintf(`{"dataId":"app","group":"DEFAULT_GROUP","localMd5":%q}`, sum)
			x := s.connect().Call(t.Context(), "ConfigQueryRequest", []byte(body), nil)
			if (errorCode(x) == 304) != current || strings.Contains(x.Body, `"content":"a"`) == current || !strings.Contains(x.Body, sumOfA) {
				t.Errorf("%s: expected 304 only for the current sum, found %s", body, x.Body)
			}
		}
	}, refserver.WithLine("3.3"))
}

// shippedAuthentication has the default switches of a line.
func shippedAuthentication() refserver.Option {
	a := refserver.Authentication{Shipped: true}
	a.Secret, a.IdentityKey, a.IdentityValue = "VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=", "node", "test"
	return refserver.WithAuthentication(a)
}

func TestLine33GuardsClientsByDefault(t *testing.T) {
	t.Parallel()
	for want, line := range map[int]refserver.Option{200: refserver.WithLine("3.2"), 403: refserver.WithLine("3.3")} {
		bubble(t, func(t *testing.T, s site) {
			if x := s.http().Do(t.Context(), instanceRequest("GET", "/v3/client/ns/instance/list", "web", "")); x.Status != want {
				t.Errorf("%s: expected %d, found %d %s", s.Behaviour().Server.Version, want, x.Status, x.Body)
			}
		}, line, shippedAuthentication())
	}
}
