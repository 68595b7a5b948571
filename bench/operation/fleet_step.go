package operation

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

const (
	// observationLength is longer than the 35 s after which Nacos has removed an instance whose heartbeats get lost. Until then, a
	// service without any healthy instance lists all as healthy.
	observationLength = 40 * time.Second
	// changesLength is the part of an observation in which changes begin.
	changesLength = 35 * time.Second
	// shortLength is the length of a short observation, which has the same load, but no crashes.
	shortLength = 10 * time.Second
	// An observation has one restart and one changed configuration for so many applications, but at least fewestChanges of each.
	applicationsPerRestart     = 40
	applicationsPerPublication = 200
	fewestChanges              = 5
	// crashes is the number of applications of each generation that crash in an observation.
	crashes = 2
	// crashInterval keeps the crashes apart from each other and from the first changes. Such a burst would decide each step.
	crashInterval = 3 * time.Second
	// listRounds is how often the observers read each service in an observation.
	listRounds = 3
)

// observation is a call of Observe.
type observation struct {
	*Fleet
	length time.Duration
	checks *tally
	tasks  sync.WaitGroup
	open   atomic.Int64 // the number of tasks that have not ended
}

// Observe lets applications restart and crash, changes configurations, and checks the promises. It ends early at a broken promise.
func (f *Fleet) Observe(ctx context.Context) result.FleetStep {
	return f.observe(ctx, observationLength)
}

// ObserveShortly is the start of Observe. It shows whether a server keeps up, but not whether instances expire.
func (f *Fleet) ObserveShortly(ctx context.Context) result.FleetStep {
	return f.observe(ctx, shortLength)
}

func (f *Fleet) observe(ctx context.Context, length time.Duration) result.FleetStep {
	o := &observation{Fleet: f, length: length, checks: f.beginTally()}
	ctx, cancel := context.WithCancel(ctx)
	defer o.tasks.Wait()
	defer cancel()

	began := time.Now()
	o.planReads(ctx)
	o.planPublications(ctx)
	o.planRestarts(ctx)

	for ctx.Err() == nil {
		poll.Sleep(ctx, time.Second)
		elapsed := min(1, float64(time.Since(began))/float64(length))
		soFar := result.FleetStep{Promises: o.checks.judge(elapsed)}
		if !soFar.Held() || (elapsed == 1 && o.open.Load() == 0) {
			break
		}
	}
	return f.stepOf(o.checks, len(f.applications))
}

// after runs a task after a delay. Its error means that a request has failed even when it was repeated.
func (o *observation) after(ctx context.Context, delay time.Duration, task func() error) {
	if delay >= o.length {
		return
	}

	o.open.Add(1)
	o.tasks.Go(func() {
		defer o.open.Add(-1)
		goesOn := poll.Sleep(ctx, delay)
		if !goesOn {
			return
		}
		if err := task(); err != nil {
			o.checks.breakPromise(result.Calls, err)
		}
	})
}

func (o *observation) planReads(ctx context.Context) {
	services := o.servicesInUse()
	reads := listRounds * len(services)
	began := time.Now()

	read := func(ctx context.Context, number int) error {
		due := began.Add(observationLength * time.Duration(number) / time.Duration(reads))
		poll.Sleep(ctx, untilTick(due))

		round := number / len(services)
		index := number % len(services)
		list, sent, err := o.readList(ctx, index+round, services[index])
		if err == nil {
			o.checks.add(result.LiveInstances, 0, services[index].check(list, sent))
		}
		return err
	}

	inTime := reads * int(o.length.Seconds()) / int(observationLength.Seconds())
	o.after(ctx, 0, func() error { return inParallel(ctx, inTime, mostReading, read) })
}

func (o *observation) planPublications(ctx context.Context) {
	count := max(fewestChanges, len(o.applications)/applicationsPerPublication)
	for i := range count {
		listened := o.programs[o.random.IntN(len(o.applications))].listens
		config := listened[i%len(listened)]
		o.after(ctx, changesLength*time.Duration(i)/time.Duration(count), func() error { return o.changeConfig(ctx, o.checks, config) })
	}
}

// planRestarts chooses different applications for all crashes and restarts.
func (o *observation) planRestarts(ctx context.Context) {
	providers := slices.DeleteFunc(slices.Clone(o.applications), func(a *application) bool { return len(a.provides) == 0 })
	o.random.Shuffle(len(providers), func(i, j int) { providers[i], providers[j] = providers[j], providers[i] })

	count := min(max(fewestChanges, len(o.applications)/applicationsPerRestart), len(providers)/2)
	for i, a := range providers[:count] {
		o.after(ctx, changesLength*time.Duration(i)/time.Duration(count), func() error { return o.restart(ctx, o.checks, a) })
	}

	if o.length < observationLength {
		return
	}

	crashed := map[bool]int{} // by generation
	for _, a := range providers[count:] {
		if crashed[a.is1x] < crashes {
			crashed[a.is1x]++
			o.after(ctx, time.Duration(crashed[a.is1x])*crashInterval, func() error { return o.crashAndWatch(ctx, o.checks, a) })
		}
	}
}

// Settle waits until the fleet is whole. After the limit, it returns what is wrong.
func (f *Fleet) Settle(ctx context.Context, limit time.Duration) (err error) {
	poll.Until(ctx, limit, 0, func() bool {
		err = f.checkWhole(ctx, len(f.observers))
		return err == nil
	})
	if err == nil {
		f.awaitLastPush(ctx)
	}
	return err
}

// awaitLastPush waits until the server has sent the pushes about earlier changes, behind which the next changes would queue. It gives
// up on a server that pushes all the time.
func (f *Fleet) awaitLastPush(ctx context.Context) {
	const silence, limit = 2 * time.Second, 20 * time.Second
	poll.Until(ctx, limit, 0, func() bool {
		before := f.session.Pushes()
		poll.Sleep(ctx, silence)
		return f.session.Pushes() == before
	})
}

// checkWhole watches the fleet for some seconds. It returns an error unless all applications are connected, their calls succeed, and
// the first nodes list their instances.
func (f *Fleet) checkWhole(ctx context.Context, nodes int) error {
	t := f.beginTally()
	poll.Sleep(ctx, visibleAfter)

	for _, a := range f.applications {
		if err := a.checkReady(); err != nil {
			return fmt.Errorf("an application was not connected: %w", err)
		}
	}
	seen := result.FleetStep{Promises: t.judge(1)}
	if broken := seen.Broken(); len(broken) > 0 {
		return errors.New(seen.Promises[broken[0]].Example)
	}

	services := f.servicesInUse()
	firstNode := f.random.IntN(nodes)
	return inParallel(ctx, len(services), mostReading, func(ctx context.Context, number int) error {
		list, sent, err := f.readList(ctx, (firstNode+number)%nodes, services[number])
		if err != nil {
			return err
		}
		return services[number].check(list, sent)
	})
}

// ObserveLoss measures how long the fleet needs to be whole at the other nodes. The last node must just have been killed.
func (f *Fleet) ObserveLoss(ctx context.Context) result.FleetStep {
	lost := time.Now()
	var damagedFor time.Duration
	var damage error

	// Instances can expire long after the loss, so a fleet that looks whole is watched for a full observation.
	for ctx.Err() == nil && damagedFor <= result.NodeLoss.Limit() && (damage != nil || time.Since(lost) < observationLength) {
		damage = f.checkWhole(ctx, len(f.observers)-1)
		if damage != nil {
			damagedFor = time.Since(lost)
		}
	}

	t := &tally{checks: map[result.Promise]result.Checks{}}
	t.add(result.NodeLoss, damagedFor, damage)
	return f.stepOf(t, len(f.applications))
}

// Rebalance waits until the last node answers again, and replaces the applications that have left their node. Their successors have
// new addresses, so the copies that a cluster keeps of the clients of a lost node do not count as dead instances later.
func (f *Fleet) Rebalance(ctx context.Context, limit time.Duration) (err error) {
	poll.Until(ctx, limit, time.Second, func() bool {
		_, _, err = f.readList(ctx, len(f.observers)-1, f.services[0])
		return err == nil
	})
	if err != nil {
		return fmt.Errorf("the node that was killed did not answer again: %w", err)
	}

	moved := slices.DeleteFunc(slices.Clone(f.applications), func(a *application) bool { return a.naming.moves.Load()+a.config.moves.Load() == 0 })
	return inParallel(ctx, len(moved), f.startingAtOnce(len(f.applications)), func(ctx context.Context, number int) error {
		return f.replace(ctx, moved[number], f.newApplication(moved[number].number), 0)
	})
}
