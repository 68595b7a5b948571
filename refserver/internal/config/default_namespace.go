package config

// The default namespace is "" up to line 2.5, and "public" since 3.0. Real servers copy its rows when they are upgraded, and mirror
// them from then on. Here logs and files always have "", so that all lines can share them.
// Source: nacos 3.0.3 config/src/main/java/com/alibaba/nacos/config/server/service/ConfigMigrateService.java.
//
// Rows that are stored under "public" come from earlier releases of nacos-tck, or from clients that name it on line 2.5. They belong to
// the default namespace since 3.0, and move with their next write.

// lock locks a configuration against other writes, under the same name on all lines.
func (c *Store) lock(key Key) (unlock func()) {
	return c.writes.LockKey(key.renamed(c.b.DefaultNamespace, ""))
}

// commit stores changes and applies them.
func (c *Store) commit(changes ...Change) error {
	if c.b.DefaultNamespace == "" {
		return c.writes.Commit(changes...)
	}
	all := make([]Change, 0, len(changes))
	for _, change := range changes {
		if removal, _ := removalOf(change); c.named[removal] {
			all = append(all, removal)
		}
		all = append(all, renamed(change, c.b.DefaultNamespace, ""))
	}
	return c.writes.Commit(all...)
}

// fromLog returns a change with the name that this line has for the default namespace.
func (c *Store) fromLog(change Change) Change {
	if c.b.DefaultNamespace == "" {
		return change
	}
	if removal, puts := removalOf(change); !puts {
		delete(c.named, removal)
	} else if renamed(removal, c.b.DefaultNamespace, "") != removal {
		c.named[removal] = true
	}
	return renamed(change, "", c.b.DefaultNamespace)
}

// removalOf returns the change that removes the configuration or variant of another one, nil if it has none.
func removalOf(change Change) (removal Change, puts bool) {
	switch ch := change.(type) {
	case Put:
		return Removed{ch.Config.Key}, true
	case GrayPut:
		return GrayRemoved{ch.Gray.Key, ch.Gray.Name}, true
	case Removed, GrayRemoved:
		return change, false
	}
	return nil, false
}

// renamed returns the change with one namespace replaced by another.
func renamed(change Change, from, to string) Change {
	switch ch := change.(type) {
	case Put:
		ch.Config.Key = ch.Config.renamed(from, to)
		return ch
	case GrayPut:
		ch.Gray.Key = ch.Gray.renamed(from, to)
		return ch
	case HistoryAdded:
		ch.Row.Key = ch.Row.renamed(from, to)
		return ch
	case Removed:
		return Removed{ch.Key.renamed(from, to)}
	case GrayRemoved:
		return GrayRemoved{ch.Key.renamed(from, to), ch.Name}
	}
	return change
}

func (k Key) renamed(from, to string) Key {
	if k.Namespace == from {
		k.Namespace = to
	}
	return k
}
