// Package trial tries the data of a deployment on the reference server of each stop of an upgrade. The servers run in memory and in
// virtual time, so nothing leaves the process.
package trial

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Plan is plan.NewPlan with what each stop does to the data of the deployment, if that was read. The only error is that of ctx.
func Plan(ctx context.Context, d plan.Deployment, from, to plan.Release) (plan.Plan, error) {
	p := plan.NewPlan(d, from, to)
	if d.Data == nil {
		return p, nil
	}
	data := sampleOf(*d.Data, from.String())
	// What the old release does to an item too is no effect of the upgrade: an import can store what a publication cannot.
	known := map[effect]bool{}
	old, _ := try(ctx, data, from, d) // without it, more is reported
	for _, o := range old {
		known[o.effect()] = true
	}
	for i, step := range p.Steps {
		observed, err := try(ctx, data, step.To, d)
		if ctx.Err() != nil {
			return p, ctx.Err()
		}
		if err != nil {
			p.NotExamined = slices.Insert(p.NotExamined, 0, fmt.Sprintf("what %s does to your data: %v", step.To, err))
		}
		var fresh []observation
		for _, o := range observed {
			if !known[o.effect()] {
				known[o.effect()] = true
				fresh = append(fresh, o)
			}
		}
		for _, f := range findingsOf(fresh, step.To) {
			f.Step = i + 1
			p.AddFinding(f)
		}
	}
	return p, nil
}

// outcome is what a release does to an item.
type outcome int

const (
	refused outcome = iota
	unreadable
	readDifferently
	storedDifferently
)

// effect is reported once, at the first stop that has it.
type effect struct {
	item    snapshot.Key
	outcome outcome
	// areas are those in which a permission grants more or less. A later stop can add one.
	areas string
}

type observation struct {
	item    snapshot.Key
	outcome outcome
	// reason is the answer of the server, or how the item differs.
	reason string
	// areas is as in effect.
	areas string
	// failsParamCheck is true if the server has refused a name or metadata.
	failsParamCheck bool
}

func (o observation) effect() effect { return effect{item: o.item, outcome: o.outcome, areas: o.areas} }

// advice is the part of a finding that follows from an observation.
type advice struct {
	id    string
	level finding.Level
	// does completes "Nacos 2.5.1 … some of your items".
	does, next string
}

func adviceFor(o observation) advice {
	const refusal = "refuses to register or publish"
	switch {
	case o.failsParamCheck:
		return advice{"data-refused", finding.Problem, "checks names and metadata, and refuses requests for",
			"Rename or shorten them in their applications first, or set nacos.core.param.check.enabled=false on every node. " +
				"Since 2.4.1, the variable NACOS_NAMING_SERVICE_METADATA_LENGTH raises the limit for metadata."}
	case o.outcome == refused:
		return advice{"data-refused", finding.Problem, refusal, "Change them first, as the reason says."}
	case o.outcome == unreadable:
		return advice{"data-refused", finding.Problem, "no longer shows", "Give them other names first."}
	case o.item.Kind == snapshot.Permission || o.item.Kind == snapshot.User:
		return advice{"data-read-differently", finding.Problem, "gives other rights for",
			"Delete the permissions that granted nothing, and name each namespace in the others. :*:* is the default namespace on all releases."}
	case o.outcome == readDifferently:
		return advice{"data-read-differently", finding.Problem, "shows other values for", "Make sure that their applications accept that."}
	}
	return advice{"data-read-differently", finding.Note, "stores other values at the next write of",
		"Make sure that their applications accept that."}
}

// findingsOf makes one finding of the observations with the same advice.
func findingsOf(observed []observation, release plan.Release) (findings []plan.Finding) {
	groups := map[advice][]observation{}
	for _, o := range observed {
		groups[adviceFor(o)] = append(groups[adviceFor(o)], o)
	}
	for _, a := range slices.SortedFunc(maps.Keys(groups), func(a, b advice) int { return cmp.Compare(a.does, b.does) }) {
		var items []string
		for _, o := range groups[a] {
			items = append(items, o.item.String()+": "+o.reason)
		}
		findings = append(findings, plan.Finding{
			Finding: finding.Finding{
				ID: a.id, Level: a.level, Title: fmt.Sprintf("Nacos %s %s some of your items (%d).", release, a.does, len(items)),
				Evidence: plan.ListItems(items), Next: a.next,
			},
			Consequence: plan.BreaksClients, Items: &items, Source: "your data on the reference server for " + release.String(),
		})
	}
	return findings
}
