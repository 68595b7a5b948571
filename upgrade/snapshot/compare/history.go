package compare

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// history is what the configuration history says about a configuration that differs.
type history struct {
	// author has replaced or deleted the earlier content. It is empty if the history does not show that.
	author    string
	isDeleted bool
	// damage is the result of describeDamage.
	damage string
	// isMigrated is true if the history begins with the move to the default namespace of Nacos 3.
	isMigrated bool
}

// isEdit reports whether somebody has meant to publish what the server has now.
func (h history) isEdit() bool { return h.author != "" && !h.isDeleted && h.damage == "" }

// remark says who has caused a loss, "" if that is not known.
func (h history) remark() string {
	switch {
	case h.isDeleted:
		return "the configuration history says that it was deleted by " + h.author
	case h.damage != "":
		return fmt.Sprintf("%s has published it again %s", h.author, h.damage)
	}

	return ""
}

// readHistories looks up the configurations that are missing or were published again.
func (c *comparison) readHistories(ctx context.Context, deployment Deployment) map[snapshot.Key]history {
	const mostDeletions = 100 // they are losses in any case

	r := historyReader{Client: client.New(deployment.Node, deployment.Rate), configs: c.before.ConfigsByKey()}
	defer r.Close()
	_ = r.ChooseVersion(ctx) // without an answer, no history is found

	histories := map[snapshot.Key]history{}
	deletions := 0
	for _, d := range c.differences {
		switch {
		case d.Kind != snapshot.Config:
		case d.losesDataKey(): // a script that copies the content leaves a publication too, but no client can decrypt it
		case d.how == snapshot.Missing && deletions < mostDeletions:
			deletions++
			histories[d.Key] = r.readDeletion(ctx, d)
		case d.how == snapshot.Changed && c.after.Modified[d.Key] > c.before.Modified[d.Key]:
			histories[d.Key] = r.readPublication(ctx, d)
		}
	}

	return histories
}

// omitMigrated counts a content as not compared if the move to the default namespace of Nacos 3 hides who has changed it. The move also
// drops tags, which stays a loss: only another content can be the work of a client.
func (c *comparison) omitMigrated(histories map[snapshot.Key]history) {
	isHidden := func(d difference) bool {
		h := histories[d.Key]
		return h.isMigrated && !h.isEdit() && !d.keepsContent()
	}

	for _, d := range c.differences {
		if isHidden(d) {
			detail := joinDetails(d.detail, histories[d.Key].remark())
			c.diff.UnreadAfter = append(c.diff.UnreadAfter, seed.Unread{
				Part: snapshot.PartConfigs, Namespace: d.Namespace, Name: d.Name, Cause: snapshot.Unexplained,
				Answer: detail + ", and Nacos 3 does not show whether a client has published it before the move to public",
			})
		}
	}

	c.differences = slices.DeleteFunc(c.differences, isHidden)
}

// historyReader finds the change that has replaced a content.
type historyReader struct {
	*client.Client
	configs map[snapshot.Key]seed.Config
}

// revision is an entry in the history of a configuration. An update or a deletion has the content that it replaced.
type revision struct {
	ID                     wire.Text
	OpType, SrcIP, SrcUser string
	Content, PublishType   string
	// LastModifiedTime is the time of the revision in v1, and ModifyTime in v3.
	LastModifiedTime, ModifyTime wire.Text
}

func (r revision) author() string {
	return cmp.Or(strings.TrimPrefix(r.SrcUser+" at "+r.SrcIP, " at "), "a client")
}

func (r historyReader) readDeletion(ctx context.Context, d difference) history {
	deletion, _ := r.replacement(ctx, d.Key)
	if deletion == nil {
		return history{}
	}

	return history{author: deletion.author(), isDeleted: true}
}

func (r historyReader) readPublication(ctx context.Context, d difference) history {
	update, isMigrated := r.replacement(ctx, d.Key)
	h := history{isMigrated: isMigrated}
	if update == nil {
		return h
	}

	current, isFound := r.ReadConfig(ctx, r.idOf(d.Key)).Get(excusesNothing)
	if !isFound {
		return h
	}

	h.author = update.author()
	h.damage = describeDamage(update.Content, *current.Content, d.losesAttribute())

	return h
}

// excusesNothing takes a history that is unknown: only a history that was read can excuse a difference.
func excusesNothing(error) {}

func (r revision) check() error { return client.Require(r.Content != "", "a content") }

func (r historyReader) idOf(key snapshot.Key) api.Config {
	return api.Config{Namespace: r.Tenant(key.Namespace), Group: r.configs[key].Group, DataID: r.configs[key].DataID}
}

// migratingUser is the author of the move to the default namespace of Nacos 3.
const migratingUser = "nacos_namespace_migrate"

// list returns the first page of a history, with the newest revision first.
func (r historyReader) list(ctx context.Context, key snapshot.Key) (_ []revision, isListed bool) {
	page, isListed := client.Read(ctx, r.Client, r.API.ListHistory(r.idOf(key)), client.Page[revision].Check).Get(excusesNothing)
	isCounted := func(count *int) bool { return count != nil && *count > 0 }
	lacksRevisions := len(page.PageItems) == 0 && (isCounted(page.Count) || isCounted(page.TotalCount))

	return page.PageItems, isListed && !lacksRevisions
}

// replacement returns the newest revision that has replaced the earlier content, or nil. isMigrated is as in history.
func (r historyReader) replacement(ctx context.Context, key snapshot.Key) (found *revision, isMigrated bool) {
	listing := r.API.ListHistory(r.idOf(key))
	revisions, isListed := r.list(ctx, key)
	if !isListed {
		return nil, false
	}

	for _, each := range revisions {
		if each.SrcUser == migratingUser && r.IsV3() {
			isMigrated = true
		}
		if strings.TrimSpace(each.OpType) == "I" { // an insertion replaces nothing
			continue
		}

		details := listing.Without("search", "pageNo", "pageSize").With("nid", string(each.ID))
		details.Path = strings.TrimSuffix(details.Path, "/list")
		whole, isFound := client.Read(ctx, r.Client, details, revision.check).Get(excusesNothing)
		each.Content = whole.Content
		each.SrcUser = cmp.Or(whole.SrcUser, each.SrcUser)
		each.SrcIP = cmp.Or(whole.SrcIP, each.SrcIP)
		if isFound && snapshot.Hash(each.Content) == snapshot.ContentHash(r.configs[key]) {
			return &each, isMigrated
		}
	}

	return nil, isMigrated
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
