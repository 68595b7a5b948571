package testcase

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reasons why a case is not sent.
const (
	noConsole      = "the port of the console is not known: name it with --console"
	onlyDisposable = "they could leave data on the server, or much history; --destructive sends them"
)

// ObstacleTo returns why a case must not be sent to the server, "" if it may.
func (d *Deployment) ObstacleTo(c *Case) string {
	if (c.Route.Area.IsUnrecorded || c.Input == Generated || c.Property.Writes()) && !d.HasOwnStorage {
		return NoOwnStorage
	}
	if !d.HasConsole && c.Sends(func(r *operations.Route) bool { return r.API == operations.Console }) {
		return noConsole
	}
	if reason := d.obstacleInDeployment(c); reason != "" {
		return reason
	}
	if !d.MayLeaveData && (c.Origin != Known || !c.isHarmless()) {
		return onlyDisposable
	}

	return d.harmOfCase(c)
}

// ObstacleToKeeping is ObstacleTo for a case of Line.Writes or Line.Reads, whose data stays on a cluster for a while. No recording
// judges such a case, so the settings and the size of the cluster are no obstacles.
func (d *Deployment) ObstacleToKeeping(c *Case) string {
	switch {
	case !d.HasConsole && c.Sends(func(r *operations.Route) bool { return r.API == operations.Console }):
		return "the port of the console is not known"
	case d.LacksFeatureOf(c):
		return "the server lacks the API"
	case !d.MayLeaveData && !c.isHarmless():
		return "it could change the server, or leave data there"
	}
	return d.harmOfCase(c)
}

func (d *Deployment) harmOfCase(c *Case) string {
	for _, step := range c.Requests() {
		if reason := d.HarmOf(step); reason != "" {
			return reason
		}
	}
	return ""
}

// HarmOf asks the table of harmful writes.
func (d *Deployment) HarmOf(step Step) string {
	if len(d.Forbidden) == 0 || !step.Route.IsWrite() {
		return ""
	}

	r := step.Route
	if reason := d.Forbidden[string(harm.ManyServices)]; reason != "" && r.Area.Name == operations.NamingArea {
		return reason
	}
	if reason := d.Forbidden[string(harm.ManyConfigs)]; reason != "" && r.Area.Name == operations.ConfigArea {
		return reason
	}

	if overHTTP := d.Line.Steps[r.Name]; r.API == operations.GRPC && overHTTP != nil {
		r = overHTTP
	}

	request := r.Request(someNames().And(step.With))
	return d.Forbidden[string(harm.WriteOf(api.Request{HTTPRequest: request.HTTP()}))]
}

// someNames stand for the names of a case. Without them, a parameter such as betaIps={address} would be empty, and a harmful write
// would look like an ordinary write.
var someNames = sync.OnceValue(func() operations.Variables { return NewNames("space", "secret") })

// isHarmless reports whether a case may be sent to a server that outlasts the run.
func (c *Case) isHarmless() bool {
	r := c.Route
	if c.Risk != NoRisk || c.Sends(func(r *operations.Route) bool { return r.Lasts }) {
		return false
	}
	if !r.IsWrite() {
		return true
	}

	// With a malformed value, nobody knows which item another implementation would write or delete.
	hasOddName := c.ForAllSteps != nil && c.Class != Valid
	if c.Class == Malformed || hasOddName {
		return false
	}

	// Deregistering a persistent instance that does not exist can stop Raft.
	if r.Given == "persistent" && c.State == "" && r.Undo == nil {
		return false
	}

	// The metadata that an operator sets just after a deregistration never expires.
	if c.Class == Racing && r.Item == api.InstanceItem && !c.Rival.Route.IsForClients() {
		return false
	}

	// Each write of a configuration leaves a row of history, and each namespace a row for its quota.
	if r.Area.Name == operations.ConfigArea && (c.Input == Variation || c.Delay > 0) {
		isCheap := c.State == "" || len(r.Parameters) <= 2
		return isCheap && c.ForAllSteps == nil && len(c.ForRequestAndReads) == 1 && (c.Class == Valid || c.Class == Invalid)
	}
	return true
}

// Features returns the features that the requests of a case need.
func (c *Case) Features() (all []string) {
	for _, s := range c.Requests() {
		if feature := s.Route.Feature(); feature != "" {
			all = append(all, feature)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// LacksFeatureOf reports whether a case needs a feature that the server lacks.
func (d *Deployment) LacksFeatureOf(c *Case) bool {
	return slices.ContainsFunc(d.FeaturesOf(c), func(name string) bool { return d.Feature(name) != fixtures.Answered })
}

// CanGet reports whether the server may get a case, and has the features for it.
func (d *Deployment) CanGet(c *Case) bool { return d.ObstacleTo(c) == "" && !d.LacksFeatureOf(c) }
