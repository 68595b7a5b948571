package config

import (
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Remove deletes the formal configuration of a key, or the variant of a tag if the tag is not blank. Deleting a missing
// configuration succeeds; for a missing variant, some lines fail. Variants stay stored without the formal configuration, but
// they are not served until they are published again or the server restarts.
func (c *Store) Remove(key Key, tag string, by Author) error {
	key = c.stored(key)
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.lock(key)()
	switch {
	case java.IsBlank(tag):
		return c.removeFormal(key, by)
	case c.b.RemovesTags:
		return c.removeGray(key, TagPrefix+tag, by, true)
	}
	return c.removeGray(key, tag, by, false)
}

// StopBeta deletes the beta of a key.
func (c *Store) StopBeta(key Key, by Author) error {
	key = c.stored(key)
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.lock(key)()
	return c.removeGray(key, Beta, by, c.b.StopsAnyBeta)
}

// RemoveAll deletes the formal configurations with these ids and returns those that existed. If within is not nil, it spares those
// of other namespaces.
func (c *Store) RemoveAll(ids []int64, within *string, by Author) (removed []Config, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range ids {
		i, there := c.position(id)
		if !there || within != nil && c.rows[i].Namespace != *within {
			continue
		}
		if err := c.removeOne(c.rows[i].Key, id, by, &removed); err != nil {
			return removed, err
		}
	}
	return removed, nil
}

// removeOne deletes a configuration if it still has the id after the wait for the lock.
func (c *Store) removeOne(key Key, id int64, by Author, removed *[]Config) error {
	defer c.lock(key)()
	row := c.row(key)
	if row == nil || row.ID != id {
		return nil
	}
	*removed = append(*removed, *row)
	return c.removeFormal(key, by)
}

// removeFormal dumps the key even if nothing is stored, because that ends the serving of its variants.
func (c *Store) removeFormal(key Key, by Author) error {
	if row := c.row(key); row != nil {
		return c.commit(Removed{key}, c.replaced(*row, OpDelete, by))
	}
	c.scheduleDump(key, "")
	return nil
}

// removeGray deletes a variant. It fails for a missing variant unless missingOK is true.
func (c *Store) removeGray(key Key, name string, by Author, missingOK bool) error {
	old := c.entries[key].gray(name)
	switch {
	case old == nil && missingOK:
		return nil
	case old == nil:
		return failure.NewUnexpected("%s", textVariantIsMissing)
	}
	return c.commit(append(c.grayHistory(*old, OpDelete, by), GrayRemoved{key, name})...)
}
