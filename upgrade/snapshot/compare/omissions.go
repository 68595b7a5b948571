package compare

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
)

// omitUnreadable names what no API of the first server lists, and what the files of earlier releases lack.
func (c *comparison) omitUnreadable() {
	c.diff.OmitUnreadable(cmp.Or(c.before.Version(), c.after.Version()))
	c.diff.CountingSQL = c.before.CountingSQL()

	if c.before.About().AIRegistry > 0 {
		c.diff.Omit(snapshot.AIRegistry)
	}
	if c.before.IsOfFirstFormat() || c.after.IsOfFirstFormat() {
		c.diff.Omit(snapshot.UnsavedInFirstFormat)
	}
}

// omitHiddenAttributes takes the attributes that either snapshot cannot have out of the items of both.
func (c *comparison) omitHiddenAttributes() {
	c.noteFieldsNotShown()

	var names []string
	for _, s := range []snapshot.Snapshot{c.before, c.after} {
		for attribute, name := range s.HiddenAttributes() {
			hadAny := deleteAttribute(c.old, attribute)
			hasAny := deleteAttribute(c.now, attribute)
			if hadAny || hasAny {
				names = append(names, name)
			}
		}
	}

	for _, name := range generic.SortedSet(names) {
		c.diff.Omit(name)
	}
}

// deleteAttribute reports whether any item had the attribute.
func deleteAttribute(all snapshot.Items, name string) (found bool) {
	for _, each := range all {
		if _, has := each.Attributes[name]; has {
			found = true
			delete(each.Attributes, name)
		}
	}
	return found
}

// noteNotShown records an item that the second snapshot could not have, if the cause is an API that its server lacks.
func (c *comparison) noteNotShown(key snapshot.Key) {
	for _, u := range c.diff.UnreadAfter {
		lacksAPI := !snapshot.Hides(u) || u.Part == snapshot.PartDisabled
		if lacksAPI && snapshot.HidesItem(u, key) {
			c.diff.NotShown = append(c.diff.NotShown, NotShown{Key: key})
			c.neededParts[u.Part] = true
			return
		}
	}
}

// noteFieldsNotShown records the attributes of configurations that have a value in the first snapshot, and for which the second server
// has no API.
func (c *comparison) noteFieldsNotShown() {
	partOf := map[string]string{}
	for _, u := range c.diff.UnreadAfter {
		for _, attribute := range snapshot.AttributesOfPart(u.Part) {
			partOf[attribute] = u.Part
		}
	}
	hidden := slices.Sorted(maps.Keys(partOf))

	for key, was := range c.old {
		if _, exists := c.now[key]; !exists || key.Kind != snapshot.Config {
			continue
		}

		var fields []string
		for _, attribute := range hidden {
			if was.Attributes[attribute] != "" {
				fields = append(fields, attribute)
				c.neededParts[partOf[attribute]] = true
			}
		}
		if len(fields) > 0 {
			c.diff.NotShown = append(c.diff.NotShown, NotShown{Key: key, Fields: fields})
		}
	}
}

// forgetUnneededAPIs leaves out the APIs that the second server lacks, unless the first snapshot has data for them.
func (c *comparison) forgetUnneededAPIs() {
	c.diff.UnreadAfter = slices.DeleteFunc(c.diff.UnreadAfter, func(u seed.Unread) bool {
		return !snapshot.Hides(u) && !c.neededParts[u.Part]
	})
}

// omitUnsavedDataKeys takes the data keys out of a comparison if a snapshot lacks them, and names those that matter.
func (c *comparison) omitUnsavedDataKeys() {
	if !c.before.LacksDataKeys() && !c.after.LacksDataKeys() {
		return
	}
	notes := map[snapshot.Key]seed.Unread{}
	for key, was := range c.old {
		if key.Kind != snapshot.Config && key.Kind != snapshot.Beta {
			continue
		}
		if u, matters := unsavedDataKey(key, was, c.now[key]); matters {
			notes[key.Owner()] = u
		}
		delete(was.Attributes, snapshot.DataKeyAttribute)
		delete(c.now[key].Attributes, snapshot.DataKeyAttribute)
	}
	for _, key := range slices.SortedFunc(maps.Keys(notes), snapshot.CompareKeys) {
		if c.before.LacksDataKeys() {
			c.diff.UnreadBefore = append(c.diff.UnreadBefore, notes[key])
		} else {
			c.diff.UnreadAfter = append(c.diff.UnreadAfter, notes[key])
		}
	}
}

// unsavedDataKey returns the note for a configuration whose data key is not known, if it seems to have one.
func unsavedDataKey(key snapshot.Key, was, is snapshot.Item) (u seed.Unread, matters bool) {
	_, dataID, _ := strings.Cut(key.Name, "@@")
	hasKey := was.Attributes[snapshot.DataKeyAttribute] != "" || is.Attributes[snapshot.DataKeyAttribute] != ""
	matters = hasKey || strings.HasPrefix(dataID, snapshot.EncryptedPrefix)
	return seed.Unread{
		Part: snapshot.PartDataKeys, Namespace: key.Namespace, Name: key.Name, Cause: snapshot.Unsaved,
		Answer: "an earlier nacos-tck wrote this snapshot without data keys; take a new one",
	}, matters
}

// followMoves gives a row with the tenant "public" its successor in the default namespace, unless that name had another content.
func followMoves(old, now snapshot.Items) {
	for key, was := range old {
		if _, stays := now[key]; stays || key.Namespace != snapshot.TenantPublic {
			continue
		}
		moved := key.InDefaultNamespace()
		successor, exists := now[moved]
		twin, hasTwin := old[moved]
		switch {
		case !exists:
		case !hasTwin:
			now[key] = successor
			delete(now, moved)
		case twin.Attributes["content"] == was.Attributes["content"]: // the twin is compared, with its own attributes
			now[key] = was
		}
	}
}
