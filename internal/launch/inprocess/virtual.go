package inprocess

import (
	"testing"
	"testing/synctest"
)

// InVirtualTime runs f in a testing/synctest bubble, also outside of tests. f must end all goroutines that it starts, and must not
// wait for channels or contexts from outside.
func InVirtualTime(f func()) {
	// The standard library has no other way into a bubble. It uses the test only to report failures, of which f can cause none.
	synctest.Test(new(testing.T), func(*testing.T) { f() })
}
