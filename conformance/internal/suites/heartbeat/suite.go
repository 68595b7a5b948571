// Package heartbeat is the suite of its area: how beats keep ephemeral instances healthy, and what happens without them.
package heartbeat

import (
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

type scenario = suites.Scenario

var (
	check  = suites.NewCheck
	expect = suites.Expect
)

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("heartbeat", []scenario{
		neverRenewed(), renewedOnce(), disabled(), lastBeatsOffTheGrid(),
		silentClient(), exemptClient(), renewedClient(),
		renewedEvery5s(), renewedEvery14s(), registeredAgainAndAgain(), updatedOnly(),
		recovery(), registeredWhileUnhealthy(), afterRemoval(),
		registeredUnhealthy(), registeredUnhealthyLater(), deregistered(),
		customTimeouts(), bothTimeoutsAtOnce(), invalidTimeouts(), timeoutsUpdated(), customInterval(), timeoutOrder(), timeoutOrderOverGRPC(),
		exempt(), exemptService(), ignoredTimeout(), twoPorts(), oneServiceSilent(), dataOfSilent(),
		lightBeats(), v3Beat(), fullBeatsOfUnknown(), fullBeatOfKnown(), incompleteBeats(), oneAddressTwoServices(), sameNames(),
		malformedBeats(), persistentService(), persistentInstance(),
		checkSwitch(), beatSwitches(),
		silencePushed(), recoveryPushed(), renewalsNotPushed(), neverBeating(),
	})
}
