package watch

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// Operators stay on each version of a path for days, and some damage hits only what a version has written itself. So a rehearsal creates,
// updates and deletes durable data on each version. The switches are left out, because there is only one set of them: the user's.

// operator makes those changes, under names that the comparison of the user's data leaves out.
type operator struct {
	name string
	// round counts the sets of changes.
	round int
	// hasBetas is false unless the storage is known to take them in every release.
	hasBetas bool
	copied   *restore.Copy
	// written is what the servers have acknowledged in the last round.
	written restore.Acknowledged
}

func newOperator(hasBetas bool) *operator {
	return &operator{name: "tck-operator-" + redact.TestID(0), hasBetas: hasBetas, copied: restore.NewCopy()}
}

// state returns the data of the round. Each kind has an item that the round changes, and an item that takes the place of an earlier item.
// The instances of the round are as registered, or with isUpdated as an operator changes them.
func (o *operator) state(isUpdated bool) (s snapshot.Snapshot) {
	value := fmt.Sprint("round ", o.round)
	ofRound := fmt.Sprint(o.name, "-", o.round)
	metadata := map[string]string{"round": fmt.Sprint(o.round)}

	s.Namespaces = []seed.Namespace{{ID: o.name, Name: fmt.Sprint("round", o.round)}, {ID: ofRound, Name: ofRound}}
	s.Users = []seed.User{{Name: ofRound}}
	s.Roles = []seed.Role{{Role: ofRound, User: ofRound}}
	s.Permissions = []seed.Permission{{Role: ofRound, Resource: o.name + ":*:*", Action: "r"}}

	for _, dataID := range []string{o.name, ofRound} {
		s.Configs = append(s.Configs, seed.Config{Namespace: o.name, Group: o.name, DataID: dataID, Content: value})
	}
	if o.hasBetas {
		s.Configs = append(s.Configs, seed.Config{Namespace: o.name, Group: o.name, DataID: ofRound, Content: "beta", Beta: "127.61.0.1"})
	}

	weighted := seed.Instance{IP: fmt.Sprint("127.61.1.", o.round+1), Port: 9}
	disabled := seed.Instance{IP: fmt.Sprint("127.61.2.", o.round+1), Port: 9}
	if isUpdated {
		weighted.Weight = new(7.0)
		weighted.Metadata = metadata
		disabled.Enabled = new(false)
	}

	// The first instance stays, because an empty service keeps a cluster in the mode of 1.x.
	s.Services = []seed.Service{{
		Namespace: o.name, Group: o.name, Name: o.name, Metadata: metadata,
		Clusters:  []seed.Cluster{{Name: "DEFAULT", Checker: seed.Checker{Type: "TCP"}, Metadata: metadata}},
		Instances: []seed.Instance{{IP: "127.61.0.1", Port: 9}, weighted, disabled},
	}}

	return s
}

// takeRound changes the data, also if some writes fail.
func (o *operator) takeRound(ctx context.Context, nodes []*fixtures.Target) error {
	// The updates follow even after a conflict, because they show the most common damage.
	o.round++
	notCreated := o.write(ctx, nodes, o.state(false), restore.Options{CatchUp: o.copied, HealthyInstances: restore.Delete})
	notUpdated := o.write(ctx, nodes, o.state(true), restore.Options{Update: true})

	return cmp.Or(notCreated, notUpdated)
}

func (o *operator) write(ctx context.Context, nodes []*fixtures.Target, s snapshot.Snapshot, options restore.Options) error {
	options.Only = []string{o.name}
	plan, err := restore.NewPlan(ctx, s, nodes, options)
	if err != nil {
		return err
	}

	applyErr := plan.Apply(ctx)
	o.written.Add(plan)
	if err := o.copied.Record(plan); err != nil {
		return err
	}
	if conflicts := plan.ConflictingItems(); applyErr == nil && len(conflicts) > 0 {
		return fmt.Errorf("earlier changes are gone: %s", some(conflicts))
	}
	if unread := slices.IndexFunc(plan.Diff.UnreadAfter, hidesEdits); applyErr == nil && unread >= 0 {
		return fmt.Errorf("the run cannot read %s", snapshot.DescribeUnread(plan.Diff.UnreadAfter[unread]))
	}

	return applyErr
}

// hidesEdits is false for betas, which some deployments cannot read although they have none.
func hidesEdits(u seed.Unread) bool { return snapshot.Hides(u) && u.Part != snapshot.PartBetas }

func (o *operator) read(ctx context.Context, nodes []*fixtures.Target) snapshot.Snapshot {
	isOfOthers := func(name string) bool { return name != "" && !strings.HasPrefix(name, o.name) }
	s, _ := capture.Take(ctx, nodes, capture.Options{Only: []string{o.name}, Skip: isOfOthers}) // the run notices that ctx has ended

	return s
}

// losses returns what has become of the last round.
func (o *operator) losses(ctx context.Context, nodes []*fixtures.Target) compare.Diff {
	if o == nil {
		return compare.Diff{}
	}

	return o.written.Losses(o.read(ctx, nodes)).Of(isData)
}

// Edit is one round of the changes of an operator.
type Edit struct {
	Version string `json:"version"`
	// Problem is empty if all writes have worked.
	Problem string `json:"problem,omitempty"`
	// WrongRead is nil if the first read has shown all that was acknowledged.
	WrongRead *WrongRead `json:"wrongRead,omitempty"`
}

// edit lets the operator of a rehearsal work on the version that the nodes have now.
func (r *runner) edit(ctx context.Context) {
	version := members.Version(ctx, r.Nodes[0].HTTPOptions())
	// Persistent writes are not safe on nodes of 2.0 that are to go back to 1.x.
	if !r.IsRehearsal || ctx.Err() != nil || (r.in1x && !release.Is1x(version)) {
		return
	}

	r.scenario.ShowProgress("creating, updating and deleting data, as an operator does")
	isBeforeUpgrade := r.observer.operator == nil
	if isBeforeUpgrade {
		r.observer.operator = newOperator(r.observer.before.About().Storage == snapshot.ExternalStorage)
		_ = r.observer.operator.takeRound(ctx, r.Nodes) // it makes the items that the next round updates and deletes
	}
	o := r.observer.operator

	edit := Edit{Version: release.Name(version)}
	if err := o.takeRound(ctx, r.Nodes); err != nil {
		edit.Problem, _, _ = strings.Cut(err.Error(), "\n")
	}

	var unseen []compare.Change
	edit.WrongRead, unseen = awaitRightRead(ctx, healingTime, func() compare.Diff { return o.losses(ctx, r.Nodes) })
	if isBeforeUpgrade { // the upgrade cannot lose what the old version has never shown
		o.written.Forget(unseen)
	}

	if ctx.Err() == nil {
		r.rec.Fact(EventEdit, edit)
	}
}

// failedEdits describes the rounds in which a write has failed.
func (r *Record) failedEdits() (lines []string) {
	for _, edit := range r.Edits {
		if edit.Problem != "" {
			lines = append(lines, "on "+edit.Version+": "+edit.Problem)
		}
	}

	return lines
}
