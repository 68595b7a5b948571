package suites

import "github.com/nacos-tck/nacos-tck/conformance/engine"

// Needing returns the check with more features that it needs.
//
// Deprecated: use the field Features of the check.
func Needing(check engine.Check, features ...string) engine.Check {
	check.Features = append(check.Features, features...)
	return check
}
