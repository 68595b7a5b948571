package watch_test

import (
	"encoding/base64"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// After these upgrades, all data is there and is served, but one call of the official clients no longer works.

func inRequest(when, old, replacement string) behaviour.Rewrite {
	return behaviour.Rewrite{When: when, Old: old, New: replacement}
}

// onConfigQuery calls answer with the number of each read of a configuration over gRPC, which begins at 1.
func onConfigQuery(answer func(number int64) *refserver.Failure) func(*site) {
	return func(s *site) {
		var count atomic.Int64
		s.upgrade("2.5", refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if !strings.Contains(r.Operation, "ConfigQueryRequest") {
				return nil
			}
			return answer(count.Add(1))
		}))
	}
}

func failingEvery(period int64) func(*site) {
	return onConfigQuery(func(number int64) *refserver.Failure {
		if number%period != 0 {
			return nil
		}
		return &refserver.Failure{Status: http.StatusTooManyRequests, Message: "over the limit"}
	})
}

func delayedBy(delay time.Duration) func(*site) {
	return onConfigQuery(func(int64) *refserver.Failure {
		time.Sleep(delay)
		return nil
	})
}

var ignoresDeregistrations = inRequest(`(?i)deregisterInstance`, `"serviceName":"`, `"serviceName":"x`)

func TestUpgradesThatBreakACallOfClientsFail(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "tokens have no lifetime", login: true, from: "2.2",
			script: lastNodeGets(inResponse(`/login`, `"tokenTtl":\d+`, `"tokenTtl":0`)), says: "the token has no lifetime",
		},
		{
			name: "one node has another token secret", nodes: 3, login: true, from: "2.2", says: "give all nodes the same secret",
			script: func(s *site) {
				other := refserver.PasswordAuthentication(adminPassword)
				other.Secret = base64.StdEncoding.EncodeToString([]byte("the-secret-of-the-staging-system"))
				lastNodeHas(refserver.WithLine("2.5"), refserver.WithAuthentication(other))(s)
			},
		},
		{
			name: "a gateway drops the data key", from: "2.2", data: encryptedConfig, says: "cipher-aes-db comes without the header",
			script: lastNodeGets(inResponse(v1ClientRead, `(?i)\r\nEncrypted-Data-Key:[^\r]*`, "")),
		},
		{
			name: "the largest configuration can no longer be edited", writes: true, says: "a publication of 20000 bytes",
			data: "configs: [{dataId: routes, content: " + strings.Repeat("x", 20000) + "}]",
			script: func(s *site) {
				settings := refserver.DefaultConfigSettings()
				settings.MaxContent = 16 << 10
				s.upgrade("2.5", refserver.WithConfigSettings(settings))
			},
		},
		{
			name: "one node misses publications at others", writes: true, nodes: 3, says: "a listener is not notified of a publication at",
			script: lastNodeHas(regression(func(b *behaviour.Behaviour) { b.Cluster.NotifiesRemoteChanges = false })),
		},
		{
			name: "one node accepts any token", nodes: 3, login: true, from: "2.2", says: "a token that no node has issued is accepted",
			script: lastNodeHas(regression(func(b *behaviour.Behaviour) { b.Auth.Omits = behaviour.ValidToken })),
		},
		{
			name: "the new release limits metadata", writes: true, script: upgradeAnd(), says: "with metadata of 1807 characters",
			data: strings.Replace(zonedService, "zone: 华东", "methods: "+strings.Repeat("x", 1800), 1),
		},
		{name: "a rate limit", script: failingEvery(3), says: "repeated reads of configurations over gRPC"},
		{name: "slow reads", isSlowToRead: true, script: delayedBy(4 * time.Second), says: "no answer within the 3 s for which clients wait"},
		{
			name:   "a missing configuration is an error",
			script: lastNodeGets(inResponse(`ConfigQueryRequest`, `"errorCode":300`, `"errorCode":500`)), says: "reads of missing configurations over gRPC",
		},
		{
			name: "polls are not held", says: "a poll is answered at once",
			script: lastNodeGets(inRequest(`^POST \S*/listener`, `Long-Pulling-Timeout:`, "Long-Pulling-Timeout-No-Hangup: true\r\n${0}")),
		},
		{
			name:   "listeners are always notified of a change",
			script: lastNodeGets(inRequest(`ConfigBatchListenRequest`, `"md5":"`, `"md5":"x`)), says: "waiting listeners over gRPC",
		},
		{name: "clusters are ignored", script: lastNodeGets(inRequest(v1ClientList, `clusters=`, "other=")), says: "the instances of another"},
		{
			name:   "no service is listed",
			script: lastNodeGets(inResponse(`ServiceListRequest`, `"serviceNames":\[.*\]`, `"serviceNames":[]`)), says: "lacks DEFAULT_GROUP@@orders",
		},
		{
			name: "publications over gRPC fail", writes: true, says: "a publication fails",
			script: func(s *site) { s.upgrade("2.5", failing(http.StatusInternalServerError, "ConfigPublishRequest")) },
		},
		{
			name: "deregistrations are ignored after 1.4", writes: true, from: "1.4", nodes: 3,
			script: func(s *site) {
				for node := range s.nodes {
					s.replace(node, 10*time.Second, rewriting("2.0", ignoresDeregistrations))
				}
			},
			says: "a deregistration is accepted, but has no effect",
		},
		{
			name: "beats are asked for too rarely", writes: true,
			script: lastNodeGets(inResponse(`/instance/beat`, `"clientBeatInterval":\d+`, `"clientBeatInterval":60000`)), says: "beat every 1m0s",
		},
	}
	for i := range cases {
		cases[i].invariant = "client-apis"
		cases[i].code = "closed"
	}
	expectFailures(t, testenv.Some(t, cases, 2))
}

func TestUpgradesAfterWhichAllCallsWorkAsBeforePass(t *testing.T) {
	expectSuccesses(t, []upgradeCase{
		{name: "a rare failure", script: failingEvery(11), says: "Kept:"},
		{name: "another text for 404", script: lastNodeGets(inResponse(v1ClientRead, `config data not exist`, "nothing here")), says: "Kept:"},
		{name: "slower reads", script: delayedBy(2 * time.Second), says: "Kept:"},
		{
			name: "deregistrations were ignored before", writes: true, says: "Kept:",
			before: func(s *site) { s.replace(0, time.Second, rewriting("2.0", ignoresDeregistrations)) },
			script: lastNodeGets(ignoresDeregistrations),
		},
	})
}
