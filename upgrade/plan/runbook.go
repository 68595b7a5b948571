package plan

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// InRunbook is the level of a finding that a runbook solves, for an operator who takes that runbook.
const InRunbook finding.Level = "step"

// TakeRunbook makes steps of the findings that a runbook solves.
func (p *Plan) TakeRunbook() {
	p.takesRunbook = true
	for i, f := range p.Findings {
		if f.IsSolvedByRunbook {
			p.Findings[i].Level = InRunbook
		}
	}
}

// Problems returns the findings that will break the deployment.
func (p *Plan) Problems() []Finding {
	return slices.DeleteFunc(slices.Clone(p.Findings), func(f Finding) bool { return f.Level != finding.Problem })
}

// Setup is what a runbook must know of a deployment.
type Setup struct {
	IsCluster, NeedsLogin, HasDatabase bool
	// IsDatabaseAssumed is true for a cluster whose storage is not known.
	IsDatabaseAssumed bool
}

func (u transition) setup() Setup {
	s := Setup{IsCluster: u.cluster() == yes, NeedsLogin: u.authentication() == yes}
	s.IsDatabaseAssumed = s.IsCluster && u.embedded() == maybe
	s.HasDatabase = s.IsDatabaseAssumed || u.embedded() == no

	return s
}

// statements returns the SQL of a step. It is only for MySQL.
func (u transition) statements() (all []string) {
	if !u.hasMySQL() || !u.setup().HasDatabase {
		return nil
	}

	for _, gap := range u.schemaGaps() {
		all = append(all, gap.statement)
	}

	return all
}

// Statements returns the known SQL for a step of a cluster with the properties of a node, which can be nil.
func Statements(home *Home, from, to Release) []string {
	return Deployment{Home: home}.firstSteps(from, to)[0].statements()
}

// RollbackFindings returns what is known about the rollback of a step. The other rules are for a version that is new to the deployment.
func RollbackFindings(d Deployment, from, to Release) []Finding {
	return slices.DeleteFunc(NewPlan(d, to, from).Findings, func(f Finding) bool {
		isOfAnyDowngrade := f.ID == "downgrade" && f.Level == finding.Note
		return isOfAnyDowngrade || (f.ID != "downgrade" && f.ID != "raft-identity")
	})
}

// IsDowngrade reports whether the plan ends with an older release than it begins with.
func (p *Plan) IsDowngrade() bool { return p.Steps[len(p.Steps)-1].To.before(p.Steps[0].From) }

// Exact returns the version, and for a release line its newest known release.
func (r Release) Exact() string {
	if newest, isKnown := release.Find(r.String()); isKnown && newest.Line == r.String() {
		return newest.Version
	}

	return r.String()
}

// MustMove reports whether embedded storage rules out the upgrade in place.
func (p *Plan) MustMove() bool {
	return slices.ContainsFunc(p.Problems(), func(f Finding) bool { return f.ID == derbyID })
}

// MayHaveToMove is MustMove that is also true if the storage is not known.
func (p *Plan) MayHaveToMove() bool {
	return slices.ContainsFunc(p.Findings, func(f Finding) bool { return f.ID == derbyID })
}

const derbyID = "derby"

// ConcernsMove reports whether a finding is about the new version itself, and not about the old files and the way of an upgrade in place.
func (f Finding) ConcernsMove() bool {
	return slices.Contains([]string{
		"data-refused", "data-read-differently", "names", "old-clients", "closed-routes", "console-login", "metrics",
		"java", "start-script", "plugins", "login-system",
	}, f.ID)
}

const (
	// moveAdvice is the alternative to each plan from one release line to a newer one.
	moveAdvice = "Or move to a new cluster beside the old one; --runbook without --home also writes the commands for that. " + aboutMoves
	// embeddedAdvice takes the place of the steps.
	embeddedAdvice = "Move to new servers: with embedded storage, no known way in place leaves servers that have your data and can publish. " + aboutMoves

	aboutMoves = "A move needs no stop on the way and no care for Raft logs, and the old cluster is the rollback. It costs a second set of " +
		"servers. Without MySQL on both sides, it leaves behind the history and the releases for a tag. Each client needs the new address, and until " +
		"all have it, providers at one cluster are invisible at the other."
)
