package restore

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// dataKey completes the step that publishes a configuration or beta. A cipher text is never written where its key cannot be.
func (p *planner) dataKey(step *Step, c seed.Config, id api.Config) {
	version := p.found.Version()
	switch {
	case snapshot.DataKeyOf(c) == "":
	case snapshot.IsBefore(version, snapshot.FirstWithDataKeys):
		step.Obstacle = fmt.Sprintf("it is encrypted, and %s cannot store a data key: use %s or later", version, snapshot.FirstWithDataKeys)
	case c.Beta != "" && snapshot.IsBefore(version, snapshot.FirstWithDataKeysOverHTTP):
		step.Obstacle = fmt.Sprintf("it is encrypted, and %s gives no client the data key of a beta", version)
	case c.EncryptedDataKeyHash != "":
		step.Obstacle = "the snapshot has only the hash of its data key: take it with --contents"
	case c.Decrypted:
		step.Remark = "as plain text, which the server encrypts only if it has the encryption plugin"
	case snapshot.IsBefore(version, snapshot.FirstWithDataKeysOverHTTP):
		step.write = publicationOverGRPC(c, id)
		step.Remark = "with its data key, over gRPC"
	default:
		step.write.Form.Set(snapshot.DataKeyAttribute, c.EncryptedDataKey) // not in the query, which servers log
		step.Remark = "with its data key"
	}
}

// lostDataKey plans a step that cannot be taken if the server has the content of an encrypted configuration without any data key.
// Only reading it again shows that: servers acknowledge a key that they drop, as embedded storage does for betas.
func (p *planner) lostDataKey(c seed.Config) {
	key := snapshot.KeyOf(c)
	is, exists := p.present[key]
	lacksKey := snapshot.DataKeyOf(c) != "" && is.Attributes[snapshot.DataKeyAttribute] == ""
	if !exists || !lacksKey || is.Attributes["content"] != snapshot.ContentHash(c) {
		return
	}
	obstacle := "the server has it without its data key, so clients cannot decrypt it: delete it, and restore it again"
	switch {
	case p.updatable[key] && c.Beta == "":
		obstacle = "the server has it without its data key, so clients cannot decrypt it: add --update"
	case c.Decrypted:
		obstacle = "the server has it as plain text: install the encryption plugin, and publish it again"
	case c.Beta != "":
		obstacle = "the server has it without its data key, which embedded storage drops from a beta: stop the beta"
	}
	p.steps = append(p.steps, Step{Key: key, Obstacle: obstacle})
}
