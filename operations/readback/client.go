package readback

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// client makes one item, and keeps it alive.
type client struct {
	item   *item
	number int
	parent *Run
	names  *strings.Replacer
	random *rand.Rand
	// reads are those of the item, by their keys.
	reads map[string]*read
	// needed is the client of the shared state that the item needs, or nil. hasState is closed when a client has tried its state.
	needed   *client
	hasState chan struct{}

	// writer is the node of the last write, or nil. The connections go to the node connected.
	writer, connected *node
	connections       connections
	// showsWholeState is true if a node has shown the last write of the state.
	showsWholeState bool
	// acknowledged are the writes so far that have succeeded.
	acknowledged []testcase.Step
	// undone has the deletions that the journal has.
	undone map[string]bool

	mu        sync.Mutex
	variables operations.Variables
	// registered are the steps whose data needs heartbeats.
	registered []testcase.Step
	// isReadable is true from the last write of the state until the end of the item.
	isReadable bool
	hasEnded   bool
	// isAcknowledged is true if the last write has succeeded.
	isAcknowledged bool
	// firstWrite is when the first write was sent. After expiry, no node needs to keep the service of the item. It is zero for never.
	firstWrite, expiry time.Time
	// kept has the answers of the writer before the first fault.
	kept map[string]string
}

func (r *Run) newClient(it *item, names operations.Variables, random *rand.Rand) *client {
	c := &client{
		item: it, number: len(r.clients), parent: r, names: testcase.ReplacerOf(names), random: rand.New(rand.NewPCG(random.Uint64(), 0)),
		reads: map[string]*read{}, hasState: make(chan struct{}), undone: map[string]bool{}, variables: names,
	}
	c.variables["number"] = strconv.Itoa(1 + rand.N(1_000_000)) // a setting must change, even if an earlier run has left its value

	recorded := Item{
		Number: c.number, Name: it.name, Writes: it.operations(), Area: it.area.Name, Delay: it.delay(), IsUnwritten: len(it.steps()) == 0,
		IsEphemeral: it.needsHeartbeats() || it.needsConnection(), IsPersistent: slices.ContainsFunc(it.steps(), testcase.Step.IsPersistent),
		HasNewConnection: slices.ContainsFunc(it.steps(), reconnects), Recipe: it.recipe,
	}
	for _, s := range it.reads {
		key := keyOf(s)
		c.reads[key] = &read{Step: s, key: key, client: c, last: make([]string, len(r.nodes))}

		if it.area.Name == operations.NamingArea && !s.Route.OfInstances {
			recorded.OfServices = append(recorded.OfServices, key)
			c.reads[key].isOfService = true
			c.reads[key].expires = lifetimeAfter(it.steps()) > 0
		}
		if s.Route.FollowsOthers {
			recorded.FollowOthers = append(recorded.FollowOthers, key)
		}
		if baseline.IsOfOneNode(s.Route.ID()) {
			recorded.OfOneNode = append(recorded.OfOneNode, key)
			c.reads[key].isOfOneNode = true
		}
	}

	r.fact(eventItem, time.Now(), recorded)
	return c
}

// run sends the state and the writes, each in its phase. The first step that fails is the last step.
func (c *client) run(ctx context.Context) {
	goesOn := true
	for _, phase := range phases {
		goesOn = goesOn && c.runPhase(ctx, phase)
		c.parent.writing[phase].Done()

		if phase == Before && !c.item.comesLast() {
			c.parent.writingFirst.Done()
		}
	}

	if !c.item.needsConnection() {
		c.connections.close()
	}
	<-ctx.Done()
	c.connections.close()
}

func (c *client) runPhase(ctx context.Context, phase Phase) (goesOn bool) {
	writes := slices.DeleteFunc(slices.Clone(c.item.writes), func(w write) bool { return w.phase != phase })
	makesState := c.item.phase() == phase
	if !makesState && len(writes) == 0 {
		return true
	}
	if makesState {
		defer close(c.hasState)
	}

	if !c.awaitTurn(ctx, phase) {
		return false
	}
	if makesState && !c.makeState(ctx) {
		return false
	}

	for i, w := range writes {
		w.isLast = i == len(writes)-1
		n, before := c.chooseNode(ctx, w)
		if n == nil || !c.writeAndAwait(ctx, n, w, before) {
			return false
		}

		if reconnects(w.Step) && w.isLast {
			c.parent.running.Go(func() { c.repeatRegistration(ctx, w.Step) })
		}
	}
	return true
}

// awaitTurn waits for the moment of the client in a phase. It returns false if the client has none.
func (c *client) awaitTurn(ctx context.Context, phase Phase) bool {
	awaited := []chan struct{}{c.parent.begun[phase]}
	if c.needed != nil {
		awaited = append(awaited, c.needed.hasState)
	}
	if c.item.comesLast() {
		awaited = append(awaited, c.parent.lastTurn)
	}
	for _, event := range awaited {
		select {
		case <-event:
		case <-ctx.Done():
			return false
		}
	}

	length := [...]time.Duration{Before: timeBefore, During: timeDuring, After: timeAfter}[phase]
	switch {
	case phase == After && c.item.needsHeartbeats():
		return !c.parent.settled.IsZero() && poll.Sleep(ctx, time.Until(c.parent.settled))
	case phase == Before && (len(c.item.state) > 2 || c.item.comesLast()):
		return true // a further wait would delay the first fault
	case phase == During && c.item.isForSnapshot:
		// Earlier, the other nodes may still lack a leader. The write would then fail, and no snapshot would have it.
		spread := time.Duration(c.random.Int64N(int64(timeBefore)))
		return poll.Sleep(ctx, c.parent.options.Snapshot.After+spread)
	}
	return poll.Sleep(ctx, time.Duration(c.random.Int64N(int64(length))))
}

// pauseTime is long enough for a database with whole seconds to give two writes different times.
const pauseTime = 1100 * time.Millisecond

// makeState sends the steps of the state to one node, and waits until that node shows the state.
func (c *client) makeState(ctx context.Context) bool {
	defer c.setReadable()
	if len(c.item.state) == 0 {
		return true
	}

	n := c.parent.nodes[c.random.IntN(len(c.parent.nodes))]
	if c.item.isShared {
		for _, s := range c.item.state {
			c.takeStep(ctx, n, s) // if it fails, so do the writes that need it
		}
		return true
	}

	readBack := write{readBack: c.item.readBackOfState}
	empty := c.readBack(ctx, n, readBack)
	if empty == nil {
		return false
	}

	beforeLastWrite := empty
	for i, s := range c.item.state {
		isLastWrite := s.IsWrite() && !slices.ContainsFunc(c.item.state[i+1:], testcase.Step.IsWrite)
		if isLastWrite && i > 0 {
			beforeLastWrite = c.readBack(ctx, n, readBack)
		}
		if !c.takeStep(ctx, n, s) {
			return false
		}
	}

	// A state can end with a write that changes nothing, or with a deletion.
	shown := c.awaitChange(ctx, n, readBack, func(answers map[string]string) bool {
		return !maps.Equal(answers, empty) || !maps.Equal(answers, beforeLastWrite)
	})
	c.showsWholeState = !maps.Equal(shown, beforeLastWrite)
	return shown != nil
}

// takeStep repeats a write that the node refuses, because that node may not have the data of the step before yet.
func (c *client) takeStep(ctx context.Context, n *node, s testcase.Step) (succeeded bool) {
	const mostTries = 3

	switch {
	case s.Wait == testcase.Reload:
		return true // the delay of the item stands for this wait
	case s.Route == nil:
		return poll.Sleep(ctx, pauseTime)
	case !s.IsWrite():
		answer := c.sendRead(ctx, n, s)
		c.takeYields(s, answer)
		return !answer.IsMissing()
	}

	if n = c.nodeFor(s, n); n == nil {
		return false
	}

	for try := 1; ; try++ {
		outcome := c.write(ctx, n, write{Step: s}, nil)
		if outcome != compare.Refused || try == mostTries || !poll.Sleep(ctx, pauseTime) {
			return outcome == compare.Accepted
		}
	}
}

// nodeFor returns the node that must get a write, or else the given node. It returns nil if the run does not know the right node.
func (c *client) nodeFor(s testcase.Step, given *node) *node {
	r := s.Route
	changesEphemeralInstance := (r.IsEphemeral || r.Effect != operations.Changes) && r.WritesInstance() && !s.IsPersistent()

	switch {
	case r.API == operations.GRPC && c.connected != nil && c.item.needsConnection():
		return c.connected
	case r.API != operations.GRPC && r.API != "v1" && changesEphemeralInstance:
		// Nacos forwards only requests of v1 to the node that is responsible. The invariant any-node is about that.
		return ownerOf(r.Area.Expand("{ip}:{port}", c.variablesOf(s)), c.parent.nodes)
	}
	return given
}

// chooseNode waits for a node that shows the item as its last writer does, so that the write meets the planned state. It tries the other
// nodes first. It returns nil if there is no such node in time, and otherwise also the answers of that node.
func (c *client) chooseNode(ctx context.Context, w write) (*node, map[string]string) {
	nodes := c.parent.nodes
	next := c.random.IntN(len(nodes))
	if c.writer != nil {
		next = c.writer.index + 1 + c.random.IntN(max(len(nodes)-1, 1))
	}

	// The first fault waits for the writes of the phase Before.
	const mostTriesBefore = 4

	for try := 1; c.hasTime(w.phase) && (w.phase != Before || try <= mostTriesBefore); try++ {
		n := c.nodeFor(w.Step, nodes[(next+try-1)%len(nodes)])
		if n == nil {
			break
		}

		before := c.readBack(ctx, n, w)
		if before != nil && c.isAsAtWriter(ctx, n, w, before) && c.isAtOwner(ctx, n, w, before) {
			return n, before
		}
		if !poll.Sleep(ctx, time.Duration(min(try, 5))*time.Second) {
			break
		}
	}
	return nil, nil
}

// hasTime reports whether a write of a phase may still begin.
func (c *client) hasTime(phase Phase) bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	isLate := phase != Before && c.parent.hasBegun(After) && time.Now().After(c.parent.lastWrite)
	return !c.hasEnded && !isLate
}

// isAsAtWriter reports whether the answers of a node are those of the last writer.
func (c *client) isAsAtWriter(ctx context.Context, n *node, w write, answers map[string]string) bool {
	c.mu.Lock()
	kept := c.kept
	latest := c.answersOfWriter()
	c.mu.Unlock()

	agreesWith := func(expected map[string]string) bool {
		for key, digest := range answers {
			if digest != expected[key] && !c.reads[key].isOfOneNode {
				return false
			}
		}
		return true
	}

	switch {
	case c.writer == nil:
		return true
	case kept != nil:
		return agreesWith(kept)
	}
	return n == c.writer || agreesWith(latest) || agreesWith(c.readBack(ctx, c.writer, w))
}

// isAtOwner reports whether the node that is responsible for an instance shows the state too. Nacos forwards the write to that node, which
// acknowledges it even if it lacks the instance. Faults change who is responsible, so all nodes count that answer in time.
func (c *client) isAtOwner(ctx context.Context, chosen *node, w write, answers map[string]string) bool {
	const patience = 2 * time.Second
	if !w.mustShow || !w.Route.WritesInstance() || c.writer == nil {
		return true
	}

	for _, n := range c.parent.nodes {
		if n == chosen {
			continue
		}

		limited, cancel := context.WithTimeout(ctx, patience)
		found := c.readBack(limited, n, w)
		cancel()

		if found != nil && !maps.Equal(found, answers) {
			return false
		}
	}
	return true
}

// answersOfWriter returns the last answers of the node of the last write. The caller holds the mutex.
func (c *client) answersOfWriter() map[string]string {
	if c.writer == nil {
		return nil
	}

	answers := map[string]string{}
	for key, r := range c.reads {
		answers[key] = r.last[c.writer.index]
	}
	return answers
}

// keepAnswers remembers what the last writer answers before the first fault. Later, that node may be down or may have lost the item.
func (c *client) keepAnswers() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isReadable {
		c.kept = c.answersOfWriter()
	}
}

// writeAndAwait sends a write, and reports whether its node has shown it in time. before are the answers of that node.
func (c *client) writeAndAwait(ctx context.Context, n *node, w write, before map[string]string) (isShown bool) {
	// A node that does not show the last write of the state yet may answer as it will after the deletion.
	if w.Route.Effect == operations.Deletes && !c.showsWholeState {
		w.mustShow = false
	}

	if reconnects(w.Step) {
		c.connections.close()
		poll.Sleep(ctx, 2*pauseTime) // Nacos tells the other nodes after a second
	}

	if c.write(ctx, n, w, before) != compare.Accepted {
		return false
	}

	// During and after a fault, only the reads after the time for recovery count.
	if w.isLast && w.phase != Before {
		return true
	}

	await := func() bool {
		after := c.awaitChange(ctx, n, w, func(answers map[string]string) bool { return !maps.Equal(answers, before) })
		return after != nil
	}
	if !w.isLast {
		return await()
	}
	if !w.mustShow {
		return true
	}

	if c.item.delay() > 0 {
		c.parent.confirming.Go(func() { c.confirmAfterDelay(ctx, n, w) })
		return true
	}

	c.parent.running.Go(func() { // the first fault need not wait
		if await() {
			c.confirmLater(ctx, n, w)
		}
	})
	return true
}

// awaitChange reads the effect of a write each second, and returns the first changed answers. It returns nil after some seconds.
func (c *client) awaitChange(ctx context.Context, n *node, w write, isChanged func(map[string]string) bool) map[string]string {
	const mostReads = 5

	for i := 0; i < mostReads && poll.Sleep(ctx, time.Second); i++ {
		if answers := c.readBack(ctx, n, w); answers != nil && isChanged(answers) {
			return answers
		}
	}
	return nil
}

func (c *client) setReadable() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isReadable = !c.hasEnded
}

func (c *client) variablesOf(s testcase.Step) operations.Variables {
	c.mu.Lock()
	defer c.mu.Unlock()

	v := c.variables.And(s.With)

	// The first heartbeat would make such an instance healthy, and the run would not know from when on the nodes must show that.
	// A node of Nacos 1.x tells the others only a minute after its start. Source: nacos 1.4.8 naming/core/ServiceManager.java:136
	if v["healthy"] == "false" && needsHeartbeats(s) {
		v["healthy"] = "true"
	}
	return v
}

// takeYields keeps the ids in an answer, and the values that an undo needs.
func (c *client) takeYields(s testcase.Step, answer response) (hasAll bool) {
	v := c.variablesOf(s)
	hasAll = s.Route.TakeYields(answer.Body, v)

	c.mu.Lock()
	defer c.mu.Unlock()
	for name := range s.Route.Yields {
		if value, isFound := v[name]; isFound {
			c.variables[name] = value
		}
	}
	return hasAll
}

// clientIP returns the address of a connection. Lists show clients with one address as one client.
func (c *client) clientIP(connection string) string {
	if connection == "" {
		return c.variablesOf(testcase.Step{})["address"]
	}
	return fmt.Sprintf("127.1.1.%d", connection[0])
}
