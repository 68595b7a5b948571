package config

import (
	"cmp"
	"slices"
	"strings"
	"unique"
)

// Change is a change of the stored configurations. This file has all kinds.
//
// Other state is not stored: the served contents are rebuilt at startup, listeners and long polls end with the process.
type Change interface {
	apply(c *Store)
}

// Put creates or replaces a formal configuration.
type Put struct{ Config Config }

func (ch Put) apply(c *Store) {
	row := compact(ch.Config)
	e := c.entry(row.Key)
	switch old := e.row; {
	case old == nil:
		c.remember(&row)
	case old.ID == row.ID:
		replaceRow(c.rows, &row)
		replaceRow(c.inTenant[row.Namespace], &row)
	default:
		c.forget(old)
		c.remember(&row)
	}
	e.row = &row
	c.scheduleDump(e.key, "")
}

// Removed deletes a formal configuration. Its variants and its history stay.
type Removed struct{ Key Key }

func (ch Removed) apply(c *Store) {
	e := c.entries[ch.Key]
	if e == nil || e.row == nil {
		return
	}
	c.forget(e.row)
	e.row = nil
	c.scheduleDump(e.key, "")
}

// GrayPut creates or replaces a variant.
type GrayPut struct{ Gray Gray }

func (ch GrayPut) apply(c *Store) {
	g := ch.Gray
	g.Key = g.Key.compact()
	g.Content = strings.Clone(g.Content)
	g.IP = intern(g.IP)
	g.User = intern(g.User)
	e := c.entry(g.Key)
	c.lastID = max(c.lastID, g.ID)
	i, there := e.find(g.Name)
	if there {
		e.grays[i] = &g
	} else {
		e.grays = slices.Insert(e.grays, i, &g)
	}
	c.scheduleDump(e.key, g.Name)
}

// GrayRemoved deletes a variant.
type GrayRemoved struct {
	Key  Key
	Name string
}

func (ch GrayRemoved) apply(c *Store) {
	e := c.entries[ch.Key]
	if e == nil {
		return
	}
	if i, there := e.find(ch.Name); there {
		e.grays = slices.Delete(e.grays, i, i+1)
		c.scheduleDump(e.key, ch.Name)
	}
}

// HistoryAdded adds a row to the history.
type HistoryAdded struct{ Row History }

func (ch HistoryAdded) apply(c *Store) {
	row := ch.Row
	e := c.entry(row.Key)
	row.Key = e.key
	row.App = intern(row.App)
	row.ExtInfo = intern(row.ExtInfo)
	row.IP = intern(row.IP)
	row.User = intern(row.User)
	if e.row != nil && e.row.MD5 == row.MD5 && e.row.Content == row.Content {
		// share the memory
		row.Content = e.row.Content
		row.MD5 = e.row.MD5
	}
	byNID := func(a, b *History) int { return cmp.Compare(a.NID, b.NID) }
	c.history = insert(c.history, &row, byNID)
	e.history = insert(e.history, &row, byNID)
	c.nid = max(c.nid, row.NID)
	c.lastID = max(c.lastID, row.ID)
}

// HistoryRemoved deletes a row of the history.
type HistoryRemoved struct{ NID int64 }

func (ch HistoryRemoved) apply(c *Store) {
	i, there := slices.BinarySearchFunc(c.history, ch.NID, compareNID)
	if !there {
		return
	}
	e := c.entries[c.history[i].Key]
	c.history = slices.Delete(c.history, i, i+1)
	if i, there := slices.BinarySearchFunc(e.history, ch.NID, compareNID); there {
		e.history = slices.Delete(e.history, i, i+1)
	}
	c.release(e.key)
}

func compareNID(h *History, nid int64) int { return cmp.Compare(h.NID, nid) }

// HistoryNumbered keeps the last number of the history when all rows are deleted.
type HistoryNumbered struct{ NID int64 }

func (ch HistoryNumbered) apply(c *Store) { c.nid = max(c.nid, ch.NID) }

// CapacityPut creates or replaces a capacity.
type CapacityPut struct{ Capacity Capacity }

func (ch CapacityPut) apply(c *Store) {
	capacity := ch.Capacity
	c.capacities[capacity.CapacityKey] = &capacity
}

// remember adds a row to the lists of rows and to the counts; forget removes it.
func (c *Store) remember(row *Config) {
	c.rows = insert(c.rows, row, compareIDs)
	c.inTenant[row.Namespace] = insert(c.inTenant[row.Namespace], row, compareIDs)
	c.lastID = max(c.lastID, row.ID)
	c.count(row.Key, 1)
}

func (c *Store) forget(row *Config) {
	c.rows = deleteRow(c.rows, row)
	c.inTenant[row.Namespace] = deleteRow(c.inTenant[row.Namespace], row)
	c.count(row.Key, -1)
}

func compareIDs(a, b *Config) int { return cmp.Compare(a.ID, b.ID) }

// replaceRow puts a row in the place of the row with the same id.
func replaceRow(rows []*Config, row *Config) {
	i, _ := slices.BinarySearchFunc(rows, row, compareIDs)
	rows[i] = row
}

func deleteRow(rows []*Config, row *Config) []*Config {
	i, isThere := slices.BinarySearchFunc(rows, row, compareIDs)
	if !isThere {
		return rows
	}
	return slices.Delete(rows, i, i+1)
}

// position returns the index in rows of the row with an id.
func (c *Store) position(id int64) (int, bool) {
	return slices.BinarySearchFunc(c.rows, id, func(row *Config, id int64) int { return cmp.Compare(row.ID, id) })
}

func (c *Store) count(key Key, n int) {
	if key.Namespace == c.b.DefaultNamespace {
		c.inGroup[key.Group] += n
	}
}

// insert adds a value to a sorted list. New values are mostly the greatest.
func insert[T any](list []T, v T, compare func(a, b T) int) []T {
	if len(list) == 0 || compare(list[len(list)-1], v) < 0 {
		return append(list, v)
	}
	i, _ := slices.BinarySearchFunc(list, v, compare)
	return slices.Insert(list, i, v)
}

// compact returns a copy that keeps no memory of the request and shares that of equal names.
func compact(row Config) Config {
	row.Key = row.Key.compact()
	row.Content = strings.Clone(row.Content)
	row.MD5 = strings.Clone(row.MD5)
	row.Type = intern(row.Type)
	row.App = intern(row.App)
	row.IP = intern(row.IP)
	row.User = intern(row.User)
	return row
}

func (k Key) compact() Key {
	return Key{Namespace: intern(k.Namespace), Group: intern(k.Group), DataID: strings.Clone(k.DataID)}
}

// intern lets equal texts share their memory.
func intern(s string) string { return unique.Make(s).Value() }
