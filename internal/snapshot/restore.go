package snapshot

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Restoration is the plan that creates the durable items of a snapshot which a server lacks. It replaces and deletes nothing.
type Restoration struct {
	Steps []Step
	// Diff goes from the snapshot to the server.
	Diff Diff

	omitted []string
	wanted  Snapshot
	nodes   []*fixtures.Target
	options Options
}

// PlanRestoration only reads. An item counts as missing if no node has it.
func PlanRestoration(ctx context.Context, wanted Snapshot, nodes []*fixtures.Target, o Options) (*Restoration, error) {
	o.Also = wanted.NamespaceIDs()
	found, err := Take(ctx, nodes, o)
	if err != nil {
		return nil, err
	}
	r := &Restoration{Diff: Compare(wanted, found), wanted: wanted, nodes: nodes, options: o}
	p := planner{client: newClient(nodes[0], o.Rate), missing: map[Key]bool{}, found: found, present: found.items()}
	defer p.close()
	if err := p.chooseVersion(ctx); err != nil {
		return nil, fmt.Errorf("expected an answer of %s: %w", nodes[0].Name, err)
	}
	p.is1x = release.Is1x(found.about().Nodes[0].Version)
	p.hasV2 = p.send(ctx, api.V2.ListNamespaces()).Namespaces() != nil
	for _, c := range r.Diff.Changes {
		p.missing[c.Key] = c.How == Missing && (c.IsLoss() || c.isReplaced)
	}
	for _, d := range r.Diff.DisagreedAfter {
		delete(p.missing, keyOf(d))
	}
	p.plan(wanted)
	r.Steps = p.steps
	r.omitted = p.omitted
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

// Text lists the plan for a terminal.
func (r *Restoration) Text() string {
	var t table
	for _, s := range r.Steps {
		switch {
		case s.Obstacle != "":
			t.add("cannot", s.String()+": "+s.Obstacle)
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
		if c.How == Changed && c.IsLoss() && c.Kind != Ephemeral && c.Kind != Access {
			t.add("keep", c.String())
		} else if c.Kind == User && c.Excuse != "" {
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

// Apply makes the writes, and reads the server again. Its error names each item that is not there afterwards.
func (r *Restoration) Apply(ctx context.Context) error {
	if risk := r.riskOf(ctx, harm.PersistentNaming); risk != nil {
		return risk
	}
	// A cluster of 1.x can lose an acknowledged write to the next one for the same service, if that arrives before it is replicated.
	const rounds = 3
	failed, left := map[Key]error{}, r
	for round := 0; round < rounds && left.hasOpenWrite(failed); round++ {
		err := left.write(ctx, failed)
		if err != nil {
			return err
		}
		poll.Until(ctx, 3*replicationTime, time.Second, func() bool {
			left, err = PlanRestoration(ctx, r.wanted, r.nodes, r.options)
			return err != nil || !left.hasOpenWrite(failed)
		})
		if err != nil {
			return err
		}
	}
	written := map[Key]bool{}
	for _, s := range r.Steps {
		written[s.Key] = s.Obstacle == ""
	}
	var problems []error
	for _, s := range left.Steps {
		if cause, refused := failed[s.Key]; refused {
			problems = append(problems, fmt.Errorf("%s was not created: %w", s, cause))
		} else if s.Obstacle == "" {
			problems = append(problems, fmt.Errorf("%s was written, but the server does not show it", s))
		} else if written[s.Key] {
			problems = append(problems, fmt.Errorf("%s was written, but %s", s, s.Obstacle))
		}
	}
	return inputfile.Join(problems)
}

// hasOpenWrite reports whether a step is left that can be taken and has not failed.
func (r *Restoration) hasOpenWrite(failed map[Key]error) bool {
	return slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Obstacle == "" && failed[s.Key] == nil })
}

// write leaves out the steps that have failed before, and adds those that fail now. It stops if many failures follow each other.
func (r *Restoration) write(ctx context.Context, failed map[Key]error) error {
	const mostInARow, progressPeriod = 10, 2 * time.Second
	c := newClient(r.nodes[0], r.options.Rate)
	defer c.close()
	inARow, reported := 0, time.Now()
	steps := slices.DeleteFunc(slices.Clone(r.Steps), func(s Step) bool { return s.Obstacle != "" || failed[s.Key] != nil })
	for i, s := range steps {
		if r.options.Progress != nil && time.Since(reported) >= progressPeriod {
			reported = time.Now()
			r.options.Progress(fmt.Sprintf("writing: %d of %d", i, len(steps)))
		}
		err := c.create(ctx, s)
		if err == nil {
			inARow = 0
			continue
		}
		failed[s.Key] = err
		inARow++
		if inARow == mostInARow || ctx.Err() != nil {
			return fmt.Errorf("stopped after %d of %d writes, at %s: %w; it is safe to repeat this command", i, len(steps), s, err)
		}
	}
	return nil
}

// create repeats a write that the server cannot do yet: in 1.x, a new service takes a moment to appear.
func (c *client) create(ctx context.Context, s Step) (err error) {
	poll.Until(ctx, replicationTime, retryPause, func() bool {
		if s.check.Path != "" && hasContent(c.send(ctx, s.check)) { // a client was faster
			err = nil
			return true
		}
		a := c.send(ctx, s.write)
		if a.Acknowledged() {
			err = nil
			return true
		}
		err = answerError{a}
		isRefusal := a.Status >= http.StatusBadRequest && a.Status < http.StatusInternalServerError && !a.IsNotFound()
		return isRefusal
	})
	return err
}

func hasContent(a api.Answer) bool { return a.Status == http.StatusOK && a.Content()["content"] != nil }
