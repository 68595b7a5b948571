package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// MissingPlatform is the id of the finding that a cluster does not name its database.
const MissingPlatform = "missing-platform"

// platformRemedy is the property that names the database since Nacos 2.2.
const platformRemedy = "spring.sql.init.platform"

// firstSteps returns a step for each server of the home, or one step without a home. What the running servers show fills the gaps
// of the files.
func (d Deployment) firstSteps(from, to Release) (steps []transition) {
	u := transition{Deployment: d, from: from, to: to, first: true, variables: map[string]bool{}}
	if d.Home == nil {
		return []transition{u}
	}

	modes := map[truth]string{yes: deployment.Standalone, no: deployment.Cluster}
	storages := map[truth]string{yes: deployment.Embedded, no: deployment.External}

	for _, each := range NodesOf(d.Home) {
		n := *each
		n.Mode = cmp.Or(modes[u.seenSingle()], n.Mode)
		n.Storage = cmp.Or(storages[u.seenEmbedded()], n.Storage)
		steps = append(steps, u.withNode(&n))
	}
	return steps
}

func holds(f deployment.Fact, value string) truth {
	if f.DependsOn != "" {
		return maybe
	}
	return truthOf(f.Value == value)
}

// unresolved says which facts of a step depend on which sources. It leaves out what the running servers have shown.
func (u transition) unresolved() (lines []string) {
	if u.Home == nil {
		return nil
	}

	names := map[string][]string{}
	for _, facts := range []deployment.Facts{u.before.Facts, u.after.Facts} {
		if u.members() > 0 {
			facts.Members.DependsOn = ""
		}

		for _, f := range facts.All() {
			if f.DependsOn != "" && !slices.Contains(names[f.DependsOn], f.Name) {
				names[f.DependsOn] = append(names[f.DependsOn], f.Name)
			}
		}
	}

	for _, source := range slices.Sorted(maps.Keys(names)) {
		lines = append(lines, source+", for the "+strings.Join(names[source], ", "))
	}
	return lines
}

// missingPlatform finds a cluster that has relied on MySQL as the only external database.
func missingPlatform(u transition, _ []string) []cause {
	c := cause{name: u.settingName(platformRemedy), edits: u.set(platformRemedy, deployment.MySQL)}
	c.holds, c.evidence = u.lacksPlatform()
	return []cause{c}
}

func (u transition) lacksPlatform() (truth, string) {
	if u.Home == nil {
		return min(maybe, u.cluster(), u.embedded().not(), truthOf(u.from.line() < pluginsSince)), platformRemedy + " " + noHome
	}

	const evidence = "the settings have the address of a database, and no platform"
	switch storage := u.after.Facts.Storage; {
	case storage.Value != deployment.Unnamed:
		return no, ""
	case storage.DependsOn != "" && !u.isRecheck:
		return maybe, evidence + "; that depends on " + storage.DependsOn
	case u.before.Facts.Storage.Value == deployment.Unnamed && u.isSeenRunning():
		return maybe, evidence + holdsForOldVersion
	}
	return yes, evidence
}

// pluginsSince is the first line with plugins for databases.
const pluginsSince Version = 202

// changedFacts compares the old server with the server that the step leaves, so it finds the changes that no other rule solves.
func changedFacts(u transition, _ []string) (truth, string) {
	if u.Home == nil {
		return no, ""
	}

	left := u.after
	if !u.isRecheck {
		left = u.nodeAfter().At(u.to.inTable())
	}

	worst := no
	var changes []string
	for i, old := range u.before.Facts.All() {
		next := left.Facts.All()[i]

		// The members can come from a file that only the started container has.
		if u.isRecheck && next.Value == "" && next.Name != "members" {
			next.Value = "unknown without " + next.DependsOn
		}
		if old.Value == next.Value || slices.Contains([]string{"", deployment.Unnamed}, old.Value) || next.Value == "" {
			continue
		}

		// A new login harms only the clients without an account.
		isCertain := (u.isRecheck || old.DependsOn+next.DependsOn == "") && next.Value != deployment.On
		worst = max(worst, maybe, truthOf(isCertain))
		changes = append(changes, fmt.Sprintf("%s: %s in %s, and %s in %s", old.Name, old.Value, u.from, next.Value, u.to))
	}

	if u.embedded() == no && u.before.NamesDatabase() && !left.NamesDatabase() {
		return yes, ListItems(append(changes, "storage: the address of the database is lost"))
	}
	return worst, ListItems(changes)
}

// dataWithoutVolume takes the case: Derby's files are lost at the "removal" of the container or at its "stop", or only those of "Raft".
// A "cluster" has the data of its Derby in Raft too.
func dataWithoutVolume(u transition, names []string) []cause {
	if u.Home == nil {
		return nil
	}

	n := u.before.Node
	isLost := truthOf(map[string]bool{
		"removal": n.LosesData && n.KeepsFilesAtStop,
		"stop":    n.LosesData && !n.KeepsFilesAtStop,
		"cluster": n.LosesRaftData,
		"Raft":    n.LosesRaftData && (!n.LosesData || u.embedded() == no),
	}[names[0]])

	const folder = "/home/nacos/data"
	c := cause{holds: isLost, name: folder, evidence: "no lasting volume has " + folder}
	c.edits = u.editKey(Add, u.mountsKey(), folder, "- {name: <a persistent volume>, mountPath: "+folder+"}")
	if n.Definition.Kind == deployment.ComposeService {
		c.edits = u.editKey(Add, u.mountsKey(), folder, "- <a new folder or volume>:"+folder)
	}

	if names[0] == "cluster" { // the runbook needs no volume, and a StatefulSet takes no new claim
		c.edits = nil
	}

	if doubt := u.volumesDoubt(); doubt != "" {
		c.holds = min(isLost, maybe)
		c.evidence += "; that depends on " + doubt
	}
	return []cause{c}
}

// include adds the findings of the plan for another server of the home. That plan has other stops if the servers differ in their mode.
func (p *Plan) include(other Plan, name string) {
	p.Unresolved = withNew(p.Unresolved, other.Unresolved)
	p.NotExamined = withNew(p.NotExamined, other.NotExamined)
	p.StartDependsOn = withNew(p.StartDependsOn, other.StartDependsOn)

	stepWith := func(stop Release) int {
		return slices.IndexFunc(p.Steps, func(s Step) bool { return !s.To.before(stop) })
	}
	for _, s := range other.Steps {
		own := &p.Steps[stepWith(s.To)]
		own.Edits = withEdits(own.Edits, s.Edits)
	}

	for _, f := range other.Findings {
		if f.Step > 0 {
			f.Step = 1 + stepWith(other.Steps[f.Step-1].To)
		}

		at := slices.IndexFunc(p.Findings, func(own Finding) bool { return own.Step == f.Step && own.Title == f.Title && own.Level == f.Level })
		if at < 0 {
			f.Evidence = name + ": " + f.Evidence
			p.AddFinding(f)
		} else if !strings.HasPrefix(p.Findings[at].Evidence, f.Evidence) {
			p.Findings[at].Evidence += "; " + name + ": " + f.Evidence
			if f.Names != nil {
				p.Findings[at].Names = new(withNew(p.Findings[at].names(), f.names()))
			}
		}
	}
}

func withNew(list, more []string) []string {
	for _, item := range more {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}
