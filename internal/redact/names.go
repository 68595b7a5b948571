package redact

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"
)

// Users choose names such as tck-billing-20250101 too, so the shape of a name proves nothing. Each name that a run creates on a server
// has an id with a check value instead.

// TestID returns the last part of a unique name that begins with "tck-" or "nacos-tck-": eight hex digits of a random number, and four
// of its check value.
func TestID(random uint32) string { return withCheckValue(fmt.Sprintf("%08x", random)) }

// withCheckValue begins the check value with a letter, so that no date or serial number is an id.
func withCheckValue(digits string) string {
	sum := sha256.Sum256([]byte("nacos-tck " + digits))
	return fmt.Sprintf("%s%c%03x", digits, 'a'+sum[0]%6, int(sum[1])<<4|int(sum[2])>>4)
}

// possibleID finds the random digits and the check value. Some scenarios add text to a name, or change its case.
var possibleID = regexp.MustCompile(`[-_]([0-9a-f]{8})([a-f][0-9a-f]{3})`)

// IsOfTests reports whether the name of a namespace, group, service, configuration or account has an id from TestID. Such an item is
// no data of the user: a run is going on, or the server has not yet removed an empty service of a run. The names of releases before
// 0.5.0 have no check value, and count as the user's.
func IsOfTests(name string) bool {
	name = strings.ToLower(name)
	if !strings.Contains(name, "tck-") {
		return false
	}

	for _, match := range possibleID.FindAllStringSubmatch(name, -1) {
		if withCheckValue(match[1]) == match[1]+match[2] {
			return true
		}
	}

	return false
}
