package config

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/table"
)

// Search selects stored formal configurations.
type Search struct {
	// Blur makes DataID, Group, Content and Namespace patterns: * and % match any text, _ one character. Otherwise names are
	// compared exactly.
	Blur bool
	// Namespace is always compared; blank is the default one.
	Namespace string
	// DataID, Group, App and Content are ignored if blank.
	DataID, Group, App, Content string
	// Tags and Types match configurations that have one of them; nil matches all. On some lines, Tags are patterns if Blur is
	// true.
	Tags, Types      []string
	PageNo, PageSize int
}

// Search returns a page of the matching configurations by id. Like real servers, it lists a configuration once for each
// matching tag.
func (c *Store) Search(s Search) (table.Page[Config], error) {
	s.Namespace = c.stored(Key{Namespace: s.Namespace}).Namespace
	m := newMatcher(s, c.b)
	c.mu.RLock()
	defer c.mu.RUnlock()

	candidates := c.inTenant[s.Namespace]
	if s.Blur && strings.ContainsAny(s.Namespace, `*%_\`) { // the namespace is a pattern
		candidates = c.rows
	}

	var found []*Config
	for _, row := range candidates {
		for range m.times(row) {
			found = append(found, row)
		}
	}
	return table.CopyPageOf(found, s.PageNo, s.PageSize)
}

type matcher struct {
	namespace, dataID, group, content func(string) bool
	app                               string
	types                             []string
	// tags is nil if tags are not compared.
	tags []func(string) bool
}

func newMatcher(s Search, b behaviour.Config) matcher {
	compare := func(pattern string) func(string) bool {
		if !s.Blur {
			return func(v string) bool { return v == pattern }
		}
		return wildcard(pattern, b)
	}
	optional := func(pattern string) func(string) bool {
		if java.IsBlank(pattern) {
			return nil
		}
		return compare(pattern)
	}
	m := matcher{
		namespace: compare(s.Namespace), dataID: optional(s.DataID), group: optional(s.Group),
		content: optional(s.Content), types: s.Types,
	}
	if !s.Blur && m.content != nil {
		m.content = table.Like(s.Content, false) // contents are always compared with LIKE
	}
	for _, tag := range s.Tags {
		same := func(v string) bool { return v == tag }
		if s.Blur && b.BlursTags {
			same = compare(tag)
		}
		m.tags = append(m.tags, same)
	}
	if !java.IsBlank(s.App) {
		m.app = s.App
	}
	return m
}

// wildcard returns a function that matches a pattern: * and % match any text, and on some lines _ one character.
func wildcard(pattern string, b behaviour.Config) func(string) bool {
	if b.EscapesUnderscore {
		pattern = strings.ReplaceAll(pattern, "_", `\_`)
	}
	return table.Like(strings.ReplaceAll(pattern, "*", "%"), b.EscapesUnderscore)
}

// times returns how often a row is listed.
func (m matcher) times(row *Config) int {
	ok := func(f func(string) bool, v string) bool { return f == nil || f(v) }
	if !m.namespace(row.Namespace) || !ok(m.dataID, row.DataID) || !ok(m.group, row.Group) || m.app != "" && m.app != row.App ||
		m.types != nil && !slices.Contains(m.types, row.Type) || !ok(m.content, row.Content) {
		return 0
	}
	if m.tags == nil {
		return 1
	}
	n := 0
	for _, tag := range row.Tags {
		if slices.ContainsFunc(m.tags, func(same func(string) bool) bool { return same(tag) }) {
			n++
		}
	}
	return n
}

// Detail returns the stored formal configuration of a key.
func (c *Store) Detail(key Key) (row Config, known bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if found := c.row(c.stored(key)); found != nil {
		return *found, true
	}
	return Config{}, false
}

// Gray returns the stored variant of a key with a name: Beta, or TagPrefix followed by the tag.
func (c *Store) Gray(key Key, name string) (g Gray, known bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if found := c.entries[c.stored(key)].gray(name); found != nil {
		return *found, true
	}
	return Gray{}, false
}

// Configs returns the stored formal configurations of a namespace by id, or all if namespace is nil.
func (c *Store) Configs(namespace *string) []Config {
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := []Config{}
	for _, row := range c.rows {
		if namespace == nil || row.Namespace == *namespace {
			all = append(all, *row)
		}
	}
	return all
}

// Grays returns all stored variants by key and name.
func (c *Store) Grays() []Gray {
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := []Gray{}
	for _, e := range c.entries {
		for _, g := range e.grays {
			all = append(all, *g)
		}
	}
	slices.SortFunc(all, func(a, b Gray) int {
		return strings.Compare(a.Key.String()+"+"+a.Name, b.Key.String()+"+"+b.Name)
	})
	return all
}

// Count returns the number of stored formal configurations in a namespace.
func (c *Store) Count(namespace string) int {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return len(c.inTenant[namespace])
}

// Export selects the formal configurations of an export.
type Export struct {
	// IDs selects by id. If it is not empty, the other fields are ignored.
	IDs       map[int64]bool
	Namespace string
	// Within is true if configurations selected by id must be in Namespace too.
	Within bool
	// DataID is a pattern in which * matches any text. DataID, Group and App are ignored if blank.
	DataID, Group, App string
}

// Export returns the selected configurations by id.
func (c *Store) Export(e Export) []Config {
	dataID := wildcard(e.DataID, c.b)
	namespace := c.stored(Key{Namespace: e.Namespace}).Namespace
	c.mu.RLock()
	defer c.mu.RUnlock()
	all := []Config{}
	for _, row := range c.rows {
		wanted := e.IDs[row.ID] && (!e.Within || row.Namespace == namespace)
		if len(e.IDs) == 0 {
			wanted = row.Namespace == namespace && (java.IsBlank(e.DataID) || dataID(row.DataID)) &&
				(java.IsBlank(e.Group) || row.Group == e.Group) && (java.IsBlank(e.App) || row.App == e.App)
		}
		if wanted {
			all = append(all, *row)
		}
	}
	return all
}
