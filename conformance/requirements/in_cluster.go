package requirements

import (
	"cmp"
	"maps"
	"reflect"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// valueInCluster returns how the value of a single server changes on a node of a cluster, nil if it does not.
func (e entry) valueInCluster(r release.Release, single Value, named windows) *Value {
	entry, differs := at(e.InCluster, r)
	if !differs || single.Expected == "" {
		return nil
	}
	own := entry.on(r, e.ID, named)
	value := single
	value.Expected = own.Expected
	value.Window = cmp.Or(own.Window, single.Window)
	if own.Values != nil {
		value.Values = map[string]string{}
		maps.Copy(value.Values, single.Values)
		maps.Copy(value.Values, own.Values)
	}
	if reflect.DeepEqual(value, single) { // the entry ends an earlier one
		return nil
	}
	return &value
}

// checkInCluster rejects entries that leave checks out: a cluster is tested with all of them.
func (e entry) checkInCluster(variants []string, named windows, p *problems) {
	checkLines(e.InCluster, "inCluster", p)
	for _, r := range releases {
		entry, given := beginningAt(e.InCluster, r)
		switch {
		case !given:
		case entry.Expected == "" || entry.ExceptChecks != nil:
			p.add("inCluster: line %s: expected a value for all checks, found %+v", nameOf(r), entry)
		default:
			entry.check(r, variants, named, p)
		}
	}
}
