package restore

import (
	"errors"
	"fmt"
	"maps"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// An address is no proof that a source is the same: a tunnel can lead to another cluster, a server can start without its data, and seeds
// have no address at all. So a record holds only for a source that still has most of its items. Nacos has two stores, and
// can lose either store alone, so each store needs its own majority.

type store string

const (
	database store = "the database (configurations, namespaces and accounts)"
	raftData store = "the Raft data (persistent instances, settings of services, and switches)"
)

var stores = []store{database, raftData}

func storeOf(key snapshot.Key) store {
	if key.Kind.Part() == snapshot.PartServices || key.Kind == snapshot.Switch {
		return raftData
	}

	return database
}

// The causes of the errors of Plan.CheckSource.
var (
	ErrOtherSource  = errors.New("it may be of another cluster, or of a cluster that has lost its data")
	ErrUnreadSource = errors.New("too much of its cluster could not be read: take a new snapshot")
)

// overlap counts the recorded items by what a snapshot says about them.
type overlap struct{ found, absent, unknown int }

func (o overlap) check(of store) error {
	isMost := func(some, others int) bool { return others == 0 || some > others }
	if isMost(o.found, o.absent+o.unknown) {
		return nil
	}

	cause := ErrOtherSource
	if isMost(o.found+o.unknown, o.absent) {
		cause = ErrUnreadSource
	}

	return fmt.Errorf("expected a snapshot with most of the items that earlier restores have copied, found %d of %d in %s: %w",
		o.found, o.found+o.absent+o.unknown, of, cause)
}

// overlapWith counts only the items of a store that say something about the source of a plan.
func (c *Copy) overlapWith(r *Plan, of store) (o overlap) {
	items := r.source.Items()
	inUse := settingsInUse(r.source)
	for key := range c.items {
		switch {
		case storeOf(key) != of:
		case r.moved[key]: // the user has said why the source lacks it
		case compare.IsBuiltInAdministrator(key): // every cluster has it
		case items[key].Count > 0:
			o.found++
		case isSetting(key) && !inUse[key]: // the settings of a service or a cluster go when its clients have moved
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

	var problems []error
	for _, each := range stores {
		problems = append(problems, c.overlapWith(r, each).check(each))
	}

	return errors.Join(problems...)
}

// forgetOtherSource keeps only the items of the stores that are known to be the same in the source of a plan.
func (c *Copy) forgetOtherSource(r *Plan) {
	for _, each := range stores {
		if c.overlapWith(r, each).check(each) != nil {
			maps.DeleteFunc(c.items, func(key snapshot.Key, _ copiedItem) bool { return storeOf(key) == each })
		}
	}
}

// CheckSource returns the error with which Apply refuses a catch-up whose record may be of another source.
func (r *Plan) CheckSource() error { return r.options.CatchUp.checkSource(r) }
