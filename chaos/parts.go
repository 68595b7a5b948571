package chaos

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// replacesNodes reports whether a scenario has an upgrade. Such a scenario can run on a production cluster, and an instance that
// comes and goes can keep Nacos in the mode of 1.x. So it gets no trial writes, and needs its whole workload.
func replacesNodes(s scenario.Scenario) bool { return scenario.Has(s.Steps, cluster.Upgrade) }

// restartsNodes reports whether the faults of a scenario without an upgrade end some nodes.
func restartsNodes(s scenario.Scenario) bool {
	return slices.ContainsFunc(scenario.Kinds(s.Steps), cluster.Kind.EndsNodes) && !replacesNodes(s)
}

// mayLoadCaches reports whether a node may load its configurations from its database again. The rules for defects of that cache
// need to know what the databases have.
func mayLoadCaches(s scenario.Scenario) bool {
	return slices.ContainsFunc(scenario.Kinds(s.Steps), cluster.Kind.EndsNodes) || scenario.Has(s.Steps, cluster.RaftSnapshot)
}

// partsOfBaseline returns the parts of the workload that the server of the baseline could do in a scenario.
func (o Options) partsOfBaseline(scenario string) (parts []string) {
	earlier := o.Earlier
	if earlier == nil {
		return nil
	}

	for _, c := range earlier.Checks {
		hasRun := c.Verdict == reports.Pass || c.Verdict == reports.Fail || c.Code == invariant.PartMissing
		if i, exists := invariantOf(c); exists && hasRun && c.Area == scenario {
			parts = append(parts, i.Parts()...)
		}
	}

	// Releases up to 0.8.0 did not list missing parts.
	required := workload.RequiredParts()
	return slices.DeleteFunc(parts, func(part string) bool {
		isMissing := slices.ContainsFunc(earlier.MissingParts, func(missing reports.MissingPart) bool { return missing.Part == part })
		needsMissing := slices.ContainsFunc(earlier.MissingParts, func(missing reports.MissingPart) bool {
			return slices.Contains(prerequisites[part], missing.Part)
		})
		return isMissing || needsMissing || (earlier.MissingParts == nil && !slices.Contains(required, part))
	})
}

// prerequisites has the parts without which a run does not try a part.
var prerequisites = map[string][]string{
	fixtures.UncheckedInstances:   {fixtures.PersistentInstances},
	fixtures.ServiceMetadata:      {fixtures.PersistentInstances},
	fixtures.InstanceMetadata:     {fixtures.PersistentInstances},
	fixtures.OuterWhitespace:      {fixtures.Configurations},
	fixtures.CompareAndSet:        {fixtures.Configurations},
	fixtures.LargeConfigurations:  {fixtures.Configurations},
	fixtures.BetaConfigurations:   {fixtures.Configurations},
	fixtures.ConfigurationHistory: {fixtures.Configurations, fixtures.Namespaces},
}

// addMissingParts adds those of a scenario to a run, each part once.
func addMissingParts(run *reports.Run, h *history.History) {
	for _, missing := range h.MissingParts {
		if missing.IsHarmful { // the server may well be able to do it
			continue
		}
		if !slices.ContainsFunc(run.MissingParts, func(known reports.MissingPart) bool { return known.Part == missing.Part }) {
			run.MissingParts = append(run.MissingParts, reports.MissingPart{Part: missing.Part, Reason: missing.Reason, IsDeclared: missing.IsDeclared})
		}
	}
}

// missingPartsStatements name the missing parts beside the verdict.
func missingPartsStatements(run *reports.Run) (all []reports.Statement) {
	const topic = "missing-parts"

	declared := reports.Statement{Topic: topic, Kind: reports.StatementSummary, Text: "Left out, because they are declared as unsupported:"}
	undeclared := reports.Statement{
		Topic: topic, Kind: reports.StatementWarning,
		Text: "The server cannot do these parts of the workload, so the rest ran without them. " +
			"If that is intended, declare them as unsupported in the file of --expectations.",
	}

	for _, missing := range run.MissingParts {
		if missing.IsDeclared {
			declared.Details = append(declared.Details, missing.Part)
		} else {
			undeclared.Details = append(undeclared.Details, missing.Part+": "+missing.Reason)
		}
	}

	return slices.DeleteFunc([]reports.Statement{declared, undeclared}, func(s reports.Statement) bool { return len(s.Details) == 0 })
}

// Unsupported returns the entries of an expectations file for the parts of the workload that the server of a run cannot do.
func Unsupported(run *reports.Run) (entries []fixtures.MissingFeature) {
	for _, missing := range run.MissingParts {
		if !missing.IsDeclared {
			entries = append(entries, fixtures.MissingFeature{Feature: missing.Part, Reason: "observed: " + missing.Reason})
		}
	}
	return entries
}
