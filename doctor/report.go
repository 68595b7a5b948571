package doctor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func (r *Report) examined(what string) { r.Examined = lists.AppendNew(r.Examined, what) }

func (r *Report) skipped(what string) { r.NotExamined = lists.AppendNew(r.NotExamined, what) }

func (r *Report) add(level Level, id, title, evidence, next string) {
	r.Findings = lists.AppendNew(r.Findings, model.NewFinding(level, id, title, evidence, next))
}

// addUncertain adds a note about something that may be a problem, and that could not be found out.
func (r *Report) addUncertain(id, title, evidence, next string) {
	r.add(Note, id, title, evidence, next)
	r.Incomplete = true
}

func (r *Report) has(id string) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.ID == id })
}

// merge adds the report of another server.
func (r *Report) merge(other *Report) {
	r.Target = lists.JoinNew(r.Target, other.Target)
	r.GRPC = lists.JoinNew(r.GRPC, other.GRPC)
	r.Version = cmp.Or(r.Version, other.Version)
	r.Line = cmp.Or(r.Line, other.Line)
	r.Incomplete = r.Incomplete || other.Incomplete
	r.Examined = lists.AppendNew(r.Examined, other.Examined...)
	r.NotExamined = lists.AppendNew(r.NotExamined, other.NotExamined...)
	r.Findings = lists.AppendNew(r.Findings, other.Findings...)
	r.KnownDefects = lists.AppendNew(r.KnownDefects, other.KnownDefects...)
}

// Text returns the report for people. Texts of servers and files are escaped.
func (r *Report) Text() string {
	var b strings.Builder
	line := func(format string, args ...any) { b.WriteString(plaintext.Line(fmt.Sprintf(format, args...)) + "\n") }
	switch {
	case libraries.Major(r.Version) == 1: // it has no gRPC port
		line("%s  Nacos %s", r.Target, r.Version)
	case r.Version != "":
		line("%s  Nacos %s, gRPC port %s", r.Target, r.Version, r.GRPC)
	case r.Target != "":
		line("%s", r.Target)
	}
	for _, text := range r.verdict() {
		line("%s", text)
	}
	for _, fact := range r.Application {
		line("application: %s", fact)
	}
	for _, f := range r.Findings {
		line("")
		line("%-8s %s", f.Level, f.Title)
		line("  found  %s", f.Evidence)
		line("  next   %s", f.Next)
	}
	if len(r.KnownDefects) > 0 {
		line("")
		line("Known defects of this release, which may or may not be the cause:")
		const most = 3
		for _, d := range r.KnownDefects[:min(most, len(r.KnownDefects))] {
			line("  - %s %s", d.Effect, d.Remedy)
		}
		if more := len(r.KnownDefects) - most; more > 0 {
			line("  - and %d more, which --json lists", more)
		}
	}
	line("")
	line("examined: %s", strings.Join(r.Examined, ", "))
	if len(r.NotExamined) > 0 {
		line("not examined: %s", strings.Join(r.NotExamined, "; "))
	}
	return b.String()
}

func (r *Report) verdict() []string {
	const incomplete = "The result is incomplete: the notes say what doctor could not find out."

	problems := len(lists.Filter(r.Findings, func(f Finding) bool { return f.Level == Problem }))
	switch {
	case problems > 0:
		return []string{fmt.Sprintf("Problems: %d. Notes: %d.", problems, len(r.Findings)-problems)}
	case r.Incomplete && len(r.Application) > 0:
		return []string{incomplete, model.WatchAdvice}
	case r.Incomplete:
		return []string{incomplete}
	}
	return []string{"No problem was found in what was examined."}
}
