package sweep

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// briefPause is enough for most writes to show. A case that differs after it is repeated with the limit of the catalogue.
	briefPause = 700 * time.Millisecond
	// reloadTime is how long a change of accounts may take: Nacos reloads them every 15 s.
	reloadTime = 17 * time.Second
	// instanceLife is how long an instance without heartbeats certainly stays healthy.
	instanceLife = 14 * time.Second
	// lateEffect is how much longer a repeated case reads, until it sees the recorded effect.
	lateEffect = 4 * time.Second
)

// attempt sends one case, or creates a state that several cases share. It has names of its own.
type attempt struct {
	*run
	isPatient   bool
	variables   description.Variables
	credentials wire.Credentials
	// tokens are set in the state callersState.
	tokens   map[string]wire.Credentials
	observed observation

	mu          sync.Mutex // the two requests of a race run side by side
	connections map[string]*session.Conn
	changes     []*undo.Entry
	exchanges   []exchange
	// isSlow is true if the server has taken so long that a difference proves nothing.
	isSlow bool
}

func newID() string { return redact.TestID(rand.Uint32()) }

func (r *run) newAttempt(isPatient bool) *attempt {
	// All parts of the address have three digits, so that it is not the beginning of another one.
	address := fmt.Sprintf("127.%d.%d.%d", 128+rand.N(64), 100+rand.N(155), 100+rand.N(155))
	return &attempt{
		run: r, isPatient: isPatient, credentials: r.target.HTTPOptions().Credentials, connections: map[string]*session.Conn{},
		variables: description.Variables{"id": newID(), "space": r.space, "address": address, "secret": r.secret, "connectionId": "none"},
	}
}

func (a *attempt) viewer(r *description.Route) viewer {
	var pairs []string
	for _, name := range []string{"id", "space", "address", "secret"} {
		value := a.variables[name]
		pairs = append(pairs, value, "{"+name+"}", strings.ToUpper(value), "{"+strings.ToUpper(name)+"}")
	}
	return viewer{route: r, names: strings.NewReplacer(pairs...)}
}

func (a *attempt) wait(ctx context.Context, kind string) {
	switch {
	case kind == reload:
		poll.Sleep(ctx, reloadTime)
	case a.isPatient:
		a.waitOutVisibility(ctx)
	default:
		poll.Sleep(ctx, briefPause)
	}
}

// create sends the steps of a state, up to the first that fails.
func (a *attempt) create(ctx context.Context, steps []step) {
	for _, s := range steps {
		if s.route == nil {
			a.wait(ctx, s.wait)
			continue
		}

		answer := a.sendPastCache(ctx, s)
		if result := outcomeOf(s.route, answer, decode(answer.Body)); result != accepted {
			a.observed = observation{Blocked: s.route.String(), Answer: view{Outcome: result}}
			return
		}

		for variable, property := range s.route.Yields {
			// Ids have more digits than a decoded number keeps.
			if found := regexp.MustCompile(`"` + property + `":\s*"?(\d+)`).FindStringSubmatch(answer.Body); found != nil {
				a.variables[variable] = found[1]
			}
		}
	}

	if first := a.connections[""]; first != nil {
		a.variables["connectionId"] = first.ID
	}
	if len(steps) > 0 {
		a.wait(ctx, pause)
	}
}

// sendPastCache repeats a step that the server refuses because its cache of accounts lacks the user or the role so far.
func (a *attempt) sendPastCache(ctx context.Context, s step) api.Answer {
	deadline := time.Now().Add(reloadTime)
	for {
		answer := a.send(ctx, s.route, s.with)
		isEarly := s.route.Area.Name == description.AuthArea && strings.Contains(answer.Body, "not found")
		if !isEarly || time.Now().After(deadline) {
			return answer
		}
		poll.Sleep(ctx, time.Second)
	}
}

// read sends a case that changes nothing.
func (a *attempt) read(ctx context.Context, c *testCase) {
	v := a.viewer(c.route)
	v.isPage = c.isPage
	if c.readsAllPages {
		a.observed.Answer = a.readAllPages(ctx, v)
		return
	}
	a.observe(v, a.send(ctx, c.route, c.with.And(c.broken)))
}

func (a *attempt) observe(v viewer, answer api.Answer) {
	a.observed.Answer = v.view(answer)
	a.observed.Wording = v.wording(answer, a.observed.Answer.Outcome)
}

// readAllPages returns the entries of all pages. It stops at the first page that is not full, because servers differ beyond the end.
func (a *attempt) readAllPages(ctx context.Context, v viewer) view {
	const pageSize, mostPages = 2, 5
	all := view{Outcome: accepted, Facts: map[string]string{}}

	for number := 1; number <= mostPages; number++ {
		page := v.view(a.send(ctx, v.route, description.Variables{"pageNo": strconv.Itoa(number), "pageSize": strconv.Itoa(pageSize)}))
		entries := 0
		for path, value := range page.Facts {
			if isEntry(path) {
				count(all.Facts, path, value)
				copies, _ := strconv.Atoi(value)
				entries += copies
			}
		}
		if entries < pageSize {
			break
		}
	}
	return all
}

// write creates the state of a case, sends its request, and reads the effect.
func (a *attempt) write(ctx context.Context, c *testCase) {
	began := time.Now()
	maps.Copy(a.variables, c.subject)
	a.create(ctx, c.given)
	if a.observed.Blocked != "" {
		return
	}

	switch {
	case c.inOrder != nil:
		for _, s := range c.inOrder {
			a.send(ctx, s.route, s.with)
			a.wait(ctx, pause)
		}
	case c.class == racing:
		a.race(ctx, c)
	default:
		a.observe(a.viewer(c.route), a.sendBroken(ctx, c.route, c.with, c.broken))
	}
	if len(c.reads) == 0 {
		return
	}

	a.wait(ctx, pause)
	deadline := time.Now().Add(lateEffect)
	a.readEffect(ctx, c)
	if c.route.Area.Name == description.NamingArea && c.state != "persistent" && time.Since(began) > instanceLife {
		a.isSlow = true
	}

	for a.isPatient && a.differs(c) && time.Now().Before(deadline) && ctx.Err() == nil {
		poll.Sleep(ctx, time.Second)
		a.readEffect(ctx, c)
	}
}

func (a *attempt) differs(c *testCase) bool {
	return c.difference(a.observed, a.recorded[c.id()]) != nil
}

func (a *attempt) readEffect(ctx context.Context, c *testCase) {
	a.observed.Reads = nil
	for _, s := range c.reads {
		if s.route == nil {
			a.wait(ctx, s.wait)
			continue
		}
		v := a.viewer(s.route)
		v.showsEffect = true
		a.observed.Reads = append(a.observed.Reads, v.view(a.send(ctx, s.route, c.with.And(s.with))))
	}
}

// race sends the request and its rival.
func (a *attempt) race(ctx context.Context, c *testCase) {
	request := a.prepare(ctx, c.route, c.with, nil)
	rival := a.prepare(ctx, c.rival.route, c.rival.with, nil)
	defer a.takeTurn()()

	var both sync.WaitGroup
	both.Go(func() { request() })
	both.Go(func() {
		poll.Sleep(ctx, c.delay)
		rival()
	})
	both.Wait()
}
