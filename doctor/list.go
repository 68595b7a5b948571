package doctor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/members"
)

// join returns one report for the servers of a list. A finding that not all have names its server.
func join(ctx context.Context, all []*examination) *Report {
	list := &examination{report: &Report{Findings: []Finding{}}}
	r := list.report
	var names, ports []string
	var reached []*fixtures.Target
	for _, x := range all {
		names, ports = append(names, x.report.Target), append(ports, x.report.GRPC)
		r.Version, r.Line = cmp.Or(r.Version, x.report.Version), cmp.Or(r.Line, x.report.Line)
		if x.report.Version != "" {
			reached = append(reached, x.target)
		}
		for _, what := range x.report.Examined {
			r.Examined = appendNew(r.Examined, what)
		}
		for _, f := range x.report.Findings {
			if slices.ContainsFunc(all, func(other *examination) bool { return !slices.Contains(other.report.Findings, f) }) {
				f.Title = x.target.HTTP + ": " + f.Title
			}
			r.Findings = appendNew(r.Findings, f)
		}
	}
	r.Target, r.GRPC = strings.Join(names, ","), strings.Join(ports, ",")
	list.compare(ctx, reached)
	return r
}

// compare finds out whether the servers are different nodes of one cluster.
func (x *examination) compare(ctx context.Context, nodes []*fixtures.Target) {
	x.examined("list of servers")
	if err := fixtures.CheckDistinct(ctx, nodes); err != nil {
		found, next := splitAdvice(err.Error())
		x.add(Note, "server-list", "Several addresses of the list can reach the same node.", found, next)
		return
	}
	for _, node := range nodes {
		if len(nodes) > 1 && len(members.List(ctx, node.HTTPOptions())) == 1 {
			x.add(Problem, "server-list", "The servers of the list are not one cluster, so clients see different data.",
				node.HTTP+" lists only itself as a member.", "Remove it from the list, or start it as a member of the cluster.")
			return
		}
	}
}

func appendNew[T comparable](list []T, value T) []T {
	if slices.Contains(list, value) {
		return list
	}
	return append(list, value)
}
