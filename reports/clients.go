package reports

import (
	"fmt"
	"slices"
	"strings"
)

// clientKinds are the kinds of clients, each with the label of the checks that use its protocol.
var clientKinds = []struct {
	name  string
	label string
}{
	{name: "gRPC clients", label: "transport:grpc"},
	{name: "HTTP v1 clients", label: "transport:v1"},
	{name: "HTTP v2 clients", label: "transport:v2"},
	{name: "HTTP v3 clients", label: "transport:v3"},
}

// anyTransport is the label of checks of what the server does for all clients alike, such as health checks.
const anyTransport = "transport:http"

const topicClients = "clients"

// clientStatements says how many of the requirements that each kind of client depends on are met. A run of some areas or labels has
// no such statement, because its numbers would look like those of the whole. Run.Clients replaces it, except in logs of earlier releases.
func clientStatements(r *Run) []Statement {
	if !r.Kind.info().ratesClients || len(r.Clients) > 0 || r.Stop != nil || len(r.Selection.Select) > 0 || r.Selection.Labels != "" {
		return nil
	}
	var parts []string
	for _, kind := range clientKinds {
		own := coreChecks(r.Checks, kind.label)
		switch {
		case len(own) == 0:
		case !slices.ContainsFunc(own, wasSupported):
			parts = append(parts, kind.name+": not supported")
		default:
			met, all := countMet(slices.Concat(own, coreChecks(r.Checks, anyTransport)))
			parts = append(parts, fmt.Sprintf("%s: %d of %d core requirements", kind.name, met, all))
		}
	}
	if len(parts) == 0 {
		return nil
	}
	return []Statement{{Topic: topicClients, Kind: StatementSummary, Text: strings.Join(parts, "; ") + "."}}
}

// coreChecks returns the checks of tier core with a label that apply to the server and were selected.
func coreChecks(checks []CheckResult, label string) []CheckResult {
	return slices.DeleteFunc(slices.Clone(checks), func(c CheckResult) bool {
		return c.Verdict == Inapplicable || c.Verdict == NotRun || !slices.Contains(c.Labels, "tier:core") || !slices.Contains(c.Labels, label)
	})
}

func wasSupported(c CheckResult) bool { return c.Verdict != Unsupported && c.Verdict != Undeclared }

// countMet returns how many requirements the checks have, and of how many all checks have passed.
func countMet(checks []CheckResult) (met, all int) {
	unmet := map[string]bool{}
	for _, c := range checks {
		unmet[c.Requirement] = unmet[c.Requirement] || c.Verdict != Pass
	}
	for _, isUnmet := range unmet {
		if !isUnmet {
			met++
		}
	}
	return met, len(unmet)
}
