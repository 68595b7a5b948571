package config

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// cacheItem is what clients read of a key. It is immutable: a dump replaces it.
type cacheItem struct {
	// kind is the type of the formal configuration, empty if there is none.
	kind   string
	formal cachedContent
	// grays are the variants by descending priority.
	grays []cachedGray
}

// cachedContent is a content with its metadata. md5 is empty if the configuration does not exist.
type cachedContent struct {
	content, md5, key string
	modified          int64
}

type cachedGray struct {
	cachedContent
	name string
	rule Rule
	// ips are the client addresses of a beta.
	ips map[string]bool
	// labels select connections.
	labels labelRule
}

// matches reports whether a client gets the variant.
func (g cachedGray) matches(ip, tag string, labels map[string]string) bool {
	switch g.rule.Type {
	case RuleBeta:
		return g.ips[ip]
	case RuleLabels:
		return g.labels.matches(labels)
	}
	return tag != "" && g.rule.Expr == tag
}

// dumpQueue has the writes that are not served yet, in order.
type dumpQueue struct {
	waiting []dump
	listed  map[dump]bool
	task    *clock.Task
}

// dump identifies a variant by its name, or the formal configuration if the name is empty.
type dump struct {
	key  Key
	name string
}

func newDumps() dumpQueue { return dumpQueue{listed: map[dump]bool{}} }

func (d *dumpQueue) stop() {
	if d.task != nil {
		d.task.Stop()
		d.task = nil
	}
}

func (d *dumpQueue) clear() {
	d.waiting = nil
	clear(d.listed)
	d.stop()
}

// scheduleDump queues a write for the next tick.
func (c *Store) scheduleDump(key Key, name string) {
	d := dump{key, name}
	if c.dumps.listed[d] || c.skipsInJob(behaviour.ConfigDump, key) {
		return
	}
	c.dumps.listed[d] = true
	c.dumps.waiting = append(c.dumps.waiting, d)
	if c.dumps.task == nil {
		tick := c.b.DumpPeriod
		c.dumps.task = c.clock.After(tick-c.uptime()%tick, c.DumpWaiting)
	}
}

// DumpWaiting serves the writes since the last tick and notifies listeners. Each tick calls it.
func (c *Store) DumpWaiting() {
	c.dumpAndNotify(func() []event { return c.dumpEach(c.dumps.waiting) })
}

// DumpSilently serves the writes since the last tick and notifies nobody.
func (c *Store) DumpSilently() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.dumpEach(c.dumps.waiting)
}

// Dump serves everything that is stored and notifies listeners.
func (c *Store) Dump() { c.dumpAndNotify(c.dumpAll) }

func (c *Store) dumpAndNotify(dump func() []event) {
	c.mu.Lock()
	calls := c.announce(dump())
	c.mu.Unlock()
	for _, call := range calls {
		call()
	}
}

// Redump serves the formal configuration of a key, or the variant with a name, again on the next tick.
func (c *Store) Redump(key Key, name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.scheduleDump(c.stored(key), name)
}

// dumpAll serves everything that is stored. It keeps what is served but no longer stored.
func (c *Store) dumpAll() []event {
	var all []dump
	for key, e := range c.entries {
		if e.row != nil {
			all = append(all, dump{key, ""})
		}
		for _, g := range e.grays {
			all = append(all, dump{key, g.Name})
		}
	}
	return c.dumpEach(all)
}

// dumpEach clears the queue and returns what changed for clients.
func (c *Store) dumpEach(dumps []dump) (news []event) {
	c.dumps.clear()
	for _, d := range dumps {
		if changed, about := c.dump(d); changed {
			news = append(news, about)
		}
	}
	return news
}

// event is a change of a served configuration.
type event struct {
	key Key
	// beta is true if the change concerns only the addresses ips.
	beta bool
	ips  map[string]bool
	// tag is the tag of the changed variant, empty for none.
	tag string
}

// dump serves the stored state and reports whether that changes what clients read.
func (c *Store) dump(d dump) (changed bool, about event) {
	e := c.entries[d.key]
	if e == nil {
		return false, event{}
	}
	defer c.release(d.key)
	if d.name != "" {
		return c.dumpGray(e, d.name)
	}
	if e.row == nil {
		changed = e.item != nil
		e.item = nil // with all variants
		return changed, event{key: d.key}
	}
	c.loadMeta(e.row)
	return c.dumpFormal(e)
}

func (c *Store) dumpFormal(e *entry) (changed bool, about event) {
	next := cacheItem{}
	about = event{key: e.key}
	if e.item != nil {
		next = *e.item
	}
	changed = next.formal.md5 != e.row.MD5
	next.kind = e.row.Type
	if changed || c.b.RenewsTimestamps {
		next.formal = cachedContent{e.row.Content, e.row.MD5, e.row.EncryptedDataKey, e.row.Modified}
	}
	e.item = &next
	return changed, about
}

func (c *Store) dumpGray(e *entry, name string) (changed bool, about event) {
	g := e.gray(name)
	about = event{key: e.key, tag: strings.TrimPrefix(name, TagPrefix)}
	if name == Beta {
		about.tag = ""
	}
	if g == nil && e.item == nil {
		return false, about
	}
	next := cacheItem{}
	if e.item != nil {
		next = *e.item
	}
	i := slices.IndexFunc(next.grays, func(g cachedGray) bool { return g.name == name })
	var old cachedGray
	if i >= 0 {
		old = next.grays[i]
		next.grays = slices.Delete(slices.Clone(next.grays), i, i+1)
	}
	e.item = &next
	if g == nil {
		about.beta = name == Beta
		about.ips = old.ips
		return true, about
	}
	gray := newServedGray(*g)
	if name == Beta && old.md5 == gray.md5 && c.b.BetaKeepsAddresses {
		gray.rule = old.rule
		gray.ips = old.ips
	}
	about.beta = name == Beta
	about.ips = gray.ips
	changed = old.md5 != gray.md5 || old.rule.Expr != gray.rule.Expr && !maps.Equal(old.ips, gray.ips)
	if !changed && !c.b.RenewsTimestamps {
		gray.modified = old.modified
	}
	next.grays = append(slices.Clone(next.grays), gray)
	slices.SortStableFunc(next.grays, func(a, b cachedGray) int {
		return cmp.Or(cmp.Compare(b.rule.Priority, a.rule.Priority), cmp.Compare(a.name, b.name))
	})
	return changed, about
}

func newServedGray(g Gray) cachedGray {
	s := cachedGray{cachedContent: cachedContent{g.Content, g.MD5, "", g.Modified}, name: g.Name, rule: g.Rule}
	if g.Rule.Type == RuleLabels {
		s.labels, _ = parseLabels(g.Rule)
	}
	if g.Rule.Type == RuleBeta {
		s.ips = map[string]bool{}
		for _, ip := range java.Split(g.Rule.Expr, ",") {
			s.ips[strings.Clone(ip)] = true
		}
	}
	return s
}
