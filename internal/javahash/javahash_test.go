package javahash

import "testing"

// TestString has values of String.hashCode in Java.
func TestString(t *testing.T) {
	for text, want := range map[string]int32{"": 0, "hello": 99162322, "polygenelubricants": -1 << 31} {
		if got := String(text); got != want {
			t.Errorf("%q: expected %d, found %d", text, want, got)
		}
	}
}
