package testcase

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations"
)

// NewNames returns the variables with new random names for one item. All items of a run share space and secret.
func NewNames(space, secret string) operations.Variables {
	// All parts of the address have three digits, so that it is not the beginning of another one.
	address := fmt.Sprintf("127.%d.%d.%d", 128+rand.N(64), 100+rand.N(155), 100+rand.N(155))

	return operations.Variables{"id": redact.TestID(rand.Uint32()), "space": space, "address": address, "secret": secret, "connectionId": "none"}
}

// ReplacerOf returns the replacer that puts the names of the variables in place of the random names.
func ReplacerOf(v operations.Variables) *strings.Replacer {
	var pairs []string
	for _, name := range []string{"id", "space", "address", "secret"} {
		value := v[name]
		pairs = append(pairs, value, "{"+name+"}", strings.ToUpper(value), "{"+strings.ToUpper(name)+"}")
	}
	return strings.NewReplacer(pairs...)
}
