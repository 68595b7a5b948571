package conformance

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/config"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/redo"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

const noStorage = "the check restarts a server that stores data: use --process with {data}"

// needsStorage reports whether a scenario restarts a server and looks for its data.
func needsStorage(scenario string) bool {
	return slices.Contains([]string{redo.StoredData, config.StoredData, sweep.RestartScenario, sweep.RestartedDataScenario, sweep.InputsScenario}, scenario)
}

// hasStorage reports whether the source has a server with a data directory, or can start one.
func hasStorage(source fixtures.Source) bool {
	_, starts := source.(fixtures.StorageSource)
	return starts || source.Target().StoresData
}

// hadStorage is hasStorage for a recorded run.
func hadStorage(log *reports.Log) bool {
	return slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool {
		return c.Applies && slices.ContainsFunc(c.Reads, needsStorage)
	})
}

// excludeStorage excludes the checks of what a server stores.
func excludeStorage(all []Suite) {
	for _, suite := range all {
		for i := range suite.Checks {
			if rule := &suite.Checks[i].Rule; rule.Applies && slices.ContainsFunc(suite.Checks[i].Scenarios, needsStorage) {
				rule.Applies = false
				rule.NotApplicableReason = noStorage
			}
		}
	}
}

// startFor starts a server for one scenario.
func (e environment) startFor(ctx context.Context, scenario string) (*fixtures.Target, func(), error) {
	if source, stores := e.Source.(fixtures.StorageSource); stores && needsStorage(scenario) {
		return source.StartWithStorage(ctx)
	}
	return e.StartNew(ctx)
}
