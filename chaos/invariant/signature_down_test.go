package invariant

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestANodeThatStaysDownExplainsOnlyWhatAHealthyClusterWouldShow(t *testing.T) {
	const live, down = 0, 2

	type row struct {
		kind history.Kind
		// read is wrong until the end. The other anomalies are like it, with other keys.
		read      history.Operation
		otherKeys []string
		lastWrite history.Operation
		comesBack bool
		follows   bool
	}
	failsAt := func(node int) history.Operation { return history.Operation{Node: node, Outcome: history.Failed} }
	lacksItem := history.Operation{Node: live, Items: map[string]string{"key": history.Absent}}

	for name, r := range map[string]row{
		"requests fail at that node":         {kind: history.Configurations, read: failsAt(down), follows: true},
		"they fail after it has come back":   {kind: history.Configurations, read: failsAt(down), comesBack: true},
		"requests fail at another node":      {kind: history.Configurations, read: failsAt(live)},
		"one member is missing":              {kind: history.Members, read: lacksItem, follows: true},
		"two members are missing":            {kind: history.Members, read: lacksItem, otherKeys: []string{"other"}},
		"a client stays at that node":        {kind: history.GRPCInstances, read: lacksItem, lastWrite: failsAt(down), follows: true},
		"a client has gone to another node":  {kind: history.GRPCInstances, read: lacksItem, lastWrite: history.Operation{Node: live}},
		"a client sends only its heartbeats": {kind: history.HTTPInstances, read: lacksItem, lastWrite: history.Operation{Node: down}},
		"durable data is missing":            {kind: history.Configurations, read: lacksItem, lastWrite: failsAt(down)},
	} {
		e, a := exampleWith(func(x *example) {
			x.read = entry(reports.KindSample, 30, r.read)
			x.read.Kind = r.kind
			x.write = entry(reports.KindRequest, 25, r.lastWrite)
			x.write.Subject, x.write.Key = x.read.Subject, "key"
			x.anomaly.Lasting = true

			if r.comesBack {
				x.others = append(x.others, entry(reports.KindSample, 25, history.Operation{Node: down}))
			}
		})
		for _, key := range r.otherKeys {
			other := a
			other.Key = key
			e.Anomalies = append(e.Anomalies, other)
		}

		NewWithT(t).Expect(e.followsFromNodeThatStaysDown(a)).To(Equal(r.follows), name)
	}
}
