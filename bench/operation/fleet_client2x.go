package operation

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const agent2x = "Nacos-Java-Client:v2.5.1"

// connection2x is the connection of a client of 2.x for one module. It follows RpcClient of the Java client 2.5.1.
type connection2x struct {
	*application
	state  *clientState
	module string
	// onPush gets the messages of the server. It must not block.
	onPush func(payloadType, body []byte)
	// synchronize tells the server what the client needs: on each new connection, and after a signal on outdated.
	synchronize func() error
	outdated    chan struct{}
	// redoDelay is the wait before synchronize on each connection but the first.
	redoDelay time.Duration

	grpc *client.LeanGRPC
	// isActive is true if a call or a push has shown since the last tick that the connection works.
	isActive atomic.Bool
}

// run keeps a connection open until the application ends.
func (c *connection2x) run() {
	var delay time.Duration
	for {
		isOpen := session.Reconnect(c.alive, len(c.fleet.session.nodes), c.open)
		if !isOpen {
			return
		}

		c.giveUp(c.hold(delay))
		c.grpc.Close()

		delay = c.redoDelay
		poll.Sleep(c.alive, retryPause)
	}
}

func (c *connection2x) giveUp(err error) {
	c.state.fail(err)
	c.state.moves.Add(1)
}

func (c *connection2x) open() error {
	node := c.nodeOf(c.state)
	o := c.fleet.session.node(node).GRPCOptions()
	o.Credentials = nil // the set-up has no token
	o.Dial = c.fleet.dialers[node%len(c.fleet.dialers)]
	setup := session.Setup("nacos-tck-bench", c.module)
	setup.ClientVersion = new(wire.Text(agent2x))

	err := c.fleet.call(c.alive, "connect", func() (err error) {
		c.grpc, err = client.DialLeanGRPC(c.alive, o, setup, javaclient.RequestTimeout, c.receive)
		return err
	})
	if err != nil {
		c.giveUp(err)
	}
	return err
}

func (c *connection2x) receive(payloadType, body []byte) {
	c.isActive.Store(true)
	c.onPush(payloadType, body)
}

// hold keeps the server up to date after a delay, and sends a health check at each tick before which the connection was idle. It
// returns why the connection has ended.
func (c *connection2x) hold(delay time.Duration) error {
	const period = javaclient.HealthCheckInterval + javaclient.HealthCheckJitter/2
	nextListen := time.Now().Add(c.phase(javaclient.ListenInterval))
	tick := time.NewTimer(c.phase(period))
	defer tick.Stop()

	redo := time.After(delay)
	var err error
	for err == nil {
		select {
		case <-c.alive.Done():
			return c.alive.Err()
		case <-c.grpc.Lost():
			return c.fleet.call(c.alive, "hold a connection", func() error { return client.ErrLost })
		case <-c.outdated:
			redo, err = c.catchUp()
		case <-redo:
			redo, err = c.catchUp()
		case now := <-tick.C:
			wasActive := c.isActive.Swap(false)
			if c.module == wire.ModuleConfig && now.After(nextListen) {
				nextListen = now.Add(javaclient.ListenInterval)
				redo, err = c.catchUp()
			} else if !wasActive {
				err = c.checkHealth()
			}
			tick.Reset(untilTick(time.Now().Add(period)))
		}
	}
	return err
}

// catchUp synchronizes. After a failure, redo says when to try again. The client keeps its connection meanwhile, and so its instances,
// as long as a health check passes.
func (c *connection2x) catchUp() (redo <-chan time.Time, err error) {
	err = c.synchronize()
	if err == nil {
		c.isActive.Store(true)
		return nil, nil
	}

	c.state.fail(err)
	if errors.Is(err, client.ErrLost) {
		return nil, err
	}
	return time.After(javaclient.RedoInterval), c.checkHealth()
}

// checkHealth retries only without an answer. A refusal means that the server does not know the connection.
func (c *connection2x) checkHealth() (err error) {
	for range javaclient.Attempts {
		_, err = c.attempt("send a health check", c.fleet.healthCheck)
		if !errors.Is(err, client.ErrTimeout) {
			break
		}
	}
	return err
}

// call returns the body of a successful answer. All its attempts share one timeout.
func (c *connection2x) call(what string, r request) (body []byte, err error) {
	began := time.Now()
	for range javaclient.Attempts {
		body, err = c.attempt(what, r)
		if err == nil || errors.Is(err, client.ErrLost) || time.Since(began) >= javaclient.RequestTimeout {
			break
		}
	}
	return body, err
}

func (c *connection2x) attempt(what string, r request) (body []byte, err error) {
	err = c.fleet.call(c.alive, what, func() (err error) {
		body, err = c.exchange(r)
		return err
	})
	return body, err
}

func (c *connection2x) exchange(r request) ([]byte, error) {
	message, err := r.get(r.number)
	if err != nil {
		return nil, err
	}

	payloadType, body, err := c.grpc.Do(c.alive, message)
	if err != nil {
		return nil, err
	}
	return body, succeeded().of(func() api.Answer { return api.Answer{Type: string(payloadType), Body: string(body)} }, body)
}

func (f *Fleet) request2x(r api.Request) request {
	return f.session.lazyRequest(func() ([]byte, error) { return client.EncodeGRPC(f.session.target.GRPCOptions(), r.Payload) })
}

func (a *application) runNaming2x() {
	c := &connection2x{application: a, state: &a.naming, module: wire.ModuleNaming}
	c.synchronize = c.registerAndSubscribe
	c.onPush = func(payloadType, body []byte) {
		if string(payloadType) == "NotifySubscriberRequest" {
			a.receivePush(body)
		}
	}

	// Java restores its instances in a periodic task. So they return over some seconds, and a server can merge fewer of its pushes.
	c.redoDelay = a.phase(javaclient.RedoInterval)
	c.run()
}

func (c *connection2x) registerAndSubscribe() error {
	for _, s := range c.subscribes {
		list, err := c.call("subscribe", c.fleet.request2x(api.Subscribe(s.Service, true)))
		if err != nil {
			return err
		}
		s.receive(c.application, list)
	}

	for _, s := range c.provides {
		r := api.GRPC.Register(withMetadata(c.instance(s), s.metadata))
		if _, err := c.call("register an instance", c.fleet.request2x(r)); err != nil {
			return err
		}
	}

	c.namingIsReady()
	return nil
}

func (a *application) runConfig2x() {
	known := a.unreadConfigs()
	c := &connection2x{application: a, state: &a.config, module: wire.ModuleConfig, outdated: make(chan struct{}, 1)}
	c.synchronize = func() error { return c.listen(known) }
	c.onPush = func(payloadType, _ []byte) {
		if string(payloadType) != "ConfigChangeNotifyRequest" {
			return
		}
		select {
		case c.outdated <- struct{}{}:
		default:
		}
	}
	c.run()
}

// listen sends the checksums and reads the configurations that differ, until the server names no more.
func (c *connection2x) listen(known []api.KnownConfig) error {
	for {
		if err := c.readConfigs(known); err != nil {
			return err
		}
		changed, err := c.call("listen", c.fleet.request2x(api.Listen(true, known...)))
		if err != nil {
			return err
		}

		isCurrent := true
		for i := range known {
			if bytes.Contains(changed, []byte(known[i].DataID+`"`)) {
				known[i].MD5 = ""
				isCurrent = false
			}
		}
		if isCurrent {
			c.configIsReady()
			return nil
		}
		poll.Sleep(c.alive, retryPause) // against a server whose checksums never match
	}
}

// readConfigs reads the configurations without a checksum.
func (c *connection2x) readConfigs(known []api.KnownConfig) error {
	for i, config := range c.listens {
		if known[i].MD5 != "" {
			continue
		}

		body, err := c.call("read a configuration", c.fleet.request2x(api.GRPC.GetConfig(config.Config)))
		if err != nil {
			return err
		}
		var answer struct{ Content string }
		if err := json.Unmarshal(body, &answer); err != nil {
			return fmt.Errorf("expected a configuration: %w", err)
		}

		content := []byte(answer.Content)
		known[i].MD5 = checksum(content)
		config.receive(c.application, content)
	}
	return nil
}
