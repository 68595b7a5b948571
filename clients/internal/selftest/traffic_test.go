package selftest

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// purposes has the scenarios in which a server says something else than its line would, with a pattern for what it says then.
// The pattern is matched against the operation and the status of an exchange.
var purposes = map[string]string{
	"connection.no-abilities":     `^SetupAckRequest`,
	"connection.lost-ability":     `^SetupAckRequest`,
	"connection.pushes":           `^ClientDetectionRequest`,
	"connection.unknown-type":     `^FutureNotifyRequest`,
	"connection.unknown-fields":   `Notify`,
	"connection.starting":         `Request 500$`,
	"redo.error-response":         ` 500$`,
	"redo.typed-error":            ` 500$`,
	"redo.rejected":               ` 500$`,
	"heartbeat.other-interval":    `/beat 200$`,
	"heartbeat.errors":            `/beat 500$`,
	"discovery.changes":           `^(NotifySubscriberRequest|dom) `,
	"config.read-errors":          `(ConfigQueryRequest|/cs/configs) (403|500)$`,
	"config.change-during-listen": `^ConfigBatchListenRequest 200$`,
	"auth.revocation":             ` (403|500)$`,
	"auth.login-failures":         ` (403|500)$`,
	"connection.failing-server":   ` (503|500)$`,
	"connection.unavailable":      ` (503|500)$`,
	"connection.login-refused":    ` (403|500)$`,
	"connection.effects-config":   `(ConfigPublishRequest|POST /nacos/v1/cs/configs) 500$`,
	"lifecycle.state-errors":      ` 500$`,
	"lifecycle.state-forbidden":   ` (403|500)$`,
}

// expectCorrectServers evaluates what the servers have said to a correct client. An exchange is either the fault that its scenario
// is about, or the unchanged work of a reference server, whose lines pass the checks for servers. Lists obey their request in both cases.
func expectCorrectServers(t *testing.T, log *reports.Log) {
	t.Helper()
	for scenario, recorded := range tracesIn(log) {
		for _, e := range recorded.Wire {
			if problem := problemOf(scenario, e); problem != "" {
				t.Errorf("in %s, %s: %s%s %.200s → %d %.200s", scenario, problem, e.Operation, e.Query, e.RequestBody, e.Status, e.Body)
				break
			}
		}
	}
}

// problemOf returns what is wrong with the server's part of an exchange, "" if nothing is.
func problemOf(scenario string, e *trace.Event) string {
	isRefused := e.IsRejected() && e.Effect() == refserver.EffectRefused
	if (e.Injected && e.Kind != refserver.EventDropped) || isRefused {
		purpose, hasPurpose := purposes[scenario]
		if !hasPurpose || !regexp.MustCompile(purpose).MatchString(fmt.Sprint(e.Operation, " ", e.Status)) {
			return "the server has a fault that the scenario is not about"
		}
	}

	for _, h := range hostsIn(e) {
		switch clusters := e.Params().Get("clusters"); {
		case !h.Healthy && e.Params().Get("healthyOnly") == "true":
			return "a list ignores healthyOnly"
		case clusters != "" && !slices.Contains(strings.Split(clusters, ","), h.ClusterName):
			return "a list ignores the clusters"
		case !h.Enabled && (scenario != "discovery.selection" || e.Operation != "SubscribeServiceRequest"):
			return "a list has a disabled instance"
		}
	}
	return ""
}

type host struct {
	ClusterName      string
	Healthy, Enabled bool
}

// hostsIn returns the instances in an answer or a push.
func hostsIn(e *trace.Event) []host {
	body := e.Body
	if e.IsPush() {
		body = e.RequestBody
	}
	if !strings.Contains(body, "hosts") {
		return nil
	}

	var message struct {
		Hosts       []host
		ServiceInfo struct{ Hosts []host }
		Data        string
	}
	json.Unmarshal([]byte(body), &message)
	json.Unmarshal([]byte(message.Data), &message)
	return slices.Concat(message.Hosts, message.ServiceInfo.Hosts)
}

func TestTrafficOfWrongServersIsNoticed(t *testing.T) {
	const list = `{"hosts":[{"clusterName":"east","healthy":false,"enabled":false}]}`
	for problem, e := range map[string]*trace.Event{
		"is not about":         {Injected: true},
		"ignores healthyOnly":  {Query: "?healthyOnly=true", Body: list},
		"ignores the clusters": {Query: "?clusters=west", Body: list},
		"disabled instance":    {Body: list},
	} {
		if found := problemOf("discovery.selection", e); !strings.Contains(found, problem) {
			t.Errorf("expected %q, found %q", problem, found)
		}
	}
}
