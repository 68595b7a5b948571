package readback

import (
	"cmp"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestHowAnAnswerIsWrong(t *testing.T) {
	row := func(content string) compare.Facts {
		return compare.Facts{"code": "0", "data": "an object", "data.content": `"` + content + `"`, "data.dataId": `"a"`}
	}
	list := compare.Facts{"count": "2", "hosts": "", "hosts[a]": "1", "hosts[a].weight": "1", "hosts[b]": "1", "hosts[b].weight": "1"}
	shortList := func(weight string) compare.Facts {
		return compare.Facts{"count": "1", "hosts": "", "hosts[a]": "1", "hosts[a].weight": weight}
	}
	overGRPC := compare.Facts{"resultCode": "200", "info.hosts": "", "info.hosts[a]": "1", "info.hosts[a].weight": "1", "info.hosts[a].port": "1"}
	answer := func(facts compare.Facts) entry {
		if facts == nil {
			return entry{operation: operation{Digest: refused}}
		}
		return entry{operation: operation{Facts: facts}}
	}

	published := entry{operation: operation{exchange: exchange{RequestBody: "content=new%3D1&other=old"}}}
	for name, c := range map[string]struct {
		read            string
		expected, found compare.Facts
		ways            []string
	}{
		"an error":                      {"get-history", row("old"), nil, []string{"missing"}},
		"a success without data":        {"get-history", row("old"), compare.Facts{"code": "0"}, []string{"missing"}},
		"a deleted row":                 {"get-history", nil, row("old"), []string{"extra"}},
		"another row of the item":       {"get-history", row("old"), row("new=1"), []string{"content"}},
		"the content of somebody else":  {"get-history", row("old"), row("password"), []string{"content", "foreign"}},
		"such content at the writer":    {"get-history", row("password"), row("old"), []string{"content", "foreign"}},
		"such content in place of none": {"get-history", nil, row("password"), []string{"extra", "foreign"}},
		"such content as plain text":    {"get-config.v1", compare.Facts{"data": `"old"`}, compare.Facts{"data": `"password"`}, []string{"data", "foreign"}},
		"a missing entry and its count": {"list-instances", list, shortList("1"), []string{"missing"}},
		"an extra entry and its count":  {"list-instances", shortList("1"), list, []string{"extra"}},
		"an empty list":                 {"list-instances", overGRPC, emptyList(), []string{"missing"}},
		"a list that should be empty":   {"list-instances", emptyList(), overGRPC, []string{"extra"}},
		"also another wrong entry":      {"list-instances", list, shortList("2"), []string{"missing", "weight"}},
	} {
		p := period{item: &itemRecording{writes: []entry{published}}, key: c.read}
		NewWithT(t).Expect(p.waysOfBeingWrong(answer(c.expected), answer(c.found))).To(Equal(c.ways), name)
	}
}

func TestOnlyAWrongValueThatOutlastsARefreshIsForGood(t *testing.T) {
	const updated, registered = "7", "2"

	for name, c := range map[string]struct {
		// before and after have the weights of the nodes at the end, and after the refresh. Node 0 has got the update.
		before, after []string
		// property replaces the weight.
		property  string
		isRefused bool
		isForGood bool
	}{
		"a cache at one node":  {before: []string{updated, updated, registered}, after: []string{updated, updated, updated}},
		"a cache at all nodes": {before: []string{registered, registered, registered}, after: []string{updated, updated, updated}},
		"a loss at one node":   {before: []string{updated, updated, registered}, after: []string{updated, updated, registered}, isForGood: true},
		"a loss at all nodes":  {before: []string{registered, registered, registered}, after: []string{registered, registered, registered}, isForGood: true},
		"a count":              {before: []string{updated, updated, "6"}, after: []string{"8", "8", "8"}, property: "ipCount"},
		"no refresh":           {before: []string{updated, updated, registered}, after: []string{updated, updated, registered}, isRefused: true},
	} {
		property := cmp.Or(c.property, "weight")

		var log eventLog
		record := func(kind reports.Kind, event string, second int, data any) {
			at := log.start.Add(time.Duration(second) * time.Second)
			log.Record(kind, event, at, at, data)
		}
		read := func(second int, weights []string, further string) {
			for node, weight := range weights {
				facts := compare.Facts{property: weight, "further": further}
				record(reports.KindSample, eventRead, second, operation{Node: node, Step: "read.v1", Digest: weight + further, Facts: facts})
			}
		}

		record(reports.KindFact, eventPlan, 0, planned{Nodes: 3})
		record(reports.KindFact, eventItem, 0, Item{})
		record(reports.KindRequest, eventWrite, 0, operation{Step: "update.v1", IsAcknowledged: true})
		read(20, []string{updated, updated, updated}, "")
		read(21, []string{updated, updated, updated}, "")
		read(90, c.before, "")
		read(91, c.before, "")
		record(reports.KindRequest, eventWrite, 92, operation{Step: "register.v1", IsAcknowledged: !c.isRefused, IsRefresh: true})
		read(107, c.after, "instance")

		g := NewWithT(t)
		recording, err := Decode(log.events)
		g.Expect(err).To(Succeed())
		g.Expect(recording.Evaluate(withRestart(0, 1, 2)).Findings).To(HaveEach(And(
			HaveField("Wrong", ConsistOf(property)), HaveField("IsForGood", c.isForGood))), name)
	}
}

func TestAWriterIsNoSuspectForLackingWhatItHasDeleted(t *testing.T) {
	const back = "20=refused 21=refused 90=old 91=old"
	answers := [3]string{"20=refused 21=refused 90=refused", back, back}

	g := NewWithT(t)
	g.Expect(written{isDeletion: true, answers: answers}.evaluate(t, withRestart(0, 1, 2)).Findings).To(HaveEach(HaveField("Suspects", HaveLen(1))))
	g.Expect(written{mayStay: true, answers: answers}.evaluate(t, withRestart(0, 1, 2)).Findings).To(HaveEach(HaveField("Suspects", HaveLen(2))))
}

func TestAFindingNamesAMissingEntryBeforeOtherDifferences(t *testing.T) {
	found := compare.Facts{"count": "1", "hosts": "", "hosts[a]": "1"}
	expected := compare.Facts{"count": "2", "hosts": "", "hosts[b]": "1", "hosts[c]": "1"}

	f := Finding{Differences: compare.Differences(found, expected)}
	NewWithT(t).Expect(f.difference()).To(Equal("lacked hosts[b]"))
}
