package operation

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// audience has the applications that follow a service or a configuration, and the changes that are on their way to them.
type audience struct {
	followers members

	mu      sync.Mutex
	pending []*fleetChange
}

// fleetChange records when each application has learned of a change.
type fleetChange struct {
	audience *audience
	isShown  func(data []byte) bool
	waiting  map[*application]time.Time // the followers before the change
	informed members
}

// expect begins to record a change that is about to be made. The caller must call its method end.
func (u *audience) expect(isShown func(data []byte) bool) *fleetChange {
	c := &fleetChange{audience: u, isShown: isShown, waiting: u.followers.all()}

	u.mu.Lock()
	defer u.mu.Unlock()
	u.pending = append(u.pending, c)
	return c
}

func (c *fleetChange) end() {
	u := c.audience
	u.mu.Lock()
	defer u.mu.Unlock()
	u.pending = slices.DeleteFunc(u.pending, func(other *fleetChange) bool { return other == c })
}

func (u *audience) isAwaited() bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return len(u.pending) > 0
}

// receive notes that an application has got a list or a content.
func (u *audience) receive(a *application, data []byte) {
	u.mu.Lock()
	defer u.mu.Unlock()

	for _, c := range u.pending {
		if c.isShown(data) {
			c.informed.add(a)
		}
	}
}

// await counts a check for each follower, as soon as it knows the change or its time is over. made is when the server acknowledged
// the change, and for1x the promise to clients of 1.x.
func (c *fleetChange) await(ctx context.Context, t *tally, what string, made time.Time, for1x result.Promise) {
	for len(c.waiting) > 0 && ctx.Err() == nil {
		poll.Sleep(ctx, time.Second)
		now := time.Now()
		informed := c.informed.all()

		for a := range c.waiting {
			promise := result.PushedChanges
			if a.is1x {
				promise = for1x
			}

			at, knows := informed[a]
			waited := cmp.Or(at, now).Sub(made)
			switch {
			case !knows && a.alive.Err() != nil: // it has ended meanwhile
			case waited > promise.Limit():
				t.add(promise, waited, fmt.Errorf("a client did not learn of %s within %v", what, promise.Limit()))
			case knows:
				t.add(promise, waited, nil)
			default:
				continue
			}
			delete(c.waiting, a)
		}
	}
}

// downtime lies between an application and its successor. Nacos merges the changes of a service within a second into one push, which
// it cannot do for a process that has to start.
const downtime = 2 * time.Second

// replace shuts an application down, and starts its successor after a pause.
func (f *Fleet) replace(ctx context.Context, old, successor *application, pause time.Duration) error {
	old.crash()
	err := old.deregister(ctx)
	poll.Sleep(ctx, pause)

	f.applications[old.number] = successor
	return cmp.Or(err, successor.start(ctx))
}

// restart replaces an application, and checks that the subscribers get a list with the new instance and without the old instance.
func (f *Fleet) restart(ctx context.Context, t *tally, old *application) error {
	successor := f.newApplication(old.number)
	var changes []*fleetChange
	for _, s := range old.provides {
		c := s.expect(func(list []byte) bool { return successor.isIn(list) && !old.isIn(list) })
		defer c.end()
		changes = append(changes, c)
	}

	if err := f.replace(ctx, old, successor, downtime); err != nil {
		return err
	}

	made := time.Now()
	for _, c := range changes {
		c.await(ctx, t, "a restarted instance", made, result.PolledChanges)
	}
	return nil
}

// changeConfig publishes a new content, and checks that the listeners get it.
func (f *Fleet) changeConfig(ctx context.Context, t *tally, config *fleetConfig) error {
	isChanging := config.changing.Swap(true)
	if isChanging { // a listener may skip a content that is replaced at once
		return nil
	}
	defer config.changing.Store(false)

	content := config.nextContent()
	c := config.expect(func(data []byte) bool { return string(data) == content })
	defer c.end()
	if err := f.publish(ctx, config, content); err != nil {
		return err
	}

	c.await(ctx, t, "a changed configuration", time.Now(), result.PushedChanges)
	return nil
}

// crashAndWatch ends an application without a deregistration, starts its successor, and checks that the dead instances go.
func (f *Fleet) crashAndWatch(ctx context.Context, t *tally, dead *application) error {
	dead.crash()
	died := time.Now()

	successor := f.newApplication(dead.number)
	f.applications[dead.number] = successor
	if err := successor.start(ctx); err != nil {
		return err
	}

	limit := result.DeadInstances.Limit()
	for node := 0; node < len(f.observers); {
		list, sent, err := f.readList(ctx, node, dead.provides[0])
		switch {
		case err != nil:
			return err
		case !dead.isIn(list):
			t.add(result.DeadInstances, sent.Sub(died), nil)
			node++
		case sent.Sub(died) > limit:
			t.add(result.DeadInstances, sent.Sub(died), fmt.Errorf("an instance was still listed %v after its application had crashed", limit))
			return nil
		default:
			poll.Sleep(ctx, time.Second)
		}
	}
	return nil
}
