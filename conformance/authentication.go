package conformance

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/auth"
	"github.com/nacos-tck/nacos-tck/conformance/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

const noLogin = "the check needs a login: name an administrator with --user"

// hasAuthentication reports whether the source has a server with a login, or can start one.
func hasAuthentication(source fixtures.Source) bool {
	_, starts := source.(fixtures.AuthenticationSource)
	return starts || source.Target().User != ""
}

// excludeAuthentication excludes the checks that need a login.
func excludeAuthentication(all []Suite) {
	for _, suite := range all {
		for i := range suite.Checks {
			if rule := &suite.Checks[i].Rule; suite.Area == auth.Area && rule.Applies {
				rule.Applies, rule.NotApplicableReason = false, noLogin
			}
		}
	}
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

// NotTested returns a statement about the checks that the settings of the server or a missing login have left untested, if there are
// any. Their number alone would hide that a whole area is missing.
func NotTested(run *reports.Run) []reports.Statement {
	var reasons []string
	// Checks that do not apply have that verdict even if they were not selected.
	wantsLogin := len(run.Selection.Select) == 0 || slices.ContainsFunc(run.Selection.Select, func(id string) bool {
		return strings.Contains(id, auth.Area)
	})
	count := map[string]int{}
	for _, c := range run.Checks {
		if c.Verdict == reports.Inapplicable && (c.Code == suites.CodeSwitchedOff || c.Reason == noLogin && wantsLogin) {
			reason := c.Area + ": " + c.Reason
			if count[reason]++; count[reason] == 1 {
				reasons = append(reasons, reason)
			}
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
