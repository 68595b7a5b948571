package selftest

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
)

// beyondSequences has the mutants whose change no sequence can show, by the reason. The patterns match the starts of their ids.
var beyondSequences = map[string]string{
	"it needs a cluster or a restart":                  `cluster\.|.*(not-stored|after-restart)`,
	"it needs a switch or a limit of the whole server": `operator\.|ops\.|.*-switch|health\.switch`,
	"the server must connect to the client, for a health check or a datagram": `health\.|details\.(health-checks|datagrams)|` +
		`push\.(forgotten|eternal|list-as|uncompressed|short-poll|long-wait-over|none-over)`,
	"it changes a time or a number of pushes": `lifecycle\.(late-|.*cleaning|spares-subscribed|.*-memory|return-unnoticed|settings-cleaned|` +
		`.*-detection|health-checks-ignored|hasty-push|every-push|no-first-push|deregistration-overtaken)|` +
		`heartbeat\.(hasty-|impatience|late-|a-second|removal-a-second|brief-|.*-grid|rare-|client-forgotten|renewal-pushed|grpc-beats|idle-|` +
		`update-renews|registration-renews)|metadata\.lost-after|protection\.no-removal|redo\.hasty|` +
		`push\.(late|postponed|separate|twice|once|long-wait|silent-subscription|first-change-only)|config\.polls-not-held|` +
		`lock\.(lease|renewal)`,
	"it needs a message that no client of wire/api sends": `connection\.|lifecycle\.(strangers|no-connection-id|no-set-up|open-is|` +
		`unknown-type|unreadable|clients-as|set-up-before|no-acknowledgement|no-negotiation|acknowledges-all|last-set-up|half-close|` +
		`route-not-found|port-optional|nameless$)|errors\.(port|address)-optional|config\.no-wildcards|` +
		`lock\.(owner|anyone|.*reentrant|waiters|no-queue|outlives)`,
	"it changes a detail of a format, which is the tier strict": `details\.|lifecycle\.(v1-answer|v2-answer|.*-code|wrapped-errors|` +
		`no-error-codes|kinds-unnamed|general-service-errors|.*-500|silent-verb|writes-as-json|envelopes-as-text)|` +
		`heartbeat\.(refusal-status|no-error-codes)`,
	"it changes an id or a time in an answer": `.*(-ids|generator-ignored|own-id-ignored|no-time)$`,
}

func reasonBeyondSequences(id string) string {
	for reason, pattern := range beyondSequences {
		if regexp.MustCompile("^(" + pattern + ")").MatchString(id) {
			return reason
		}
	}
	return ""
}

// exploreMutant returns the number of steps of the first finding, 0 if there is none.
func exploreMutant(t *testing.T, m mutants.Mutant, budget time.Duration, areas ...string) int {
	t.Helper()
	x := exploring(string(m.Line), budget, areas...)
	x.server.Mutant = m.ID
	x.withLogin = strings.HasPrefix(m.ID, "auth.")
	x.FailFast = true
	if found := failures(x.run(t)); len(found) > 0 {
		return stepsIn(t, found[0])
	}
	return 0
}

// TestExplorationFindsMutants measures the share of mutants that sequences find. The variable has a pattern for the ids of the mutants.
// Without it, one mutant must be found.
func TestExplorationFindsMutants(t *testing.T) {
	testenv.Long(t)
	pattern := cmp.Or(os.Getenv("NACOS_TCK_EXPLORE_MUTANTS"), `^config\.publications-lost$`)
	var lengths []int
	var missed []string
	for _, m := range mutants.All() {
		if !regexp.MustCompile(pattern).MatchString(m.ID) || reasonBeyondSequences(m.ID) != "" {
			continue
		}
		steps := exploreMutant(t, m, time.Minute)
		t.Logf("%s: %d steps", m.ID, steps)
		if steps == 0 {
			missed = append(missed, m.ID)
		} else {
			lengths = append(lengths, steps)
		}
	}
	if len(lengths) == 0 {
		t.Fatalf("expected findings, found none for %s", missed)
	}
	slices.Sort(lengths)
	t.Logf("found %d of %d, with a median of %d steps; not found: %s", len(lengths), len(lengths)+len(missed), lengths[len(lengths)/2], missed)
}
