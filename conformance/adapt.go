package conformance

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// suitesFor returns the suites with the rules for the release and the settings of a target.
func suitesFor(target *fixtures.Target) ([]Suite, error) {
	all, err := Suites(target.TestedAs())
	if err != nil {
		return nil, err
	}
	if target.Cluster != nil {
		useValuesOfClusters(all, target.TestedAs())
	}
	return all, excludeBySettings(all, target.Settings)
}

// describe returns the header of the log with what is known about the target before the scenarios run.
func describe(o Options, warm warmth) reports.Header {
	h, target := o.Header, o.Source.Target()
	h.Target.Release = target.Release
	h.Target.InCluster = target.Cluster != nil
	h.Target.MissingTransports = missingTransports(o.Source)
	for _, warning := range target.Warnings {
		h.Statements = append(h.Statements, reports.Statement{Topic: "target", Kind: reports.StatementSummary, Text: warning})
	}
	h.Statements = slices.Concat(h.Statements, loginStatements(target), settingStatements(target.Settings))
	h.Target.Notes = slices.Concat(h.Target.Notes, []string{basisOf(target.TestedAs())}, warm.notes())
	return h
}

// missingTransports asks only about what the line lacks. The checks find out about all other transports.
func missingTransports(source fixtures.Source) (missing []reports.Transport) {
	tested, _ := release.Find(source.Target().TestedAs())

	for _, transport := range []reports.Transport{reports.TransportV1, reports.TransportGRPC} {
		if !tested.Has(string(transport)) && source.Feature(string(transport)) != fixtures.Answered {
			missing = append(missing, transport)
		}
	}
	return missing
}

// watchVisibility returns the context for the scenarios, and a function to call after the last one.
func watchVisibility(ctx context.Context, env environment) (_ context.Context, stop func()) {
	if env.forbidsInstances || env.Source.Feature(fixtures.HTTP) != fixtures.Answered {
		return ctx, func() {}
	}
	return client.WatchVisibility(ctx, env.withAPI(env.Target()))
}
