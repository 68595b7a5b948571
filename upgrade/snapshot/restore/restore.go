// Package restore creates the durable items of a snapshot that a server lacks.
//
// Before the first write, backup.go saves what a plan overwrites or deletes. The backup is a snapshot, so the same planner and guards
// put it back. expiring.go records the settings that servers drop: a cutover reads that list, and no catch-up does.
package restore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options say how to restore a snapshot. All are optional.
type Options struct {
	// Rate limits the requests per second to each node. 0 is no limit.
	Rate int
	// Only limits the services and configurations that are read and restored to these namespaces.
	Only []string
	// Update puts back the fields that an item on the server has lost.
	Update bool
	// OnlyHealth makes no other write than this: an instance without a health check that is no longer healthy is registered again.
	OnlyHealth bool
	// CatchUp, unless it is nil, also brings the changes and deletions since that copy.
	CatchUp *Copy
	// IsSameSource confirms that the snapshot is of the cluster of that copy, even if it lacks most of the copied items.
	IsSameSource bool
	// HealthyInstances is only for a catch-up.
	HealthyInstances Choice
	// SaveBackup gets the items that Apply overwrites or deletes, if there are any, before the first write. After an error, nothing is written.
	SaveBackup func(snapshot.Snapshot) error
	// IsSimulated says that the nodes are reference servers. They report the releases of Nacos, but a restored beta does not harm them.
	IsSimulated bool
	// Progress gets a line every few seconds.
	Progress func(string)
}

// Plan creates the durable items of a snapshot which a server lacks. Only a catch-up deletes items. Only a catch-up and the restore of
// a backup replace values.
type Plan struct {
	Steps []Step
	// Diff goes from the snapshot to the server.
	Diff compare.Diff
	// Statements are the SQL for what no API writes. They have the hashes of passwords.
	Statements []string

	omitted   []string
	updatable map[snapshot.Key]bool
	conflicts map[snapshot.Key]string
	// moved has the instances that stay because of Keep.
	moved map[snapshot.Key]bool
	// backup has the items of replaced. irreversible says why some of them cannot be put back whole.
	backup       snapshot.Snapshot
	replaced     replacements
	irreversible map[snapshot.Key]string
	// droppedFields has the attributes that the items on the server have lost.
	droppedFields map[snapshot.Key][]string
	// left is the plan for what Apply has not achieved. attempted has the items for which it sent a write, and written the items whose
	// write the server has acknowledged. kept has the items that somebody else wrote first. All four are nil before Apply.
	left                     *Plan
	attempted, written, kept map[snapshot.Key]bool

	// found is the state of the server, with the items present and the API api.
	found   snapshot.Snapshot
	present snapshot.Items
	api     *api.Version

	// wanted is the part of source within Options.Only.
	source  snapshot.Snapshot
	wanted  snapshot.Snapshot
	items   snapshot.Items
	nodes   []*fixtures.Target
	options Options
}

// NewPlan only reads. An item counts as missing if no node has it.
func NewPlan(ctx context.Context, wanted snapshot.Snapshot, nodes []*fixtures.Target, o Options) (*Plan, error) {
	if wanted.IsBackup() && o.CatchUp != nil {
		return nil, ErrPartialSource
	}

	return newPlan(ctx, wanted, nodes, o, nil)
}

// mayOverwrite reports whether a restore can do more than create items.
func (o Options) mayOverwrite(source snapshot.Snapshot) bool {
	return o.Update || o.CatchUp != nil || source.IsBackup()
}

// newPlan gets a nil map for the first round.
func newPlan(ctx context.Context, source snapshot.Snapshot, nodes []*fixtures.Target, o Options, created map[snapshot.Key]bool) (*Plan, error) {
	wanted := source.Within(o.Only)
	reading := capture.Options{
		Rate: o.Rate, Contents: o.mayOverwrite(source), Only: o.namespacesToRead(wanted), Also: wanted.NamespaceIDs(),
		Expected: wanted.Services, Progress: o.Progress,
	}
	found, err := capture.Take(ctx, nodes, reading)
	if err != nil {
		return nil, err
	}
	r := &Plan{Diff: compare.Snapshots(wanted, found), source: source, wanted: wanted, nodes: nodes, options: o}
	p := planner{
		Client: client.New(nodes[0], o.Rate), found: found, mayUpdate: o.Update, healthy: o.HealthyInstances, undone: replacementsIn(source),
		missing: map[snapshot.Key]bool{}, changed: map[snapshot.Key]bool{}, created: created, onlyHealth: o.OnlyHealth,
	}
	defer p.Close()
	if err := p.ChooseVersion(ctx); err != nil {
		return nil, fmt.Errorf("expected an answer of %s: %w", nodes[0].Name, err)
	}
	p.is1x = release.Is1x(found.About().Nodes[0].Version)
	p.hasV2 = p.hasNamingOfV2(ctx)
	p.hasBasicConfigs = p.ignoresDetails(ctx)
	for _, c := range r.Diff.Changes {
		p.missing[c.Key] = c.How == snapshot.Missing && (c.IsLoss() || c.Reason == compare.Replaced)
		p.changed[c.Key] = c.How == snapshot.Changed && c.IsLoss()
	}
	for _, d := range r.Diff.DisagreedAfter {
		delete(p.missing, snapshot.KeyOfDisagreement(d))
		delete(p.changed, snapshot.KeyOfDisagreement(d))
	}

	r.items = wanted.Items()
	p.wanted = r.items
	p.disputed = r.readDisputed(ctx, &p)
	if o.CatchUp != nil {
		p.copied = o.CatchUp.items
	}
	p.plan(wanted)
	p.dropDoubtfulSteps(wanted)
	if o.OnlyHealth {
		p.steps = slices.DeleteFunc(p.steps, func(s Step) bool { return !s.isOfHealth() })
	}
	r.moved = p.movedInstances(source)
	p.deletions(wanted, o.Only, r.moved)
	if source.IsBackup() {
		r.Diff = p.savedPartOf(r.Diff)
	}
	p.blockNotShown(r.Diff.NotShown)
	r.present = p.present
	r.found = found
	r.conflicts = p.conflicts
	r.api = p.API
	r.Steps = p.steps
	r.Statements = p.statements(wanted)
	r.omitted = p.omitted
	r.updatable = p.updatable
	r.droppedFields = p.droppedFields(r.Diff.Changes)
	r.blockHarmfulSteps(ctx, r.Steps)
	if o.SaveBackup != nil && created == nil {
		r.planBackup(ctx, p)
	}

	return r, nil
}

// dropDoubtfulSteps leaves out each update of an item that was not read whole, and each permission whose meaning is not known.
func (p *planner) dropDoubtfulSteps(wanted snapshot.Snapshot) {
	isOfVersion := func(u seed.Unread) bool { return u.Part == snapshot.PartVersion && u.Node == "" }
	lacksVersion := slices.ContainsFunc(slices.Concat(wanted.Unread(), p.found.Unread()), isOfVersion)

	p.steps = slices.DeleteFunc(p.steps, func(s Step) bool {
		return (s.Fields != nil && p.isInDoubt(wanted, s.Key)) || (s.Kind == snapshot.Permission && lacksVersion)
	})
}

// blockHarmfulSteps keeps betas and names with a slash from the clusters that they would damage.
func (r *Plan) blockHarmfulSteps(ctx context.Context, steps []Step) {
	if r.options.IsSimulated {
		return
	}
	deployment := sync.OnceValue(func() harm.Deployment { return harm.Examine(ctx, fixtures.HTTPOptionsOf(r.nodes)) })
	for i, s := range steps {
		write := s.harmfulWrite()
		if write == "" || s.Obstacle != "" || s.deletes {
			continue
		}
		if risk := deployment().RiskOf(write); risk != nil {
			steps[i].Obstacle = risk.Reason()
		}
	}
}

// harmfulWrite returns the kind of write for which a single step is left out, "" for most.
func (s Step) harmfulWrite() harm.Write {
	switch {
	case s.Kind == snapshot.Beta:
		return harm.GrayRelease
	case s.Kind.Part() == snapshot.PartServices && strings.Contains(s.Namespace+s.Name, "/"):
		return harm.SlashInName
	}
	return ""
}

func (r *Plan) riskOf(ctx context.Context, write harm.Write) *harm.Risk {
	return harm.Examine(ctx, fixtures.HTTPOptionsOf(r.nodes)).RiskOf(write)
}

// riskOfConfigs sends a request that is no GET, so only Apply asks for it.
func (r *Plan) riskOfConfigs(ctx context.Context) *harm.Risk {
	count := 0
	for _, s := range r.Steps {
		if s.Obstacle == "" && (s.Kind == snapshot.Config || s.Kind == snapshot.Beta) {
			count++
		}
	}
	if count <= harm.FewConfigs || r.options.IsSimulated {
		return nil
	}

	risk := harm.RiskOfManyConfigs(ctx, fixtures.HTTPOptionsOf(r.nodes))
	if risk != nil {
		risk.Remedy = "accept that with --disposable, or " + risk.Remedy
	}

	return risk
}

// Writes counts the steps without an obstacle.
func (r *Plan) Writes() (count int) {
	for _, s := range r.Steps {
		if s.Obstacle == "" {
			count++
		}
	}
	return count
}

// Kept names the items that Apply has left alone because somebody else wrote them meanwhile, and that differ from the snapshot.
func (r *Plan) Kept() (lines []string) {
	for _, c := range cmp.Or(r.left, r).Diff.Changes {
		if r.kept[c.Key] {
			lines = append(lines, c.String()+"; "+errWrittenMeanwhile.Error())
		}
	}

	return lines
}

// IsComplete reports whether the plan rests on all data: the snapshot has all that its server had, and the server has shown all that
// it has of the snapshot.
func (r *Plan) IsComplete() bool {
	// Later rounds create the items that the first plan has missed, but they do not update or delete items.
	if r.options.mayOverwrite(r.source) && slices.ContainsFunc(r.Diff.UnreadAfter, snapshot.Hides) {
		return false
	}

	latest := cmp.Or(r.left, r)
	return !slices.ContainsFunc(latest.Diff.UnreadAfter, snapshot.Hides) && len(latest.fieldsNotShown()) == 0 && len(r.unsaved()) == 0
}

func (r *Plan) fieldsNotShown() []compare.NotShown {
	return slices.DeleteFunc(slices.Clone(r.Diff.NotShown), func(n compare.NotShown) bool { return n.Fields == nil })
}

// unsaved returns the data that the snapshot may lack. A failure at a further node counts only if it can hold back a step.
func (r *Plan) unsaved() []seed.Unread {
	mayHoldBack := r.options.Update || r.options.CatchUp != nil

	return slices.DeleteFunc(slices.Clone(r.Diff.UnreadBefore), func(u seed.Unread) bool {
		return !snapshot.Hides(u) || u.Part == snapshot.PartClientReads || (u.Node != "" && !mayHoldBack)
	})
}

// NewlyUnread names what the server has shown for the plan, but not after the writes.
func (r *Plan) NewlyUnread() (lines []string) {
	for _, u := range cmp.Or(r.left, r).Diff.UnreadAfter {
		if snapshot.Hides(u) && !slices.Contains(r.Diff.UnreadAfter, u) {
			lines = append(lines, snapshot.DescribeUnread(u))
		}
	}

	return lines
}

// NotRestored names what no snapshot can have, and what only clients can bring back, for a terminal.
func (r *Plan) NotRestored() (text string) {
	if lost := r.Diff.Of(func(k snapshot.Kind) bool { return k == snapshot.Ephemeral }).Losses(snapshot.Missing); lost != "" {
		text = "Left to their clients: " + lost + ".\n"
	}
	if r.wanted.Seed.Snapshot == nil || r.wanted.IsBackup() { // neither file stands for a whole database
		return text
	}

	return text + r.wanted.Omissions().Line("Not in the snapshot")
}

// Text lists the plan for a terminal.
func (r *Plan) Text() string {
	var t snapshot.Table
	hasStep := map[snapshot.Key]bool{}
	for _, s := range r.Steps {
		hasStep[s.Key] = s.Obstacle == ""
		switch {
		case s.Obstacle != "":
			t.Add("cannot", s.String()+": "+s.Obstacle)
		case s.deletes:
			t.Add("delete", s.String())
		case s.replaces:
			t.Add("update", s.String()+": replace "+strings.Join(s.Fields, ", "))
		case s.Fields != nil:
			t.Add("update", s.String()+": put back "+strings.Join(s.Fields, ", "))
		case s.Remark != "" && s.Without != "":
			t.Add("create", s.String()+": "+s.Remark+"; without "+s.Without)
		case s.Remark != "":
			t.Add("create", s.String()+": "+s.Remark)
		case s.Without != "":
			t.Add("create", s.String()+": without "+s.Without)
		default:
			t.Add("create", s.String())
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(r.irreversible), snapshot.CompareKeys) {
		t.Add("no undo", key.String()+": "+r.irreversible[key])
	}
	if text := r.unsavedFields(); text != "" {
		t.Add("note", text)
	}
	for _, key := range slices.SortedFunc(maps.Keys(r.moved), snapshot.CompareKeys) {
		t.Add("keep", key.String()+": it is healthy, and only the server has it")
	}
	for _, text := range unwritable(r.wanted) {
		t.Add("cannot", text)
	}
	for _, text := range r.omitted {
		t.Add("leave out", text)
	}
	for _, c := range r.Diff.Changes {
		switch {
		case hasStep[c.Key] || r.conflicts[c.Key] != "":
		case r.updatable[c.Key]:
			t.Add("keep", c.String()+"; --update puts that back")
		case c.How == snapshot.Changed && c.IsLoss() && c.Kind != snapshot.Ephemeral && c.Kind != snapshot.Access:
			t.Add("keep", c.String())
		case c.Kind == snapshot.User && c.Excuse != "":
			t.Add("note", c.String())
		}
	}
	for _, text := range r.Conflicts() {
		t.Add("conflict", text)
	}
	for _, d := range r.Diff.DisagreedAfter {
		if !hasStep[snapshot.KeyOfDisagreement(d)] {
			t.Add("keep", snapshot.DescribeDisagreement(d))
		}
	}
	for _, n := range r.fieldsNotShown() {
		t.Add("not shown", n.String())
	}
	for _, u := range r.unsaved() {
		t.Add("not read", "in the snapshot: "+snapshot.DescribeUnread(u))
	}
	for _, u := range r.Diff.UnreadAfter {
		t.Add("not read", snapshot.DescribeUnread(u))
	}
	return t.String()
}
