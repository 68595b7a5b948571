package inprocess

import (
	"testing"
	"testing/synctest"
	"time"
)

// InVirtualTime runs f in a testing/synctest bubble, also outside of tests. f must end all goroutines that it starts, and must not
// wait for channels or contexts from outside.
func InVirtualTime(f func()) {
	// A test may be in a bubble already, and bubbles cannot be nested. Only the clock shows that: in a bubble, it begins in the year 2000.
	const yearOfBubbles = 2000
	if time.Now().UTC().Year() == yearOfBubbles {
		f()
		return
	}
	// The standard library has no other way into a bubble. It uses the test only to report failures, of which f can cause none.
	synctest.Test(new(testing.T), func(*testing.T) { f() })
}
