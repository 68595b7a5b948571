package chaos

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// releaseDefects are the known defects of one release that show in chaos runs.
type releaseDefects struct {
	version string
	defects []requirements.KnownDefect
}

// knownDefects returns the defects of the releases that the nodes have, or get in an upgrade. Each is returned once. A cluster has none
// unless all its nodes are official releases, or reference servers.
func (o Options) knownDefects(ctx context.Context) ([]releaseDefects, error) {
	if o.Cluster == nil {
		return nil, nil
	}
	nodes := o.Cluster.Nodes()
	if nodes[0].IsReferenceNode && !nodes[0].IsRelease {
		return imitatedDefects(nodes[0])
	}
	if slices.ContainsFunc(nodes, func(node *fixtures.Target) bool { return !node.IsRelease }) {
		return nil, nil
	}
	deployment := requirements.DeploymentOf(ctx, nodes[0])
	seen := map[string]bool{}
	var all []releaseDefects
	now, later := o.versions()
	for _, version := range slices.Concat(now, later) {
		defects, err := requirements.DefectsOf(&fixtures.Target{IsRelease: true, Version: version}, deployment)
		if err != nil {
			return nil, err
		}

		// An upgrade starts no node of the old release, so the defects of its starts excuse nothing. If the new release is not known,
		// it is presumed to have those that no release has fixed.
		if len(later) > 0 && !slices.Contains(later, version) {
			defects = slices.DeleteFunc(defects, func(d requirements.KnownDefect) bool {
				isPresumed := slices.Contains(later, "") && d.Fixed == ""
				return isWrongAfterStart(d) && !isPresumed
			})
		}

		release := releaseDefects{version: version}
		for _, d := range defects {
			if d.Scenario != "" && !seen[d.ID] {
				seen[d.ID] = true
				release.defects = append(release.defects, d)
			}
		}
		all = append(all, release)
	}
	return all, nil
}

// imitatedDefects returns the defects of Nacos that a reference server has on purpose, and that the read-back meets. Its other
// defects show only in strict invariants, which a run checks only in order to see them fail.
func imitatedDefects(node *fixtures.Target) ([]releaseDefects, error) {
	known, err := requirements.KnownDefects(node.Version)
	if err != nil {
		return nil, err
	}

	isOfReadBack := func(s requirements.Symptom) bool { return s.Invariant == invariant.ReadBack }
	imitated := slices.DeleteFunc(known, func(d requirements.KnownDefect) bool {
		return !slices.Contains(d.SimulatedIn, node.Line) || !slices.ContainsFunc(d.Chaos, isOfReadBack)
	})
	return []releaseDefects{{version: node.Version, defects: imitated}}, nil
}

// versions returns those that the nodes have now, and those that an upgrade starts. An unknown version is empty.
func (o Options) versions() (now, later []string) {
	for _, node := range o.Cluster.Nodes() {
		now = append(now, node.Version)
	}
	for _, step := range o.Path {
		later = append(later, step.Version)
	}
	if o.Upgrade != nil || o.To != "" {
		later = append(later, o.To)
	}
	return now, later
}

// isWrongAfterStart reports whether a defect makes a node that has just started lack data.
func isWrongAfterStart(d requirements.KnownDefect) bool {
	return slices.ContainsFunc(d.Chaos, func(s requirements.Symptom) bool {
		return s.Code == invariant.EmptyAfterStart || s.Code == invariant.HiddenAfterStart
	})
}

// onlyShowsDefect reports whether the cluster is known not to recover from a scenario that the user has not named.
func (o Options) onlyShowsDefect(s scenario.Scenario) bool {
	for _, release := range o.defects {
		for _, d := range release.defects {
			if s.Optional && len(d.Chaos) == 0 && d.Scenario == s.Name {
				return true
			}
		}
	}
	return false
}

// avoids reports whether the cluster has a known defect that the user has not asked for.
func (o Options) avoids(id string) bool {
	return !o.Defects && slices.ContainsFunc(o.defects, func(release releaseDefects) bool {
		return slices.ContainsFunc(release.defects, func(d requirements.KnownDefect) bool { return d.ID == id })
	})
}

// excuses returns expectations for the violations that known defects explain, and the statements that name the defects of the selected
// checks. A cluster is not excused if the user has asked for defects or for the check.
func (o Options) excuses(plan reports.Plan) (known []reports.Expectation, statements []reports.Statement) {
	for _, release := range o.defects {
		var named []requirements.KnownDefect
		for _, d := range release.defects {
			checks := checksShowing(d, plan)
			if len(checks) > 0 {
				named = append(named, d)
			}
			for _, c := range checks {
				isAskedFor := o.Defects || o.NamedDefects && o.Names(c.id)
				if c.code != "" && !isAskedFor {
					excuse := d.Excuse(release.version, c.id)
					excuse.Code = c.code
					excuse.Symptom.Code = c.code // one check shows many defects, and a known defect must not excuse the others
					if !d.PresumedFixed {        // otherwise the reason has the remedy
						excuse.Reason += " " + d.Remedy()
					}
					if d.Workaround != "" {
						excuse.Reason += " " + d.Workaround
					}
					known = append(known, excuse)
				}
			}
		}
		statements = append(statements, requirements.DefectStatements(release.version, named)...)
	}
	return known, statements
}

// failure is a check with the reason code of its failure. That is empty if it can be any.
type failure struct{ id, code string }

// checksShowing returns the checks of a plan that can fail for a defect, or that are left out because of it.
func checksShowing(d requirements.KnownDefect, plan reports.Plan) (all []failure) {
	for _, c := range plan.Checks {
		if !c.Applies || c.NotRun != "" && c.NotRun != engine.NotDefects {
			continue
		}
		if len(d.Chaos) == 0 && d.Scenario == c.Area {
			all = append(all, failure{id: c.ID})
		}
		for _, s := range d.Chaos {
			inScenario := s.Scenario == "" || s.Scenario == c.Area
			if inScenario && "chaos."+s.Invariant == c.Requirement {
				all = append(all, failure{c.ID, s.Code})
			}
		}
	}
	return lists.Unique(all)
}
