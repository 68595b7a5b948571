package snapshot

import (
	"cmp"
	"context"
	"crypto/md5"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/session"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// An encrypted configuration is stored as a cipher text with a data key, and clients need both. A server that has the encryption
// plugin itself shows administrators the plain text, and encrypts what they publish without a key.

const (
	// dataKey is the name of the parameter, and of the attribute of an item.
	dataKey = "encryptedDataKey"
	// keyOfServer is the value of that attribute if the server encrypts. Each publication then has another key.
	keyOfServer = "of the server"
	// encryptedPrefix begins the data ids of the configurations that clients and servers encrypt.
	encryptedPrefix = "cipher-"
)

// The first releases that store a data key, which they take only over gRPC, and that take one over HTTP.
// Source: ConfigPublishRequestHandler and ConfigController in the tags of Nacos.
const firstWithDataKeys, firstWithDataKeysOverHTTP = "2.1.0", "2.3.0"

// isBefore reports whether a server is known to be older than a release.
func isBefore(version, other string) bool {
	return release.Compare(version, "1.0.0") >= 0 && release.Compare(version, other) < 0
}

// keepDataKey adds the data key that a server shows to a configuration or beta.
func (r *reader) keepDataKey(c *seed.Config, found configJSON) {
	switch {
	case found.EncryptedDataKey == "":
	case found.MD5 != "" && found.MD5 != fmt.Sprintf("%x", md5.Sum([]byte(*found.Content))):
		// The checksum is that of the stored cipher text. The key does not belong to the plain text, so it is not kept.
		c.Decrypted = true
	case r.options.Contents:
		c.EncryptedDataKey = found.EncryptedDataKey
	default:
		c.EncryptedDataKeyHash = Hash(found.EncryptedDataKey)
	}
}

// dataKeyOf returns what is compared of a data key, "" for none.
func dataKeyOf(c seed.Config) string {
	switch {
	case c.Decrypted:
		return keyOfServer
	case c.EncryptedDataKey != "":
		return Hash(c.EncryptedDataKey)
	}
	return c.EncryptedDataKeyHash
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

// lacksDataKeys reports whether the server may have had data keys that the file does not have.
func (s Snapshot) lacksDataKeys() bool {
	return s.Seed.Snapshot != nil && !s.about().DataKeys && !isBefore(s.version(), firstWithDataKeys)
}

// unsavedDataKey returns the note for a configuration whose data key is not known, if it seems to have one.
func unsavedDataKey(key Key, was, is item) (u seed.Unread, matters bool) {
	_, dataID, _ := strings.Cut(key.Name, "@@")
	matters = strings.HasPrefix(dataID, encryptedPrefix) || cmp.Or(was.attributes[dataKey], is.attributes[dataKey]) != ""
	return seed.Unread{
		Part: partDataKeys, Namespace: key.Namespace, Name: key.Name, Cause: unsaved,
		Answer: "an earlier nacos-tck wrote this snapshot without data keys; take a new one",
	}, matters
}

// omitUnsavedDataKeys takes the data keys out of a comparison if a snapshot lacks them, and names those that matter.
func (d *Diff) omitUnsavedDataKeys(before, after Snapshot, old, now items) {
	if !before.lacksDataKeys() && !after.lacksDataKeys() {
		return
	}
	notes := map[Key]seed.Unread{}
	for key, was := range old {
		if key.Kind != Config && key.Kind != Beta {
			continue
		}
		if u, matters := unsavedDataKey(key, was, now[key]); matters {
			notes[key.owner()] = u
		}
		delete(was.attributes, dataKey)
		delete(now[key].attributes, dataKey)
	}
	for _, key := range slices.SortedFunc(maps.Keys(notes), compareKeys) {
		if before.lacksDataKeys() {
			d.UnreadBefore = append(d.UnreadBefore, notes[key])
		} else {
			d.UnreadAfter = append(d.UnreadAfter, notes[key])
		}
	}
}

// dataKey completes the step that publishes a configuration or beta. A cipher text is never written where its key cannot be.
func (p *planner) dataKey(step *Step, c seed.Config, id api.Config) {
	version := p.found.version()
	switch {
	case dataKeyOf(c) == "":
	case isBefore(version, firstWithDataKeys):
		step.Obstacle = fmt.Sprintf("it is encrypted, and %s cannot store a data key: use %s or later", version, firstWithDataKeys)
	case c.Beta != "" && isBefore(version, firstWithDataKeysOverHTTP):
		step.Obstacle = fmt.Sprintf("it is encrypted, and %s gives no client the data key of a beta", version)
	case c.EncryptedDataKeyHash != "":
		step.Obstacle = "the snapshot has only the hash of its data key: take it with --contents"
	case c.Decrypted:
		step.Remark = "as plain text, which the server encrypts only if it has the encryption plugin"
	case isBefore(version, firstWithDataKeysOverHTTP):
		step.write = publicationOverGRPC(c, id)
		step.Remark = "with its data key, over gRPC"
	default:
		step.write.Form.Set(dataKey, c.EncryptedDataKey) // not in the query, which servers log
		step.Remark = "with its data key"
	}
}

// lostDataKey plans a step that cannot be taken if the server has the content of an encrypted configuration without any data key.
// Only reading it again shows that: servers acknowledge a key that they drop, as embedded storage does for betas.
func (p *planner) lostDataKey(c seed.Config) {
	key := configKey(c)
	is, exists := p.present[key]
	if !exists || dataKeyOf(c) == "" || is.attributes[dataKey] != "" || is.attributes["content"] != ContentHash(c) {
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

// sendOverGRPC opens a connection for one request, because few configurations need one.
func (c *client) sendOverGRPC(ctx context.Context, r api.Request) api.Answer {
	conn, err := session.Open(ctx, c.grpc, session.Setup("nacos-tck", wire.ModuleConfig), answerTime)
	if err != nil {
		return api.Answer{Err: err.Error()}
	}
	defer conn.Close()
	return api.GRPCAnswer(conn.Request(ctx, r.Payload))
}
