package conformance

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The topics of the statements about a server that does not reach this machine.
const (
	topicOneWay      = "one-way"
	topicUnreachable = "unreachable"
)

// oneWayReason is why a check does not apply to such a server.
const oneWayReason = "the server must reach this machine for the check, and cannot"

// reach is what a run knows about the way from the server to this machine. The zero value changes nothing.
type reach struct {
	// found is nil if the run did not have to find out.
	found *client.Reach
	// isOneWay is true if the checks that need this way are left out.
	isOneWay bool
	// affected is the number of chosen checks that are left out or inconclusive.
	affected int
	// doubts say why checks are inconclusive.
	doubts []string
}

// findReach asks the server only if a chosen check depends on the answer.
func findReach(ctx context.Context, env environment, o Options, risks risks, plan reports.Plan) reach {
	needing := countChosen(plan, suites.LabelConnection, suites.LabelDatagram)
	if o.OneWay || needing == 0 {
		return reach{isOneWay: o.OneWay, affected: needing}
	}
	needsConnections := countChosen(plan, suites.LabelConnection) > 0
	found := client.FindReach(ctx, env.withAPI(env.Target()), client.ReachOptions{
		IsStarted: env.IsDisposable(), Connections: needsConnections, SparesPersistent: risks.forbidden(o)[string(harm.PersistentNaming)] != "",
	})
	r := reach{found: &found, isOneWay: found.IsTunnel}
	r.affected = countChosen(plan, r.unmetLabels()...)
	if found.Evidence != "" {
		r.doubts = append(r.doubts, found.Evidence)
	}
	if !found.Connections && needsConnections {
		r.doubts = append(r.doubts, found.NoConnections())
	}
	if !found.Datagrams && countChosen(plan, suites.LabelDatagram) > 0 {
		r.doubts = append(r.doubts, found.NoDatagrams())
	}
	r.doubts = slices.Compact(r.doubts)
	return r
}

// countChosen counts the checks with one of the labels that a plan runs.
func countChosen(plan reports.Plan, labels ...string) (count int) {
	for _, c := range plan.Checks {
		if c.Applies && c.NotRun == "" && hasAny(c.Labels, labels) {
			count++
		}
	}
	return count
}

func hasAny(labels, wanted []string) bool {
	return slices.ContainsFunc(labels, func(label string) bool { return slices.Contains(wanted, label) })
}

// recordedReach returns as much of the reach of a recorded run as its evaluation needs.
func recordedReach(log *reports.Log) reach {
	isLeftOut := func(s reports.Statement) bool { return s.Topic == topicOneWay }
	return reach{isOneWay: slices.ContainsFunc(log.Header.Statements, isLeftOut)}
}

// unmetLabels returns the labels of the checks that cannot be decided.
func (r reach) unmetLabels() []string {
	var labels []string
	if r.isOneWay || r.found != nil && !r.found.Connections {
		labels = append(labels, suites.LabelConnection)
	}
	if r.isOneWay || r.found != nil && !r.found.Datagrams {
		labels = append(labels, suites.LabelDatagram)
	}
	return labels
}

// inform returns the context for the scenarios.
func (r reach) inform(ctx context.Context) context.Context {
	if r.found == nil {
		return ctx
	}
	return client.WithReach(ctx, *r.found)
}

// adapt excludes the checks that are left out. Scenarios of inconclusive ones are not repeated, which would change nothing.
func (r reach) adapt(all []Suite) {
	unmet := r.unmetLabels()
	reasons := map[string]exclusion{} // by check
	isInVain := map[string]bool{}     // by scenario
	for _, suite := range all {
		for _, c := range suite.Checks {
			if hasAny(c.Labels, unmet) {
				reasons[c.ID] = exclusion{reason: oneWayReason}
				isInVain[c.Scenarios[0]] = true
			}
		}
	}
	if r.isOneWay {
		exclude(all, reasons)
		return
	}
	for i := range all {
		scenarios := slices.Clone(all[i].Scenarios) // other runs share them
		for j := range scenarios {
			scenarios[j].Repeatable = scenarios[j].Repeatable && !isInVain[scenarios[j].ID]
		}
		all[i].Scenarios = scenarios
	}
}

// statements say on the first screen what was not tested, and why.
func (r reach) statements() []reports.Statement {
	if r.affected == 0 {
		return nil
	}
	count := fmt.Sprintf("%d checks", r.affected)
	if r.affected == 1 {
		count = "1 check"
	}
	s := reports.Statement{Topic: topicOneWay, Kind: reports.StatementWarning}
	switch {
	case r.found == nil:
		s.Text = fmt.Sprintf("Health checks and pushes over UDP were not tested: --one-way leaves out %s.", count)
	case r.isOneWay:
		s.Text = fmt.Sprintf("The server cannot reach this machine: %s. So --one-way is implied, which leaves out %s of health checks "+
			"and pushes over UDP.", r.found.Evidence, count)
	default:
		s.Topic = topicUnreachable
		s.Text = fmt.Sprintf("The server may be unable to reach this machine, which makes %s inconclusive. Behind a tunnel, a firewall or "+
			"address translation, add --one-way to leave out those of health checks and pushes over UDP.", count)
		s.Details = r.doubts
	}
	return []reports.Statement{s}
}
