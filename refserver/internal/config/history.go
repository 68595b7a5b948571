package config

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/table"
)

// HistoryOf returns a page of the history of a key, newest first.
func (c *Store) HistoryOf(key Key, pageNo, pageSize int) (table.Page[History], error) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	var rows []*History
	if e := c.entries[c.stored(key)]; e != nil {
		rows = slices.Clone(e.history)
		slices.Reverse(rows)
	}
	return table.CopyPageOf(rows, pageNo, pageSize)
}

// HistoryRow returns the row with a number. The transport checks whether the caller may see it.
func (c *Store) HistoryRow(nid int64) (row History, known bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if i, known := slices.BinarySearchFunc(c.history, nid, compareNID); known {
		return *c.history[i], true
	}
	return History{}, false
}

// PreviousRow returns the newest row of the configuration or variant with an id.
func (c *Store) PreviousRow(id int64) (row History, known bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	for _, h := range slices.Backward(c.history) {
		if h.ID == id {
			return *h, true
		}
	}
	return History{}, false
}

// Next returns the row that follows a row in the history of the same configuration or variant.
func (c *Store) Next(row History) (next History, known bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if e := c.entries[row.Key]; e != nil {
		for _, h := range e.history {
			if h.NID > row.NID && h.PublishType == row.PublishType && h.GrayName == row.GrayName {
				return *h, true
			}
		}
	}
	return History{}, false
}

// inserted returns the row for a new configuration: it has the new content.
func (c *Store) inserted(row Config, p Publication) Change {
	h := c.formalHistory(row, OpInsert, p.Author)
	h.ID = c.nextID()
	h.ExtInfo = ext(p.User, map[string]string{
		"c_schema": text(p.Schema), "c_use": text(p.Use), "effect": text(p.Effect), "type": p.Type, "config_tags": text(p.Tags),
		"c_desc": text(p.Desc),
	}, "c_schema", "c_use", "effect", "type", "config_tags", "c_desc")
	return HistoryAdded{h}
}

// replaced returns the row for an updated or deleted configuration: it has the old content and the new author.
func (c *Store) replaced(old Config, op string, by Author) Change {
	h := c.formalHistory(old, op, by)
	h.ID = old.ID
	h.ExtInfo = ext("", map[string]string{
		"type": old.Type, "config_tags": strings.Join(old.Tags, ","), "effect": text(old.Effect), "src_user": old.User,
		"c_desc": text(old.Desc), "c_use": text(old.Use), "c_schema": text(old.Schema),
	}, "type", "config_tags", "effect", "src_user", "c_desc", "c_use", "c_schema")
	return HistoryAdded{h}
}

func (c *Store) formalHistory(row Config, op string, by Author) History {
	c.nid = c.ownNumber(c.nid + 1)
	return History{
		NID: c.nid, Key: row.Key, App: row.App, Content: row.Content, MD5: row.MD5, EncryptedDataKey: row.EncryptedDataKey,
		Author: by, Op: op, PublishType: PublishFormal, Modified: c.clock.Now().UnixMilli(),
	}
}

// grayHistory returns the row for a variant, or nothing if the line has no history of variants.
func (c *Store) grayHistory(g Gray, op string, by Author) []Change {
	if !c.b.GrayHistory {
		return nil
	}
	c.nid = c.ownNumber(c.nid + 1)
	h := History{
		NID: c.nid, ID: g.ID, Key: g.Key, App: g.App, Content: g.Content, MD5: g.MD5, Author: by, Op: op,
		PublishType: PublishGray, GrayName: g.Name, Modified: c.clock.Now().UnixMilli(),
	}
	if op == OpInsert {
		h.ID = c.nextID()
	}
	h.ExtInfo = ext("", map[string]string{"gray_name": g.Name, "src_user": g.User, "gray_rule": g.Rule.flat()}, "gray_name", "src_user", "gray_rule")
	return []Change{HistoryAdded{h}}
}

// String returns the rule as it is stored.
func (r Rule) String() string { return marshal(r) }

// flat returns the rule as in the history: all values are strings.
func (r Rule) flat() string {
	return marshal(struct {
		Type     string `json:"type"`
		Expr     string `json:"expr"`
		Version  string `json:"version"`
		Priority int    `json:"priority,string"`
	}{r.Type, r.Expr, r.Version, r.Priority})
}

// ext returns properties as JSON in the given order, after the user of an insertion. It omits blank ones.
func ext(user string, all map[string]string, order ...string) string {
	if user != "" {
		all["src_user"] = user
		order = append([]string{"src_user"}, order...)
	}
	var b strings.Builder
	b.WriteByte('{')
	for _, name := range order {
		if java.IsBlank(all[name]) {
			continue
		}
		if b.Len() > 1 {
			b.WriteByte(',')
		}
		b.WriteString(marshal(name) + ":" + marshal(all[name]))
	}
	b.WriteByte('}')
	return b.String()
}

// marshal returns JSON without HTML escapes.
func marshal(v any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // strings and numbers never fail
	return strings.TrimSuffix(b.String(), "\n")
}

func text(t *string) string {
	if t == nil {
		return ""
	}
	return *t
}

// cleanHistory deletes rows that are older than the line's retention, in batches.
func (c *Store) cleanHistory() {
	c.mu.Lock()
	defer c.mu.Unlock()
	before := c.clock.Now().Add(-c.b.Retention).UnixMilli()
	var old []Change
	for _, h := range c.history {
		if h.Modified < before {
			old = append(old, HistoryRemoved{h.NID})
		}
	}
	if len(old) > 0 && len(old) == len(c.history) {
		old = slices.Insert(old, 0, Change(HistoryNumbered{c.nid}))
	}
	for batch := range slices.Chunk(old, c.b.CleaningBatch) {
		if c.commit(batch...) != nil {
			return // the next pass tries again
		}
	}
}
