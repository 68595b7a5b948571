package sweep

import (
	"maps"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
)

var switchChecks = []string{"ops.sweep.harmful.set-switch-v1", "ops.sweep.harmful.set-switch-v1-ops"}

// gateOfSwitches makes the main run and one round of repetitions. It returns the differences of that round, and the virtual time of both.
func gateOfSwitches(t *testing.T, old *baseline.File, serve server) (confirmed []reports.Difference, took time.Duration) {
	var mu sync.Mutex
	var first, last time.Time
	timed := func(r operations.Request, next send.Transport) send.Response {
		mu.Lock()
		last = time.Now()
		if first.IsZero() {
			first = last
		}
		mu.Unlock()
		return serve(r, next)
	}

	_, suspects := keep(t, old, timed, switchChecks...)
	took = last.Sub(first)
	if len(suspects) == 0 {
		return nil, took
	}

	var ids []string
	for _, d := range suspects[:min(8, len(suspects))] {
		ids = append(ids, d.Case)
	}
	round := Round{Cases: map[string][]string{switchChecks[0]: ids, switchChecks[1]: ids}, Times: 8}

	first = time.Time{}
	_, confirmed = keepInRound(t, round, old, timed, switchChecks...)
	return confirmed, took + last.Sub(first)
}

// ignoring returns a server that acknowledges the writes of the switches with a prefix, and drops them.
func ignoring(prefix string, others server) server {
	return func(r operations.Request, next send.Transport) send.Response {
		if r.Route.Name != "set-switch" || !strings.HasPrefix(r.FieldsIn("")["entry"], prefix) {
			return others(r, next)
		}

		r.Fields = maps.Clone(r.Fields)
		r.Fields["entry"] = r.Fields["debug"] // Nacos acknowledges an unknown entry
		return next(r)
	}
}

// showingLate returns a server whose reads show the old switches for a while after each write.
func showingLate(delay time.Duration) server {
	var stale send.Response
	var written time.Time

	return func(r operations.Request, next send.Transport) send.Response {
		switch {
		case r.Route.Name == "set-switch" && r.FieldsIn("")["entry"] == "clientBeatInterval":
			written = time.Now()
		case r.Route.Name == "set-switch":
			written = time.Time{}
		case r.Route.Name == "get-switches" && time.Since(written) < delay:
			return stale
		case r.Route.Name == "get-switches" && stale.Body == "":
			stale = next(r)
		}
		return next(r)
	}
}

func TestAnIgnoredSettingIsNamedWithinAMinute(t *testing.T) {
	old, _ := keep(t, nil, passOn, switchChecks...)

	for name, row := range map[string]struct {
		serve    server
		property string
	}{
		"one setting":                    {ignoring("pushEnabled", passOn), "pushEnabled"},
		"all settings":                   {ignoring("", passOn), ""},
		"one setting, beside a late one": {ignoring("pushEnabled", showingLate(3*time.Second)), "pushEnabled"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			confirmed, took := gateOfSwitches(t, old, row.serve)

			g.Expect(confirmed).To(HaveEach(And(
				HaveField("Attempts.Frequency", reports.Frequency{Shown: 8, Of: 8}), HaveField("Answer.Path", HavePrefix(row.property)))))
			g.Expect(took).To(BeNumerically("<", time.Minute))
		})
	}
}

func TestALateSettingIsNoChange(t *testing.T) {
	old, _ := keep(t, nil, passOn, switchChecks...)
	confirmed, _ := gateOfSwitches(t, old, showingLate(3*time.Second))
	NewWithT(t).Expect(confirmed).To(BeEmpty())
}
