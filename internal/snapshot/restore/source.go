package restore

import (
	"errors"
	"fmt"

	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/compare"
)

// An address is no proof that a source is the same: a tunnel can lead to another cluster, a server can start without its data, and seeds
// have no address at all. So a record holds only for a source that still has most of its items.

// The causes of the errors of Plan.CheckSource.
var (
	ErrOtherSource  = errors.New("it may be of another cluster, or of a cluster that has lost its data")
	ErrUnreadSource = errors.New("too much of its cluster could not be read: take a new snapshot")
)

// overlap counts the recorded items by what a snapshot says about them.
type overlap struct{ found, absent, unknown int }

func (o overlap) check() error {
	isMost := func(some, others int) bool { return others == 0 || some > others }
	if isMost(o.found, o.absent+o.unknown) {
		return nil
	}

	cause := ErrOtherSource
	if isMost(o.found+o.unknown, o.absent) {
		cause = ErrUnreadSource
	}

	return fmt.Errorf("expected a snapshot with most of the items that earlier restores have copied, found %d of %d: %w",
		o.found, o.found+o.absent+o.unknown, cause)
}

// overlapWith counts only the items that say something about the source of a plan.
func (c *Copy) overlapWith(r *Plan) (o overlap) {
	items := r.source.Items()
	services := r.source.ServicesByKey()
	for key := range c.items {
		isSetting := key.Kind == snapshot.Settings || key.Kind == snapshot.Cluster
		switch {
		case compare.IsBuiltInAdministrator(key): // every cluster has it
		case items[key].Count > 0:
			o.found++
		case isSetting && len(services[key.Owner()].Instances) == 0: // servers remove a service whose clients have moved
		case r.present[key].Count == 0 && snapshot.WasRead(r.found.About(), key): // both sides have deleted it
		case snapshot.WasRead(r.source.About(), key):
			o.absent++
		case !r.source.IsComplete(): // otherwise, the user has chosen other namespaces
			o.unknown++
		}
	}

	return o
}

// checkSource trusts a record in memory, whose owner knows its source.
func (c *Copy) checkSource(r *Plan) error {
	if c == nil || c.file == "" || len(c.items) == 0 || r.options.IsSameSource {
		return nil
	}

	return c.overlapWith(r).check()
}

// CheckSource returns the error with which Apply refuses a catch-up whose record may be of another source.
func (r *Plan) CheckSource() error { return r.options.CatchUp.checkSource(r) }
