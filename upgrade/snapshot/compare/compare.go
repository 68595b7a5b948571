// Package compare finds what is missing, changed or new in the second of two snapshots.
//
// A comparison has three stages. It finds the differences, which are facts without a verdict. It collects the evidence that can explain
// them. Then evidence.reasonFor gives each difference one Reason, which alone decides whether the change is a loss.
package compare

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// Snapshots returns what is missing, changed or new in the second snapshot, which can be of another server.
func Snapshots(before, after snapshot.Snapshot) Diff {
	c := newComparison(before, after, isSameDeployment(before, after))
	c.forgetUnneededAPIs()
	if !c.isSameDeployment {
		c.noteOtherAddresses()
	}

	return c.decide(c.evidence(nil))
}

// Deployment is the servers of both snapshots.
type Deployment struct {
	// Node is asked for the configuration history, with at most Rate requests per second.
	Node *fixtures.Target
	Rate int
	// IsFrozen says that changes were frozen, so that what clients have done is a loss too.
	IsFrozen bool
	// Began is when the reading of the first snapshot began. Without it, a new configuration of any age counts as published meanwhile.
	Began Moment
}

// InUse compares two snapshots of one deployment, whose clients went on between them. It excuses what they have published, and the
// instances and services that come and go. A deletion stays a loss, because a script can cause it as well as a client; the change
// says who made it. Of the disagreements between nodes, it keeps the new ones.
func InUse(ctx context.Context, before, after snapshot.Snapshot, deployment Deployment) Diff {
	c := newComparison(before, after, true) // even if its nodes have new addresses
	c.diff.DisagreedAfter = newDisagreements(c.diff.DisagreedBefore, c.diff.DisagreedAfter)

	// The report of an upgrade prints the statement, so it must be sure that there is a database.
	if before.About().Storage != snapshot.ExternalStorage && after.About().Storage != snapshot.ExternalStorage {
		c.diff.CountingSQL = ""
	}

	histories := c.readHistories(ctx, deployment)
	c.omitMigrated(histories)

	u := c.usage(histories, deployment.IsFrozen)
	u.broughtBack = c.readAges(ctx, deployment)

	return c.decide(c.evidence(u))
}

// Nodes returns how the node at an address differs from the first node of its cluster. Each node removes empty services and runs health
// checks at its own time, so these differences do not count.
func Nodes(first, other snapshot.Snapshot, address string) (found []seed.Disagreement) {
	for _, d := range newComparison(first, other, isSameDeployment(first, other)).differences {
		if d.expires() || d.isOfHealthCheck() {
			continue
		}

		found = append(found, seed.Disagreement{
			Kind: string(d.Kind), Namespace: d.Namespace, Name: d.Name, Member: d.Member,
			Node: address, How: string(d.how), Detail: d.detail, HasOtherHealth: d.hasOtherHealth(), HasOtherValues: d.hasOtherValues(),
		})
	}

	return found
}

func newDisagreements(before, after []seed.Disagreement) []seed.Disagreement {
	known := map[snapshot.Key]bool{}
	for _, d := range before {
		known[snapshot.KeyOfDisagreement(d)] = true
	}

	return slices.DeleteFunc(slices.Clone(after), func(d seed.Disagreement) bool {
		key := snapshot.KeyOfDisagreement(d)
		isCopy := key.Kind == snapshot.Ephemeral && snapshot.How(d.How) != snapshot.Missing // nodes keep dead instances for minutes
		return isCopy || known[key]
	})
}

// comparison has the differences between two snapshots.
type comparison struct {
	before, after snapshot.Snapshot
	// old and now are their items, without the attributes that either side does not show.
	old, now         snapshot.Items
	isSameDeployment bool

	// differences are sorted by their keys.
	differences []difference
	// diff has all of the result but its changes.
	diff Diff
	// neededParts are the parts that the second server lacks, and in which the first snapshot has data.
	neededParts map[string]bool
}

func newComparison(before, after snapshot.Snapshot, isSameDeployment bool) *comparison {
	c := &comparison{isSameDeployment: isSameDeployment, neededParts: map[string]bool{}}
	c.before = before.WithoutAIRegistry(nil)
	c.old = c.before.Items()
	c.after = after.WithoutAIRegistry(c.old)
	c.now = c.after.Items()
	c.diff = Diff{
		Compared: map[snapshot.Kind]int{}, UnreadBefore: before.Unread(), UnreadAfter: after.Unread(),
		DisagreedBefore: before.About().Disagreements, DisagreedAfter: after.About().Disagreements,
	}

	c.omitUnreadable()
	c.omitHiddenAttributes()
	c.omitUnsavedDataKeys()
	followMoves(c.old, c.now)

	c.compareItems()
	c.comparePermissions()
	c.compareEphemeralSettings()
	c.compareUsers()

	slices.SortFunc(c.differences, func(a, b difference) int { return snapshot.CompareKeys(a.Key, b.Key) })
	slices.SortFunc(c.diff.NotShown, func(a, b NotShown) int { return snapshot.CompareKeys(a.Key, b.Key) })

	return c
}

// decide returns the result, with a change for each difference.
func (c *comparison) decide(e evidence) Diff {
	d := c.diff
	d.Changes = []Change{}
	for _, each := range c.withDifferencesForClients(e.unserved) {
		d.Changes = append(d.Changes, e.describe(each, e.reasonFor(each)))
	}

	slices.SortFunc(d.Changes, func(a, b Change) int { return snapshot.CompareKeys(a.Key, b.Key) })

	return d
}
