package conformance

import (
	"context"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/auth"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Reasons why a check does not apply to a run without an account.
var (
	noLogin         = exclusion{reports.ObstacleNoLogin, "the check needs a login: name an administrator with --user"}
	noAdministrator = exclusion{reports.ObstacleNoAdministrator, "the server protects its API for administrators: name one with --user"}
)

// hasAuthentication reports whether the source has a server with a login, or can start one.
func hasAuthentication(source fixtures.Source) bool {
	_, starts := source.(fixtures.AuthenticationSource)
	return starts || source.Target().User != ""
}

// excludeAuthentication excludes the checks that need a login.
func excludeAuthentication(all []Suite) {
	for _, suite := range all {
		for i := range suite.Checks {
			needsLogin := suite.Area == auth.Area || slices.ContainsFunc(suite.Checks[i].Scenarios, auth.HasScenario)
			if rule := &suite.Checks[i].Rule; needsLogin && rule.Applies {
				rule.Applies = false
				rule.NotApplicableReason = noLogin.reason
				rule.Obstacle = noLogin.obstacle
			}
		}
	}
}

// lacksAdministrator reports whether a run leaves out the checks for administrators. A server that is no official release must show
// that it has their API, so that a refusal cannot stand in for it.
func lacksAdministrator(target *fixtures.Target) bool {
	return target.IsRelease && target.Settings.NeedsLogin
}

// lackedAdministrator is lacksAdministrator for a recorded run.
func lackedAdministrator(log *reports.Log) bool {
	return slices.ContainsFunc(log.Header.Statements, func(s reports.Statement) bool { return s.Topic == loginTopic })
}

const loginTopic = "login"

func loginStatements(target *fixtures.Target) []reports.Statement {
	if !lacksAdministrator(target) {
		return nil
	}
	return []reports.Statement{{
		Topic: loginTopic, Kind: reports.StatementWarning,
		Text: "The API for administrators needs a login, so the requirements that need it were not tested. Name an administrator with --user.",
	}}
}

// excludeAdministration excludes the checks that need an API for administrators which the source does not serve.
func excludeAdministration(all []Suite, source fixtures.Source) {
	isClosed := func(feature string) bool {
		return api.IsAdmin(feature) && source.Feature(feature) == fixtures.Unanswered
	}
	closed := map[string]bool{} // by scenario
	for _, suite := range all {
		for _, s := range suite.Scenarios {
			closed[s.ID] = slices.ContainsFunc(s.Features, isClosed)
		}
	}
	reasons := map[string]exclusion{} // by check
	for _, suite := range all {
		for _, c := range suite.Checks {
			if slices.ContainsFunc(c.Features, isClosed) || slices.ContainsFunc(c.Scenarios, func(id string) bool { return closed[id] }) {
				reasons[c.ID] = noAdministrator
			}
		}
	}
	exclude(all, reasons)
}

// hadAuthentication is hasAuthentication for a recorded run.
func hadAuthentication(log *reports.Log) bool {
	return slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool { return c.Applies && c.Area == auth.Area })
}

// leaseWithAuthentication starts a server for one scenario of the area auth.
func (e environment) leaseWithAuthentication(
	ctx context.Context, source fixtures.AuthenticationSource, scenario string,
) (*fixtures.Target, func(), error) {
	target, stop, err := source.StartWithAuthentication(ctx, auth.TokenLife(scenario))
	if err != nil {
		return nil, nil, engine.Untestable("a server with authentication is needed: %w", err)
	}
	return e.withAPI(target), stop, nil
}

// NotTested returns statements about the checks and routes that a run has not tested.
func NotTested(run *reports.Run) []reports.Statement {
	return slices.Concat(untestedAreas(run), untestedChecks(run), sweep.Statements(run))
}

// untestedChecks returns a statement about the checks that the settings of the server or a missing login have left untested, if there are
// any. Their number alone would hide that a whole area is missing.
func untestedChecks(run *reports.Run) []reports.Statement {
	var reasons []string
	count := map[string]int{}
	for _, c := range run.Checks {
		isUntested := c.Code == suites.CodeSwitchedOff || c.Obstacle == reports.ObstacleNoAdministrator || c.Obstacle == reports.ObstacleNoLogin
		if c.Verdict != reports.Inapplicable || !isUntested || c.Unselected {
			continue
		}
		reason := c.Reason
		if c.Obstacle != reports.ObstacleNoAdministrator { // that obstacle concerns most areas, and gets one line
			reason = c.Area + ": " + reason
		}
		if count[reason]++; count[reason] == 1 {
			reasons = append(reasons, reason)
		}
	}
	if len(reasons) == 0 {
		return nil
	}
	for i, reason := range reasons {
		reasons[i] = fmt.Sprintf("%s (%d)", reason, count[reason])
	}
	return []reports.Statement{{Topic: "not-tested", Kind: reports.StatementNote, Text: "Some checks could not be run:", Details: reasons}}
}
