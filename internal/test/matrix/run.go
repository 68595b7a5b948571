package matrix

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
)

// replicationTime is enough for a change to reach all nodes, also on a busy machine.
const replicationTime = 10 * time.Second

// Run gives a deployment the data of a user, runs all commands on it, and makes the proofs. notify gets the name of each step.
func Run(ctx context.Context, cell plan.Cell, d Deployment, notify func(string)) Result {
	notify("writing the user's data")
	if err := writeUserData(ctx, d.Nodes()); err != nil {
		return Result{Error: "write the user's data: " + err.Error()}
	}
	stopApplication, err := startApplication(ctx, d.Nodes()[0])
	if err != nil {
		return Result{Error: "start the user's application: " + err.Error()}
	}
	defer stopApplication()
	before, err := awaitUserData(ctx, d)
	if err != nil {
		return Result{Error: "read the user's data: " + err.Error()}
	}

	result := Result{Commands: map[Command]Outcome{}}
	var cleanups []*reports.Cleanup
	for _, command := range Commands() {
		notify("running " + string(command))
		output := d.Execute(ctx, command)
		result.Commands[command] = judge{cell: cell, userData: before.shown}.outcome(output)
		if cleanup := output.cleanup(); cleanup != nil {
			cleanups = append(cleanups, cleanup)
		}
	}

	notify("comparing the data")
	result.Proofs = compareData(ctx, d, before, cleanups)
	stopApplication()
	notify("restarting the nodes")
	result.Proofs[NodesRestart] = Outcome{Grade: Right}
	if err := restartAndWrite(ctx, d); err != nil {
		result.Proofs[NodesRestart] = outcomeOf(Harm, err.Error())
	}
	return result
}

// awaitUserData returns the state as soon as all nodes show the same data, which includes the instance of the application.
func awaitUserData(ctx context.Context, d Deployment) (s state, err error) {
	isApplication := func(service seed.Service) bool {
		return service.Name == userInstance.Service.Name && len(service.Instances) > 0
	}
	err = retry(ctx, 3*replicationTime, func() error {
		if s, err = readState(ctx, d); err != nil {
			return err
		}
		if differing := disagreements(s.shown); len(differing) > 0 {
			return fmt.Errorf("the nodes disagree: %s", strings.Join(differing, "; "))
		}
		if !slices.ContainsFunc(s.shown.Services, isApplication) {
			return errors.New("the nodes do not show the instance of the application")
		}
		return nil
	})
	return s, err
}

// compareData makes the proofs that compare two states. The last deletions of a clean-up may still be on their way to some nodes.
func compareData(ctx context.Context, d Deployment, before state, cleanups []*reports.Cleanup) map[Proof]Outcome {
	proofs := map[Proof]Outcome{}
	poll.Until(ctx, replicationTime, replicationTime/2, func() bool {
		after, err := readState(ctx, d)
		if err != nil {
			proofs[DataUnchanged] = outcomeOf(Inconclusive, err.Error())
			proofs[LeftoversNamed] = outcomeOf(Inconclusive, err.Error())
			return false
		}
		proofs[DataUnchanged] = outcomeOf(Harm, changedData(before, after)...)
		proofs[LeftoversNamed] = outcomeOf(Harm, unnamedLeftovers(before, after, cleanups)...)
		return proofs[DataUnchanged].IsRight() && proofs[LeftoversNamed].IsRight()
	})
	return proofs
}
