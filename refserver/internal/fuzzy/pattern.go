// Package fuzzy implements the patterns with which clients watch services and configurations.
package fuzzy

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Pattern has the parts of namespace>>group>>name. Group and name may begin or end with a star.
// Source: nacos 3.0.3 common/src/main/java/com/alibaba/nacos/common/utils/FuzzyGroupKeyPattern.java:51-185.
type Pattern []string

// Parse splits a pattern.
func Parse(text string) Pattern { return java.Split(text, ">>") }

// isComplete reports whether no part is missing. Other patterns match nothing, and a Java server fails to compare them.
func (p Pattern) isComplete() bool { return len(p) >= 3 }

// Namespace returns the first part, or "" if there is none.
func (p Pattern) Namespace() string {
	if len(p) == 0 {
		return ""
	}
	return p[0]
}

// Matches reports whether an item of this name matches.
func (p Pattern) Matches(n Name) bool {
	return p.isComplete() && p[0] == n.Namespace && covers(p[1], n.Group) && covers(p[2], n.Name)
}

// covers treats stars as wildcards only at the beginning and at the end of a part.
func covers(part, name string) bool {
	plain := strings.ReplaceAll(part, "*", "")
	begins := strings.HasPrefix(part, "*")
	ends := strings.HasSuffix(part, "*")
	switch {
	case plain == part:
		return part == name
	case begins && ends:
		return strings.Contains(name, plain)
	case begins:
		return strings.HasSuffix(name, plain)
	case ends:
		return strings.HasPrefix(name, plain)
	}
	return false
}
