// Package suitestest tests suites.
package suitestest

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Run runs an area against a server without defects, in virtual time. All checks that apply must pass, no scenario may take
// longer than planned or wait in vain, and no service may be left in the default group if scenarios can delete services.
func Run(t *testing.T, area string, start func() (fixtures.Source, error)) {
	synctest.Test(t, func(t *testing.T) {
		source, err := start()
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		run(t, area, source)
	})
}

func run(t *testing.T, area string, source fixtures.Source) {
	log, err := conformance.Run(t.Context(), conformance.Options{
		Source: source, Options: engine.Options{Select: []string{strings.TrimSuffix(checkid.Prefix(area), ".")}, All: true, Destructive: true},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range log.Results {
		if r.Verdict != reports.Pass && r.Verdict != reports.Inapplicable && r.Code != engine.NotSelected && r.Code != engine.NotDefects {
			t.Errorf("%s: %s (%s) %s", r.Check, r.Verdict, r.Code, r.Reason)
		}
	}
	checkDurations(t, log)
	checkWaits(t, log)
	if !slices.Contains(fixtures.LinesWith(fixtures.HTTPv1Admin), source.Target().Line) {
		return // scenarios over v1 cannot delete their services there; the server does so a minute later
	}
	http := wire.NewHTTPClient(source.Target().HTTPOptions())
	defer http.Close()
	list := api.HTTPAnswer(http.Do(t.Context(), api.V1.ListServices(api.Service{}).HTTPRequest))
	if names, isList := list.ServiceNames(); !isList || len(names) > 0 {
		t.Errorf("expected no service to be left, found %q", list.Body)
	}
}

func checkDurations(t *testing.T, log *reports.Log) {
	planned := map[string]reports.PlannedTimeline{}
	for _, scenario := range log.Plan.Timelines {
		planned[scenario.ID] = scenario
	}
	for _, end := range log.Ends {
		if took, plan := end.Ended-end.Started, planned[end.Timeline].Lasts; took > plan {
			t.Errorf("%s: expected %s at most, found %s", end.Timeline, plan, took)
		}
	}
}

// checkWaits finds conditions that never become true on a right server. They would cost time in every run.
func checkWaits(t *testing.T, log *reports.Log) {
	for _, e := range log.Events {
		if e.Name == client.WaitExpired {
			t.Errorf("%s: expected every condition to become true, but a wait expired at event %d", e.Timeline, e.Seq)
		}
	}
}
