package watch_test

import (
	"net"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// regression returns line 2.5 with a change.
func regression(change func(*behaviour.Behaviour)) refserver.Option {
	b, _ := behaviour.ForLine("2.5")
	change(&b)
	return refserver.WithBehaviour(b)
}

func keepsDeadInstances(b *behaviour.Behaviour) {
	b.Heartbeat.MarksUnhealthy = false
	b.Heartbeat.Expires = false
}

// onMySQL returns a line whose clusters show no Raft group for embedded storage.
func onMySQL(line behaviour.Line) refserver.Option {
	b, _ := behaviour.ForLine(line)
	b.Raft.ClusterGroups = strings.TrimPrefix(b.Raft.ClusterGroups, "nacos_config,")
	return refserver.WithBehaviour(b)
}

func withoutExport() refserver.Option {
	return failing(http.StatusInternalServerError, "exportV2=true")
}

func withoutUDP() refserver.Option {
	return refserver.WithPacketListener(func() (net.PacketConn, error) { return nil, os.ErrPermission })
}

func TestUpgradesThatChangeTheBehaviourFail(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "dead instances stay", conformance: true, from: "2.2", script: lastNodeHas(regression(keepsDeadInstances)),
			invariant: "conformance", code: "violated", says: "(naming.heartbeat.unhealthy-after-timeout.v1)",
		},
		{
			name: "the export fails", conformance: true, servers: []refserver.Option{onMySQL("2.0")}, script: lastNodeOf25Has(withoutExport()),
			invariant: "conformance", code: "violated", says: "--select config.",
		},
		{
			name: "after 1.4, the export fails", conformance: true, from: "1.4", nodes: 3,
			servers: []refserver.Option{onMySQL("1.4")}, script: func(s *site) { s.upgrade("2.0", onMySQL("2.0"), withoutExport()) },
			invariant: "conformance", code: "violated", says: "--select config.",
		},
		{
			name: "after 1.4, UDP is blocked", conformance: true, from: "1.4", nodes: 3,
			script:    func(s *site) { s.upgrade("2.0", withoutUDP()) },
			invariant: "conformance", code: "violated", says: "UDP",
		},
		{
			name: "batch registrations are gone at the last node", conformance: true, nodes: 3, from: "2.2",
			script:    lastNodeHas(regression(func(b *behaviour.Behaviour) { b.Requests.Batches = false })),
			invariant: "conformance", code: "violated", says: "New failures of conformance checks at 127.0.0.3:8848",
		},
		{
			name: "after 1.4, a crashed provider is not pushed", conformance: true, from: "1.4", nodes: 3, script: func(s *site) {
				b, _ := behaviour.ForLine("2.0")
				b.Push.OnDisconnect = false
				for node := range s.nodes {
					s.replace(node, 10*time.Second, refserver.WithBehaviour(b))
				}
			},
			invariant: "conformance", code: "violated", says: "--select naming.lifecycle.connection-close-pushed",
		},
	}

	expectFailures(t, testenv.Some(t, cases, 1))
}

func TestUpgradesThatKeepTheBehaviourPass(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "from 1.4", conformance: true, from: "1.4", nodes: 3,
			script: func(s *site) { s.upgrade("2.0") }, says: "conformance checks pass.",
		},
		{
			name: "UDP and the export did not work on 1.4 either", conformance: true, from: "1.4", nodes: 3,
			servers: []refserver.Option{onMySQL("1.4"), withoutUDP(), withoutExport()},
			script:  func(s *site) { s.upgrade("2.0", onMySQL("2.0")) }, says: "conformance checks pass.",
		},
		{
			name: "the export failed at the last node before too", conformance: true, nodes: 3, from: "2.2",
			before: func(s *site) {
				s.replace(2, time.Second, withoutExport())
				time.Sleep(time.Minute)
			},
			script: upgradeAnd(), says: "conformance checks pass.",
		},
		{
			name: "the server has just started", conformance: true, login: true, from: "2.2",
			before: restartWithoutUsers, script: upgradeAnd(), says: "conformance checks pass.",
		},
		{
			name: "dead instances stayed before too", conformance: true, to: "2.5.1", says: "conformance checks pass.",
			from: "2.5", servers: []refserver.Option{regression(keepsDeadInstances)}, script: lastNodeHas(regression(keepsDeadInstances)),
		},
	}

	expectSuccesses(t, testenv.Some(t, cases, 1))
}

func TestTheBaselineOn1xWritesNoNamingData(t *testing.T) {
	t.Parallel()
	var publications atomic.Int64
	watch := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		isOfChecks := strings.Contains(r.Query, "tck-") && !strings.Contains(r.Query, "tck-chaos")
		switch {
		case !isOfChecks || strings.HasPrefix(r.Operation, http.MethodGet):
		case strings.Contains(r.Operation, "/ns/"):
			t.Errorf("expected no write of naming data, found %s?%s", r.Operation, r.Query)
		default:
			publications.Add(1)
		}
		return nil
	})
	upgradeCase{conformance: true, login: true, from: "1.4", servers: []refserver.Option{onMySQL("1.4"), watch}, script: func(*site) {}}.run(t)
	if publications.Load() == 0 {
		t.Error("expected the checks of configurations to run")
	}
}

// restartWithoutUsers is like a real server, which refuses all logins for 15 s after its start.
func restartWithoutUsers(s *site) {
	loaded := time.Now().Add(15 * time.Second)
	s.replace(0, time.Second, refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.HasSuffix(r.Operation, "/login") && time.Now().Before(loaded) {
			return &refserver.Failure{Status: http.StatusInternalServerError, Message: "User nacos not found"}
		}
		return nil
	}))
}

func TestAnUpgradeWithoutConformanceChecksDoesNotPassThem(t *testing.T) {
	t.Parallel()
	expectVerdict(t, upgradeCase{script: upgradeAnd()}.run(t), "conformance", reports.Inapplicable, "not-run")
}
