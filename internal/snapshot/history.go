package snapshot

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// historyReader finds the change that has replaced a content.
type historyReader struct {
	*client
	before, after Snapshot
	old           map[Key]seed.Config
	// migrated are the configurations whose history begins with their move to the default namespace of Nacos 3.
	migrated map[Key]bool
	// deletions counts those that were looked up.
	deletions int
}

// revision is an entry in the history of a configuration. An update or a deletion has the content that it replaced.
type revision struct {
	ID                     wire.Text
	OpType, SrcIP, SrcUser string
	Content                string
}

func (r revision) author() string {
	return cmp.Or(strings.TrimPrefix(r.SrcUser+" at "+r.SrcIP, " at "), "a client")
}

func (h *historyReader) explain(ctx context.Context, c *Change) {
	const mostDeletions = 100 // they are losses in any case
	switch {
	case c.How == Missing && h.deletions < mostDeletions:
		h.deletions++
		if r, found := h.replacement(ctx, c.Key); found {
			c.Detail = "the configuration history says that it was deleted by " + r.author()
		}
	case c.How == Changed && h.after.modified[c.Key] > h.before.modified[c.Key]:
		r, found := h.replacement(ctx, c.Key)
		if !found {
			return
		}
		var current configJSON
		if h.get(ctx, h.details(h.idOf(c.Key)), &current) != nil || current.Content == nil {
			return
		}
		if damage := describeDamage(r.Content, *current.Content, c.losesAttribute); damage != "" {
			c.Detail += fmt.Sprintf("; %s has published it again %s", r.author(), damage)
			return
		}
		c.Excuse = fmt.Sprintf("%s has published it meanwhile", r.author())
		c.Republished = true
		c.isOfUse = true
	}
}

// describeDamage recognizes the publications of an export and import, which nobody means as an edit. It returns "" for others.
func describeDamage(old, now string, losesAttribute bool) string {
	if old == now && losesAttribute {
		return "with the same content"
	}
	if old == now { // somebody has set the type or the description
		return ""
	}
	without := func(text string, chosen func(rune) bool) string {
		return strings.Join(strings.FieldsFunc(text, chosen), "")
	}
	isLineEnd := func(r rune) bool { return r == '\r' || r == '\n' }
	lines := func(text string) string { return strings.TrimRight(strings.ReplaceAll(text, "\r", ""), "\n") }
	if lines(old) == lines(now) {
		return "with other line endings"
	}
	// A wrong encoding turns characters into question marks, replacement characters or those of Latin-1, and leaves ASCII alone.
	isSubstitute := func(r rune) bool {
		return r == '?' || r == utf8.RuneError || r >= utf8.RuneSelf && r <= unicode.MaxLatin1
	}
	mayDiffer := func(r rune) bool { return r == '?' || r >= utf8.RuneSelf || isLineEnd(r) }
	substitutes := func(text string) int { return len(text) - len(without(text, isSubstitute)) }
	if substitutes(now) > substitutes(old) && without(old, mayDiffer) == without(now, mayDiffer) {
		return "in a wrong encoding"
	}
	return ""
}

func (h *historyReader) idOf(key Key) api.Config {
	return api.Config{Namespace: h.tenant(key.Namespace), Group: h.old[key].Group, DataID: h.old[key].DataID}
}

// replacement returns the newest revision that has replaced the earlier content.
func (h *historyReader) replacement(ctx context.Context, key Key) (revision, bool) {
	old := h.old[key]
	listing := h.version.ListHistory(h.idOf(key))
	var revisions page[revision]
	if h.get(ctx, listing, &revisions) != nil {
		return revision{}, false
	}
	for _, r := range revisions.PageItems {
		if r.SrcUser == "nacos_namespace_migrate" && h.isV3() {
			h.migrated[key] = true
		}
		details := listing.Without("search", "pageNo", "pageSize").With("nid", string(r.ID))
		details.Path = strings.TrimSuffix(details.Path, "/list")
		if strings.TrimSpace(r.OpType) != "I" && h.get(ctx, details, &r) == nil && Hash(r.Content) == ContentHash(old) {
			return r, true
		}
	}
	return revision{}, false
}
