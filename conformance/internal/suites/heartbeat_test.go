package suites_test

import (
	"fmt"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/suitestest"
)

const address = "127.0.0.1:8080"

// list returns the response to a read that shows the instance as healthy, unhealthy or absent.
func list(state string) string {
	if state == "absent" {
		return `{"hosts":[]}`
	}
	return fmt.Sprintf(`{"hosts":[{"ip":"127.0.0.1","port":8080,"healthy":%t}]}`, state == "healthy")
}

// silence is the recording of an instance that turns unhealthy and is removed at the moments.
func silence(unhealthy, removed float64) suitestest.Recording {
	return suitestest.Recording{}.Value("instance", address).Response("register", 0, 200, "ok").
		Reads("list", 0.5, 0.1, unhealthy, list("healthy")).Reads("list", 0.5, unhealthy, removed, list("unhealthy")).Reads("list", 0.5, removed, 37.5, list("absent"))
}

// flickering is the recording of a silent instance that is unhealthy for a moment long before its time.
func flickering(from, to float64) suitestest.Recording {
	return suitestest.Recording{}.Value("instance", address).Response("register", 0, 200, "ok").
		Reads("list", 0.5, 0.1, from, list("healthy")).Reads("list", 0.5, from, to, list("unhealthy")).Reads("list", 0.5, to, 16, list("healthy"))
}

// renewed is the recording of an instance that is healthy except during the span.
func renewed(from, to float64) suitestest.Recording {
	return suitestest.Recording{}.Value("light", address).Response("register-light", 0, 200, "ok").
		Reads("list", 0.5, 0.1, from, list("healthy")).Reads("list", 0.5, from, to, list("unhealthy")).Reads("list", 0.5, to, 41, list("healthy"))
}

// beaten is the recording of a beat that makes the instance healthy after the lag.
func beaten(lag float64) suitestest.Recording {
	return suitestest.Recording{}.Value("light", address).Response("register", 0, 200, "ok").Reads("list", 0.5, 1, 20, list("healthy")).Reads("list", 0.5, 20, 22, list("unhealthy")).
		Response("beat-light", 22, 200, "").Reads("list", 0.5, 22.1, 22+lag, list("unhealthy")).Reads("list", 0.5, 22+lag, 24.5, list("healthy"))
}

func answered(body string) suitestest.Recording {
	return suitestest.Recording{}.Response("known", 1, 200, body)
}

func TestHeartbeatChecks(t *testing.T) {
	for name, test := range map[string]struct {
		check   string
		history suitestest.Recording
		want    string
	}{
		"unhealthy at the first check": {"unhealthy-after-timeout.v1", silence(15.6, 31), ""},
		"unhealthy at the last check":  {"unhealthy-after-timeout.v1", silence(20.6, 31), ""},
		"unhealthy early":              {"unhealthy-after-timeout.v1", silence(14.6, 31), "too-early"},
		"unhealthy late":               {"unhealthy-after-timeout.v1", silence(23.1, 31), "too-late"},
		"never unhealthy":              {"unhealthy-after-timeout.v1", silence(37.5, 37.5), "never"},
		"removed while healthy":        {"unhealthy-after-timeout.v1", silence(31, 31), "never"},
		"healthy for long enough":      {"healthy-until-timeout.v1", silence(15.6, 31), ""},
		"ill for a while":              {"healthy-until-timeout.v1", flickering(8, 9), "gone"},
		"listed between":               {"listed-while-unhealthy.v1", silence(20.6, 30.6), ""},
		"not listed between":           {"listed-while-unhealthy.v1", silence(15.6, 27), "gone"},
		"healthy between":              {"listed-while-unhealthy.v1", silence(25, 31), "gone"},
		"removed in time":              {"removed-after-delete-timeout.v1", silence(16, 35.6), ""},
		"removed early":                {"removed-after-delete-timeout.v1", silence(16, 29), "too-early"},
		"not removed":                  {"removed-after-delete-timeout.v1", silence(16, 37.5), "never"},
		"recording cut short":          {"removed-after-delete-timeout.v1", silence(16, 37.5)[:40], "unobserved"},
		"renewed":                      {"beats-keep-healthy.light-v1", renewed(41, 41), ""},
		"ill in spite of beats":        {"beats-keep-healthy.light-v1", renewed(20, 21), "gone"},
		"restored":                     {"beat-restores-health.light-v1", beaten(0.6), ""},
		"restored late":                {"beat-restores-health.light-v1", beaten(2.2), "too-late"},
		"three properties":             {"answer-fields.v1", answered(`{"clientBeatInterval":5000,"code":10200,"lightBeatEnabled":true}`), ""},
		"a property too few":           {"answer-fields.v1", answered(`{"clientBeatInterval":5000,"code":10200}`), "wrong-body"},
		"a property too many":          {"answer-fields.v1", answered(`{"clientBeatInterval":5000,"code":10200,"lightBeatEnabled":true,"data":1}`), "wrong-body"},
		"no answer":                    {"answer-fields.v1", suitestest.Recording{}.Response("known", 1, 0, ""), "no-answer"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := suitestest.Evaluate(t, "naming.heartbeat."+test.check, test.history); got != test.want {
				t.Errorf("%s gives %q, expected %q", test.check, got, test.want)
			}
		})
	}
}
