package redact

import "regexp"

// ofTests matches the random names of conformance and chaos, the fixed namespaces and groups of conformance, and the names of the
// other commands. A name may have a group before it, and some scenarios change its case.
var ofTests = regexp.MustCompile(`(?is)(^|@@)(tck-.*-[0-9a-f]{8}([^0-9a-f]|$)|tck-(config|config-other|auth|auth-data)(@@|$)|nacos-tck-)`)

// IsOfTests reports whether nacos-tck has chosen the name of a namespace, group, service, configuration or account. Such data is not
// that of the user: a run is going on, or the server has not yet removed an empty service of one.
func IsOfTests(name string) bool { return ofTests.MatchString(name) }
