package doctor

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// join returns one report for the servers of a list. A finding that not all have names its server.
func join(ctx context.Context, all []*examination) *Report {
	if len(all) == 1 {
		return all[0].Report
	}
	r := &Report{}
	for _, x := range all {
		own := *x.Report
		own.Findings = slices.Clone(own.Findings)
		for i, f := range own.Findings {
			if slices.ContainsFunc(all, func(other *examination) bool { return !slices.Contains(other.Findings, f) }) {
				own.Findings[i].Title = x.target.HTTP + ": " + f.Title
			}
		}
		r.merge(&own)
	}
	if reached := lists.Filter(all, func(x *examination) bool { return x.Version != "" }); len(reached) > 1 {
		r.examined("list of servers")
		r.compareMembers(ctx, reached)
		r.compareConfigs(reached)
	}
	return r
}

// compareMembers finds out whether the servers are different nodes of one cluster.
func (r *Report) compareMembers(ctx context.Context, all []*examination) {
	var nodes []*fixtures.Target
	for _, x := range all {
		nodes = append(nodes, x.target)
	}
	if err := fixtures.CheckDistinct(ctx, nodes); err != nil {
		found, next := splitAdvice(err)
		r.add(Note, "server-list", "Several addresses of the list can reach the same node.", found, next)
		return
	}
	known := lists.Filter(all, func(x *examination) bool { return len(x.members) > 0 })
	for _, x := range known {
		first := addressesOf(known[0].members)
		own := addressesOf(x.members)
		if !slices.ContainsFunc(own, func(address string) bool { return slices.Contains(first, address) }) {
			r.add(Problem, "server-list", "The servers of the list are not one cluster, so clients see different data.",
				fmt.Sprintf("%s has the members %s, and %s has %s.", known[0].target.HTTP, lists.Enumerate(first), x.target.HTTP, lists.Enumerate(own)),
				"Start them with the same cluster.conf and not with -m standalone, or remove the other servers from the list.")
			return
		}
	}
}

// compareConfigs finds configurations whose content depends on the node.
func (r *Report) compareConfigs(all []*examination) {
	for _, x := range all[1:] {
		for _, own := range x.served {
			differs := func(first api.KnownConfig) bool { return first.Config == own.Config && first.MD5 != own.MD5 }
			if slices.ContainsFunc(all[0].served, differs) {
				r.add(Problem, "config-differs", "The servers have different contents of a configuration.",
					fmt.Sprintf("%s and %s differ in %s.", all[0].target.HTTP, x.target.HTTP, model.ConfigName(own.Config)),
					"Unless it was published just now: give all nodes the same database and nacos.core.auth.server.identity, "+
						"let them reach each other, and publish it again.")
			}
		}
	}
}
