package explore

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// obstacle is why a step is not sent, with the verdict for its operation. It is the zero value if there is none.
type obstacle struct {
	verdict      reports.Verdict
	code, reason string
}

func (e *explorer) permits(s sequence.Step) bool { return e.obstacleTo(s) == obstacle{} }

func (e *explorer) obstacleTo(s sequence.Step) obstacle {
	op := s.Operation()
	if len(e.Areas) > 0 && !slices.Contains(e.Areas, op.Area) {
		return obstacle{reports.NotRun, engine.NotSelected, "not selected"}
	}
	if op.ChangesConfig() && e.HistoryRows == 0 {
		return obstacle{reports.NotRun, engine.NotSelected, "--history-rows 0 leaves out the writes of configurations"}
	}
	for _, side := range []*side{e.target, e.other} {
		if reason := side.lacks(s); reason != "" {
			return obstacle{reports.Inapplicable, "setting", reason}
		}
	}
	request, _ := sequence.Call{Step: s}.Request()
	if o := e.obstacleOf(request.Feature); o != (obstacle{}) {
		return o
	}
	for _, side := range []*side{e.target, e.other} {
		if reason := side.harmOf(s); reason != "" {
			return obstacle{reports.NotRun, engine.NotHarmless, reason}
		}
	}
	return obstacle{}
}

// lacks returns the setting of the server that leaves no room for a step, "" if there is none.
func (side *side) lacks(s sequence.Step) string {
	area := s.Operation().Area
	if side.callers == nil && (area == sequence.Accounts || s.With[sequence.Caller] != "") {
		return "both servers must check logins, and --user must name an administrator"
	}
	mode := side.Target.Settings.FunctionMode
	if mode != "" && string(area) != mode && (area == sequence.Naming || area == sequence.Configs || area == sequence.Locks) {
		return "the server has the setting " + fixtures.FunctionMode + "=" + mode
	}
	return ""
}

// obstacleOf returns the obstacle to requests that need a feature.
func (e *explorer) obstacleOf(feature string) obstacle {
	target := e.target.Target
	switch {
	case !e.other.has(feature):
		return obstacle{reports.Inapplicable, "line", "the server to compare with does not serve " + feature}
	case e.target.has(feature):
		return obstacle{}
	case e.target.Feature(feature) == fixtures.DeclaredUnsupported:
		return obstacle{reports.Unsupported, "declared", "the target declares that it lacks " + feature}
	case target.IsRelease && target.Settings.NeedsLogin && api.IsAdmin(feature):
		return obstacle{reports.Inapplicable, "setting", "the server protects its API for administrators: name one with --user"}
	}
	reason := feature + " is not available; if this is intended, declare it as unsupported in the file of --expectations"
	return obstacle{reports.Undeclared, "silent", reason}
}
