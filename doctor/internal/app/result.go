package app

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// Result is what the files of an application show.
type Result struct {
	// Clients are the Nacos clients whose servers can be examined.
	Clients []model.Client
	// Facts say what was taken from the files, such as "profiles dev".
	Facts                 []string
	Examined, NotExamined []string

	Findings []finding.Finding
	// Overridable are the findings about settings that a configuration on the server can still change.
	Overridable []finding.Finding
	// Incomplete is true if a note is about something that could not be found out.
	Incomplete bool
}

func (r *Result) addFact(format string, args ...any) {
	r.Facts = append(r.Facts, fmt.Sprintf(format, args...))
}

func (r *Result) examined(what string) { r.Examined = lists.AppendNew(r.Examined, what) }

func (r *Result) skipped(what string) { r.NotExamined = lists.AppendNew(r.NotExamined, what) }

func (r *Result) add(level finding.Level, id, title, evidence, next string) {
	r.Findings = lists.AppendNew(r.Findings, model.NewFinding(level, id, title, evidence, next))
}

// addUncertain adds a note about something that may be a problem, and that the files do not prove.
func (r *Result) addUncertain(id, title, evidence, next string) {
	r.add(finding.Note, id, title, evidence, next)
	r.Incomplete = true
}

// addDefects adds notes, because a library can bring another version than the build names.
func (r *Result) addDefects(defects []libraries.Defect) {
	for _, d := range defects {
		r.add(finding.Note, d.ID, d.Title, d.Evidence, d.Next)
		r.Incomplete = r.Incomplete || !d.IsCertain
	}
}

func (r *Result) has(id string) bool {
	return slices.ContainsFunc(r.Findings, func(f finding.Finding) bool { return f.ID == id })
}

func (r *Result) hasProblem() bool {
	return slices.ContainsFunc(r.Findings, func(f finding.Finding) bool { return f.Level == finding.Problem })
}
