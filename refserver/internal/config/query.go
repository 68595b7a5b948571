package config

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Query is a request for a content.
type Query struct {
	Key
	// Tag selects a variant that must exist, AutoTag one that is preferred to the formal configuration. Blank for none.
	Tag, AutoTag string
	// IP is the client's address. It selects betas.
	IP string
	// Labels are those of the connection, nil for none. They select variants by their rules.
	Labels map[string]string
}

// Status is the outcome of a query.
type Status int

const (
	// Found means that the answer has a content.
	Found Status = iota
	// NotFound means that the configuration does not exist.
	NotFound
	// TagNotFound means that it has no variant for the required tag.
	TagNotFound
	// Busy means that the content is being modified; the client can retry.
	Busy
)

// Answer is the result of a query.
type Answer struct {
	Status  Status
	Content string
	// MD5 is empty if the line has none for this content.
	MD5 string
	// Type is that of the formal configuration, "text" if it has none; empty if nothing is served.
	Type string
	// VariantOnly is true for a variant without a formal configuration, whose Type is only the default.
	VariantOnly bool
	// EncryptedDataKey is nil for variants.
	EncryptedDataKey *string
	// Modified is when the content was first served or last stored, in milliseconds since 1970; 0 if unknown.
	Modified int64
	// Beta is true for a beta. Tag is the tag of a variant; AutoTag is true if Query.AutoTag selected it.
	Beta    bool
	Tag     string
	AutoTag bool
}

// Query reads the served content. It does not normalize the namespace. It fails like the real server if the content was
// removed but is still served.
func (c *Store) Query(q Query) (Answer, error) {
	q.Key = c.stored(q.Key)
	c.mu.RLock()
	defer c.mu.RUnlock()
	e := c.entries[q.Key]
	switch {
	case e == nil || e.item == nil:
		return Answer{Status: NotFound}, nil
	case c.polls.locked[q.Key]:
		return Answer{Status: Busy}, nil
	case c.b.ReadsStored:
		return e.readStored(q)
	}
	return e.item.read(q), nil
}

// read looks for a variant that matches the client, then for the formal configuration unless a tag is required.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/service/query/handler/.
func (i *cacheItem) read(q Query) Answer {
	tag := q.Tag
	if java.IsBlank(tag) {
		tag = q.AutoTag
	}
	for _, g := range i.grays {
		if g.matches(q.IP, tag, q.Labels) {
			a := Answer{Content: g.content, MD5: g.md5, Type: i.typeName(), Modified: g.modified, Beta: g.rule.Type == RuleBeta}
			a.VariantOnly = i.formal.md5 == ""
			if g.rule.Type == RuleTag {
				a.Tag, a.AutoTag = g.rule.Expr, java.IsBlank(q.Tag)
			}
			return a
		}
	}
	switch {
	case !java.IsBlank(q.Tag):
		return Answer{Status: TagNotFound}
	case i.formal.md5 == "":
		return Answer{Status: NotFound}
	}
	return Answer{
		Content: i.formal.content, MD5: i.formal.md5, Type: i.typeName(), EncryptedDataKey: &i.formal.key, Modified: i.formal.modified,
	}
}

// readStored takes the content from the stored state, the rest from the served state.
// Source: nacos 1.4.8 config/src/main/java/com/alibaba/nacos/config/server/controller/ConfigServletInner.java:141-243.
func (e *entry) readStored(q Query) (Answer, error) {
	a := Answer{Type: e.item.typeName()}
	beta, _ := e.item.gray(Beta)
	_, isAuto := e.item.gray(TagPrefix + q.AutoTag)
	name := Beta
	switch {
	case beta.ips[q.IP]:
		a.Beta = true
	case !java.IsBlank(q.Tag):
		a.Tag, name = q.Tag, TagPrefix+q.Tag
	case isAuto && !java.IsBlank(q.AutoTag):
		a.Tag = q.AutoTag
		a.AutoTag = true
		name = TagPrefix + q.AutoTag
	case e.row == nil:
		return Answer{Status: NotFound, Type: a.Type}, nil
	default:
		a.Content = e.row.Content
		a.MD5 = e.item.formal.md5
		a.Modified = e.item.formal.modified
		return a, nil
	}
	served, _ := e.item.gray(name)
	switch g := e.gray(name); {
	case g != nil:
		a.Content = g.Content
		a.MD5 = served.md5
		a.Modified = served.modified
		return a, nil
	case a.Beta || a.AutoTag:
		return Answer{}, failure.NewUnexpected("")
	}
	return Answer{Status: NotFound, Type: a.Type}, nil
}

func (i *cacheItem) gray(name string) (cachedGray, bool) {
	for _, g := range i.grays {
		if g.name == name {
			return g, true
		}
	}
	return cachedGray{}, false
}

func (i *cacheItem) typeName() string { return cmp.Or(i.kind, "text") }

// md5 returns the md5 of what a client reads, empty if nothing is served.
func (c *Store) md5(key Key, ip, tag string, labels map[string]string) string {
	e := c.entries[key]
	if e == nil || e.item == nil {
		return ""
	}
	for _, g := range e.item.grays {
		if g.matches(ip, tag, labels) {
			return g.md5
		}
	}
	return e.item.formal.md5
}

// Lock makes queries report a key as busy until unlock is called. A real server does that while it dumps the key.
func (c *Store) Lock(key Key) (unlock func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	key = c.stored(key)
	c.polls.locked[key] = true
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.polls.locked, key)
	}
}
