package operation

import (
	"bytes"
	"cmp"
	"context"
	"crypto/md5"
	"encoding/hex"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// application is one process with a naming client and a configuration client. After a restart, a new application with another
// address takes its number, as a new pod does.
type application struct {
	*program
	fleet  *Fleet
	number int
	ip     string
	is1x   bool

	alive   context.Context
	end     context.CancelFunc
	running sync.WaitGroup

	naming, config, login clientState
}

// clientState is the state of one of the two clients of an application, or of their logins.
type clientState struct {
	// moves counts how often the client has turned to the next node.
	moves atomic.Int64
	// isReady is true while the server has all that the client has registered, as far as the client knows.
	isReady   atomic.Bool
	lastError atomic.Pointer[error]
}

func (c *clientState) fail(err error) {
	c.isReady.Store(false)
	c.lastError.Store(&err)
}

func (f *Fleet) newApplication(number int) *application {
	address := f.addresses.Add(1)
	a := &application{
		program: f.programs[number], fleet: f, number: number, is1x: f.is1x(number),
		ip: fmt.Sprintf("10.%d.%d.%d", address>>16&255, address>>8&255, address&255),
	}
	a.alive, a.end = context.WithCancel(f.session.open)
	return a
}

func (a *application) instance(s *fleetService) api.Instance {
	return api.Instance{Service: s.Service, IP: a.ip, Port: a.fleet.port}
}

// nodeOf returns the number of the node that a client uses now.
func (a *application) nodeOf(c *clientState) int { return a.number + int(c.moves.Load()) }

// start runs the clients, and waits until they are ready. After an error they keep trying.
func (a *application) start(ctx context.Context) error {
	clients := []func(){a.runNaming2x, a.runConfig2x}
	if a.is1x {
		naming, err := a.newNaming1x()
		if err != nil {
			return a.fleet.ownFailure(err)
		}
		clients = []func(){naming.run, a.runConfig1x}
	}

	if a.fleet.login == nil {
		a.login.isReady.Store(true)
	} else {
		clients = append(clients, a.runLogins)
	}

	for _, run := range clients {
		a.running.Add(1)
		a.fleet.session.connections.Go(func() {
			defer a.running.Done()
			run()
		})
	}

	poll.Until(ctx, startLimit, 50*time.Millisecond, func() bool { return a.checkReady() == nil })
	if err := a.checkReady(); err != nil {
		return fmt.Errorf("an application could not start within %v: %w", startLimit, err)
	}
	return nil
}

func (a *application) checkReady() error {
	for _, c := range []*clientState{&a.login, &a.naming, &a.config} {
		if !c.isReady.Load() {
			return *cmp.Or(c.lastError.Load(), &client.ErrTimeout)
		}
	}
	return nil
}

// namingIsReady makes the promises about instances apply to the application.
func (a *application) namingIsReady() {
	for _, s := range a.provides {
		s.providers.add(a)
	}
	for _, s := range a.subscribes {
		s.followers.add(a)
	}
	a.naming.isReady.Store(true)
}

// configIsReady makes the promises about configurations apply to the application.
func (a *application) configIsReady() {
	for _, c := range a.listens {
		c.followers.add(a)
	}
	a.config.isReady.Store(true)
}

// crash ends the application and closes its connections.
func (a *application) crash() {
	a.end()
	a.running.Wait()

	for _, s := range a.provides {
		s.providers.remove(a)
	}
	for _, s := range a.subscribes {
		s.followers.remove(a)
	}
	for _, c := range a.listens {
		c.followers.remove(a)
	}
}

// receivePush passes a list of instances to the service that it names.
func (a *application) receivePush(list []byte) {
	a.fleet.session.pushes.Add(1)
	for _, s := range a.subscribes {
		if s.isAwaited() && bytes.Contains(list, []byte(s.Name+`"`)) {
			s.receive(a, list)
		}
	}
}

// unreadConfigs returns the configurations of the application, without checksums.
func (a *application) unreadConfigs() []api.KnownConfig {
	known := make([]api.KnownConfig, len(a.listens))
	for i, c := range a.listens {
		known[i].Config = c.Config
	}
	return known
}

func checksum(content []byte) string {
	sum := md5.Sum(content)
	return hex.EncodeToString(sum[:])
}

// phase returns a part of a period. It spreads the requests of applications that start together, as if they had started at any time.
func (a *application) phase(period time.Duration) time.Duration {
	_, fraction := math.Modf(float64(a.number+1) * math.Phi)
	return time.Duration(fraction * float64(period))
}

// untilTick returns the wait until the first tick of a coarse clock after a time. Waking the process costs more than a request does,
// so the applications that are due within a tick share that cost.
func untilTick(due time.Time) time.Duration {
	const tick = 20 * time.Millisecond
	wait := time.Until(due)
	if wait <= 0 {
		return 0
	}
	return wait + (tick-time.Duration(due.UnixNano())%tick)%tick
}
