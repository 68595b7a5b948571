// Package javahash computes hashes as Java does. Nacos uses them to order clusters and to distribute instances over nodes.
package javahash

import "unicode/utf16"

// String returns what String.hashCode returns in Java.
func String(s string) int32 {
	var hash int32
	for _, unit := range utf16.Encode([]rune(s)) {
		hash = 31*hash + int32(unit)
	}
	return hash
}

// Owner returns which of the sorted members of a cluster is responsible for an address or a service.
// Source: nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/core/DistroMapper.java
func Owner(tag string, members int) int {
	hash := String(tag) % (1<<31 - 1)
	return int(max(hash, -hash)) % members
}
