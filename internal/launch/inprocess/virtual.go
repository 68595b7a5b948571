package inprocess

import (
	"testing"
	"testing/synctest"
	"time"
)

// InVirtualTime runs f in a testing/synctest bubble, also outside of tests. f must end all goroutines that it starts, and must not
// wait for channels or contexts from outside.
func InVirtualTime(f func()) {
	// Bubbles cannot be nested. The clock of each begins in this year.
	const yearOfBubbles = 2000
	if time.Now().UTC().Year() == yearOfBubbles {
		f()
		return
	}
	// The standard library has no other way into a bubble. It uses the test only to report failures, of which f can cause none.
	synctest.Test(new(testing.T), func(*testing.T) { f() })
}
