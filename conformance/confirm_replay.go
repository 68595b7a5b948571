package conformance

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file repeats suspects under the conditions of the main run. replay.go in package suspect has the reason and the decisions.

// askMainServer finds out which failures the first server still shows. It must come before all starts, which stop that server.
func (c *confirmation) askMainServer(ctx context.Context) {
	if c.options.Fresh == nil { // all repetitions are on that server anyway
		return
	}
	if c.mayHaveRestarted() { // a restart ends most damage, so a pass would prove nothing
		return
	}

	main := newSchedule(c.log)
	round := c.suspects.ToAskAgain(suspect.Pending(c.log), main.canAskAgain)
	if len(round.Cases) == 0 {
		return
	}

	c.announce(round, "on the same server, to see whether the failures last")
	same := *c.newSide
	same.start = nil
	asked := same.run(ctx, round, nil)

	c.newSide.cleanup = same.cleanup
	c.suspects.CountAskedAgain(c.judge(round, asked))
}

// mayHaveRestarted reports whether the first server had to take the scenarios that restart a server, for lack of further servers.
func (c *confirmation) mayHaveRestarted() bool {
	source := c.options.Source
	if source.CanStartNew() || source.Target().Restart == nil {
		return false
	}

	return slices.ContainsFunc(c.log.Plan.Timelines, func(t reports.PlannedTimeline) bool {
		return t.Server == "" && engine.Class(t.Class).ChangesWholeTarget()
	})
}

// replayEarlierRequests decides again about the suspects that only a fresh server has cleared. It returns false if there are none.
func (c *confirmation) replayEarlierRequests(ctx context.Context) (hasReplayed bool) {
	// A baseline counts errors under load in another way; see compareErrors. Against a file, only a replay has the load of the main run.
	hasBaseline := c.options.Baseline != nil
	if c.options.Fresh == nil && hasBaseline {
		return false
	}

	main := newSchedule(c.log)
	for {
		round := c.suspects.NextReplay(main.placeOf)
		if len(round.Cases) == 0 {
			return hasReplayed
		}

		replay, afterwards := main.replayFor(round)
		if !hasBaseline {
			afterwards.Cases = nil
		}
		c.announce(replay, "to see whether earlier requests cause a suspected change")

		c.stopServers()
		onNew, onOld := onBoth(ctx, c.newSide, c.oldSide, func(s *side) repetition { return s.replay(ctx, replay, afterwards) })

		c.suspects.CountReplay(c.judge(round, onNew), c.judge(round, onOld))
		c.outcome.Suspects = c.suspects.Decided()
		hasReplayed = true
	}
}

// replay records two rounds on one server, and stops it, because it may be damaged. The checks of the second round count only there.
func (s *side) replay(ctx context.Context, first, second suspect.Round) repetition {
	defer s.close()

	r := s.record(ctx, first, nil)
	if r.log == nil || len(second.Cases) == 0 {
		return r
	}

	ofFirst := lists.Filter(r.log.Results, func(result reports.Result) bool {
		_, isInSecond := second.Cases[result.Check]
		return !isInSecond
	})

	r = s.record(ctx, second, nil)
	r.results = append(r.results, ofFirst)
	return r
}

// schedule says where and when the checks of the main run have run.
type schedule map[string]scheduled

// scheduled has the scenario of a check that has ended last.
type scheduled struct {
	scenario       reports.PlannedTimeline
	started, ended time.Duration
}

func newSchedule(log *reports.Log) schedule {
	ends := map[string]reports.TimelineEnd{}
	for _, end := range log.Ends {
		ends[end.Timeline] = end
	}

	scenarios := map[string]scheduled{}
	for _, t := range log.Plan.Timelines {
		scenarios[t.ID] = scheduled{scenario: t, started: ends[t.ID].Started, ended: ends[t.ID].Ended}
	}

	all := schedule{}
	for _, check := range log.Plan.Checks {
		for _, id := range check.Reads {
			if check.Applies && check.NotRun == "" && scenarios[id].ended >= all[check.ID].ended {
				all[check.ID] = scenarios[id]
			}
		}
	}
	return all
}

// canAskAgain is true for a written scenario that leaves the first server as it is. The further servers have ended with their scenarios.
func (s schedule) canAskAgain(check string) bool {
	t := s[check].scenario
	return t.Server == "" && t.Area != sweep.Area && !s.runsAlone(check)
}

// runsAlone is true for a scenario that changes the whole server.
func (s schedule) runsAlone(check string) bool {
	return engine.Class(s[check].scenario.Class).ChangesWholeTarget()
}

// placeOf returns the server of a check. A scenario that changes the whole server has a place of its own, because it would damage both
// builds before the other suspects run.
func (s schedule) placeOf(check string) string {
	t := s[check].scenario
	if s.runsAlone(check) {
		return t.Server + "/" + t.ID
	}
	return t.Server
}

// replayFor adds all checks to a round that have begun on the server of its suspects before those have ended.
// Scenarios run side by side, so in a replay the damage can come too late for one of them. They are therefore repeated afterwards.
func (s schedule) replayFor(round suspect.Round) (replay, afterwards suspect.Round) {
	replay = suspect.Round{Cases: map[string][]string{}, Times: round.Times, IsReplay: true}
	afterwards = round
	afterwards.Cases = map[string][]string{}

	for check := range round.Cases {
		if s.canAskAgain(check) {
			afterwards.Cases[check] = nil
		}

		for id, other := range s {
			if other.scenario.Server == s[check].scenario.Server && other.started < s[check].ended {
				replay.Cases[id] = nil
			}
		}
	}

	maps.Copy(replay.Cases, round.Cases)
	return replay, afterwards
}
