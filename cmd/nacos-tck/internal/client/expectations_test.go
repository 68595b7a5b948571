package client

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

func TestOnlyAnOlderFileExcusesNewChecks(t *testing.T) {
	g := NewWithT(t)
	const newCheck = "client.discovery.unusual-data.ipv6"
	checks := []engine.Check{{ID: "client.heartbeat.interval.http"}, {ID: newCheck}}

	older := &fixtures.Expectations{Catalogue: checkid.Unversioned}
	g.Expect(expectationsOf(older, checks)).To(ConsistOf(HaveField("Check", newCheck)))
	g.Expect(expectationsOf(&fixtures.Expectations{}, checks)).To(BeEmpty())

	run := &reports.Run{}
	run.Kind = reports.ClientRun
	g.Expect(fixtures.ExpectationsFrom(run, older).Catalogue).To(Equal(checkid.Version()))
	g.Expect(expectationsOf(&fixtures.Expectations{Catalogue: checkid.Version()}, checks)).To(BeEmpty())
}
