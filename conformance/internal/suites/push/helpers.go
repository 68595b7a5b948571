package push

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// expiring returns metadata with which an instance becomes unhealthy and is removed after these times without a heartbeat.
func expiring(unhealthy, removed time.Duration) string {
	text, _ := json.Marshal(map[string]string{ // strings always encode
		"preserved.heart.beat.interval": "1000",
		"preserved.heart.beat.timeout":  strconv.FormatInt(unhealthy.Milliseconds(), 10),
		"preserved.ip.delete.timeout":   strconv.FormatInt(removed.Milliseconds(), 10),
	})
	return string(text)
}

// lasting is metadata of instances that stay healthy without heartbeats for as long as a scenario takes.
var lasting = expiring(5*time.Minute, 10*time.Minute)

// pushTime is how long servers of any line take to push a change.
var pushTime = engine.Window{Until: 1100 * time.Millisecond}

// pushed matches a push to the client that passes the test.
func pushed(client, text string, test func(match.Answer) bool) *match.MessageMatcher {
	return match.ReceiveMessage(client+".push").Where(text, test)
}

// in tests for a list with the instance in this state.
func in(h engine.History, fact string, state api.State) func(match.Answer) bool {
	return func(a match.Answer) bool { return a.State(match.Fact(h, fact)) == state }
}

// versioned returns metadata with a version.
func versioned(n int) string { return fmt.Sprintf(`{"version":"%d"}`, n) }

// version returns the version of the instance in a list, false if the instance has none or is not listed.
func version(h engine.History, a match.Answer) (n int, found bool) {
	host, _ := a.Host(match.Fact(h, "instance"))
	n, err := strconv.Atoi(host.Metadata["version"])
	return n, err == nil
}

// inVersion tests for a list with the instance in this version.
func inVersion(h engine.History, n int) func(match.Answer) bool {
	return func(a match.Answer) bool {
		found, _ := version(h, a)
		return found == n
	}
}

// newestLast matches pushes to the client whose versions never decrease.
func newestLast(h engine.History, client string) types.GomegaMatcher {
	return match.ReceiveInOrder(client+".push", "version", func(a match.Answer) (int, bool) { return version(h, a) })
}
