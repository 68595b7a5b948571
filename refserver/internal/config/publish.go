package config

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Publication is what a client publishes: a beta if BetaIPs is not blank, else a variant if Tag is not blank, else the formal
// configuration. Nil fields are missing in the request.
type Publication struct {
	Key
	Content string
	// Type becomes "text" if the line does not know it, unless AnyType is true.
	Type    string
	AnyType bool
	// App and Tags are unchanged if nil. Tags is a comma-separated list.
	App, Tags                 *string
	Desc, Use, Effect, Schema *string
	EncryptedDataKey          string
	Author
	// CASMD5 is the md5 of the content that the publication may replace, blank for any.
	CASMD5 string
	// BetaIPs is a comma-separated list of addresses.
	BetaIPs string
	Tag     string
}

// Publish stores a publication. The transport checks names, content, tag and namespace first: see CheckNames. Errors are of
// type *failure.Error. Like real servers, it silently drops what is too long for the database.
func (c *Store) Publish(p Publication) error {
	p.Key = c.stored(p.Key)
	if err := c.checkAdvanced(p); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.b.Aggregates && c.aggrs.contains(p.DataID) {
		return failure.NewChecked(statusNoRight, failure.CodeServerError, "dataId:%s is aggr", p.DataID)
	}
	if !p.AnyType && !slices.Contains(c.b.Types, p.Type) {
		p.Type = "text"
	}
	if !c.b.CAS || java.IsBlank(p.CASMD5) {
		p.CASMD5 = ""
	}
	defer c.lock(p.Key)()
	switch {
	case !java.IsBlank(p.BetaIPs):
		return c.publishGray(p, Beta, Rule{RuleBeta, ruleVersion, p.BetaIPs, priorityBeta})
	case !java.IsBlank(p.Tag):
		return c.publishGray(p, TagPrefix+p.Tag, Rule{RuleTag, ruleVersion, p.Tag, priorityTag})
	}
	return c.publishFormal(p)
}

func (c *Store) publishFormal(p Publication) error {
	if c.limits() {
		defer c.writes.LockKey(capacityKey{})()
	}
	changes, err := c.formalChanges(p)
	if err != nil {
		return err
	}
	return c.commit(changes...)
}

// formalChanges returns the changes of a formal publication, none if it is dropped.
func (c *Store) formalChanges(p Publication) ([]Change, error) {
	old := c.row(p.Key)
	if err := c.checkCapacity(p, old != nil); err != nil {
		return nil, err
	}
	if old != nil && p.CASMD5 != "" && old.MD5 != p.CASMD5 {
		if c.b.CASConflict == "" {
			return nil, nil
		}
		return nil, failure.NewChecked(statusConflict, failure.CodeResourceConflict, "%s", c.b.CASConflict)
	}
	switch {
	case c.fits(p):
	case c.b.ReportsUnstored:
		return nil, failure.NewChecked(statusUnstored, failure.CodeServerError, "config already exist, dataId: %s, group: %s, namespaceId: %s",
			p.DataID, p.Group, p.Namespace)
	default:
		return nil, nil
	}
	row := c.newRow(p, old)
	if old == nil {
		return []Change{Put{row}, c.inserted(row, p)}, nil
	}
	return []Change{Put{row}, c.replaced(*old, OpUpdate, p.Author)}, nil
}

// newRow returns the row that replaces old, which may be nil.
func (c *Store) newRow(p Publication, old *Config) Config {
	row := Config{
		Key: p.Key, Content: p.Content, MD5: MD5(p.Content), Type: p.Type, EncryptedDataKey: p.EncryptedDataKey,
		Desc: p.Desc, Use: p.Use, Effect: p.Effect, Schema: p.Schema, Author: p.Author, Modified: c.clock.Now().UnixMilli(),
	}
	if old == nil {
		row.ID = c.nextID()
	} else {
		row.ID = old.ID
		row.Created = cmp.Or(old.Created, old.Modified)
		row.App = old.App
		row.Tags = old.Tags
		if p.Desc == nil && c.b.KeepsDescription {
			row.Desc = old.Desc
		}
	}
	if p.App != nil {
		row.App = *p.App
		if java.IsBlank(row.App) {
			row.App = ""
		}
	}
	row.setTags(p.Tags)
	return row
}

// fits reports whether a publication fits the columns of the database.
func (c *Store) fits(p Publication) bool {
	return java.Length(p.DataID) <= c.b.MaxDataID && java.Length(p.Group) <= c.b.MaxGroup &&
		java.Length(p.Namespace) <= c.b.MaxTenant && java.Length(p.User) <= c.b.MaxUser &&
		(p.App == nil || java.Length(*p.App) <= c.b.MaxApp)
}

func (c *Store) publishGray(p Publication, name string, rule Rule) error {
	e := c.entries[p.Key]
	old := e.gray(name)
	if c.b.MaxGrays > 0 && old == nil && e != nil && len(e.grays) >= c.b.MaxGrays {
		return failure.NewChecked(http.StatusBadRequest, CodeGrayOverLimit, textGrayOverLimit, c.b.MaxGrays)
	}
	if old != nil && p.CASMD5 != "" && (!c.b.GrayCASWrites || old.MD5 != p.CASMD5) {
		return c.commit(c.grayHistory(*old, OpUpdate, p.Author)...)
	}
	if !c.fits(p) {
		return nil
	}
	g := Gray{
		Key: p.Key, Name: name, Rule: rule, Content: p.Content, MD5: MD5(p.Content), Author: p.Author,
		Modified: c.clock.Now().UnixMilli(),
	}
	if p.App != nil && !java.IsBlank(*p.App) {
		g.App = *p.App
	}
	if old == nil {
		g.ID = c.nextID()
		return c.commit(append(c.grayHistory(g, OpInsert, p.Author), GrayPut{g})...)
	}
	g.ID = old.ID
	return c.commit(append(c.grayHistory(*old, OpUpdate, p.Author), GrayPut{g})...)
}

// row returns the stored formal configuration of a key, or nil.
func (c *Store) row(key Key) *Config {
	if e := c.entries[key]; e != nil {
		return e.row
	}
	return nil
}
