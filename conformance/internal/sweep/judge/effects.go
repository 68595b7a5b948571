package judge

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the facts about writes by which reports group and name changes. No verdict depends on them.

// nameOf returns a route as reports.AnswerChange.Request has it. The first fixed parameter tells the uses of a payload type apart.
func nameOf(r *operations.Route) string {
	_, fixed, _ := strings.Cut(r.Routes[r.Variant], "?")
	use, _, _ := strings.Cut(fixed, "&")
	if r.API != operations.GRPC || use == "" || strings.HasSuffix(use, "=true") || r.Title() == r.String() {
		return r.String()
	}
	return r.String() + " (" + use + ")"
}

func givenRoutes(c *testcase.Case) (names []string) {
	steps := c.Given
	if c.Item != "" { // each write of a sequence makes the data for its later steps
		steps = lists.Filter(c.Requests(), testcase.Step.IsWrite)
	}

	for _, s := range steps {
		if s.Route != nil && !slices.Contains(names, nameOf(s.Route)) {
			names = append(names, nameOf(s.Route))
		}
	}
	return names
}

// isProtected reports whether a case writes a built-in item, or changes the whole server without a login.
func isProtected(c *testcase.Case) bool {
	isBuiltIn := c.Route.Cases[strings.Trim(c.Name, "()")].BuiltIn
	return (isBuiltIn && c.Route.IsWrite()) || (c.Route.ChangesServer && c.Route.Access == testcase.Anybody)
}

// isUnchangedAt reports whether a read is known to show the same before and after the write, at the place of a change.
func (r AttemptResult) isUnchangedAt(change baseline.Change) bool {
	read := change.Answer - 1
	if read >= min(len(r.Before), len(r.After)) {
		return false
	}

	before, after := r.Before[read], r.After[read]
	switch change.Kind {
	case baseline.OfStatus:
		return before.HasData() == after.HasData()
	case baseline.OfEntries: // a view can name its entries in another way, and then has none of this name
		copies := cmp.Or(before.Facts[change.Path], "0")
		return copies == change.New && (copies != "0" || before.ShowsSameData(after))
	}

	value, isKnown := before.Facts[change.Path]
	return isKnown && value == after.Facts[change.Path]
}

// hasItemAsNacos reports whether an entry is now present or absent as in the recording. Unlike isTowardsNacos, it allows any form of list.
func (res *Results) hasItemAsNacos(c *testcase.Case, change baseline.Change) bool {
	if change.Kind != baseline.OfEntries || c.Expects == testcase.AnyAnswer {
		return false
	}

	name := strings.TrimPrefix(change.Path, compare.ListOf(change.Path))
	return slices.ContainsFunc(res.oracle.Standard.Recorded[c.ID()], func(o view.Observation) bool {
		recorded, exists := viewAt(o, change.Answer)
		for path, copies := range recorded.Facts {
			if strings.HasSuffix(path, name) && copies == change.New {
				return true
			}
		}
		return exists && !recorded.HasData() && change.New == "0"
	})
}

// followOrdinaryCase lets the ordinary case of a write decide whether a change is a repair. A broken write is right by chance in some
// cases, and a repaired write has cases without a recording.
func (res *Results) followOrdinaryCase(differences []reports.Difference) {
	repairs := slices.DeleteFunc(slices.Clone(differences), func(d reports.Difference) bool { return !d.Answer.IsOrdinary || !d.Answer.IsAsNacos })

	for _, d := range differences {
		isLikeRepair := slices.ContainsFunc(repairs, func(r reports.Difference) bool {
			return r.Route == d.Route && r.Cause == d.Cause && r.Answer.After == d.Answer.After
		})
		d.Answer.IsAsNacos = isLikeRepair && (d.Answer.IsAsNacos || !res.hasRecordedEffect(d.Case))
	}
}

func (res *Results) hasRecordedEffect(id string) bool {
	return slices.ContainsFunc(res.oracle.Standard.Recorded[id], func(o view.Observation) bool { return len(o.Reads) > 0 })
}
