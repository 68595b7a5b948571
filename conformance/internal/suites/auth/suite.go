// Package auth is the suite of its area: logins, accounts, and who may do what. It works on accounts and data that it has created,
// and never sends a wrong password for the user of the run.
package auth

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Area is the name of the area.
const Area = "auth"

type scenario = suites.Scenario

var (
	expect = suites.Expect
	check  = suites.NewCheck
)

// Suite returns the suite.
func Suite() engine.Suite[*fixtures.Target] {
	withLogin := []*api.Version{api.V1, api.V3}
	scenarios := slices.Concat(
		suites.Over(api.Versions(), credentials), suites.Over(api.Versions(), permissions), suites.Over(withLogin, login),
		suites.Over(withLogin, simultaneousLogins), suites.Over(withLogin, cloning), suites.Over(withLogin, tokenLife),
		suites.Over([]*api.Version{api.V1, api.GRPC}, clientLogins),
		[]scenario{tokenExpiry(), accounts(), blankPassword(), administratorRole()},
	)
	suite := suites.WritingConfigs(suites.NewSuite(Area, scenarios), "auth.credentials.", "auth.permissions.", "auth.clone.")
	for i := range suite.Scenarios {
		suite.Scenarios[i].Waiting = 5 * time.Minute // all share the queue for logins
	}
	return suite
}

// HasScenario reports whether a scenario belongs to the suite.
func HasScenario(id string) bool { return strings.HasPrefix(id, Area+".") }

// TokenLife returns the lifetime of tokens for a server that is started for a scenario, 0 for the default.
func TokenLife(scenario string) time.Duration {
	if scenario == tokenExpiryID {
		return shortTokenLife
	}
	return 0
}

// The namespace and group of all data. They are the same in all runs, for the reason given at client.ConfigNamespace.
const (
	namespace = "tck-auth-data"
	group     = "tck-auth"
)

func refused(step string) *match.ResponseMatcher {
	return match.HaveLastResponse(step).Satisfying("a refusal with 403 or 401", func(a match.Answer) bool { return a.IsRefused() }).Guarding()
}

func served(step string) *match.ResponseMatcher {
	return match.HaveLastResponse(step).Satisfying("success", func(a match.Answer) bool { return isServed(a.API, a.Answer) })
}

func isServed(v *api.Version, a api.Answer) bool {
	return a.Acknowledged() || a.Status == http.StatusOK && a.Body != "" && v.Result(a).Code == 0
}
