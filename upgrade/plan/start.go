package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// The answers to the question whether the servers start.
const (
	startsYes     = "yes"
	startsNo      = "no"
	startsUnknown = "unknown"
)

// Starts says whether each release of the path starts with the files as they are, and passes its probes: "yes", "no" or "unknown".
func (p *Plan) Starts() string {
	switch {
	case slices.ContainsFunc(p.Findings, Finding.stopsServer):
		return startsNo
	case len(p.StartDependsOn) > 0:
		return startsUnknown
	}
	return startsYes
}

func (f Finding) stopsServer() bool { return f.isProven && f.Consequence == DoesNotStart }

// unexaminedForStart names the inputs that can stop the new server, and that no rule could look at.
func (u transition) unexaminedForStart() (names []string) {
	if u.Schema == nil && u.embedded() != yes {
		names = append(names, "the tables (--schema)")
	}
	if u.Home == nil {
		return append(names, "your settings (--home)")
	}

	if !upgradefacts.KnowsSettings(u.to.inTable()) {
		names = append(names, fmt.Sprintf("how %s reads settings", u.to))
	}

	names = withNew(names, slices.Concat(u.after.Unread(), u.after.UnreadForScript(), u.after.Restrictions(), u.after.NotUnderstood()))
	names = withNew(names, u.unreachableMembers())
	for _, f := range u.after.Facts.All() {
		if f.DependsOn != "" && (f.Name != "members" || u.members() == 0) {
			names = withNew(names, []string{f.DependsOn})
		}
	}

	for _, name := range u.after.AllNames() {
		row, _ := upgradefacts.FindProperty(name)
		reading, isRead := row.In(u.to.inTable())
		canStop := isRead && (reading.Takes != "" || row.IsVital) && reading.Invalid == upgradefacts.StopsStart && u.meets(reading.If) != no
		isUnused := strings.HasPrefix(name, "db.") && u.embedded() == yes

		if v := u.after.Value(name); canStop && !isUnused && v.Doubt != "" {
			names = withNew(names, []string{v.Doubt})
		}
	}
	return names
}

// isSeenRunning reports whether the old version is known to run with settings of which the files show only a part. A fault that would stop
// that version too is then no proof. Without that knowledge, the old version does not matter for the start of the new version.
func (u transition) isSeenRunning() bool { return u.isRecheck || (len(u.Nodes) > 0 && !u.isDefined()) }

// mostUnexamined keeps the verdict within a few lines. The JSON has all.
const mostUnexamined = 12

// verdict reports whether the servers start, and names what can stop them and was not examined.
func (p *Plan) verdict() string {
	if p.MustMove() {
		return "An upgrade in place does not work."
	}

	verdict := "It starts with these files."
	if at := slices.IndexFunc(p.Findings, Finding.stopsServer); at >= 0 {
		verdict = fmt.Sprintf("Nacos %s does not start with these files.", p.Steps[max(0, p.Findings[at].Step-1)].To)
	} else if len(p.StartDependsOn) > 0 {
		verdict = "It is not known whether it starts."
	}

	if len(p.StartDependsOn) > 0 {
		verdict += " These were not examined, and can prevent the start: " + plaintext.List(p.StartDependsOn, ", ", mostUnexamined) + "."
	}
	return verdict
}
