package testenv

import "testing"

// Long marks a test that makes whole runs against many servers. "make test" leaves the test out, and "make check" runs it.
//
// The Makefile looks for the call in the source, so write testenv.Long(t) in the test function itself. A plain "go test" runs every test.
func Long(*testing.T) {}

// Repetitive marks a test that repeats, for each line or for whole runs, what the race detector sees in other tests of the package.
// The race run leaves the test out. The call stands in the test function itself, as with [Long].
func Repetitive(*testing.T) {}
