package watch

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// stateOf has a node for each version. "" is down.
func stateOf(versions ...string) (s State) {
	for i, version := range versions {
		s.Nodes = append(s.Nodes, Node{Name: history.NodeName(i), Version: version, Down: version == ""})
	}
	return s
}

// goodUpgrade returns the record of a real upgrade that has passed, and its run.
func goodUpgrade() (*Record, *reports.Run) {
	stop := Stop{State: stateOf("2.5.1", "2.5.1", "2.5.1"), Kept: "3 configurations, 12 ephemeral instances"}
	stop.Data.Compared = map[snapshot.Kind]int{snapshot.Config: 3, snapshot.Ephemeral: 12}

	upgrade := history.Fault{Fault: cluster.Fault{Kind: cluster.Upgrade, Nodes: []int{0, 1, 2}}, Start: time.Second, End: 5 * time.Second}
	r := &Record{
		History: &history.History{Nodes: 3, IsUpgrade: true, Faults: []history.Fault{upgrade}},
		Start:   &Start{State: stateOf("2.2.3", "2.2.3", "2.2.3")}, Stops: []Stop{stop},
	}
	return r, &reports.Run{
		Command:    "nacos-tck upgrade --target a,b,c --freeze=true --line 2.2 --ca-cert 'my ca.pem' --seed=1",
		CommandEnd: "-- ./up.sh # first restore the old version", Target: reports.Target{Version: "2.2.3"},
	}
}

func addCheck(run *reports.Run, name string, verdict reports.Verdict, code, reason string) {
	c := reports.CheckResult{ID: "chaos." + name + ".upgrade", Requirement: "chaos." + name, Verdict: verdict, Code: code, Reason: reason}
	c.Violation = "The check " + name + " is violated"
	c.Expectation.Status = reports.Unexpected

	switch verdict {
	case reports.Fail:
		run.Exit = reports.ExitFailed
	case reports.Inconclusive:
		run.Exit = reports.ExitInconclusive
	default:
		c.Expectation.Status = reports.Expected
	}
	run.Checks = append(run.Checks, c)
}

func interrupt(run *reports.Run) {
	run.Exit = reports.ExitInterrupted
	run.Stop = &reports.RunStop{Cause: reports.CauseInterrupted}
}

func rehearse(r *Record, run *reports.Run) {
	r.Start.Steps = 1
	run.Command = "nacos-tck upgrade --from nacos-server-2.2.3.zip --to dists/nacos-server-2.5.1.zip --seed=1"
	run.CommandEnd = ""
	run.Statements = []reports.Statement{{Topic: reports.TopicRunbook, Files: []string{reports.RunbookFile}}}
}

func TestEachOutcomeHasItsSummaryAndItsCommands(t *testing.T) {
	const (
		servers   = " --target a,b,c --ca-cert 'my ca.pem'"
		watchNew  = "upgrade" + servers + " --to 2.5.1 --read-only"
		watchOld  = "upgrade" + servers + " --to 2.2.3 --read-only"
		diff      = "snapshot diff before.yaml a,b,c --ca-cert 'my ca.pem'"
		behaviour = "conformance" + servers + " --one-way"
		same      = "upgrade --target a,b,c --freeze=true --line 2.2 --ca-cert 'my ca.pem' --seed=1 -- ./up.sh"
		allKept   = "2.2.3 → 2.5.1, 3 of 3 nodes. Kept: 3 configurations, 12 ephemeral instances."
	)

	for name, c := range map[string]struct {
		change func(*Record, *reports.Run)
		// summary is the beginning of the statement.
		summary, shown string
		commands       []string
	}{
		"passed": {change: func(*Record, *reports.Run) {}, summary: allKept, commands: []string{watchNew}},
		"half of the clients have left": {
			change: func(r *Record, _ *reports.Run) {
				r.Stops[0].Kept = "6 ephemeral instances, 6 ephemeral instance settings"
			},
			summary:  "2.2.3 → 2.5.1, 3 of 3 nodes. Kept: 6 of 12 ephemeral instances, 6 ephemeral instance settings.",
			commands: []string{watchNew},
		},
		"a failure with all data": {
			change:   func(_ *Record, run *reports.Run) { addCheck(run, "monitoring", reports.Fail, "closed", "404") },
			summary:  "2.2.3 → 2.5.1, 3 of 3 nodes. Failed: The check monitoring is violated. Kept:",
			commands: []string{watchOld},
		},
		"a loss": {
			change: func(r *Record, run *reports.Run) {
				r.Stops[0].Lost = "1 of 3 configurations"
				r.Stops[0].Kept = "2 configurations, 11 ephemeral instances"
				r.Stops[0].Data.Changes = append(r.Stops[0].Data.Changes, compare.Change{How: snapshot.Missing})
				addCheck(run, "own-data", reports.Fail, "lost", "missing")
			},
			summary:  "2.2.3 → 2.5.1, 3 of 3 nodes. Lost: 1 of 3 configurations. Still registered: 11 of 12 ephemeral instances.",
			commands: []string{"snapshot restore before.yaml" + servers, watchOld},
		},
		"Raft has stopped": {
			change: func(r *Record, run *reports.Run) {
				r.Stops[0].Groups.Stopped = map[string]string{"naming": "has no leader"}
				addCheck(run, "raft-groups", reports.Fail, "stopped", "no leader")
			},
			summary: "2.2.3 → 2.5.1, 3 of 3 nodes. Raft has stopped for naming.", commands: []string{"doctor" + servers, watchOld},
		},
		"Raft has stopped after the restarts": {
			change: func(r *Record, run *reports.Run) {
				rehearse(r, run)
				r.Stops[0].BeforeRestarts = new(r.Stops[0])
				r.Stops[0].Groups.Stopped = map[string]string{"naming": "has no leader"}
				addCheck(run, "raft-groups", reports.Fail, "stopped", "no leader")
			},
			summary:  "2.2.3 → 2.5.1, 3 of 3 nodes. The damage showed only when the nodes restarted. Raft has stopped for naming.",
			commands: []string{"upgrade check --target YOUR-NODES --to 2.5.1 --runbook plan"},
		},
		"no snapshot restores ephemeral instances": {
			change: func(r *Record, run *reports.Run) {
				r.Stops[0].Lost = "6 of 12 ephemeral instances"
				r.Stops[0].Data.Changes = []compare.Change{{Key: snapshot.Key{Kind: snapshot.Ephemeral}, How: snapshot.Changed}}
				addCheck(run, "own-data", reports.Fail, "changed", "fewer")
			},
			summary: "2.2.3 → 2.5.1, 3 of 3 nodes. Lost: 6 of 12 ephemeral instances.", commands: []string{watchOld},
		},
		"data is left": {
			change: func(_ *Record, run *reports.Run) {
				run.Exit = reports.ExitFailed
				run.Cleanup = &reports.Cleanup{Left: []reports.Leftover{{Count: 1}}}
			},
			summary: "2.2.3 → 2.5.1, 3 of 3 nodes. The clean-up has failed.", commands: []string{"doctor" + servers, "chaos undo" + servers},
		},
		"a busy cluster of 2.0": {
			change: func(r *Record, run *reports.Run) {
				refusal := harm.Risk{Effect: "load can stop Raft", Remedy: "use 2.1.0", IsOfLoad: true}
				refused := couldNotRun(&refusal)
				r.Conformance = &refused
				r.Stops[0].State = stateOf("2.0.4", "2.0.4", "2.0.4")
				addCheck(run, "own-data", reports.Pass, "", "")
				addCheck(run, "conformance", reports.Inconclusive, "unread", "")
			},
			summary: "2.2.3 → 2.0.4, 3 of 3 nodes. Kept: 3 configurations, 12 ephemeral instances. " +
				"The conformance checks were skipped, because the cluster was busy.",
			shown: "the upgrade kept your data.", commands: []string{behaviour + " --tier core"},
		},
		"data needs a login": {
			change: func(r *Record, run *reports.Run) {
				r.Stops[0].Data.UnreadAfter = []seed.Unread{{Part: "users", Cause: snapshot.Forbidden}}
				addCheck(run, "own-data", reports.Inconclusive, "unread", "")
				addCheck(run, "raft-groups", reports.Inconclusive, "unread", "Nacos 3 needs an administrator for that")
				run.Checks[1].Obstacle = reports.ObstacleNoAdministrator
				addCheck(run, "upgraded", reports.Pass, "", "")
			},
			summary: "2.2.3 → 2.5.1, 3 of 3 nodes. Not compared: users", shown: "every node runs the new version.",
			commands: []string{diff + " --user nacos", "upgrade" + servers + " --user nacos --to 2.5.1 --read-only -- true"},
		},
		"the command fails halfway": {
			change: func(r *Record, run *reports.Run) {
				r.History.Faults[0].Err = "exit status 7"
				r.Stops[0].State = stateOf("2.5.1", "2.2.3", "2.2.3")
				addCheck(run, "upgraded", reports.Inconclusive, "not-exercised", "")
			},
			summary: "2.2.3 → 2.2.3 and 2.5.1, 1 of 3 nodes. The upgrade did not work: exit status 7. " +
				"Now node 0 runs 2.5.1, node 1 runs 2.2.3, node 2 runs 2.2.3.",
			shown: "the nodes that run have your data as before.", commands: []string{watchNew, behaviour},
		},
		"the command fails at its end": {
			change: func(r *Record, run *reports.Run) {
				r.History.Faults[0].Err = "exit status 7"
				r.Start.ReadOnly = true
				addCheck(run, "upgraded", reports.Inconclusive, "not-exercised", "")
			},
			summary: "2.2.3 → 2.5.1, 3 of 3 nodes. The upgrade did not work",
			shown:   "the nodes that run have your data as before.", commands: []string{watchNew + " -- true"},
		},
		"interrupted": {
			change: func(r *Record, run *reports.Run) {
				state := stateOf("2.5.1", "", "2.2.3")
				r.Interrupted = &state
				r.Stops = nil
				interrupt(run)
			},
			summary: "2.2.3 → 2.5.1, not completed. The run was interrupted. " +
				"Now node 0 runs 2.5.1, node 1 is down, node 2 runs 2.2.3. Your data was not compared.",
			commands: []string{watchNew, diff, behaviour},
		},
		"interrupted, in an earlier release": {
			change: func(r *Record, run *reports.Run) {
				r.Stops = nil
				interrupt(run)
			},
			summary:  "2.2.3, not completed. The run was interrupted. The recording does not show which node has which version.",
			commands: []string{"doctor" + servers, diff},
		},
		"interrupted before the upgrade": {
			change: func(r *Record, run *reports.Run) {
				*r = Record{History: &history.History{}}
				interrupt(run)
			},
			summary: "2.2.3. The run ended before it began the upgrade.", commands: []string{same},
		},
		"a good rehearsal": {change: rehearse, summary: allKept, commands: []string{"upgrade --target YOUR-NODES --to 2.5.1 --read-only"}},
		"a bad rehearsal": {
			change: func(r *Record, run *reports.Run) {
				rehearse(r, run)
				addCheck(run, "availability", reports.Fail, "unavailable", "503")
			},
			summary: "2.2.3 → 2.5.1, 3 of 3 nodes. Failed:", commands: []string{"upgrade check --target YOUR-NODES --to 2.5.1 --runbook plan"},
		},
		"an interrupted rehearsal": {
			change: func(r *Record, run *reports.Run) {
				rehearse(r, run)
				r.Stops = nil
				interrupt(run)
			},
			summary:  "2.2.3 → 2.5.1, not completed.",
			commands: []string{"upgrade --from nacos-server-2.2.3.zip --to dists/nacos-server-2.5.1.zip --seed=1"},
		},
	} {
		r, run := goodUpgrade()
		c.change(r, run)
		for i := range r.Stops { // the rows have only the sentences, as earlier releases do
			r.Stops[i].addLaterFields()
		}
		r.AddResult(run)

		at := slices.IndexFunc(run.Statements, func(s reports.Statement) bool { return s.Topic == reports.TopicUpgrade })
		if found := run.Statements[at].Text; !strings.HasPrefix(found, c.summary) {
			t.Errorf("%s: expected the summary %q, found %q", name, c.summary, found)
		}
		if run.Upgrade.Shown != c.shown {
			t.Errorf("%s: expected that %q was shown, found %q", name, c.shown, run.Upgrade.Shown)
		}

		var commands []string
		for _, next := range run.Upgrade.Next {
			if next.Command != "" {
				commands = append(commands, strings.TrimPrefix(next.Command, "nacos-tck "))
			}
		}
		if !slices.Equal(commands, c.commands) {
			t.Errorf("%s: expected the commands %q, found %q", name, c.commands, commands)
		}
	}
}

func TestEveryCheckLeadsToANextStep(t *testing.T) {
	names := []string{"availability"} // it stands for the invariants
	for _, check := range Checks() {
		names = append(names, check.Name)
	}

	for _, name := range names {
		for _, verdict := range []reports.Verdict{reports.Fail, reports.Inconclusive} {
			r, run := goodUpgrade()
			addCheck(run, name, verdict, "code", "reason")
			r.AddResult(run)

			hasCommand := slices.ContainsFunc(run.Upgrade.Next, func(next reports.NextStep) bool { return next.Command != "" })
			repeatsUpgrade := slices.ContainsFunc(run.Upgrade.Next, func(next reports.NextStep) bool { return strings.Contains(next.Command, "up.sh") })
			if !hasCommand || repeatsUpgrade {
				t.Errorf("%s is %s: expected a command that does not repeat the upgrade, found %q", name, verdict, run.Upgrade.Next)
			}
		}
	}
}

func TestAnOutageOfTheRestartsIsNoOutageOfTheUpgrade(t *testing.T) {
	// Each letter is the read of one second, and x has failed. The upgrade begins at 1 s, and the restart at 8 s.
	for letters, expected := range map[string]string{
		"..xx.....xxxxx..": "Naming was down for 2 s over HTTP (±1 s). In the restarts after the upgrade, naming was down for 5 s over HTTP (±1 s).",
		".........xxxxxxx": "Naming had no outage, or one of less than 1 s over HTTP. " +
			"In the restarts after the upgrade, naming is down at all nodes over HTTP, after 6 s.",
		"..xxxxxxxxxx....": "Naming was down for 10 s over HTTP (±1 s).",
	} {
		r, run := goodUpgrade()
		restart := history.Fault{Fault: cluster.Fault{Kind: cluster.Stop, Nodes: []int{0}}, Start: 8 * time.Second, End: 10 * time.Second}
		r.History.Faults = append(r.History.Faults, restart)

		for second, letter := range letters {
			read := &history.Operation{Subject: history.Subject{Kind: history.Requests, Name: workload.NamingRequests}}
			if letter == 'x' {
				read.Outcome = history.Failed
			}
			at := time.Duration(second) * time.Second
			r.History.Reads = append(r.History.Reads, history.Entry{Operation: read, Start: at, End: at})
		}

		r.AddResult(run)
		if found := run.Upgrade.NotServed; found != expected {
			t.Errorf("%s: expected %q, found %q", letters, expected, found)
		}
	}
}
