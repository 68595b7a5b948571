package bench

import (
	"cmp"
	"context"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// machineWatch measures the machine of the load generator for its audit.
type machineWatch struct {
	hasServer    bool
	meter        *meter.Meter // may be nil
	allBefore    time.Duration
	quota        meter.Quota
	longestStall func() time.Duration
}

// watchMachine begins a measurement, which the method end must finish.
func watchMachine(ctx context.Context, source fixtures.Source, server *meter.Meter) *machineWatch {
	return &machineWatch{
		hasServer: sharesMachine(source, server), meter: server,
		allBefore: meter.MachineTime(), quota: meter.QuotaOf(os.Getpid()), longestStall: watchStalls(ctx),
	}
}

// end needs the readings of the meter from the start and from the end.
func (w *machineWatch) end(before, after usage) audit.Machine {
	length := after.at.Sub(before.at)
	m := audit.Machine{
		Stall: w.longestStall(), HasServer: w.hasServer, Generator: share(after.generator-before.generator, length),
		GeneratorThrottled: meter.QuotaOf(os.Getpid()).ThrottledSince(w.quota),
	}

	if used, isKnown := after.serverSince(before); isKnown && !w.meter.Remote {
		m.KnowsServer = true
		m.Server = share(used.CPU, length)
		if after.server.Quota.Group != w.quota.Group {
			m.ServerThrottled = after.server.Quota.ThrottledSince(before.server.Quota)
		}
	}

	m.Others = max(0, share(meter.MachineTime()-w.allBefore, length)-m.Generator-m.Server)
	return m
}

// shareOfIdleMachine returns the fraction of the processors that is in use before a test.
func shareOfIdleMachine(ctx context.Context) float64 {
	const length = 300 * time.Millisecond
	began := time.Now()
	before := meter.MachineTime() - meter.OwnTime()
	poll.Sleep(ctx, length)
	return max(0, share(meter.MachineTime()-meter.OwnTime()-before, time.Since(began)))
}

// audited runs a step of a fleet, and adds the cost of the load generator and what has disturbed it.
func (p *localPart) audited(ctx context.Context, run func(context.Context) result.FleetStep) result.FleetStep {
	if p.isInMemory {
		return run(ctx)
	}

	watch := watchMachine(ctx, p.source, p.meter)
	before := usageNow(ctx, p.meter, DefaultTimeout)
	step := run(ctx)
	after := usageNow(ctx, p.meter, DefaultTimeout)
	machine := watch.end(before, after)

	step.Generator = result.Resources{Cores: cores(after.generator-before.generator, after.at.Sub(before.at)), Memory: int64(after.memory)}
	step.Disturbance = cmp.Or(step.Disturbance, machine.Disturbance(audit.Capacity))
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

func sharesMachine(source fixtures.Source, server *meter.Meter) bool {
	t := source.Target()
	host, _, _ := net.SplitHostPort(cmp.Or(t.HTTP, t.GRPC))
	isLoopback := host == "localhost" || net.ParseIP(host).IsLoopback()
	return isLoopback || source.IsDisposable() || (server != nil && !server.Remote)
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
