package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/routes"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// noDescription is the reason for a route that only the jars name. Nobody knows what a request would do there, so it could harm the server.
const noDescription = "they have no description, so they get no request"

// coverage counts the tested routes, and names the others by area and reason. results has the selected checks.
func coverage(run *reports.Run, results map[string]reports.CheckResult) reports.Statement {
	all := run.Routes
	origin := "of this build"
	if len(all) == 0 {
		all = knownRoutes(run.Line)
		origin = "that nacos-tck knows for line " + run.Line
	}

	var names []string
	for _, r := range all {
		names = append(names, routes.AsDescribed(r.Name))
	}
	omissions := operations.Omissions(names)

	type group struct{ area, reason string }
	untested := map[group][]string{}
	tested := 0
	kept := 0
	for i, r := range all {
		switch result := bestResult(r, results); {
		case hasVerdict(result):
			tested++
		case result.Code == reports.AnswersKept:
			kept++
		default:
			key := group{areaOf(r.Name), cmp.Or(result.Reason, omissions[names[i]], noDescription)}
			untested[key] = append(untested[key], r.Name)
		}
	}

	share := fmt.Sprintf("Generated requests (--select sweep) have tested %d of the %d endpoints %s.", tested, len(all), origin)
	if kept > 0 {
		share += fmt.Sprintf(" The answers of %d more were only kept for a baseline.", kept)
	}
	statement := reports.Statement{Topic: reports.TopicSweep, Kind: reports.StatementNote, Text: share, ShortText: share}
	if len(untested) > 0 {
		statement.Text += " Left out:"
	}

	byArea := func(a, b group) int { return cmp.Or(cmp.Compare(a.area, b.area), cmp.Compare(a.reason, b.reason)) }
	counts := map[string]int{} // by reason, for a shorter list
	for _, key := range slices.SortedFunc(maps.Keys(untested), byArea) {
		members := untested[key]
		counts[key.reason] += len(members)
		statement.Details = append(statement.Details, fmt.Sprintf("%s, %d of them: %s (%s)", key.area, len(members), key.reason, strings.Join(members, ", ")))
	}

	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		statement.ShortDetails = append(statement.ShortDetails, fmt.Sprintf("%d of them: %s", counts[reason], reason))
	}
	return statement
}

// knownRoutes returns the routes of the reference server.
func knownRoutes(line string) (all []reports.Route) {
	described := operations.Load().Routes
	for _, a := range operations.LoadUnrecorded() {
		described = slices.Concat(described, a.Routes())
	}

	checks := map[string][]string{}
	for _, r := range described {
		checks[r.String()] = append(checks[r.String()], testcase.ExamplesOf(r)[0].Check())
	}

	for _, name := range operations.ServedBy(line) {
		all = append(all, reports.Route{Name: name, Checks: checks[name]})
	}
	return all
}

func hasVerdict(c reports.CheckResult) bool {
	return c.Verdict == reports.Pass || c.Verdict == reports.Fail
}

// bestResult returns the check that has got furthest with a route, and the zero value for a route without checks.
func bestResult(r reports.Route, results map[string]reports.CheckResult) (best reports.CheckResult) {
	for _, id := range r.Checks {
		result := results[id]
		result.Reason = cmp.Or(result.Reason, "not selected")

		switch {
		case hasVerdict(result):
			return result
		case best.Reason == "", best.Obstacle == reports.ObstacleRelease, result.Code == reports.AnswersKept:
			best = result
		}
	}
	return best
}

// routeAreas gives a route the area of the first pattern that its name has.
var routeAreas = []struct {
	name    string
	pattern *regexp.Regexp
}{
	{"ai", regexp.MustCompile(`/(ai|copilot)\b| /(registry|v0)/|^\w*(Mcp|Agent|Prompt|Skill)`)},
	{"auth", regexp.MustCompile(`/auth\b`)},
	{"config", regexp.MustCompile(`/cs/|^Config`)},
	{"naming", regexp.MustCompile(`/(ns|cmdb)/| /prometheus|^\w*(Instance|Service|Naming|Distro)`)},
	{"namespace", regexp.MustCompile(`/namespace`)},
	{"ops", regexp.MustCompile(`/(core|console|actuator)\b|^(Server|Member|Health|Plugin|Lock)`)},
}

func areaOf(route string) string {
	for _, area := range routeAreas {
		if area.pattern.MatchString(route) {
			return area.name
		}
	}
	return "other"
}
