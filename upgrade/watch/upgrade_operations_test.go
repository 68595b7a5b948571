package watch_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// These upgrades keep all data, but the new servers have other properties or a new gateway.

func withSettings(change func(*refserver.ConfigSettings)) refserver.Option {
	settings := refserver.DefaultConfigSettings()
	change(&settings)
	return refserver.WithConfigSettings(settings)
}

func servesTargets(isOn bool) refserver.Option {
	return withSettings(func(s *refserver.ConfigSettings) { s.PrometheusTargets = isOn })
}

func enforcesQuota(ofNamespaces int) refserver.Option {
	return withSettings(func(s *refserver.ConfigSettings) {
		s.LimitCheck = true
		s.TenantQuota = ofNamespaces
	})
}

func lastNodeOf25Has(option refserver.Option) func(*site) {
	return lastNodeHas(refserver.WithLine("2.5"), option)
}

func hanging(route string) refserver.Option {
	return refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.HasSuffix(r.Operation, route) {
			time.Sleep(6 * time.Second)
		}
		return nil
	})
}

var longDataID = "configs: [{dataId: " + strings.Repeat("d", 200) + ", content: x}]"

func TestUpgradesThatHinderOperatorsFail(t *testing.T) {
	testenv.Long(t)
	cases := []upgradeCase{
		{
			name: "the targets for Prometheus are off", from: "2.2", login: true,
			servers: []refserver.Option{servesTargets(true)}, script: lastNodeOf25Has(servesTargets(false)),
			invariant: "monitoring", code: "closed", says: "nacos.prometheus.metrics.enabled turns it on",
		},
		{
			name: "one node has no metrics", from: "2.2", nodes: 3, script: lastNodeOf25Has(failing(http.StatusNotFound, "/actuator")),
			invariant: "monitoring", code: "closed", says: "No longer served: metrics for Prometheus.",
		},
		{
			name: "the metrics fail after 2.0", script: lastNodeOf25Has(failing(http.StatusInternalServerError, "/actuator")),
			invariant: "monitoring", code: "closed", says: "answers with status 500",
		},
		{
			name: "the node is never ready", script: lastNodeOf25Has(failing(http.StatusInternalServerError, "/readiness")),
			invariant: "monitoring", code: "closed", says: "readiness probes",
		},
		{
			name: "the liveness probe hangs", script: lastNodeOf25Has(hanging("/liveness")),
			invariant: "monitoring", code: "closed", says: "liveness does not answer",
		},
		{
			name: "a namespace is at its quota", writes: true, script: lastNodeOf25Has(enforcesQuota(1)),
			invariant: "client-apis", code: "closed", says: "new configurations in the namespace prod",
		},
		{
			name: "one node limits contents", writes: true, nodes: 3, data: "configs: [{dataId: a, content: " + strings.Repeat("x", 2000) + "}]",
			script:    lastNodeOf25Has(withSettings(func(s *refserver.ConfigSettings) { s.MaxContent = 1000 })),
			invariant: "client-apis", code: "closed", says: "a publication of 2000 bytes",
		},
		{
			name: "publications with long data ids fail", writes: true, data: longDataID,
			script:    lastNodeGets(inRequest(`ConfigPublishRequest`, `"dataId":"[^"]{129,}"`, `"dataId":""`)),
			invariant: "client-apis", code: "closed", says: "a data id of 200 characters",
		},
		{
			name: "a firewall blocks one configuration", script: lastNodeOf25Has(failing(http.StatusForbidden, "dataId=db.yaml")),
			invariant: "own-data", code: "unreadable", says: "db.yaml in prod: status 403",
		},
	}

	expectFailures(t, oneForEachInvariant(t, cases))
}

func TestUpgradesWithHarmlessPropertiesPass(t *testing.T) {
	expectSuccesses(t, []upgradeCase{
		{
			name: "only Prometheus may read the metrics", script: lastNodeOf25Has(failing(http.StatusForbidden, "/actuator")),
			says: "Make sure that your monitors still read them.",
		},
		{
			name: "the default metrics of 2.0 end", script: lastNodeOf25Has(failing(http.StatusNotFound, "/actuator")),
			says: "no longer on by default",
		},
		{name: "there never were metrics", servers: []refserver.Option{failing(http.StatusNotFound, "/actuator")}, script: upgradeAnd(), says: "Kept:"},
		{
			name: "the quota has room for one more", writes: true, from: "2.5", to: "2.5.1", data: longDataID,
			script: lastNodeOf25Has(enforcesQuota(2)), says: `isCapacityLimitCheck was "false", is "true"`,
		},
		{
			name: "a test has left a service in a namespace that the new release refuses", from: "2.2", script: upgradeAnd(), says: "Kept:",
			data: "services: [{name: tck-names-0a1b2c3dad44, namespace: a.b, instances: [{ip: 127.9.0.8, port: 9}]}]",
		},
	})
}
