// Package plan describes the upgrade of a deployment from one version of Nacos to another, and lists what is known to break. It only
// reads. What it knows about versions is in rules.yaml.
//
// A rule is a row with its consequence in that file, and a finder in cause.go names each cause and its edit. schema.yaml has the
// columns of the database, and fixtures/upgradefacts/settings.yaml has the settings. There are no rules about names: package trial
// writes the data to reference servers.
//
// Programs read the ids of findings from --json, so the ids never change. To list them, run grep 'id: ' rules.yaml. Package trial adds
// data-refused and data-read-differently, and the command adds same-version.
package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Deployment is what is known about the servers. Rules whose facts are missing ask the operator to look.
type Deployment struct {
	Nodes []Node
	// Home is nil unless the files of a node were read.
	Home *Home
	// Schema has the definition of each table of the database. It is nil unless it was read.
	Schema map[string]string
	// Data is nil unless a snapshot was taken or read.
	Data *snapshot.Snapshot
}

// Addresses returns those of all members, as far as a node lists them, and otherwise those of the nodes.
func (d Deployment) Addresses() (addresses []string) {
	if len(d.Nodes[0].Members) > len(d.Nodes) {
		for _, m := range d.Nodes[0].Members {
			addresses = append(addresses, m.Address)
		}
		return addresses
	}

	for _, n := range d.Nodes {
		addresses = append(addresses, n.Address)
	}

	return addresses
}

// Plan is the way from one release to another.
type Plan struct {
	// Steps has more than one entry if the upgrade needs stops.
	Steps    []Step
	Findings []Finding
	// NotExamined is never empty.
	NotExamined []string
	Setup       Setup
	// Move describes the move to a new cluster. It is empty unless the plan leads to a newer release line.
	Move string
	// Unresolved names the sources that could not be read, and on which one of the five facts depends.
	Unresolved []string
	// StartDependsOn names what can stop a new server, and was not examined.
	StartDependsOn []string
	// Unread names the reads on which the plan depends, and which the servers have failed or refused.
	Unread []string
	// Changes are the core requirements that the path changes, and Defects the known defects that it brings, the most important first.
	// They are from the catalogue, which only the command can read.
	Changes, Defects []Entry

	// Command is the command line of the check, without --runbook. RunbookFile is the runbook to follow, if one has been written.
	Command, RunbookFile string

	hasHome, takesRunbook bool
}

// Entry is a requirement or a defect.
type Entry struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

// Step takes all nodes to the next release.
type Step struct {
	From Release `json:"from"`
	To   Release `json:"to"`
	// Rehearsed is whether real servers took this step, in a setup that fits what is known of the deployment. It may have gone badly.
	Rehearsed bool `json:"rehearsed"`
	// Rehearsals describes all runs of real servers between the two release lines.
	Rehearsals []string `json:"rehearsals"`
	// Before, During and After say what to do, besides acting on the findings.
	Before []string `json:"before"`
	During []string `json:"during"`
	After  []string `json:"after"`
	// SQL has the known statements that a MySQL database needs for the step.
	SQL []string `json:"sql,omitempty"`
	// Settings has a verdict on each setting in the files of the node, and the defaults that change.
	Settings []Setting `json:"settings,omitempty"`
	// Edits are the changes that the files of the user need for the step.
	Edits []Edit `json:"edits,omitempty"`
	// Old and New are what the two releases make of the settings of the first server. They are nil without a home.
	Old *deployment.Facts `json:"old,omitempty"`
	New *deployment.Facts `json:"new,omitempty"`
}

// Finding is a problem, which will break this deployment, or a note, which is to be checked by hand.
type Finding struct {
	finding.Finding
	// Step counts from 1. It is 0 for the reason of a stop.
	Step   int    `json:"step"`
	Source string `json:"source"`
	// IsSolvedByRunbook is true if the commands of a runbook solve the finding, or stop before it does harm.
	IsSolvedByRunbook bool `json:"solvedByRunbook,omitempty"`
	// IsUncertain is true for a note that would be a problem, or no finding, with more facts.
	IsUncertain bool `json:"uncertain,omitempty"`
	// Items has all items of a finding of package trial. The evidence has only the first ones. The pointer keeps findings comparable.
	Items *[]string `json:"items,omitempty"`
	// Consequence is what happens if the finding holds.
	Consequence Consequence `json:"consequence"`
	// Names has the variables, properties, tables or files that the finding is about.
	Names *[]string `json:"names,omitempty"`

	summary string
	// isProven is true for a problem, also after a runbook has made a step of it.
	isProven bool
	// lacksHome is true for a note about settings, if no settings were read.
	lacksHome bool
	hasEdits  bool
}

// Check returns the findings of the plan between the newest releases of two lines.
func Check(d Deployment, from, to Version) []finding.Finding {
	findings := []finding.Finding{}
	for _, f := range NewPlan(d, from.newest(), to.newest()).Findings {
		findings = append(findings, f.Finding)
	}
	return findings
}

// NewPlan examines an upgrade or a downgrade.
func NewPlan(d Deployment, from, to Release) Plan {
	steps := d.firstSteps(from, to)
	p := steps[0].plan()
	for _, other := range steps[1:] {
		p.include(other.plan(), other.before.Node.Name)
	}
	p.hasHome = d.Home != nil
	p.Unread = withNew(d.failedReads(), p.Unread)

	if from.line() < to.line() {
		p.Move = moveAdvice
	}
	if p.MustMove() {
		p.Move = embeddedAdvice
	}

	return p
}

// plan divides the whole way of one server into steps.
func (u transition) plan() Plan {
	p := Plan{Findings: []Finding{}, Unresolved: u.unresolved()}
	u.demanded = map[string]bool{}
	whole := u

	for _, stop := range known().Stops {
		if stop.applies(u) == no {
			continue
		}
		p.addFinding(stop, u, 0)

		u.to = stop.Via
		if u.Home != nil {
			u = u.withNode(u.before.Node)
		}
		p.addStep(u)
		u = u.next(whole.to)
	}
	p.addStep(u)

	p.NotExamined = whole.notExamined()
	p.Setup = whole.setup()
	return p
}

// HasProblems reports whether any finding is a problem.
func (p *Plan) HasProblems() bool { return len(p.Problems()) > 0 }

// transition is the step that is being examined.
type transition struct {
	Deployment
	from, to Release
	// before and after are the servers that the two releases make of the home. They are nil without a home.
	before, after *deployment.Server
	// isRecheck is true if the operator has made all changes.
	isRecheck bool
	// first is whether the step starts from the present state of the nodes.
	first bool
	// variables collects the names in placeholders that rules needed and that the files do not define.
	variables map[string]bool
	// corrected has the properties for which an earlier step has demanded another value.
	corrected map[string]bool
	// demanded has the title and the name of each cause that has stopped the server of an earlier step, and counts as removed.
	demanded map[string]bool
	// settings are the verdicts of this step.
	settings []Setting
}

// addFinding returns the edits for the causes that are certain.
func (p *Plan) addFinding(r rule, u transition, step int) (edits []Edit) {
	found, causes := r.examine(u)
	if len(causes) == 0 {
		return nil
	}

	f := Finding{Finding: found, Step: step, Source: r.Source, Consequence: r.Consequence, summary: r.Summary}
	f.IsUncertain = f.Level != cmp.Or(r.Level, finding.Problem)
	f.isProven = f.Level == finding.Problem
	f.lacksHome = u.Home == nil && slices.Contains(settingsProbes, r.Probe)
	if !slices.ContainsFunc(causes, func(c cause) bool { return !c.failsLater }) {
		f.Consequence = BreaksClients
	}

	if r.Probe == httpClientsProbe && f.IsUncertain {
		p.Unread = withNew(p.Unread, u.failedReadsOfClients())
	}

	// A runbook leaves out the steps for what is not certain, and has no statements for another database than MySQL. It never writes to
	// the definition of a container, so it cannot make that definition start.
	hasStatements := r.Probe == schemaProbe && len(u.statements()) > 0
	needsUser := u.isDefined() && f.Consequence == DoesNotStart
	f.IsSolvedByRunbook = step == 0 || hasStatements || (!f.IsUncertain && r.Runbook && !needsUser)

	if names := namesOf(causes); len(names) > 0 {
		f.Names = &names
	}
	for _, c := range causes {
		if c.holds == yes {
			edits = append(edits, c.edits...)
		}

		// The tables are left out of what is demanded, because a later step can need more of the same table.
		switch {
		case f.Consequence != DoesNotStart || f.lacksHome || c.failsLater:
		case !f.isProven || c.holds != yes:
			p.StartDependsOn = withNew(p.StartDependsOn, []string{c.name})
		case finders[r.Probe] != nil && r.Probe != schemaProbe && u.demanded != nil:
			u.demanded[r.Title+c.name] = true
		}
	}

	needsValue := slices.Contains(demandingProbes, r.Probe) && slices.ContainsFunc(causes, func(c cause) bool { return !c.isRenamed })
	for i := range edits {
		edits[i].IsAutomatic = r.Runbook && !u.after.Node.IsContainer && !needsValue
	}
	f.hasEdits = len(edits) > 0

	p.Findings = append(p.Findings, f)
	return edits
}

func (p *Plan) addStep(u transition) {
	k := known()
	s := Step{From: u.from, To: u.to, Rehearsals: []string{}, Before: u.todo(k.Before), During: u.todo(k.During), After: u.todo(k.After)}
	s.SQL = u.statements()
	s.Settings = u.judgeSettings()
	u.settings = s.Settings
	if u.Home != nil {
		s.Old = &u.before.Facts
		s.New = &u.after.Facts
	}
	for _, tried := range triedPaths() {
		if tried.From.line() != u.from.line() || tried.To.line() != u.to.line() {
			continue
		}
		s.Rehearsals = append(s.Rehearsals, tried.String())
		s.Rehearsed = s.Rehearsed || (tried.From == u.from && tried.To == u.to && u.meets(tried.Setup) != no)
	}

	s.Edits = append(u.editImage(), u.editOptions()...)
	p.StartDependsOn = withNew(p.StartDependsOn, u.unexaminedForStart())
	for _, r := range k.Rules {
		s.Edits = withEdits(s.Edits, p.addFinding(r, u, len(p.Steps)+1))
	}
	p.Steps = append(p.Steps, s)
}

func (u transition) todo(actions []rule) (texts []string) {
	for _, a := range actions {
		if a.applies(u) != no {
			texts = append(texts, a.Next)
		}
	}
	return texts
}

func (u transition) notExamined() (list []string) {
	add := func(missing bool, format string, args ...any) {
		if missing {
			list = append(list, fmt.Sprintf(format, args...))
		}
	}
	add(len(u.Nodes) == 0, "the health, mode and clients of the servers: name them with --target")
	add(u.Data == nil, "what the new releases do to your data: name it with --target or --snapshot")
	if u.Data != nil {
		for _, unread := range u.Data.Unread() {
			add(snapshot.Hides(unread), "%s", snapshot.DescribeUnread(unread))
		}
		list = append(list, "what no snapshot has: "+strings.Join(u.Data.Omissions().Omitted, "; "))
	}
	add(u.single() == maybe, "whether this is a cluster: the plan assumes one")
	add(u.members() > len(u.Nodes), "%d of %d members: name all with --target", u.members()-len(u.Nodes), u.members())
	for _, n := range u.Nodes {
		add(len(n.unread) > 0, "what %s did not show: %s", n.Address, strings.Join(n.unread, ", "))
	}
	add(u.Home == nil, "properties, plugins, data files and logs: name the directory of a node with --home")
	if u.Home != nil {
		otherFiles := u.before.UnusedFiles()
		if _, hasOverridden := u.before.CustomProperties(); hasOverridden {
			otherFiles = append(otherFiles, "the lines of "+upgradefacts.CustomProperties+" that conf overrides")
		}

		add(len(otherFiles) > 0, "other files of settings: %s", plaintext.List(otherFiles, ", ", 50))
		add(!upgradefacts.KnowsSettings(u.from.inTable()) || !upgradefacts.KnowsSettings(u.to.inTable()),
			"how releases outside %s read settings", upgradefacts.KnownSettings)
		list = append(list, u.before.Unread()...)
		add(!u.Home.hasData, "the files of Derby and Raft: --home has nothing readable in data")
		add(u.single() != yes && u.before.Node.Name == "", "the files of the other nodes: repeat the check with each as --home")
	}
	add(u.Schema == nil && u.embedded() != yes, "the tables of an external database: name the output of mysqldump --no-data with --schema")
	add(len(u.variables) > 0, "the values of %s", strings.Join(slices.Sorted(maps.Keys(u.variables)), ", "))
	add(known().Newest.before(u.to), "what has changed after Nacos %s", known().Newest)
	isDefined := u.isDefined()
	add(isDefined, "the contents of the image, and what your shell or your tools change in its definition")
	add(!isDefined, "the environment and the command line of the servers, which override their properties")

	return append(list, "the Java version and firewalls")
}
