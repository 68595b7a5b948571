package matrix

import (
	"errors"
	"testing"

	. "github.com/onsi/gomega"

	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

func checks(exit int, verdict reports.Verdict, codes ...string) Output {
	run := &reports.Run{Exit: exit}
	for _, code := range codes {
		unexpected := reports.Standing{Status: reports.Unexpected}
		run.Checks = append(run.Checks, reports.CheckResult{ID: "check-" + code, Verdict: verdict, Code: code, Expectation: unexpected})
	}
	return Output{Report: run}
}

func load(value benchresult.Value, cleanup *reports.Cleanup) Output {
	return Output{Load: &benchresult.Run{Verdict: benchresult.Verdict{Value: value}, Cleanup: cleanup}}
}

func examination(level doctor.Level) Output {
	return Output{Doctor: &doctor.Report{Findings: []doctor.Finding{{ID: "grpc-port", Level: level}}}}
}

func taken(configs []seed.Config, unread ...seed.Unread) Output {
	return Output{Snapshot: &snapshot.Snapshot{Seed: seed.Seed{Configs: configs, Snapshot: &seed.Snapshot{Unread: unread}}}}
}

func TestVerdictsOnAHealthyDeployment(t *testing.T) {
	tunnel := plan.Cell{Access: plan.Tunnel}
	shipped := plan.Cell{Authentication: plan.Shipped}
	shippedCluster := plan.Cell{Authentication: plan.Shipped, Size: plan.Cluster}
	inDoubt := checks(2, reports.Inconclusive, "late")
	inDoubt.Report.Checks[0].Obstacle = reports.ObstacleDoubtfulTarget
	inDoubt.Report.Target.Doubt = hiddenMembers
	configs := []seed.Config{{DataID: "orders.yaml", Content: "limit: 100"}}
	forbidden := seed.Unread{Part: "configs", Cause: snapshot.Forbidden}
	failed := seed.Unread{Part: "configs", Cause: snapshot.Failed}
	betas := seed.Unread{Part: "betas", Cause: snapshot.Failed, Answer: capture.UnreadableBetas}
	for name, c := range map[string]struct {
		cell   plan.Cell
		logsIn bool
		output Output
		grade  Grade
		says   string
	}{
		"no report":                        {output: Output{Err: errors.New("no answer")}, grade: Wrong, says: "no answer"},
		"passed":                           {output: checks(0, reports.Pass), grade: Right},
		"exit code that contradicts":       {output: Output{Report: &reports.Run{}, Exit: new(1)}, grade: Wrong, says: "exit code is 1"},
		"nothing ran":                      {output: checks(64, reports.NotRun), grade: Wrong, says: "exit code is 64"},
		"failure behind a tunnel":          {cell: tunnel, output: checks(1, reports.Fail, "unreachable"), grade: Wrong, says: "check-unreachable"},
		"unreachable behind a tunnel":      {cell: tunnel, output: checks(2, reports.Inconclusive, "unreachable"), grade: Explained},
		"unreachable without a tunnel":     {output: checks(2, reports.Inconclusive, "unreachable"), grade: Inconclusive},
		"another doubt behind a tunnel":    {cell: tunnel, output: checks(2, reports.Inconclusive, "unreachable", "late"), grade: Inconclusive},
		"unread without an administrator":  {cell: shipped, output: checks(2, reports.Inconclusive, "unread"), grade: Explained},
		"unread with an administrator":     {output: checks(2, reports.Inconclusive, "unread"), grade: Inconclusive},
		"hidden members without a login":   {cell: shippedCluster, output: inDoubt, grade: Explained},
		"hidden members with a login":      {cell: shippedCluster, logsIn: true, output: inDoubt, grade: Inconclusive},
		"hidden members of a single node":  {cell: shipped, output: inDoubt, grade: Inconclusive},
		"valid load":                       {output: load(benchresult.Valid, nil), grade: Right},
		"slow load generator":              {output: load(benchresult.GeneratorLimit, nil), grade: Inconclusive},
		"failed requests":                  {output: load(benchresult.NotExercised, nil), grade: Wrong},
		"failed clean-up":                  {output: load(benchresult.Valid, &reports.Cleanup{Damage: []string{"no leader"}}), grade: Wrong},
		"note of doctor":                   {output: examination(doctor.Note), grade: Right},
		"problem of doctor":                {output: examination(doctor.Problem), grade: Wrong, says: "grpc-port"},
		"complete snapshot":                {output: taken(configs), grade: Right},
		"snapshot that silently lacks one": {output: taken(nil), grade: Wrong, says: "orders.yaml"},
		"snapshot without a login":         {cell: shipped, output: taken(nil, forbidden), grade: Explained},
		"snapshot with a refused login":    {output: taken(nil, forbidden), grade: Inconclusive},
		"snapshot with unreadable betas":   {output: taken(configs, betas), grade: Explained},
		"snapshot with a failed read":      {cell: shipped, output: taken(nil, failed), grade: Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			outcome := judge{cell: c.cell, logsIn: c.logsIn, userData: *taken(configs).Snapshot}.outcome(c.output)
			g.Expect(outcome.Grade).To(Equal(c.grade), "%s", outcome)
			g.Expect(outcome.String()).To(ContainSubstring(c.says))
		})
	}
}
