package config

import (
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// UpdateMetadata changes the tags and the description of a formal configuration; nil keeps them. It fails for a missing
// configuration. Clients are not notified, because the content is the same.
// Source: nacos 3.1.0 config/src/main/java/com/alibaba/nacos/config/server/controller/v3/ConfigControllerV3.java; measured.
func (c *Store) UpdateMetadata(key Key, tags, desc *string) error {
	key = c.stored(key)
	if err := c.checkAdvanced(Publication{Tags: tags, Desc: desc}); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.lock(key)()
	old := c.row(key)
	if old == nil {
		return failure.NewChecked(http.StatusNotFound, failure.CodeServerError, "config is not found for dataId=%s, group=%s", key.DataID, key.Group)
	}
	row := *old
	row.setTags(tags)
	if desc != nil {
		row.Desc = desc
	}
	return c.commit(Put{row})
}

// setTags replaces the tags by a comma-separated list; nil keeps them.
func (row *Config) setTags(list *string) {
	if list == nil {
		return
	}
	row.Tags = nil
	if !java.IsBlank(*list) {
		row.Tags = java.Split(*list, ",")
	}
}
