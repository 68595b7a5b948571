package snapshot_test

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// The response of 2.0 to a subscription has the disabled instances, and counts them for the protect threshold.
func TestDisabledInstancesCloseNoClientAPI(t *testing.T) {
	state := parse(t, `services:
- name: orders
  protectThreshold: 0.5
  clusters: [{name: DEFAULT, checker: {type: NONE}}]
  instances:
  - {ip: 127.0.0.1, port: 1}
  - {ip: 127.0.0.1, port: 2}
  - {ip: 127.0.0.1, port: 3, healthy: false}
  - {ip: 127.0.0.1, port: 4, healthy: false, enabled: false}
  - {ip: 127.0.0.1, port: 5, healthy: false, enabled: false}
`)
	for _, line := range []behaviour.Line{"2.0", "2.5"} {
		synctest.Test(t, func(t *testing.T) {
			nodes := start(t, line, state)
			taken := take(t, nodes, capture.Options{})
			served.Read(t.Context(), taken, nodes, served.Options{AllRequests: true})
			works := seed.ClientAPI{Request: "subscribers", Version: "grpc", Node: nodes[0].HTTP}
			NewWithT(t).Expect(taken.About().ClientAPIs).To(ContainElement(works), string(line))
		})
	}
}
