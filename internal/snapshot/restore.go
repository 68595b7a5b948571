package snapshot

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Restoration is the plan that creates the durable items of a snapshot which a server lacks. It deletes nothing, and replaces
// no value.
type Restoration struct {
	Steps []Step
	// Diff goes from the snapshot to the server.
	Diff Diff
	// Statements are the SQL for what no API writes. They have the hashes of passwords.
	Statements []string

	omitted   []string
	updatable map[Key]bool
	wanted    Snapshot
	nodes     []*fixtures.Target
	options   Options
}

// PlanRestoration only reads. An item counts as missing if no node has it.
func PlanRestoration(ctx context.Context, wanted Snapshot, nodes []*fixtures.Target, o Options) (*Restoration, error) {
	return planRestoration(ctx, wanted, nodes, o, nil)
}

func planRestoration(ctx context.Context, wanted Snapshot, nodes []*fixtures.Target, o Options, created map[Key]bool) (*Restoration, error) {
	o.Also = wanted.NamespaceIDs()
	o.Contents = o.Update
	found, err := Take(ctx, nodes, o)
	if err != nil {
		return nil, err
	}
	r := &Restoration{Diff: Compare(wanted, found), wanted: wanted, nodes: nodes, options: o}
	p := planner{
		client: newClient(nodes[0], o.Rate), found: found, mayUpdate: o.Update,
		missing: map[Key]bool{}, changed: map[Key]bool{}, created: created,
	}
	defer p.close()
	if err := p.chooseVersion(ctx); err != nil {
		return nil, fmt.Errorf("expected an answer of %s: %w", nodes[0].Name, err)
	}
	p.is1x = release.Is1x(found.about().Nodes[0].Version)
	p.hasV2 = p.send(ctx, api.V2.ListNamespaces()).Namespaces() != nil
	for _, c := range r.Diff.Changes {
		p.missing[c.Key] = c.How == Missing && (c.IsLoss() || c.isReplaced)
		p.changed[c.Key] = c.How == Changed && c.IsLoss()
	}
	for _, d := range r.Diff.DisagreedAfter {
		delete(p.missing, keyOf(d))
		delete(p.changed, keyOf(d))
	}
	p.plan(wanted)
	r.Steps = p.steps
	r.Statements = p.statements(wanted)
	r.omitted = p.omitted
	r.updatable = p.updatable
	r.blockHarmfulSteps(ctx)
	return r, nil
}

// blockHarmfulSteps keeps betas and names with a slash from the clusters that they would damage.
func (r *Restoration) blockHarmfulSteps(ctx context.Context) {
	if r.options.IsSimulated {
		return
	}
	deployment := sync.OnceValue(func() harm.Deployment { return harm.Examine(ctx, fixtures.HTTPOptionsOf(r.nodes)) })
	for i, s := range r.Steps {
		write := s.harmfulWrite()
		if write == "" || s.Obstacle != "" {
			continue
		}
		if risk := deployment().RiskOf(write); risk != nil {
			r.Steps[i].Obstacle = risk.Reason()
		}
	}
}

// harmfulWrite returns the kind of write for which a single step is left out, "" for most.
func (s Step) harmfulWrite() harm.Write {
	switch {
	case s.Kind == Beta:
		return harm.GrayRelease
	case s.Kind.part() == partServices && strings.Contains(s.Namespace+s.Name, "/"):
		return harm.SlashInName
	}
	return ""
}

func (r *Restoration) riskOf(ctx context.Context, write harm.Write) *harm.Risk {
	return harm.Examine(ctx, fixtures.HTTPOptionsOf(r.nodes)).RiskOf(write)
}

// Writes counts the steps without an obstacle.
func (r *Restoration) Writes() (count int) {
	for _, s := range r.Steps {
		if s.Obstacle == "" {
			count++
		}
	}
	return count
}

// IsComplete reports whether the plan rests on all data: the server has shown its own, and the snapshot lacks no data key.
func (r *Restoration) IsComplete() bool {
	return !slices.ContainsFunc(r.Diff.UnreadAfter, Hides) && len(r.unsaved()) == 0
}

func (r *Restoration) unsaved() []seed.Unread {
	return slices.DeleteFunc(slices.Clone(r.Diff.UnreadBefore), func(u seed.Unread) bool { return u.Cause != unsaved })
}

// NotRestored names what the snapshot cannot have, for a terminal.
func (r *Restoration) NotRestored() string {
	isUnwritten := func(c seed.Config) bool { return c.Tag != "" }
	if r.wanted.Seed.Snapshot == nil && len(r.wanted.Capacities) == 0 && !slices.ContainsFunc(r.wanted.Configs, isUnwritten) {
		return "" // a seed that someone wrote has no database behind it
	}
	return r.wanted.Omissions().lines("Not restored")
}

// Text lists the plan for a terminal.
func (r *Restoration) Text() string {
	var t table
	hasStep := map[Key]bool{}
	for _, s := range r.Steps {
		hasStep[s.Key] = s.Obstacle == ""
		switch {
		case s.Obstacle != "":
			t.add("cannot", s.String()+": "+s.Obstacle)
		case s.Fields != nil:
			t.add("update", s.String()+": put back "+strings.Join(s.Fields, ", "))
		case s.Remark != "":
			t.add("create", s.String()+": "+s.Remark)
		default:
			t.add("create", s.String())
		}
	}
	for _, text := range r.omitted {
		t.add("leave out", text)
	}
	for _, c := range r.Diff.Changes {
		switch {
		case hasStep[c.Key]:
		case r.updatable[c.Key]:
			t.add("keep", c.String()+"; --update puts that back")
		case c.How == Changed && c.IsLoss() && c.Kind != Ephemeral && c.Kind != Access:
			t.add("keep", c.String())
		case c.Kind == User && c.Excuse != "":
			t.add("note", c.String())
		}
	}
	for _, d := range r.Diff.DisagreedAfter {
		t.add("keep", DescribeDisagreement(d))
	}
	for _, u := range slices.Concat(r.unsaved(), r.Diff.UnreadAfter) {
		t.add("not read", DescribeUnread(u))
	}
	return t.String()
}
