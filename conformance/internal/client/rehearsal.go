package client

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Plan describes a scenario before it runs.
type Plan struct {
	// Duration is the longest time that the scenario takes.
	Duration time.Duration
	// RestartsAfter is the longest time until it restarts the server, 0 if it does not.
	RestartsAfter time.Duration
	// Features are the features that a server needs for the scenario.
	Features []string
	// Optional contains further features by the step that needs them. Only the checks that read the step need the feature.
	Optional map[string]string
	// Writes are the kinds of its writes that harm some deployments.
	Writes []string
	// UsesSDK reports whether the scenario needs a client library.
	UsesSDK bool
	// NeedsConnections and NeedsDatagrams report whether the server must be able to reach this machine in that way.
	NeedsConnections, NeedsDatagrams bool
	// Events are the events that the scenario records, without responses.
	Events []reports.Event
}

// requestTime is the planned time for all requests of a scenario.
const requestTime = time.Second

// Rehearse returns the plan of a scenario. It runs the scenario without a server: it sends no request, and no time passes.
func Rehearse(version *api.Version, scenario func(*Session)) Plan {
	start := time.Now()
	r := &rehearsal{start: start, now: start, plan: Plan{Optional: map[string]string{}}}
	rec := engine.NewRecorder("", start, func(e reports.Event) { r.plan.Events = append(r.plan.Events, e) })
	scenario(&Session{state: &state{ctx: context.Background(), rec: rec, unique: "plan", rehearsal: r, cleaned: map[string]bool{}}, API: version})
	r.plan.Duration = r.now.Sub(start) + requestTime + r.cleanup
	slices.Sort(r.plan.Features)
	return r.plan
}

// NeedAdministrator says that all checks of the scenario need the API for administrators, not only those that read its answers.
func (s *Session) NeedAdministrator() {
	if s.rehearsal != nil {
		s.rehearsal.require(s.API.Admin)
	}
}

// rehearsal is the simulated clock and the plan of a scenario without a server.
type rehearsal struct {
	start   time.Time
	now     time.Time
	plan    Plan
	cleanup time.Duration // how long undoing takes
}

// need adds the feature of a step to the plan. Features of administrators are optional, and in a session of SetUp all of HTTP is.
func (r *rehearsal) need(step, feature string, isSetUp bool) {
	if api.IsAdmin(feature) || (isSetUp && feature != FeatureSetUp) {
		r.plan.Optional[step] = feature
		return
	}
	r.require(feature)
}

func (r *rehearsal) require(feature string) {
	if feature != "" && !slices.Contains(r.plan.Features, feature) {
		r.plan.Features = append(r.plan.Features, feature)
	}
}

// send adds the kinds of a request to the plan.
func (r *rehearsal) send(request api.Request) {
	r.write(harm.WriteOf(request))
	if harm.ChangesConfig(request) {
		r.write(harm.ManyConfigs)
	}
}

func (r *rehearsal) write(kind harm.Write) {
	if kind != "" && !slices.Contains(r.plan.Writes, string(kind)) {
		r.plan.Writes = append(r.plan.Writes, string(kind))
	}
}

// restart plans a restart of the server.
func (r *rehearsal) restart() {
	r.plan.RestartsAfter = cmp.Or(r.plan.RestartsAfter, r.now.Sub(r.start)+requestTime)
	r.now = r.now.Add(restartTime)
}

func (r *rehearsal) advance(to time.Time) {
	if to.After(r.now) {
		r.now = to
	}
}

func (r *rehearsal) parallel(parts []func()) {
	start, end := r.now, r.now
	for _, part := range parts {
		r.now = start
		part()
		if r.now.After(end) {
			end = r.now
		}
	}
	r.now = end
}
