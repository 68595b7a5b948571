package chaos

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// upgradeScenario is the name of scenario.Upgrade.
const upgradeScenario = "upgrade"

func isUpgrade(s scenario.Scenario) bool {
	return s.Name == upgradeScenario && scenario.Has(s.Steps, cluster.Upgrade)
}

// Rehearsal returns the scenario in which a cluster takes a number of steps, one node after the other.
func Rehearsal(steps int) scenario.Scenario {
	s := scenario.Upgrade(true)
	s.Steps = slices.Repeat(s.Steps, steps)
	return s
}

// upgradeRunner records an upgrade. If the user upgrades, it only watches; in a rehearsal it also does what the manuals tell operators.
type upgradeRunner struct {
	*runner
	observer *upgrade.Observer
}

func (u *upgradeRunner) isRehearsal() bool { return u.Upgrade == nil }

// stepAt returns what is known about a step, which may be nothing.
func (u *upgradeRunner) stepAt(index int) cluster.UpgradeStep {
	if index < len(u.Path) {
		return u.Path[index]
	}
	return cluster.UpgradeStep{}
}

func (u *upgradeRunner) run(ctx context.Context) error {
	u.notify("reading the data of the servers")
	start := upgrade.Start{To: u.To, ReadOnly: u.ReadOnly}
	u.observer, start.State = upgrade.Observe(ctx, u.Cluster.Nodes(), u.Rate, u.notify)
	u.in1x = u.in1x || start.In1x()
	if u.isRehearsal() {
		start.Steps = len(u.scenario.Steps)
	}
	err := u.withWorkload(ctx, func() error {
		u.rec.Fact(upgrade.EventStart, start)
		u.instruct("Back up the database and the folders conf and data. " +
			"Save the data: nacos-tck snapshot --target NODES --contents --out before.yaml")
		for index := range u.scenario.Steps {
			if canGoOn, err := u.take(ctx, index); err != nil || !canGoOn {
				return err
			}
		}
		return nil
	})
	if err == nil && ctx.Err() == nil && !u.ReadOnly {
		u.rec.Fact(upgrade.EventCleaned, u.observer.Groups(ctx))
	}
	return err
}

// take takes all nodes to the next version, watches them, and compares their data with that at the start.
func (u *upgradeRunner) take(ctx context.Context, index int) (canGoOn bool, err error) {
	step := u.stepAt(index)
	next := u.stepAt(index + 1)
	u.prepare(ctx, step)
	if err := u.steps(ctx, u.scenario.Steps[index:index+1]); err != nil || ctx.Err() != nil {
		return false, err
	}
	settled := !u.lost
	switch {
	case !u.in1x || u.lost:
	case slices.ContainsFunc(u.observer.Nodes(ctx), func(n upgrade.Node) bool { return members.Is1x(n.Version) }):
		if members.StageOf(ctx, u.observer.Addresses()) != members.Leaving1x { // all are of 1.x
			u.workload.Resume()
		}
	default:
		if settled = u.awaitSwitch(ctx); settled && !next.Rollback && !members.Is1x(next.Version) {
			u.leave1x(ctx)
		}
	}
	u.workload.Disturbed()
	u.observe(ctx)
	u.notify("comparing the data")
	stop := u.observer.Stop(ctx)
	if ctx.Err() != nil {
		return false, nil
	}
	stop.To = step.Version
	stop.Rollback = step.Rollback
	u.rec.Fact(upgrade.EventStop, stop)
	u.instruct("Compare the data: nacos-tck snapshot diff before.yaml NODES")
	return settled || next.Rollback && !u.lost, nil
}

// prepare does what must come before the first node is replaced. The cluster itself changes the schema.
func (u *upgradeRunner) prepare(ctx context.Context, step cluster.UpgradeStep) {
	const withoutDoubleWrite = "2.2.0"
	if u.isRehearsal() && release.Compare(step.Version, withoutDoubleWrite) >= 0 {
		u.closeDoubleWrite(ctx)
	}
	for _, statement := range step.Schema {
		u.instruct("Change the database: " + statement + ";")
	}
	if u.in1x && !step.Rollback && !u.PersistentWrites {
		u.instruct("Stop all writes of persistent instances and services, and let no client use gRPC yet.")
	}
	// A node that comes back as 1.x can lack the writes that were made while it was down.
	if backTo1x := u.in1x && step.Rollback || members.Is1x(u.To); backTo1x && !u.PersistentWrites && !u.ReadOnly {
		u.instruct("Stop all writes of persistent instances and services before the way back, and move gRPC clients to HTTP.")
		u.workload.StopPersistentWrites(ctx)
	}
	version := upgrade.ReleaseName(step.Version)
	if u.in1x && release.Compare(version, "2.1.0") >= 0 && release.Compare(version, withoutDoubleWrite) < 0 {
		u.instruct("Set nacos.core.support.upgrade.from.1x=true for the new nodes.")
	}
	if u.in1x && !step.Rollback && len(u.observer.Addresses()) > 1 {
		u.instruct("Start the new nodes with " + cluster.OptionsToLeave1x + ", which official images take from JAVA_OPT.")
	}
	if step.Rollback {
		version = cmp.Or(version, "the version before") + " again"
	}
	u.instruct("For one node after the other: stop it, start " + cmp.Or(version, "the next version") +
		" with its address and its folder data, wait until it answers, and watch it for 15 s.")
}

// instruct adds a step to the runbook of a rehearsal.
func (u *upgradeRunner) instruct(step string) {
	if u.isRehearsal() {
		u.rec.Fact(upgrade.EventRunbook, step)
	}
}

// awaitSwitch waits until all nodes have left the mode of 1.x. In a rehearsal, it deletes the empty services that prevent that.
func (u *upgradeRunner) awaitSwitch(ctx context.Context) (switched bool) {
	const usualTime = 20 * time.Second
	isOver := func() bool { return members.StageOf(ctx, u.observer.Addresses()) != members.Leaving1x }
	if slices.ContainsFunc(u.observer.Nodes(ctx), func(n upgrade.Node) bool { return n.Mode != nil }) {
		u.instruct("Wait until /v1/ns/upgrade/ops/metrics shows upgraded = true on every node. " +
			"Delete the empty services that it names in service.V1.not.in.V2.")
	}
	if isOver() {
		return true
	}
	u.notify("waiting up to " + reports.Duration(u.Wait) + " until all nodes have left the mode of 1.x")
	start := time.Now()
	for !switched && time.Since(start) < u.Wait && ctx.Err() == nil {
		if switched = poll.Until(ctx, usualTime, time.Second, isOver); !switched && u.isRehearsal() {
			u.deleteEmptyServices(ctx)
		}
	}
	effect := cluster.Effect("all nodes left the mode of 1.x")
	if !switched {
		effect = "not all nodes left the mode of 1.x"
	}
	u.recordPhase(start, effect)
	return switched
}

// deleteEmptyServices relies on the servers, which refuse to delete a service with instances.
func (u *upgradeRunner) deleteEmptyServices(ctx context.Context) {
	for _, node := range u.observer.Addresses() {
		mode := members.ModeOf(ctx, node)
		if mode == nil || mode.Upgraded {
			continue
		}
		for _, name := range mode.OnlyV1 {
			namespace, grouped, _ := strings.Cut(name, "##")
			send(ctx, node, api.V1.DeleteService(api.Service{Namespace: namespace, Name: grouped}))
		}
	}
}

// leave1x does what is safe only when all nodes have switched, and will not go back.
func (u *upgradeRunner) leave1x(ctx context.Context) {
	u.in1x = false
	if u.isRehearsal() {
		u.closeDoubleWrite(ctx)
	}
	u.instruct("Allow persistent writes again, and clients of gRPC at the main port + 1000.")
	u.workload.Resume()
	u.workload.StartGRPC()
}

// closeDoubleWrite does nothing unless a node has it.
func (u *upgradeRunner) closeDoubleWrite(ctx context.Context) {
	isOn := func() bool {
		return slices.ContainsFunc(u.observer.Nodes(ctx), func(n upgrade.Node) bool { return n.Mode != nil && n.Mode.DoubleWrite })
	}
	if !isOn() {
		return
	}
	u.notify("closing double write")
	u.instruct("Close double write, which ends the way back to 1.x: PUT /v1/ns/operator/switches?entry=doubleWriteEnabled&value=false")
	var a api.Answer
	closed := poll.Until(ctx, time.Minute, 2*time.Second, func() bool {
		if !a.Acknowledged() {
			a = send(ctx, u.observer.Addresses()[0], api.V1.SetSwitch("doubleWriteEnabled", "false").With("debug", "false"))
		}
		return !isOn()
	})
	if !closed {
		u.rec.Fact(history.EventNote, fmt.Sprintf("Double write stayed on. The server answered: %d %.200s%s", a.Status, a.Body, a.Err))
	}
}

// recordPhase records a time in which all nodes changed as a part of the upgrade, so that the limits count from its end.
func (u *upgradeRunner) recordPhase(start time.Time, effect cluster.Effect) {
	f := history.Fault{Fault: cluster.Fault{Kind: cluster.Upgrade}, Effect: effect}
	for node := range u.size() {
		f.Nodes = append(f.Nodes, node)
	}
	u.rec.Record(reports.KindMark, history.EventFault, start, time.Now(), f)
}

func send(ctx context.Context, node wire.HTTPOptions, r api.Request) api.Answer {
	ctx, cancel := context.WithTimeout(ctx, 15*time.Second)
	defer cancel()
	client := wire.NewHTTPClient(node)
	defer client.Close()
	return api.HTTPAnswer(client.Do(ctx, r.HTTPRequest))
}
