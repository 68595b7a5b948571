package matrix

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// RestoredFile is the content of the file for Restore.
//
//go:embed restored.yaml
var RestoredFile []byte

// RestoredData returns the items of RestoredFile.
func RestoredData() (snapshot.Snapshot, error) {
	data, err := seed.Parse("restored.yaml", RestoredFile, nil)
	return snapshot.Snapshot{Seed: data}, err
}

// isRestored reports whether the description of an item or a row names an item of RestoredFile, which is meant to stay.
func isRestored(description string) bool { return strings.Contains(description, "restored") }

// ofRestore is the outcome of Restore. Every node must have all items, except for the ones that would harm the deployment, or
// that it refuses.
func ofRestore(ctx context.Context, d Deployment, o Output) Outcome {
	if o.Err != nil {
		return outcomeOf(Wrong, o.Err.Error())
	}

	deployment := harm.Examine(ctx, fixtures.HTTPOptionsOf(d.Nodes()))
	var againstBeta, againstSlash string
	if risk := deployment.RiskOf(harm.GrayRelease); risk != nil {
		againstBeta = "the beta is left out, because " + risk.Reason()
	}
	if risk := deployment.RiskOf(harm.SlashInName); risk != nil {
		againstSlash = "a service is left out, because " + risk.Reason()
	}
	if release.Is1x(d.Nodes()[0].Version) {
		againstSlash = "Nacos 1.x refuses the service with a slash in its name"
	}

	mayLack := func(key snapshot.Key) bool {
		return (key.Kind == snapshot.Beta && againstBeta != "") || (strings.Contains(key.Name, "/") && againstSlash != "")
	}
	err := retry(ctx, replicationTime, func() error { return findRestored(ctx, d, mayLack) })
	if err != nil {
		return outcomeOf(Wrong, err.Error())
	}

	leftOut := slices.DeleteFunc([]string{againstBeta, againstSlash}, func(reason string) bool { return reason == "" })
	exit := reports.ExitExpected
	if len(leftOut) > 0 {
		exit = reports.ExitFailed
	}
	if o.Exit != nil && *o.Exit != exit {
		return outcomeOf(Wrong, fmt.Sprintf("expected the exit code %d, found %d", exit, *o.Exit))
	}
	return outcomeOf(Explained, leftOut...)
}

// findRestored returns an error for the first node that lacks an item of RestoredFile, unless it may lack that item.
func findRestored(ctx context.Context, d Deployment, mayLack func(snapshot.Key) bool) error {
	wanted, err := RestoredData()
	if err != nil {
		return err
	}

	s, err := readState(ctx, d)
	if err != nil {
		return err
	}

	for node, shown := range s.nodes {
		changes := compare.Snapshots(wanted, shown).Changes
		at := slices.IndexFunc(changes, func(c compare.Change) bool { return c.How == snapshot.Missing && !mayLack(c.Key) })
		if at >= 0 {
			return fmt.Errorf("node %d lacks the %s", node, changes[at])
		}
	}
	return nil
}
