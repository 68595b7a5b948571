package prepare_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/prepare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

const data = `
namespaces: [{id: shop, name: Shop}]
services:
  - {name: plain, instances: [{ip: 127.9.0.1, port: 9}]}
  - {name: protected, namespace: shop, group: G, protectThreshold: 0.3, metadata: {team: "订单 + 5 %"}, instances: [{ip: 127.9.0.2, port: 9}]}
  - {name: selected, selector: {type: label, expression: "CONSUMER.label.zone = PROVIDER.label.zone"}, instances: [{ip: 127.9.0.3, port: 9}]}
  - {name: unchecked, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.4, port: 9}]}
`

// site is a cluster that records the writes of a preparation.
type site struct {
	*inprocess.Cluster
	// refused is the operation that the servers refuse, if any.
	refused string

	mu     sync.Mutex
	writes []string
}

func (s *site) filter(r refserver.IncomingRequest) *refserver.Failure {
	if r.Operation == s.refused {
		return &refserver.Failure{Status: http.StatusInternalServerError, Message: "made to fail"}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	query, _ := url.ParseQuery(strings.TrimPrefix(r.Query, "?"))
	switch r.Operation {
	case "POST /nacos/v1/core/ops/raft":
		s.writes = append(s.writes, "Raft snapshot")
	case "PUT /nacos/v1/ns/service":
		s.writes = append(s.writes, query.Get("serviceName"))
	}
	return nil
}

func (s *site) start(t *testing.T, line string, nodes int) {
	g := NewWithT(t)
	services, err := seed.Parse("data.yaml", []byte(data), nil)
	g.Expect(err).To(Succeed())

	options := func() []refserver.Option { return []refserver.Option{refserver.WithRequestFilter(s.filter)} }
	s.Cluster, err = inprocess.Start(t.Context(), inprocess.Options{Nodes: nodes, Line: line, Servers: options})
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { s.Close() })

	g.Expect(s.Servers().Node(0).Apply(services)).To(Succeed())
	time.Sleep(time.Minute) // until the members know each other, and the health checks have their results
}

func (s *site) prepare(t *testing.T) (int, error) {
	return prepare.Cluster(t.Context(), s.Nodes()[0], 0, func(string) {})
}

func TestTheSettingsFollowTheRaftSnapshotsAndKeepTheirValues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		s := &site{}
		s.start(t, "1.4", 3)
		before, _ := capture.Take(t.Context(), s.Nodes(), capture.Options{})

		g.Expect(s.prepare(t)).To(Equal(3))

		const snapshots = 5 // one request for each member, of which the first node passes two on
		g.Expect(s.writes[:snapshots]).To(HaveEach("Raft snapshot"))
		firstPass := s.writes[snapshots:][:3]
		g.Expect(firstPass).To(ConsistOf(HaveSuffix("protected"), HaveSuffix("selected"), HaveSuffix("unchecked")))
		g.Expect(s.writes[snapshots+3:]).To(Equal(firstPass), "the first write may only create the service at a node of 2.0")
		after, _ := capture.Take(t.Context(), s.Nodes(), capture.Options{})
		g.Expect(compare.Snapshots(before, after).Changes).To(BeEmpty())
	})
}

func TestOtherDeploymentsGetNoWrite(t *testing.T) {
	for _, c := range []struct {
		line       string
		nodes      int
		isNodeDown bool
		says       string
	}{
		{line: "1.4", nodes: 1, says: "single server"},
		{line: "2.0", nodes: 3, says: "expected Nacos 1.4"},
		{line: "1.4", nodes: 3, isNodeDown: true, says: "expected all members to be UP"},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			s := &site{}
			s.start(t, c.line, c.nodes)
			if c.isNodeDown {
				g.Expect(s.Servers().Stop(2)).To(Succeed())
				time.Sleep(time.Minute)
			}

			_, err := s.prepare(t)

			g.Expect(err).To(And(MatchError(prepare.ErrNotReady), MatchError(ContainSubstring(c.says))))
			g.Expect(s.writes).To(BeEmpty())
		})
	}
}

func TestARefusalIsAnError(t *testing.T) {
	for refused, says := range map[string]string{
		"POST /nacos/v1/core/ops/raft":     "to write a Raft snapshot",
		"PUT /nacos/v1/ns/service":         "to accept the settings of",
		"GET /nacos/v1/console/namespaces": "to show all services",
	} {
		synctest.Test(t, func(t *testing.T) {
			s := &site{refused: refused}
			s.start(t, "1.4", 3)

			NewWithT(t).Expect(s.prepare(t)).Error().To(MatchError(ContainSubstring(says)))
		})
	}
}

func TestNodesMustAgreeOnTheSettings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		first, second := &site{}, &site{}
		first.start(t, "1.4", 1)
		second.start(t, "1.4", 1)
		nodes := slices.Concat(first.Nodes(), second.Nodes())
		g.Expect(prepare.CheckSettings(t.Context(), nodes, 0)).To(Succeed())

		zoned := seed.Cluster{Name: "DEFAULT", Checker: seed.Checker{Type: "TCP"}, Metadata: map[string]string{"zone": "a"}}
		service := seed.Service{Name: "plain", Clusters: []seed.Cluster{zoned}, Instances: []seed.Instance{{IP: "127.9.0.1", Port: 9}}}
		g.Expect(second.Servers().Node(0).Apply(seed.Seed{Services: []seed.Service{service}})).To(Succeed())

		err := prepare.CheckSettings(t.Context(), nodes, 0)

		g.Expect(err).To(And(MatchError(prepare.ErrNotReady), MatchError(ContainSubstring("cluster setting DEFAULT of plain"))))
	})
}
