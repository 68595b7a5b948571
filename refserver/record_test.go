package refserver_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/config"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// recorded is a server with a record, and its network.
type recorded struct {
	*refserver.Server
	*WithT
	t       *testing.T
	record  *refserver.Record
	network *memnet.Network // nil for TCP
	dial    wire.Dialer
}

// overBothNetworks runs a test over TCP, and in memory with virtual time.
func overBothNetworks(t *testing.T, test func(recorded), opts ...refserver.Option) {
	t.Run("tcp", func(t *testing.T) { test(newRecorded(t, nil, opts)) })
	t.Run("memory", func(t *testing.T) { inVirtualTime(t, test, opts...) })
}

func inVirtualTime(t *testing.T, test func(recorded), opts ...refserver.Option) {
	synctest.Test(t, func(t *testing.T) { test(newRecorded(t, new(memnet.Network), opts)) })
}

func newRecorded(t *testing.T, network *memnet.Network, opts []refserver.Option) recorded {
	r := recorded{WithT: NewWithT(t), t: t, record: new(refserver.Record), network: network, dial: wire.TCP}
	all := []refserver.Option{refserver.WithRecord(r.record)}
	if network != nil {
		all = append(all, refserver.WithMemoryNetwork(network))
		r.dial = network.Dial
	}
	r.Server = refserver.RunT(t, append(all, opts...)...)
	return r
}

// await returns the first event of a kind. An empty operation matches all.
func (r recorded) await(kind refserver.EventKind, operation string) refserver.Event {
	r.t.Helper()
	ctx, cancel := context.WithTimeout(r.t.Context(), time.Minute)
	defer cancel()
	e, err := r.record.Wait(ctx, 0, func(e refserver.Event) bool { return e.Kind == kind && (operation == "" || e.Operation == operation) })
	r.Expect(err).NotTo(HaveOccurred(), "expected %s %s in %v", kind, operation, r.outline())
	return e
}

// outline has the kind and the operation of each event.
func (r recorded) outline() (lines []string) {
	for _, e := range r.record.Events() {
		lines = append(lines, strings.TrimSpace(string(e.Kind)+" "+e.Operation))
	}
	return lines
}

func (r recorded) http() *wire.HTTPClient {
	c := wire.NewHTTPClient(wire.HTTPOptions{Address: r.Addr(), ContextPath: "/nacos", Dial: r.dial})
	r.t.Cleanup(c.Close)
	return c
}

// grpc sets a connection up, and returns it with its id and the messages of its stream.
func (r recorded) grpc() (_ *wire.GRPCConn, id string, _ <-chan wire.StreamMessage) {
	r.t.Helper()
	messages := make(chan wire.StreamMessage, 16)
	options := wire.GRPCOptions{Address: r.GRPCAddr(), Dial: r.dial, Received: func(m wire.StreamMessage) { messages <- m }}
	c, err := wire.DialGRPC(r.t.Context(), options)
	r.Expect(err).NotTo(HaveOccurred())
	r.t.Cleanup(c.Close)
	r.Expect(c.OpenStream()).To(Succeed())
	r.Expect(c.SendRaw("ConnectionSetupRequest", []byte(`{"labels":{"source":"sdk","module":"naming"},"abilityTable":{}}`))).To(Succeed())
	r.Eventually(r.Connections, "1m").Should(HaveLen(1))
	return c, r.Connections()[0].ID, messages
}

func (r recorded) call(c *wire.GRPCConn, payloadType, body string) wire.GRPCExchange {
	return c.Call(r.t.Context(), payloadType, []byte(body), map[string]string{"app": "orders"})
}

const listenToApp = `{"listen":true,"configListenContexts":[{"dataId":"app.yaml","group":"DEFAULT_GROUP","md5":""}]}`

func (r recorded) publish(content string) {
	r.Expect(r.PutConfig(config.Publication{Key: r.ConfigKey("app.yaml"), Content: content})).To(Succeed())
}

func TestRecordOfAGRPCConnection(t *testing.T) {
	overBothNetworks(t, func(r recorded) {
		c, id, _ := r.grpc()
		r.await(refserver.EventSent, "SetupAckRequest")
		r.call(c, "ConfigBatchListenRequest", listenToApp)
		r.publish("a: 1")
		ack := r.await(refserver.EventReceived, "ConfigChangeNotifyResponse")
		r.Expect(c.EndStream()).To(Succeed())
		r.Expect(r.await(refserver.EventStreamEnded, "").ByClient).To(BeTrue())
		c.Close()
		r.Expect(r.await(refserver.EventClosed, "").ByClient).To(BeTrue())

		r.Expect(r.outline()).To(Equal([]string{
			"opened", "stream-opened", "received ConnectionSetupRequest", "sent SetupAckRequest",
			"request ConfigBatchListenRequest", "response ConfigChangeBatchListenResponse",
			"sent ConfigChangeNotifyRequest", "received ConfigChangeNotifyResponse", "stream-ended", "closed",
		}))
		events := r.record.Events()
		r.Expect(events).To(HaveEach(And(HaveField("Connection", id), HaveField("Server", r.Addr()), HaveField("Injected", false))))
		r.Expect(events[4].Header("App")).To(Equal("orders"))
		r.Expect(events[5]).To(And(HaveField("ReplyTo", 5), HaveField("Status", 200)))
		r.Expect(ack.RequestID).To(And(Not(BeEmpty()), Equal(events[6].RequestID)))
	})
}

func TestRecordOfHTTPRequests(t *testing.T) {
	overBothNetworks(t, func(r recorded) {
		content := strings.Repeat("配置", 5000)
		form := url.Values{"group": {"shop"}, "content": {content}}
		c := r.http()
		c.Do(r.t.Context(), wire.HTTPRequest{Method: "POST", Path: "/v1/cs/configs", Query: url.Values{"dataId": {"big"}}, Form: form})
		request := r.await(refserver.EventRequest, "POST /nacos/v1/cs/configs")
		r.Expect(request.Params()).To(Equal(url.Values{"dataId": {"big"}, "group": {"shop"}, "content": {content}}))
		r.Expect(r.await(refserver.EventResponse, "")).To(And(HaveField("Body", "true"), HaveField("ReplyTo", request.Seq)))
		r.Expect(r.Configs()[0].Content).To(Equal(content))

		// A long poll is in the record while it waits.
		ctx, giveUp := context.WithCancel(r.t.Context())
		defer giveUp()
		go c.Do(ctx, wire.HTTPRequest{
			Method: "POST", Path: "/v1/cs/configs/listener", Header: map[string]string{"Long-Pulling-Timeout": "300000"},
			Form: url.Values{"Listening-Configs": {"missing\x02shop\x02\x01"}},
		})
		poll := r.await(refserver.EventRequest, "POST /nacos/v1/cs/configs/listener")
		r.Expect(poll.Header("long-pulling-timeout")).To(Equal("300000"))
		giveUp()
		r.Expect(r.await(refserver.EventUnanswered, "").ReplyTo).To(Equal(poll.Seq))
		r.Expect(r.await(refserver.EventClosed, "").ByClient).To(BeTrue())
	})
}

func TestWaitSkipsEarlierEventsAndEndsWithItsContext(t *testing.T) {
	inVirtualTime(t, func(r recorded) {
		r.http().Do(r.t.Context(), wire.HTTPRequest{Method: "GET", Path: "/v1/console/health/liveness"})
		ctx, cancel := context.WithTimeout(r.t.Context(), time.Second)
		defer cancel()
		_, err := r.record.Wait(ctx, r.record.Len(), func(refserver.Event) bool { return true })
		r.Expect(err).To(MatchError(context.DeadlineExceeded))
	})
}

func TestOutage(t *testing.T) {
	overBothNetworks(t, func(r recorded) {
		live := wire.HTTPRequest{Method: "GET", Path: "/v1/console/health/liveness"}
		c := r.http()
		r.Expect(c.Do(r.t.Context(), live).Status).To(Equal(200))
		r.grpc()

		r.RefuseConnections(true)
		r.CloseConnections()
		r.Expect(r.Connections()).To(BeEmpty())
		r.Expect(r.record.Events()).To(ContainElements(
			And(HaveField("Kind", refserver.EventClosed), HaveField("Protocol", refserver.HTTP), HaveField("ByClient", false)),
			And(HaveField("Kind", refserver.EventClosed), HaveField("Protocol", refserver.GRPC), HaveField("ByClient", false)),
		))
		r.Expect(r.await(refserver.EventStreamEnded, "").ByClient).To(BeFalse())
		r.Expect(c.Do(r.t.Context(), live).Err).NotTo(BeEmpty())
		r.Expect(r.await(refserver.EventRefused, "").Protocol).To(Equal(refserver.HTTP))

		r.ClearFaults()
		r.Expect(c.Do(r.t.Context(), live).Status).To(Equal(200))
	})
}

func TestFaultsOfOneConnection(t *testing.T) {
	t.Run("EndStream", func(t *testing.T) {
		inVirtualTime(t, func(r recorded) {
			c, id, messages := r.grpc()
			r.Expect(r.EndStream(id)).To(BeTrue())
			r.Eventually(messages).Should(Receive(HaveField("End", "completed")))
			r.Expect(r.await(refserver.EventStreamEnded, "").ByClient).To(BeFalse())
			r.Expect(r.call(c, "HealthCheckRequest", "{}").ResponseType).To(Equal("HealthCheckResponse"))
		})
	})
	t.Run("ForgetConnection", func(t *testing.T) {
		inVirtualTime(t, func(r recorded) {
			c, id, _ := r.grpc()
			r.call(c, "ConfigBatchListenRequest", listenToApp)
			r.Expect(r.ForgetConnection(id)).To(BeTrue())
			r.Expect(r.call(c, "HealthCheckRequest", "{}").Body).To(ContainSubstring(`"errorCode":301`))
			r.Expect(r.ConfigListeners()).To(BeEmpty())
			synctest.Wait()
			r.Expect(r.outline()).NotTo(ContainElement(BeElementOf("stream-ended", "closed")))
		})
	})
	t.Run("BlackHole", func(t *testing.T) {
		inVirtualTime(t, func(r recorded) {
			c, id, _ := r.grpc()
			r.BlackHole(id)
			r.Expect(c.SendRaw("HealthCheckResponse", []byte("{}"))).To(Succeed())
			r.await(refserver.EventDropped, "ClientDetectionRequest")
			r.Eventually(r.Connections, "1m", "1s").Should(BeEmpty())
			r.Consistently(r.outline, "1m", "1s").ShouldNot(ContainElement("closed"))
			c.Close()
			r.Expect(r.await(refserver.EventClosed, "").ByClient).To(BeTrue())
			r.Expect(r.outline()).NotTo(ContainElement("received HealthCheckResponse"))
		})
	})
}

func TestTypedFailuresAndChangedResponses(t *testing.T) {
	inVirtualTime(t, func(r recorded) {
		c, _, _ := r.grpc()
		r.FailNext(1, nil, refserver.Failure{Code: 403, Typed: true})
		r.FailNext(1, nil, refserver.Failure{Code: 403})
		r.ChangeNext(refserver.Always, nil, strings.ToUpper)
		typed := r.call(c, "ServiceQueryRequest", "{}")
		r.Expect(typed).To(And(HaveField("ResponseType", "QueryServiceResponse"), HaveField("Body", ContainSubstring(`"errorCode":403`))))
		r.Expect(r.await(refserver.EventResponse, "QueryServiceResponse")).To(And(HaveField("Code", 403), HaveField("Injected", true)))
		r.Expect(r.call(c, "ServiceQueryRequest", "{}").ResponseType).To(Equal("ErrorResponse"))
		r.Expect(r.call(c, "HealthCheckRequest", "{}").Body).To(ContainSubstring("RESULTCODE"))

		instance := url.Values{"serviceName": {"DEFAULT_GROUP@@orders"}, "ip": {"10.0.0.1"}, "port": {"80"}}
		h := r.http()
		r.Expect(h.Do(r.t.Context(), wire.HTTPRequest{Method: "POST", Path: "/v1/ns/instance", Query: instance}).Body).To(Equal("OK"))
		r.Expect(r.await(refserver.EventResponse, "POST /nacos/v1/ns/instance")).To(And(HaveField("Body", "OK"), HaveField("Injected", true)))

		r.ClearFaults()
		beat := wire.HTTPRequest{Method: "PUT", Path: "/v1/ns/instance/beat", Query: instance}
		r.SetBeatInterval(12 * time.Second)
		r.Expect(h.Do(r.t.Context(), beat).Body).To(ContainSubstring(`"clientBeatInterval":12000,`))
		r.ClearFaults()
		r.Expect(h.Do(r.t.Context(), beat).Body).To(ContainSubstring(`"clientBeatInterval":5000,`))
	})
}

func TestFaultsOfPushes(t *testing.T) {
	test := func(r recorded) {
		r.DropPushes(1, func(m refserver.Message) bool { return m.Operation == "SetupAckRequest" })
		c, id, messages := r.grpc()
		r.call(c, "ConfigBatchListenRequest", listenToApp)

		r.DropPushes(1, nil)
		r.publish("a: 1")
		r.Consistently(messages, "15s", "1s").ShouldNot(Receive(), "the server repeats no dropped push")

		r.ChangePushes(1, nil, func(m refserver.Message) refserver.Message {
			m.Headers["new"] = "yes"
			return m
		})
		r.publish("a: 2")
		r.Eventually(messages).Should(Receive(HaveField("Envelope.Headers", HaveKeyWithValue("new", "yes"))))

		answer, err := r.Push(r.t.Context(), id, refserver.Message{Operation: "FutureRequest", Body: `{"a":1}`})
		r.Expect(err).NotTo(HaveOccurred())
		r.Expect(answer.Operation).To(Equal("FutureResponse"))
		r.Expect(messages).To(Receive(HaveField("Body", MatchRegexp(`^{"a":1,"requestId":"\d+"}$`))))

		c.SetAcks(wire.AckNone)
		ctx, cancel := context.WithTimeout(r.t.Context(), time.Second)
		defer cancel()
		_, err = r.Push(ctx, id, refserver.Message{Operation: "ClientDetectionRequest"})
		r.Expect(err).To(MatchError(context.DeadlineExceeded))
		_, err = r.Push(r.t.Context(), "unknown", refserver.Message{Operation: "ClientDetectionRequest"})
		r.Expect(err).To(MatchError(ContainSubstring("found no connection unknown")))
	}
	t.Run("with a record", func(t *testing.T) { inVirtualTime(t, test) })
	t.Run("without", func(t *testing.T) { inVirtualTime(t, test, refserver.WithRecord(nil)) })
}

func TestRecordAndFaultsOfDatagrams(t *testing.T) {
	inVirtualTime(t, func(r recorded) {
		socket, err := r.network.ListenPacket(netip.MustParseAddrPort("127.0.0.1:5000"))
		r.Expect(err).NotTo(HaveOccurred())
		defer socket.Close()
		go acknowledgeDatagrams(socket)

		list := fmt.Sprintf(`{"name":%q}`, strings.Repeat("long", 1000))
		r.Expect(r.PushUDP(r.t.Context(), "127.0.0.1:5000", list)).To(Succeed())
		sent := r.await(refserver.EventSent, "dom")
		r.Expect(sent).To(And(HaveField("Compressed", true), HaveField("Injected", true), HaveField("Body", ContainSubstring("longlong"))))
		r.Expect(r.await(refserver.EventReceived, "push-ack").RequestID).To(And(Not(BeEmpty()), Equal(sent.RequestID)))
		r.Expect(r.PushUDP(r.t.Context(), "127.0.0.1:5001", list)).To(MatchError(ContainSubstring("did not acknowledge")))

		r.Expect(r.Register("web", "10.0.0.1", 80)).To(Succeed())
		r.DropPushes(refserver.Always, nil)
		r.http().Do(r.t.Context(), wire.HTTPRequest{
			Method: "GET", Path: "/v1/ns/instance/list", Header: map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.8"},
			Query: url.Values{"serviceName": {"web"}, "clientIP": {"127.0.0.1"}, "udpPort": {"5000"}},
		})
		r.Expect(r.Register("web", "10.0.0.2", 80)).To(Succeed())
		dropped := r.await(refserver.EventDropped, "dom")
		synctest.Wait()
		r.Expect(r.record.Events()[dropped.Seq:]).NotTo(ContainElement(HaveField("Kind", refserver.EventReceived)))
	}, refserver.WithLine("1.4"))
}

func acknowledgeDatagrams(socket net.PacketConn) {
	buffer := make([]byte, wire.MaxDatagram)
	for {
		n, from, err := socket.ReadFrom(buffer)
		if err != nil {
			return
		}
		socket.WriteTo(wire.ReadDatagram(buffer[:n]).Ack, from)
	}
}

func TestRevokeTokens(t *testing.T) {
	for _, line := range []refserver.Option{refserver.WithLine("1.4"), refserver.WithLine("2.5")} {
		inVirtualTime(t, func(r recorded) {
			c := r.http()
			account := url.Values{"username": {"nacos"}, "password": {"secret"}}
			statusWith := func(token string) int {
				query := url.Values{"accessToken": {token}, "dataId": {"a"}, "group": {"b"}}
				return c.Do(r.t.Context(), wire.HTTPRequest{Method: "GET", Path: "/v1/cs/configs", Query: query}).Status
			}
			for range 2 { // within one second
				var login struct{ AccessToken string }
				x := c.Do(r.t.Context(), wire.HTTPRequest{Method: "POST", Path: "/v1/auth/login", Form: account})
				r.Expect(json.Unmarshal([]byte(x.Body), &login)).To(Succeed())
				r.Expect(statusWith(login.AccessToken)).To(Equal(404))
				r.RevokeTokens()
				r.Expect(statusWith(login.AccessToken)).To(Equal(403))
			}
		}, line, refserver.WithAuthentication(refserver.PasswordAuthentication("secret")))
	}
}

func TestAddressServer(t *testing.T) {
	inVirtualTime(t, func(r recorded) {
		opts := []refserver.Option{refserver.WithMemoryNetwork(r.network), refserver.WithRecord(r.record)}
		a, err := refserver.StartAddressServer(r.t.Context(), []string{"10.0.0.1:8848", "10.0.0.2:8848"}, opts...)
		r.Expect(err).NotTo(HaveOccurred())
		defer a.Close()
		c := wire.NewHTTPClient(wire.HTTPOptions{Address: a.Addr(), Dial: r.dial})
		defer c.Close()
		list := wire.HTTPRequest{Method: "GET", Path: "/nacos/serverlist"}
		r.Expect(c.Do(r.t.Context(), list).Body).To(Equal("10.0.0.1:8848\n10.0.0.2:8848\n"))
		a.SetServers("10.0.0.2:8848")
		r.Expect(c.Do(r.t.Context(), list).Body).To(Equal("10.0.0.2:8848\n"))
		r.Expect(r.await(refserver.EventRequest, "GET /nacos/serverlist").Server).To(Equal("127.0.0.1:8080"))
	})
}

func TestRecordLeavesOutForwardedRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		network := new(memnet.Network)
		record := new(refserver.Record)
		servers := refserver.RunCluster(t, 3, refserver.WithMemoryNetwork(network), refserver.WithRecord(record))
		instance := url.Values{"serviceName": {"orders"}, "ip": {"10.0.0.1"}, "port": {"80"}}
		for _, address := range servers.Addrs() {
			c := wire.NewHTTPClient(wire.HTTPOptions{Address: address, ContextPath: "/nacos", Dial: network.Dial})
			g.Expect(c.Do(t.Context(), wire.HTTPRequest{Method: "POST", Path: "/v1/ns/instance", Query: instance}).Body).To(Equal("ok"))
			c.Close()
		}
		var asked []string
		for _, e := range record.Events() {
			if e.Kind == refserver.EventRequest {
				asked = append(asked, e.Server)
			}
		}
		g.Expect(asked).To(Equal(servers.Addrs()))
	})
}

func TestClientComesBackAfterAnOutage(t *testing.T) {
	record := new(refserver.Record)
	server := refserver.RunT(t, refserver.WithRecord(record))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	go keepRegistering(ctx, server.Addr()) // stands for your client

	server.RefuseConnections(true)
	server.CloseConnections()
	attempt, err := record.Wait(ctx, record.Len(), func(e refserver.Event) bool { return e.Kind == refserver.EventRefused })
	if err != nil {
		t.Fatal("the client does not try to connect again")
	}
	server.RefuseConnections(false)
	_, err = record.Wait(ctx, attempt.Seq, func(e refserver.Event) bool { return e.Operation == "POST /nacos/v1/ns/instance" })
	if err != nil {
		t.Fatal("the client does not register again")
	}
}

func keepRegistering(ctx context.Context, address string) {
	c := wire.NewHTTPClient(wire.HTTPOptions{Address: address, ContextPath: "/nacos"})
	defer c.Close()
	for ticks := time.Tick(10 * time.Millisecond); ctx.Err() == nil; <-ticks {
		c.Do(ctx, wire.HTTPRequest{Method: "POST", Path: "/v1/ns/instance"})
	}
}
