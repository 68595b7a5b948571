package plaintext

import "strings"

// JoinWithAnd returns "a, b and c".
func JoinWithAnd(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// SomeOf returns "a and b", or "a, b and 4 more".
func SomeOf(names []string, most int) string {
	if len(names) <= most+1 {
		return JoinWithAnd(names)
	}
	return List(names, ", ", most)
}

// Mentions reports whether a text contains a key or a value. Short ones do not count, because they are in most texts.
func Mentions(text, name string) bool {
	return len(name) > 3 && strings.Contains(strings.ToLower(text), strings.ToLower(name))
}
