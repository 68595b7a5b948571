package selftest

import (
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// recordSlow runs checks against a server behind a slow network.
func recordSlow(t *testing.T, mutant string, chosen engine.Options, delay latency) (log *reports.Log) {
	synctest.Test(t, func(t *testing.T) {
		source, err := startSlow(embedded.Options{Line: line, Mutant: mutant}, delay)
		if err != nil {
			t.Fatal(err)
		}
		defer time.Sleep(time.Minute) // until all that is on its way has arrived
		defer source.Close()
		log = record(t, conformance.Options{Source: source, Options: chosen})
	})
	return log
}

// throughVPN answers after 0.3 s.
func throughVPN(time.Time) time.Duration { return 150 * time.Millisecond }

// TestSlowNetworkChangesNoVerdict proves that a run through a VPN gives the verdicts of a local one and takes about as long.
func TestSlowNetworkChangesNoVerdict(t *testing.T) {
	testenv.Long(t)
	log := recordSlow(t, "", engine.Options{}, throughVPN)
	checkAllPass(t, log)
	t.Logf("planned: %v, lasted: %v", log.Plan.Lasts, log.End.Lasted)
	if most := log.Plan.Lasts * 115 / 100; log.End.Lasted > most {
		t.Errorf("expected a run of at most %v, it took %v", most, log.End.Lasted)
	}
}

// TestSlowServersFailToo proves that slow answers do not excuse a wrong server.
func TestSlowServersFailToo(t *testing.T) {
	testenv.Long(t)
	for _, id := range []string{"heartbeat.no-recovery", "heartbeat.idle-beats", "lifecycle.close-unnoticed", "lifecycle.no-push-of-registrations"} {
		t.Run(id, func(t *testing.T) {
			mutant, err := mutants.Find(id)
			if err != nil {
				t.Fatal(err)
			}
			chosen := everything
			chosen.Select = killsOn(line, mutant)
			checkKills(t, mutant, chosen.Select, recordSlow(t, id, chosen, throughVPN))
		})
	}
}

// TestColdServersAreWarmedUp runs the checks against a server that needs up to 2 s for an answer in its first 20 s.
func TestColdServersAreWarmedUp(t *testing.T) {
	testenv.Long(t)
	started := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC) // the clock of a synctest bubble
	log := recordSlow(t, "", engine.Options{}, func(now time.Time) time.Duration {
		return max(0, time.Second-now.Sub(started)/20) * time.Duration(rand.IntN(2))
	})
	checkAllPass(t, log)
	if notes := strings.Join(log.Header.Target.Notes, " "); !strings.Contains(notes, "warmed up for") {
		t.Errorf("expected a sentence about the warm-up, found %s", notes)
	}
}

func checkAllPass(t *testing.T, log *reports.Log) {
	for _, r := range log.Results {
		switch r.Verdict {
		case reports.Pass, reports.Inapplicable, reports.NotRun:
		default:
			t.Errorf("%s gives %s (%s): %s", r.Check, r.Verdict, r.Code, r.Reason)
		}
	}
}
