package requirements

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Tier says how much depends on a requirement.
type Tier string

const (
	// Core requirements are those that clients depend on.
	Core Tier = "core"
	// Complete is the tier of all others whose violation a user can notice.
	Complete Tier = "complete"
	// Strict requirements are about exact texts and formats.
	Strict Tier = "strict"
)

// Tiers are all tiers, the most important one first.
var Tiers = []Tier{Core, Complete, Strict}

// officialClients names the official clients that use an API.
var officialClients = []struct{ feature, names string }{
	{feature: fixtures.HTTPv1, names: "nacos-client 1.x and nacos-sdk-nodejs"},
	{feature: fixtures.GRPC, names: "nacos-client since 2.0, nacos-sdk-go and nacos-sdk-python"},
}

// clients returns the official clients that use the APIs of the checks. A check that names no API concerns all.
func (r Requirement) clients() string {
	if strings.HasPrefix(r.ID, "lock.") { // no other client has locks
		return "nacos-client 3.x"
	}

	var names []string
	for _, client := range officialClients {
		uses := func(check string) bool {
			feature := featureOf(strings.TrimPrefix(check, r.ID+"."))
			return feature == "" || feature == client.feature
		}
		if len(r.Checks) == 0 || slices.ContainsFunc(r.Checks, uses) {
			names = append(names, client.names)
		}
	}
	return cmp.Or(strings.Join(names, "; "), "programs that use the Open API")
}
