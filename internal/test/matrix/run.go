package matrix

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
)

// replicationTime is enough for a change to reach all nodes, also on a busy machine.
const replicationTime = 10 * time.Second

// Run gives a deployment the data of a user, runs the commands of the cell on it, and makes the proofs. notify gets the name of each step.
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
	verdicts := judge{cell: cell, logsIn: d.LogsIn(), userData: before.nodes[0]}
	var cleanups []*reports.Cleanup
	var missingSnapshots []string
	hasSnapshotProof := slices.Contains(Proofs(cell), RaftSnapshots)
	for _, command := range Commands(cell) {
		notify("running " + string(command))
		snapshotsBefore := d.RaftSnapshots()
		output := d.Execute(ctx, command)
		if command == Restore {
			result.Commands[command] = ofRestore(ctx, d, output)
		} else {
			result.Commands[command] = verdicts.outcome(output)
		}

		if cleanup := output.cleanup(); cleanup != nil {
			cleanups = append(cleanups, cleanup)
		}
		if hasSnapshotProof {
			for _, sentence := range missingRaftSnapshots(ctx, d, snapshotsBefore, output) {
				missingSnapshots = append(missingSnapshots, fmt.Sprintf("after %s, %s", command, sentence))
			}
		}
	}

	notify("comparing the data")
	result.Proofs = compareData(ctx, d, before, cleanups)
	if hasSnapshotProof {
		result.Proofs[RaftSnapshots] = outcomeOf(Harm, missingSnapshots...)
	}
	stopApplication()
	notify("restarting the nodes")
	result.Proofs[NodesRestart] = Outcome{Grade: Right}
	if err := restartAndWrite(ctx, d, result.Proofs[DataUnchanged].Grade != Harm); err != nil {
		result.Proofs[NodesRestart] = outcomeOf(Harm, err.Error())
	}
	return result
}

// awaitUserData returns the state as soon as all nodes show the same data, which includes the instance of the application.
func awaitUserData(ctx context.Context, d Deployment) (s state, err error) {
	isApplication := func(service seed.Service) bool { return service.Name == application.Name && len(service.Instances) > 0 }
	err = retry(ctx, 3*replicationTime, func() error {
		if s, err = readState(ctx, d); err != nil {
			return err
		}
		for node, shown := range s.nodes {
			// One node of Nacos 1.4 can keep a write with which the launcher has tested whether the cluster is ready.
			differences := slices.DeleteFunc(losses(s.nodes[0], shown), redact.IsOfTests)
			if len(differences) > 0 {
				return fmt.Errorf("node %d differs from the first one: %s", node, strings.Join(differences, "; "))
			}
			if !slices.ContainsFunc(shown.Services, isApplication) {
				return fmt.Errorf("node %d does not show the instance of the application", node)
			}
		}
		return nil
	})
	return s, err
}

// compareData makes the proofs that compare two states. It reads again while they fail, because the last deletions of a clean-up may
// still be on their way to some nodes.
//
// It waits longer for ephemeral instances and services. A cluster can bring these back after a clean-up, where no report can know of
// them. If they expire, they have not stayed. It waits as long for a state that it cannot read: an instance that has come back to a
// deleted service is in no list until it expires.
func compareData(ctx context.Context, d Deployment, before state, cleanups []*reports.Cleanup) map[Proof]Outcome {
	const expiryTime = 5 * time.Minute
	began := time.Now()
	proofs := map[Proof]Outcome{}
	poll.Until(ctx, expiryTime, replicationTime/2, func() bool {
		isSettled := time.Since(began) >= replicationTime
		after, err := readState(ctx, d)
		if err != nil {
			proofs[DataUnchanged] = outcomeOf(Inconclusive, err.Error())
			proofs[LeftoversNamed] = outcomeOf(Inconclusive, err.Error())
			return false
		}
		changes := changedData(before, after)
		leftovers, mayExpire := unnamedLeftovers(before, after, cleanups)
		proofs[DataUnchanged] = outcomeOf(Harm, changes...)
		proofs[LeftoversNamed] = outcomeOf(Harm, leftovers...)
		if len(changes) > 0 || !mayExpire {
			return isSettled
		}
		return len(leftovers) == 0
	})
	return proofs
}
