package testcase

import (
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
)

// Deployment has the facts about a server that decide which cases it may get.
type Deployment struct {
	Line       *Line
	HasConsole bool
	IsCluster  bool
	Settings   fixtures.Settings
	// IsStarted is true if the server ends with the run. MayLeaveData is true then, and if the user allows destructive checks.
	IsStarted, MayLeaveData bool
	// HasOwnStorage is true for a single server whose data ends with the run.
	HasOwnStorage bool
	// HasWays is false for a comparison with a baseline up to release 0.8.0, which had one way for each set-up.
	HasWays bool
	// Forbidden has the kinds of writes that would harm the server, each with the reason.
	Forbidden map[string]string
	// Feature reports whether the server has a feature. Only scenarios call it.
	Feature func(name string) fixtures.Support
}

// obstacleInDeployment returns why a case does not fit the settings or the size of the server, "" if it does.
func (d *Deployment) obstacleInDeployment(c *Case) string {
	reason := d.ChangingSetting(c)
	if reason == "" && d.IsCluster {
		return d.obstacleInCluster(c)
	}
	return reason
}

// affectedBy has the cases whose answers a setting changes. It has nil for a setting that changes only times, or properties that must
// merely be present.
var affectedBy = map[string]func(*Case) bool{
	"checkTimes":             nil,
	"clientBeatInterval":     nil,
	"defaultCacheMillis":     nil,
	"defaultPushCacheMillis": nil,
	"healthCheckEnabled":     nil,
	"httpHealthParams":       nil,
	"lightBeatEnabled":       nil,
	"mysqlHealthParams":      nil,
	"tcpHealthParams":        nil,

	"defaultInstanceEphemeral": (*Case).hasInstances,
	"pushEnabled":              (*Case).hasInstances, // since Nacos 2, only a push renews the list that reads get

	"nacos.core.param.check.enabled": func(c *Case) bool { return !c.hasValidInput() },
}

// ChangingSetting returns the setting of the server that changes the answers of a case, "" if there is none.
func (d *Deployment) ChangingSetting(c *Case) string {
	const format = "the server has the setting %s=%s"

	mode := d.Settings.FunctionMode
	isOfOtherFunction := func(r *operations.Route) bool { return r.Area.Name != mode }
	if mode != "" && (c.Class == ByCaller || c.Sends(isOfOtherFunction)) {
		return fmt.Sprintf(format, fixtures.FunctionMode, mode)
	}

	for _, name := range slices.Sorted(maps.Keys(d.Settings.Changed)) {
		if affects := affectedBy[name]; affects != nil && affects(c) {
			return fmt.Sprintf(format, name, d.Settings.Changed[name])
		}
	}
	return ""
}

// Reasons why a cluster does not get a case.
const (
	otherOwner = "in a cluster, other nodes are responsible for most instances of HTTP, which changes the answers"
	onlySingle = "they are only known to be harmless on a single server"
)

// obstacleInCluster returns why a cluster must not get a case, "" if it may.
func (d *Deployment) obstacleInCluster(c *Case) string {
	switch {
	case c.Sends(func(r *operations.Route) bool { return r.API != operations.GRPC && r.WritesInstance() }):
		return otherOwner
	case c.Class == Racing || c.Risk == SpoilsServer || c.Origin != Known || !c.hasValidInput() || !c.isHarmless():
		return onlySingle
	case !d.IsStarted && c.Input == Variation && c.Route.IsWrite():
		return onlySingle
	}
	return ""
}

// Sends reports whether any request of the case has a matching route.
func (c *Case) Sends(matches func(*operations.Route) bool) bool {
	return slices.ContainsFunc(c.Requests(), func(s Step) bool { return matches(s.Route) })
}

func (c *Case) hasInstances() bool { return c.Sends((*operations.Route).WritesInstance) }

// hasValidInput reports whether clients and operators send such a request.
func (c *Case) hasValidInput() bool {
	return c.Class != Unusual && c.Class != Invalid && c.Class != Malformed && c.Input != InvalidSituation
}
