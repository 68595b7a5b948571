package snapshot

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// KeyOfMismatch returns the item that clients do not get as it is stored.
func KeyOfMismatch(m seed.Mismatch) Key {
	return Key{Kind: Kind(m.Kind), Namespace: m.Namespace, Name: m.Name}
}

// Serves reports whether a node has answered clients over a version of the API.
func (s Snapshot) Serves(version string) bool {
	return slices.ContainsFunc(s.About().ClientAPIs, func(a seed.ClientAPI) bool { return a.Version == version && a.Problem == "" })
}

// DescribeMismatch says what clients get, and where.
func DescribeMismatch(m seed.Mismatch) string {
	text := fmt.Sprintf("clients get %s over %s at %s", m.Symptom, ProtocolName(m.Version), m.Node)
	if m.Example != "" {
		text += " (" + m.Example + ")"
	}
	return text
}

// Mismatches describes the items that clients do not get as they are stored.
func (s Snapshot) Mismatches() (lines []string) {
	described := map[Key]bool{}
	for _, m := range s.About().Mismatches {
		if key := KeyOfMismatch(m); !described[key] {
			described[key] = true
			lines = append(lines, key.String()+": "+DescribeMismatch(m))
		}
	}
	return lines
}

// ProtocolName names a version of the API: "HTTP v1".
func ProtocolName(version string) string {
	if version == api.GRPC.Name {
		return "gRPC"
	}
	return "HTTP " + version
}

// The symptoms in seed.Mismatch. Each continues the words "clients get".
const (
	GetsError       = "an error"
	GetsNothing     = "no content"
	GetsContent     = "another content"
	GetsBeta        = "the content of its beta"
	GetsRelease     = "the released content"
	GetsChecksum    = "a wrong checksum"
	GetsType        = "another type"
	GetsCharset     = "another charset than UTF-8"
	GetsDataKey     = "another data key"
	LacksInstance   = "a list without an instance"
	GetsInstance    = "an instance that is disabled or not registered"
	GetsAttributes  = "another weight or other metadata"
	GetsAsUnhealthy = "a healthy instance as unhealthy"
	GetsAsHealthy   = "an unhealthy instance as healthy"
)
