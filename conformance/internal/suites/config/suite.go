// Package config is the suite of its area: publishing and reading configurations, and listening to their changes.
package config

import (
	"slices"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

var (
	expect = suites.Expect
	check  = suites.NewCheck
)

// The versions of the API by what they have.
var (
	all        = api.Versions()
	listening  = []*api.Version{api.V1, api.GRPC}
	management = []*api.Version{api.V1, api.V3}
)

// Suite returns the suite.
func Suite() engine.Suite[*fixtures.Target] {
	scenarios := slices.Concat(
		suites.Over(all, lifecycle), suites.Over(all, identity), suites.Over(all, contents), suites.Over(all, invalid), acrossAPIs(),
		suites.Over(all, compareAndSet), suites.Over(all, beta), suites.Over(listening, tags), suites.Over(listening, largeContent),
		listeners(), suites.Over(suites.HTTP, history), suites.Over(management, search), suites.Over(management, transfer),
		suites.Over(management, limits), suites.Over(management, letterCase), suites.Over(all, oversized), suites.Over(all, speed),
		[]scenario{storedData(), hold(), unlisten(), unacknowledged(), noChecksum(), reconnection(), fuzzyWatch(), application(), nullProperties()},
		suites.Over([]*api.Version{api.V3}, creationTime),
	)
	return suites.WritingConfigs(suites.NewSuite("config", scenarios), "config.")
}

// Contents of configurations. They are not JSON, so that no server has a reason to change them.
const (
	// The MD5 of first begins with zeros, which get lost if a server prints it as a number.
	first, second, third = "version=1.129", "version=2", "version=3"
	// none stands for a configuration that does not exist.
	none = ""
)

// name is that of the client in most scenarios, and the prefix of its steps.
const name = "client"

func step(suffix string) string { return name + "." + suffix }

func acknowledged(write string) types.GomegaMatcher { return match.Acknowledge(step(write)) }

func rejected(write string) types.GomegaMatcher { return match.NotAcknowledge(step(write)) }

func serves(read, content string) *match.ResponseMatcher {
	return match.ServeConfig(step(read), content)
}

// published matches if the content of a call of Put has arrived. Checks of what must not happen begin with it, so that they fail on
// a server that does nothing.
func published(write, content string) *match.ResponseMatcher { return serves(write+"-read", content) }

// configOf returns the configuration that the scenario has named "config".
func configOf(h engine.History) api.Config {
	return api.Config{Namespace: client.ConfigNamespace, Group: client.ConfigGroup, DataID: match.Fact(h, "config")}
}
