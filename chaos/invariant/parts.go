package invariant

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Reason codes for a part of the workload that the server cannot do.
const (
	PartMissing = "part-missing"
	// PartLost is for a part that the server of the baseline could do.
	PartLost = "part-lost"
)

// neededBy has the invariants that cannot pass without a part of the workload.
var neededBy = map[string][]string{
	fixtures.HTTPv1:               {"live-instances", "dead-instances", "subscribers", "listeners"},
	fixtures.HTTPv3:               {"live-instances", "dead-instances"},
	fixtures.GRPC:                 {"live-instances", "dead-instances", "subscribers", "listeners", "no-empty-list"},
	fixtures.PersistentInstances:  {"persistent-instances", "persistent-health", "majority", "metadata"},
	fixtures.FractionalWeights:    {"unchanged"},
	fixtures.UncheckedInstances:   {"persistent-health"},
	fixtures.ServiceMetadata:      {"metadata"},
	fixtures.InstanceMetadata:     {"metadata"},
	fixtures.Configurations:       {"configurations", "listeners", "no-rollback"},
	fixtures.OuterWhitespace:      {"unchanged"},
	fixtures.CompareAndSet:        {"compare-and-set"},
	fixtures.LargeConfigurations:  {"configurations"},
	fixtures.BetaConfigurations:   {"configurations"},
	fixtures.ConfigurationHistory: {"configurations"},
	fixtures.Namespaces:           {"namespaces"},
	fixtures.Accounts:             {"accounts"},
}

// Parts returns the parts of the workload without which the invariant cannot pass.
func (i Invariant) Parts() []string {
	isOfOthers := func(part string) bool { return !slices.Contains(neededBy[part], i.Name) }
	return slices.DeleteFunc(slices.Sorted(maps.Keys(neededBy)), isOfOthers)
}

// withMissingParts returns the result of an invariant for a history that may lack parts of the workload. A violation counts in any case.
func (i Invariant) withMissingParts(h *history.History, result Result) Result {
	var declared, undeclared []string
	isLost := false
	harm := ""
	for _, missing := range h.MissingParts {
		isForCompareAndSet := missing.Part == fixtures.Configurations && slices.Contains(neededBy[fixtures.CompareAndSet], i.Name)
		switch {
		case missing.IsHarmful && (isForCompareAndSet || slices.Contains(neededBy[missing.Part], i.Name)):
			harm = missing.Reason
		case !slices.Contains(neededBy[missing.Part], i.Name) || missing.IsTolerated:
		case missing.IsDeclared:
			declared = append(declared, missing.Part)
		default:
			undeclared = append(undeclared, missing.Part+" ("+missing.Reason+")")
			isLost = isLost || missing.IsLost
		}
	}

	lack := "the server cannot do a part of the workload: " + strings.Join(undeclared, "; ")
	switch {
	case isLost && result.Verdict == reports.Fail:
		result.Symptoms = append(result.Observed(), reports.Symptom{Code: PartLost})
		result.Reason += "\n" + lack
	case isLost:
		return Result{Verdict: reports.Fail, Code: PartLost, Reason: "unlike the server of the baseline, " + lack}
	case harm != "" && result.Verdict != reports.Fail:
		return Result{Verdict: reports.NotRun, Code: engine.NotHarmless, Reason: harm}
	case result.Verdict == reports.Fail || result.Verdict == reports.Inconclusive:
	case len(undeclared) > 0:
		return Result{Verdict: reports.Inconclusive, Code: PartMissing, Reason: lack}
	case len(declared) > 0 && result.Code == noData:
		return Result{Verdict: reports.Unsupported, Code: "declared", Reason: "the target declares that it lacks " + strings.Join(declared, ", ")}
	case len(declared) > 0 && result.Verdict == reports.Pass:
		result.Reason = "tested without " + strings.Join(declared, ", ")
	}
	return result
}
