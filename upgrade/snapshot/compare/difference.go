package compare

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
)

// difference is an item that differs. It says nothing about the cause.
type difference struct {
	snapshot.Key
	// how, detail, areas and count are as in Change.
	how    snapshot.How
	detail string
	areas  string
	count  int
	// was and is are the item in both snapshots, or the zero value where it is absent.
	was, is snapshot.Item
}

func (d difference) hasOtherHealth() bool {
	return d.isOfHealthCheck() || d.changesInstance(func(name string) bool { return name == snapshot.HealthyAttribute })
}

func (d difference) hasOtherValues() bool {
	return d.changesInstance(func(name string) bool {
		return name == "weight" || name == "enabled" || strings.HasPrefix(name, snapshot.MetadataPrefix)
	})
}

// changesInstance reports whether a persistent instance has another value of a chosen attribute.
func (d difference) changesInstance(isChosen func(name string) bool) bool {
	if d.Kind != snapshot.Instance || d.how != snapshot.Changed {
		return false
	}

	names := slices.AppendSeq(slices.Collect(maps.Keys(d.was.Attributes)), maps.Keys(d.is.Attributes))
	return slices.ContainsFunc(names, func(name string) bool { return isChosen(name) && d.was.Attributes[name] != d.is.Attributes[name] })
}

// expires reports whether the item has come or gone with a service without persistent instances, which servers remove by themselves.
func (d difference) expires() bool {
	return (d.how == snapshot.Missing && d.was.Expires) || (d.how == snapshot.New && d.is.Expires)
}

// isOfHealthCheck reports whether only the result of a health check differs.
func (d difference) isOfHealthCheck() bool {
	return d.how == snapshot.Changed && d.was.IsUnhealthy != d.is.IsUnhealthy && maps.Equal(d.was.Attributes, d.is.Attributes)
}

func (d difference) isMadeUnhealthy() bool {
	return d.how == snapshot.Changed && d.was.Attributes[snapshot.HealthyAttribute] == "" && d.is.Attributes[snapshot.HealthyAttribute] != ""
}

// losesAttribute reports whether an attribute that had a value has its default now.
func (d difference) losesAttribute() bool {
	for name := range d.was.Attributes {
		if d.is.Attributes[name] == "" {
			return true
		}
	}

	return false
}

// keepsContent reports whether a configuration or beta has the same content in both snapshots.
func (d difference) keepsContent() bool {
	return d.was.Attributes["content"] == d.is.Attributes["content"]
}

// losesDataKey reports whether a configuration has the same content, but no longer the data key that belongs to it.
func (d difference) losesDataKey() bool {
	oldKey := d.was.Attributes[snapshot.DataKeyAttribute]
	return oldKey != "" && oldKey != d.is.Attributes[snapshot.DataKeyAttribute] && d.keepsContent()
}

// onlyGainsMetadata reports whether the item has further keys in its metadata, and is otherwise the same.
func (d difference) onlyGainsMetadata() bool {
	earlier := maps.Clone(d.is.Attributes)
	maps.DeleteFunc(earlier, func(name, _ string) bool {
		return d.was.Attributes[name] == "" && strings.HasPrefix(name, snapshot.MetadataPrefix)
	})

	return maps.Equal(d.was.Attributes, earlier)
}

// compareItems leaves out the permissions, which are compared by what they grant.
func (c *comparison) compareItems() {
	gone := c.goneAddresses()
	for key, was := range c.old {
		if key.Kind == snapshot.Permission {
			continue
		}

		is, found := c.now[key]
		isPartial := key.Kind == snapshot.Ephemeral && is.Count < was.Count
		if !found && key.Kind == snapshot.Access {
			continue
		}
		if (!found || isPartial) && !snapshot.WasRead(c.after.About(), key) {
			c.noteNotShown(key)
			continue
		}

		c.diff.Compared[key.Kind] += was.Count
		d, differs := compareItem(key, was, is)
		if !differs {
			continue
		}

		if len(gone[key]) > 0 && d.how != snapshot.New {
			d.detail += "; gone: " + some(gone[key])
		}
		c.differences = append(c.differences, d)
	}

	for key, is := range c.now {
		_, existed := c.old[key]
		isCompared := key.Kind != snapshot.Permission && key.Kind != snapshot.Access
		if !existed && isCompared && snapshot.WasRead(c.before.About(), key) {
			c.differences = append(c.differences, newItem(key, is))
		}
	}
}

// compareItem gets the zero value for an item that is missing.
func compareItem(key snapshot.Key, was, is snapshot.Item) (d difference, differs bool) {
	d = difference{Key: key, how: snapshot.Changed, count: 1, was: was, is: is}

	switch {
	case key.Kind == snapshot.Ephemeral:
		d.detail = fmt.Sprintf("%d before, %d now", was.Count, is.Count)
		d.count = was.Count - is.Count
		if is.Count == 0 {
			d.how = snapshot.Missing
		} else if d.count < 0 {
			d.how = snapshot.New
			d.count = -d.count
		}
		return d, d.count != 0

	case is.Count == 0:
		d.how = snapshot.Missing
		if key.Kind == snapshot.Switch {
			d.detail = strings.TrimSpace(fmt.Sprintf("%s before, now the default %s", was.Attributes["value"], snapshot.DefaultOfSwitch(key)))
		}
		return d, true

	case d.isOfHealthCheck():
		d.detail = fmt.Sprintf("healthy was %t, is %t", !was.IsUnhealthy, !is.IsUnhealthy)
		return d, true
	}

	d.detail = describeAttributes(was.Attributes, is.Attributes)

	return d, d.detail != ""
}

// newItem counts a switch as changed, because it had its default before.
func newItem(key snapshot.Key, is snapshot.Item) difference {
	d := difference{Key: key, how: snapshot.New, count: is.Count, is: is}

	switch key.Kind {
	case snapshot.Switch:
		d.how = snapshot.Changed
		d.detail = "the default before, now " + is.Attributes["value"]
	case snapshot.Ephemeral:
		d.detail = fmt.Sprintf("0 before, %d now", is.Count)
	}

	return d
}

// describeAttributes names the attributes that differ, without the values that can be secrets.
func describeAttributes(was, is snapshot.Attributes) string {
	if maps.Equal(was, is) {
		return ""
	}

	show := func(value string) string { return plaintext.Cut(cmp.Or(value, "the default"), 60) }
	secrets := []string{"content", "schema", "headers", "path", "command", snapshot.CheckPasswordAttribute}

	var all []string
	for _, name := range generic.SortedSet(slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))) {
		switch {
		case was[name] == is[name]:
		case name == snapshot.DataKeyAttribute:
			all = append(all, describeDataKey(was[name], is[name]))
		case slices.Contains(secrets, name) || strings.HasPrefix(name, snapshot.MetadataPrefix):
			all = append(all, name+" differs")
		default:
			all = append(all, fmt.Sprintf("%s was %s, is %s", name, show(was[name]), show(is[name])))
		}
	}

	return strings.Join(all, "; ")
}

// describeDataKey says how a data key differs, without its value.
func describeDataKey(was, is string) string {
	switch {
	case is == "":
		return "its data key is missing"
	case was == "":
		return "it has a data key now"
	}

	return "its data key differs"
}
