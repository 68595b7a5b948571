package testcase

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

const (
	// ManyConfigsCheck is the check of many stored configurations.
	ManyConfigsCheck = "config." + Area + ".stored.many-configurations"
	// ManyConfigs is more than the largest page in which Nacos loads its cache at the start.
	// Source: nacos 2.5.1 config/server/utils/PropertyUtil.java, initAllDumpPageSize
	ManyConfigs = 1050
	// UpdatedConfigs of them are updated. A database can then return them last, unless the query has an order.
	UpdatedConfigs = 60
)

// StoredItem is a kind of data that must outlast restarts.
type StoredItem struct {
	Check string
	Area  *operations.Area
	// Case has the steps that create and read the item.
	Case *Case
}

// StoredItems returns the stored items of all areas.
func (l *Line) StoredItems() (all []StoredItem) {
	for _, a := range operations.Load().Areas {
		for _, name := range slices.Sorted(maps.Keys(a.Stored)) {
			c := &Case{Name: name, Given: l.Parse(a.States[a.Stored[name].Given]), Reads: l.Parse(a.Stored[name].Reads)}
			all = append(all, StoredItem{Check: a.Name + "." + Area + ".stored." + name, Area: a, Case: c})
		}
	}
	return all
}
