package sweep

import (
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// obstacleInDeployment returns why a case does not fit the settings or the size of the server, "" if it does.
func (s *Sweep) obstacleInDeployment(c *testCase) string {
	reason := s.changingSetting(c)
	if reason == "" && s.IsCluster {
		return s.obstacleInCluster(c)
	}
	return reason
}

// affectedBy has the cases whose answers a setting changes. It has nil for a setting that changes only times, or properties that must
// merely be present.
var affectedBy = map[string]func(*testCase) bool{
	"checkTimes":             nil,
	"clientBeatInterval":     nil,
	"defaultCacheMillis":     nil,
	"defaultPushCacheMillis": nil,
	"healthCheckEnabled":     nil,
	"httpHealthParams":       nil,
	"lightBeatEnabled":       nil,
	"mysqlHealthParams":      nil,
	"tcpHealthParams":        nil,

	"defaultInstanceEphemeral": (*testCase).hasInstances,
	"pushEnabled":              (*testCase).hasInstances, // since Nacos 2, only a push renews the list that reads get

	"nacos.core.param.check.enabled": func(c *testCase) bool { return !c.hasValidInput() },
}

// changingSetting returns the setting of the server that changes the answers of a case, "" if there is none.
func (s *Sweep) changingSetting(c *testCase) string {
	const format = "the server has the setting %s=%s"

	mode := s.Settings.FunctionMode
	isOfOtherFunction := func(r *description.Route) bool { return r.Area.Name != mode }
	if mode != "" && (c.class == byCaller || c.sends(isOfOtherFunction)) {
		return fmt.Sprintf(format, fixtures.FunctionMode, mode)
	}

	for _, name := range slices.Sorted(maps.Keys(s.Settings.Changed)) {
		if affects := affectedBy[name]; affects != nil && affects(c) {
			return fmt.Sprintf(format, name, s.Settings.Changed[name])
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
func (s *Sweep) obstacleInCluster(c *testCase) string {
	switch {
	case c.sends(func(r *description.Route) bool { return r.API != description.GRPC && r.WritesInstance() }):
		return otherOwner
	case c.class == racing || c.isHarmful || !c.isKnown || !c.hasValidInput() || !c.isHarmless():
		return onlySingle
	case !s.IsStarted && c.isVariation && c.route.IsWrite():
		return onlySingle
	}
	return ""
}

func (c *testCase) sends(matches func(*description.Route) bool) bool {
	return slices.ContainsFunc(c.requests(), func(s step) bool { return matches(s.route) })
}

func (c *testCase) hasInstances() bool { return c.sends((*description.Route).WritesInstance) }

// hasValidInput reports whether clients and operators send such a request.
func (c *testCase) hasValidInput() bool {
	return c.class != unusual && c.class != invalid && c.class != malformed && !c.isInvalidSituation
}
