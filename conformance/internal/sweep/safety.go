package sweep

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reasons why a case is not sent.
const (
	noConsole      = "the port of the console is not known: name it with --console"
	onlyDisposable = "they could leave data on the server, or much history; --destructive sends them"
	notRecorded    = "the sweep has no recorded answers for them; a run with --out keeps their answers for --baseline"
)

// obstacleTo returns why a case must not be sent to the server, "" if it may.
func (s *Sweep) obstacleTo(c *testCase) string {
	if c.route.API == description.Console && !s.HasConsole {
		return noConsole
	}
	if reason := s.obstacleInDeployment(c); reason != "" {
		return reason
	}
	if !s.MayLeaveData && (!c.isKnown || !c.isHarmless()) {
		return onlyDisposable
	}

	for _, step := range c.requests() {
		if reason := s.harmOf(step); reason != "" {
			return reason
		}
	}
	return ""
}

// harmOf asks the table of harmful writes.
func (s *Sweep) harmOf(step step) string {
	if len(s.Forbidden) == 0 || !step.route.IsWrite() {
		return ""
	}

	r := step.route
	if reason := s.Forbidden[string(harm.ManyServices)]; reason != "" && r.Area.Name == description.NamingArea {
		return reason
	}

	if overHTTP := s.steps[r.Name]; r.API == description.GRPC && overHTTP != nil {
		r = overHTTP
	}
	return s.Forbidden[string(harm.WriteOf(api.Request{HTTPRequest: r.Request(step.with).HTTP()}))]
}

// isHarmless reports whether a case may be sent to a server that outlasts the run.
func (c *testCase) isHarmless() bool {
	r := c.route
	if c.lasts || c.isHarmful || c.sends(func(r *description.Route) bool { return r.Lasts }) {
		return false
	}
	if !r.IsWrite() {
		return true
	}

	// With a malformed value, nobody knows which item another implementation would write or delete.
	hasOddName := c.subject != nil && c.class != valid
	if c.class == malformed || hasOddName {
		return false
	}

	// Deregistering a persistent instance that does not exist can stop Raft.
	if r.Given == "persistent" && c.state == "" && r.Undo == nil {
		return false
	}

	// The metadata that an operator sets just after a deregistration never expires.
	if c.class == racing && r.Item == api.InstanceItem && !c.rival.route.IsForClients() {
		return false
	}

	// Each write of a configuration leaves a row of history, and each namespace a row for its quota.
	if r.Area.Name == description.ConfigArea && (c.isVariation || c.delay > 0) {
		isCheap := c.state == "" || len(r.Parameters) <= 2
		return isCheap && c.subject == nil && len(c.with) == 1 && (c.class == valid || c.class == invalid)
	}
	return true
}

// features returns the features that the requests of a case need.
func (c *testCase) features() (all []string) {
	for _, s := range c.requests() {
		all = append(all, s.route.Feature())
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (s *Sweep) lacksFeatureOf(c *testCase) bool {
	return slices.ContainsFunc(c.features(), func(name string) bool { return s.Feature(name) != fixtures.Answered })
}
