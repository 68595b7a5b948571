package snapshot

import (
	"crypto/sha256"
	"fmt"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// Hash returns a hash as snapshots have it.
func Hash(content string) string { return fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(content))) }

// ContentHash returns the hash of a content, whether or not the snapshot has the content itself.
func ContentHash(c seed.Config) string {
	if c.ContentHash != "" {
		return c.ContentHash
	}
	return Hash(c.Content)
}

// An encrypted configuration is stored as a cipher text with a data key, and clients need both. A server that has the encryption
// plugin itself shows administrators the plain text, and encrypts what they publish without a key.

const (
	// DataKeyAttribute is the name of the parameter, and of the attribute of an item.
	DataKeyAttribute = "encryptedDataKey"
	// KeyOfServer is the value of that attribute if the server encrypts. Each publication then has another key.
	KeyOfServer = "of the server"
	// EncryptedPrefix begins the data ids of the configurations that clients and servers encrypt.
	EncryptedPrefix = "cipher-"
)

// The first releases that store a data key, which they take only over gRPC, and that take one over HTTP.
// Source: ConfigPublishRequestHandler and ConfigController in the tags of Nacos.
const (
	FirstWithDataKeys         = "2.1.0"
	FirstWithDataKeysOverHTTP = "2.3.0"
)

// DataKeyOf returns what is compared of a data key, "" for none.
func DataKeyOf(c seed.Config) string {
	switch {
	case c.Decrypted:
		return KeyOfServer
	case c.EncryptedDataKey != "":
		return Hash(c.EncryptedDataKey)
	}
	return c.EncryptedDataKeyHash
}

// LacksDataKeys reports whether the server may have had data keys that the file does not have.
func (s Snapshot) LacksDataKeys() bool {
	return s.Seed.Snapshot != nil && !s.About().DataKeys && !IsBefore(s.Version(), FirstWithDataKeys)
}

// ConfigsByKey returns the configurations and betas, without the tag variants.
func (s Snapshot) ConfigsByKey() map[Key]seed.Config {
	configs := map[Key]seed.Config{}
	for _, c := range s.Configs {
		if c.Tag == "" {
			configs[KeyOf(c)] = c
		}
	}
	return configs
}
