package operation

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/url"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// naming1x sends a heartbeat for each instance, and polls each subscribed service.
type naming1x struct {
	*application
	http         *httpPool
	beats, lists []request
	receiver     *receiver
	registered   time.Time
	// The server can change both intervals in its answers.
	beatInterval, listInterval time.Duration
}

func (a *application) newNaming1x() (*naming1x, error) {
	f := a.fleet
	udp, err := f.receiverOf(a.number)
	if err != nil {
		return nil, err
	}

	n := &naming1x{
		application: a, http: a.newPool(nil, 0), receiver: udp, beatInterval: javaclient.BeatInterval, listInterval: javaclient.ListInterval,
	}
	for _, s := range a.provides {
		if err := f.session.undoLater("deregister an instance of a load test", api.V1.Deregister(a.instance(s))); err != nil {
			return nil, err
		}
		n.beats = append(n.beats, f.request1x(namingHeaders, func() api.Request {
			return api.V1.Beat(a.instance(s)).With("serviceName", s.Grouped()).With("clusterName", api.DefaultCluster)
		}))
	}
	for _, s := range a.subscribes {
		n.lists = append(n.lists, f.request1x(namingHeaders, func() api.Request {
			return api.V1.ListInstances(s.Service).With("clientIP", udp.ip).With("udpPort", udp.port)
		}))
	}
	return n, nil
}

func (n *naming1x) run() {
	defer n.http.close()
	n.receiver.users.add(n.application)
	defer n.receiver.users.remove(n.application)

	for n.alive.Err() == nil {
		err := n.registerAndSubscribe()
		if err == nil {
			n.namingIsReady()
			n.beatAndPoll()
			return
		}
		n.naming.fail(err)
		poll.Sleep(n.alive, javaclient.Penalty)
	}
}

func (n *naming1x) registerAndSubscribe() error {
	if err := n.pollLists(); err != nil {
		return err
	}
	for _, s := range n.provides {
		if err := n.register(s); err != nil {
			return err
		}
	}
	return nil
}

func (n *naming1x) register(s *fleetService) error {
	r := n.fleet.request1x(namingHeaders, func() api.Request { return api.V1.Register(withMetadata(n.instance(s), s.metadata)) })
	_, err := n.http.call(n.alive, "register an instance", r)
	n.registered = time.Now()
	return err
}

func (n *naming1x) beatAndPoll() {
	nextBeat := time.Now().Add(n.phase(n.beatInterval))
	nextList := time.Now().Add(n.phase(n.listInterval))
	for n.alive.Err() == nil {
		now := time.Now()
		if !now.Before(nextBeat) {
			n.beat()
			nextBeat = now.Add(n.beatInterval)
		}
		if !now.Before(nextList) {
			_ = n.pollLists() // the tally has the error
			nextList = now.Add(n.listInterval)
		}
		poll.Sleep(n.alive, min(untilTick(nextBeat), untilTick(nextList)))
	}
}

// beat sends the heartbeats, and registers the instances again that the server has forgotten.
func (n *naming1x) beat() {
	for i, s := range n.provides {
		mustBeKnown := time.Since(n.registered) > visibleAfter
		answer, err := n.http.call(n.alive, "send a heartbeat", n.beats[i])
		if err != nil {
			continue
		}

		n.beatInterval = cmp.Or(time.Duration(numberAfter(answer, `"clientBeatInterval"`))*time.Millisecond, n.beatInterval)
		if numberAfter(answer, `"code"`) != api.V1.BeatUnknown {
			continue
		}

		if mustBeKnown {
			n.fleet.tally.Load().add(result.LiveInstances, 0, errors.New("the server has removed an instance that sends heartbeats"))
		}
		_ = n.register(s) // the next heartbeat tries again
	}
}

func (n *naming1x) pollLists() (failure error) {
	for i, s := range n.subscribes {
		t := n.fleet.tally.Load()
		sent := time.Now()
		list, err := n.http.call(n.alive, "read a service", n.lists[i])
		if err != nil {
			failure = err
			continue
		}

		n.listInterval = cmp.Or(time.Duration(numberAfter(list, `"cacheMillis"`))*time.Millisecond, n.listInterval)
		s.receive(n.application, list)
		t.add(result.LiveInstances, 0, s.checkQuickly(list, sent))
	}
	return failure
}

// numberAfter returns the natural number that a key has in JSON, or 0. Decoding each answer would take longer than its request.
func numberAfter(body []byte, key string) (number int) {
	_, rest, _ := bytes.Cut(body, []byte(key))
	for _, digit := range bytes.TrimLeft(rest, ": ") {
		if digit < '0' || digit > '9' {
			break
		}
		number = 10*number + int(digit-'0')
	}
	return number
}

// deregister removes the instances of an application that has ended. The instances of a client of 2.x end with its connection.
func (a *application) deregister(ctx context.Context) error {
	if !a.is1x {
		return nil
	}

	pool := a.newPool(nil, 0)
	defer pool.close()
	for _, s := range a.provides {
		r := a.fleet.request1x(namingHeaders, func() api.Request { return api.V1.Deregister(a.instance(s)) })
		err := persist(ctx, func() error {
			_, err := pool.call(ctx, "deregister an instance", r)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// config1x stays at one node.
type config1x struct {
	*application
	http *httpPool
}

// runConfig1x reads the configurations, and holds a long poll for them.
func (a *application) runConfig1x() {
	c := config1x{application: a, http: a.newPool(&a.config, a.number)}
	defer c.http.close()

	known := a.unreadConfigs()
	for a.alive.Err() == nil {
		err := c.readConfigs(known)
		if err == nil {
			a.configIsReady()
			err = c.awaitChange(known)
		}
		if err != nil {
			a.config.fail(err)
			poll.Sleep(a.alive, javaclient.Penalty)
		}
	}
}

// readConfigs reads the configurations without a checksum.
func (c *config1x) readConfigs(known []api.KnownConfig) error {
	for i, config := range c.listens {
		if known[i].MD5 != "" {
			continue
		}

		r := c.fleet.request1x(configHeaders, func() api.Request { return api.V1.GetConfig(config.Config) })
		content, err := c.http.call(c.alive, "read a configuration", r)
		if err != nil {
			return err
		}
		known[i].MD5 = checksum(content)
		config.receive(c.application, content)
	}
	return nil
}

// awaitChange sends long polls until configurations have changed, and removes their checksums.
func (c *config1x) awaitChange(known []api.KnownConfig) error {
	const shortestPoll = 100 * time.Millisecond // against a server that holds no request
	r := c.fleet.request1x(configHeaders, func() api.Request { return api.LongPoll(javaclient.LongPoll, known...) })

	var answer []byte
	for len(bytes.TrimSpace(answer)) == 0 {
		sent := time.Now()
		err := c.fleet.withLogin(func() (err error) {
			answer, err = c.http.exchange(c.alive, r)
			return err
		})

		// A long poll counts as a call at its end, because its length is no delay.
		if err := c.fleet.call(c.alive, "hold a long poll", func() error { return err }); err != nil {
			return err
		}
		poll.Sleep(c.alive, shortestPoll-time.Since(sent))
	}

	changed, err := url.QueryUnescape(string(answer))
	for i := range known {
		if strings.Contains(changed, known[i].DataID+"\x02") {
			known[i].MD5 = ""
		}
	}
	return err
}
