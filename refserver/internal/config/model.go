package config

import (
	"cmp"
	"crypto/md5"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Key identifies a configuration. Namespace is the stored id: see Store.Namespace.
type Key struct{ Namespace, Group, DataID string }

func (k Key) String() string { return k.DataID + "+" + k.Group + "+" + k.Namespace }

// Config is a stored formal configuration.
type Config struct {
	Key
	// ID has 19 digits and is greater than all previous ids.
	ID      int64
	Content string
	// MD5 is that of the content in UTF-8, in lowercase hexadecimal.
	MD5 string
	// Type is one of the line's types, empty for some imported configurations.
	Type             string
	App              string
	EncryptedDataKey string
	// Desc, Use, Effect and Schema are nil if the last publication had none.
	Desc, Use, Effect, Schema *string
	// Tags are used by searches.
	Tags []string
	Author
	// Modified is the time of the last publication, in milliseconds since 1970. Real servers before 3.2 also return it as the
	// creation time. All return the last author as the creator.
	Modified int64
	// Created is the time of the first publication. It is 0 if that is Modified, and in the files of earlier releases.
	Created int64 `json:",omitempty"`
}

// Author is the author of a write.
type Author struct {
	// User is empty if unknown.
	User string
	// IP is the address of the request, or the one in its forwarding headers.
	IP string
}

// The name of a beta, and the prefix of the names of tag variants.
const (
	Beta      = "beta"
	TagPrefix = "tag_"
)

// Gray is a variant of a configuration for some of its readers.
type Gray struct {
	Key
	// Name is Beta, or TagPrefix followed by the tag.
	Name string
	// Rule selects its clients.
	Rule    Rule
	ID      int64
	Content string
	MD5     string
	App     string
	Author
	Modified int64
}

// Rule selects the clients of a variant. It is stored and returned as JSON.
type Rule struct {
	// Type is "beta" or "tag".
	Type    string `json:"type"`
	Version string `json:"version"`
	// Expr is a comma-separated list of client addresses, or a tag.
	Expr string `json:"expr"`
	// Priority decides if several rules match: the greatest wins.
	Priority int `json:"priority"`
}

// Types and version of rules, and the priorities of the two types.
const (
	RuleBeta     = "beta"
	RuleTag      = "tag"
	ruleVersion  = "1.0.0"
	priorityBeta = 1<<31 - 1
	priorityTag  = 1<<31 - 2
)

// Operations and publish types of history.
const (
	OpInsert = "I"
	OpUpdate = "U"
	OpDelete = "D"

	PublishFormal = "formal"
	PublishGray   = "gray"
)

// History is the row of the history for one write: the new content of an insertion, the old one of an update or deletion, and
// the author of the write.
type History struct {
	// NID is the number of the row, from 1.
	NID int64
	// ID is that of the updated or deleted configuration or variant. An insertion has a new id.
	ID int64
	Key
	App, Content, MD5, EncryptedDataKey string
	Author
	// Op is OpInsert, OpUpdate or OpDelete.
	Op string
	// PublishType is PublishFormal or PublishGray.
	PublishType string
	// GrayName is the name of the variant, empty for the formal configuration.
	GrayName string
	// ExtInfo has the other fields as JSON.
	ExtInfo string
	// Modified is the time of the write, in milliseconds since 1970.
	Modified int64
}

// Namespace returns the stored id of a namespace in a request, on lines that normalize names: see
// behaviour.Config.NormalizesV1Publish and the fields after it.
func (c *Store) Namespace(name string) string {
	if java.IsBlank(name) || slices.ContainsFunc(c.b.NamespaceAliases, func(a string) bool { return strings.EqualFold(a, name) }) {
		return c.b.DefaultNamespace
	}
	return java.Trim(name)
}

// stored returns a key as it is stored: a blank namespace becomes the default one.
func (c *Store) stored(key Key) Key {
	if java.IsBlank(key.Namespace) {
		key.Namespace = c.b.DefaultNamespace
	}
	return key
}

// MD5 returns the md5 of a content in hexadecimal.
func MD5(content string) string {
	sum := md5.Sum([]byte(content))
	return hex.EncodeToString(sum[:])
}

// entry is the state of a key.
type entry struct {
	key Key
	row *Config // nil if there is no formal configuration
	// grays are the stored variants, sorted by name.
	grays []*Gray
	// item is what clients read; nil before the first dump and after a removal.
	item *cacheItem
	// history has the newest row last.
	history []*History
}

// gray returns the stored variant with a name, or nil.
func (e *entry) gray(name string) *Gray {
	if e == nil {
		return nil
	}
	if i, ok := e.find(name); ok {
		return e.grays[i]
	}
	return nil
}

func (e *entry) find(name string) (int, bool) {
	return slices.BinarySearchFunc(e.grays, name, func(g *Gray, name string) int { return cmp.Compare(g.Name, name) })
}

func (e *entry) empty() bool {
	return e.row == nil && e.item == nil && len(e.grays) == 0 && len(e.history) == 0
}
