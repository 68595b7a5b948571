package bench

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// conditions describe the load generator and its machine during a step.
type conditions struct {
	// stall is the longest time by which a timer of the load generator was late.
	stall time.Duration
	// generator, server and all are fractions of the processors of the machine. server is 0 if it is not known.
	generator, server, all float64
	// sharesMachine is true if the server runs on the same machine.
	sharesMachine bool
	// generatorThrottled and serverThrottled are the fractions of the time in which each had used up a CPU quota. A quota for both
	// counts for the load generator.
	generatorThrottled, serverThrottled float64
}

// disturbance says why a broken promise may not be the fault of the server, or returns "".
func (c conditions) disturbance() string {
	const (
		longestStall = time.Second // a third of the shortest limit
		busy         = 0.85
		noticeable   = 0.2
		mostly       = 0.5
	)
	others := c.all - c.server

	switch {
	case c.stall > longestStall:
		return fmt.Sprintf("the load generator was held up for %.1f s", c.stall.Seconds())
	case c.generatorThrottled > mostly:
		return "the load generator had used up its CPU quota"
	case c.generator > busy:
		return fmt.Sprintf("the load generator needed %.0f %% of its machine", 100*c.generator)
	case !c.sharesMachine || c.all < busy:
		return ""
	case c.serverThrottled > noticeable: // the server got all the time that it may have
		return ""
	case c.server == 0:
		return "the machine that the server shares with the load generator was busy"
	case others > noticeable:
		return fmt.Sprintf("the machine was busy, and the load generator and other programs took %.0f %% of it from the server", 100*others)
	}
	return ""
}

// audited runs a step, and adds the cost of the load generator and what has disturbed it.
func (p *localPart) audited(ctx context.Context, run func(context.Context) result.FleetStep) result.FleetStep {
	if p.isInMemory {
		return run(ctx)
	}

	machine := meter.MachineTime()
	quota := meter.QuotaOf(os.Getpid())
	before := usageNow(ctx, p.meter, DefaultTimeout)
	longestStall := watchStalls(ctx)

	step := run(ctx)

	c := conditions{stall: longestStall(), sharesMachine: p.sharesMachine()}
	after := usageNow(ctx, p.meter, DefaultTimeout)
	length := after.at.Sub(before.at)
	c.all = share(meter.MachineTime()-machine, length)
	c.generator = share(after.generator-before.generator, length)
	c.generatorThrottled = meter.QuotaOf(os.Getpid()).ThrottledSince(quota)
	if used, isKnown := after.serverSince(before); isKnown {
		c.server = share(used.CPU, length)
		if after.server.Quota.Group != quota.Group {
			c.serverThrottled = after.server.Quota.ThrottledSince(before.server.Quota)
		}
	}

	step.Generator = result.Resources{Cores: cores(after.generator-before.generator, length), Memory: int64(after.memory)}
	step.Disturbance = cmp.Or(step.Disturbance, c.disturbance())
	return step
}

// isInMemory reports whether a server is reached without sockets. It then runs in this process, where time may be virtual.
func isInMemory(ctx context.Context, t *fixtures.Target) bool {
	if t.Dial == nil {
		return false
	}

	conn, err := t.Dial(ctx, cmp.Or(t.HTTP, t.GRPC))
	if err != nil {
		return false
	}
	defer conn.Close()

	_, isSocket := conn.(syscall.Conn)
	return !isSocket
}

func (p *localPart) sharesMachine() bool {
	t := p.source.Target()
	host, _, _ := net.SplitHostPort(cmp.Or(t.HTTP, t.GRPC))
	isLoopback := host == "localhost" || net.ParseIP(host).IsLoopback()
	return isLoopback || p.source.IsDisposable() || (p.meter != nil && !p.meter.Remote)
}

// watchStalls measures how late a timer is, until the returned function is called.
func watchStalls(ctx context.Context) (longest func() time.Duration) {
	const interval = 100 * time.Millisecond
	ctx, stop := context.WithCancel(ctx)
	var stall time.Duration
	var watching sync.WaitGroup

	watching.Go(func() {
		for last := time.Now(); ctx.Err() == nil; {
			poll.Sleep(ctx, interval)
			now := time.Now()
			stall = max(stall, now.Sub(last)-interval)
			last = now
		}
	})

	return func() time.Duration {
		stop()
		watching.Wait()
		return stall
	}
}

func cores(cpu, length time.Duration) float64 { return float64(cpu) / float64(max(1, length)) }
