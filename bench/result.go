package bench

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/internal/identity"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// result assembles the figures and judges them. cause is the reason for an early end, nil for none.
func (t *test) result(stats load.Stats, cause error) *result.Run {
	used := t.last
	run := &result.Run{
		Schema: result.Schema, Tool: t.Tool, Command: t.Command, Start: t.start, Environment: result.ThisEnvironment(), Stop: stopped(cause),
		Scenario: result.Scenario{Name: t.Scenario.Name, Description: t.Scenario.Description, Published: t.Scenario.Published},
		Load:     t.describeLoad(),
		Target:   describeTarget(t.Source),
		Seconds:  t.recorder.Seconds(),
	}
	run.Scenario.Content = identity.Content(t.Scenario)
	run.Total, run.Operations = t.recorder.Totals()
	requests := run.Total.OK + run.Total.Failed
	generator := used.generator - t.before.generator
	length := used.at.Sub(t.before.at)
	run.Generator = result.Generator{
		CPU: record.PerRequest(generator, requests), Lateness: record.LatencyOf(stats.Lateness),
		Waiting: t.waiting.mean(), Null: t.null,
	}
	var machine audit.Machine
	if !t.inMemory() { // these are real times, and would be those of the server too
		machine = t.machine.end(t.before, used)
		run.Generator.CPUShare = machine.Generator
		run.Generator.OthersShare = machine.Others
		run.Generator.Pause = float64(longestPause(t.start)) / float64(time.Millisecond)
		run.Generator.Scheduling = used.schedulingSince(t.before)
	}
	if requests > 0 {
		run.Generator.Allocations = float64(used.allocations-t.before.allocations) / float64(requests)
	}
	if server, known := used.serverSince(t.before); known {
		run.Server = &result.Server{
			Source: t.Meter.Source, Remote: t.Meter.Remote, CPU: record.PerRequest(server.CPU, requests), Memory: server.Memory,
		}
		if !t.Meter.Remote {
			run.Server.CPUShare = share(server.CPU, length)
		}
		if server.CPU == 0 && requests >= noticeableRequests {
			run.Problems = append(run.Problems, "the measured "+t.Meter.Source+" used no CPU time: check that it belongs to this server")
		}
	} else if t.Meter != nil {
		run.Problems = append(run.Problems, "the cost of the server is not known: "+cmp.Or(used.err, t.before.err, errRestarted).Error())
	}
	run.Drift = audit.Drift(run.Seconds)
	run.Verdict = audit.Judge(audit.Facts{
		Total: run.Total, Generator: run.Generator, Server: run.Server, Planned: t.isPlanned(),
		Busy: stats.Busy, Length: stats.Length, Seconds: run.Seconds, Operations: run.Operations, Machine: t.withoutOwnLoad(machine),
	})
	if run.Load.RampTo > 0 && run.Verdict.Value == result.TargetLimit {
		run.Problems = append(run.Problems, fmt.Sprintf(
			"the rates of a ramp are means that include its start: the best second had %.0f successful requests", highestRate(run.Seconds)))
	}
	if err := t.recorder.Close(); err != nil {
		run.Problems = append(run.Problems, err.Error())
	}
	return run
}

// withoutOwnLoad tells an unmeasured server from other programs in a test with workers. Workers fill any machine, so only what ran before
// them counts as other programs.
func (t *test) withoutOwnLoad(m audit.Machine) audit.Machine {
	if t.isPlanned() || m.KnowsServer {
		return m
	}

	others := min(m.Others, t.othersBefore)
	m.Server = m.Others - others
	m.Others = others
	m.KnowsServer = true
	return m
}

// highestRate returns the successful requests per second of the best interval. A short one at the end counts as a second.
func highestRate(seconds []result.Second) (rate float64) {
	for _, s := range seconds {
		rate = max(rate, float64(s.OK)/max(1, s.End-s.Start))
	}
	return rate
}

// noticeableRequests take any server more than a tick of the clock that counts CPU time.
const noticeableRequests = 500

var errRestarted = errors.New("its CPU time went back, as after a restart")

// addMemoryPerConnection divides what the server has gained since it was idle. Few connections are lost in its other changes.
func addMemoryPerConnection(s *result.Server, idle usage, connections int64) {
	const enough = 500
	if s != nil && idle.server != nil && connections >= enough {
		s.Connections = connections
		s.MemoryPerConnection = max(0, s.Memory-idle.server.Memory) / connections
	}
}

func (t *test) describeLoad() result.Load {
	s := t.Scenario
	l := result.Load{
		Seed: t.Seed, Duration: s.Length.Seconds(), Workers: t.workers(), Services: s.Services, Instances: s.Instances,
		Connections: s.Connections, API: s.API, Part: result.Part(t.Part), PerClient: s.HasClients(),
	}
	if l.PerClient && !slices.ContainsFunc(s.Operations, func(o scenario.Operation) bool { return !strings.HasSuffix(o.Send, "-config") }) {
		l.Instances = 0
	}
	l.Nodes = len(t.Source.Target().Nodes)
	l.OneNode = s.OneNode && l.Nodes > 1
	if t.isPlanned() {
		l.Rate = float64(s.Rate)
		l.RampTo = float64(s.RampTo)
	}
	return l
}

func describeTarget(source fixtures.Source) result.Target {
	target := source.Target()
	return result.Target{
		Name: target.Name, Version: target.Version, Line: target.Line, Addresses: target.Addresses(), Own: source.IsDisposable(),
		Reference: target.IsReferenceProcess,
	}
}
