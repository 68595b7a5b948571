package invariant

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// example is a small history. Node 0 takes a write at 5 s, and node 2 is killed from 10 s to 20 s. At 30 s, one read of node 2 lacks the
// item, which the other nodes show at 100 s.
type example struct {
	write, read history.Entry
	others      []history.Entry
	fault       history.Fault
	anomaly     history.Anomaly
	snapshots   []history.Snapshot
	loads       []history.Loads
	notStored   []history.NotStored
	isUpgrade   bool
}

// edit changes one detail of the example. Times are seconds.
type edit func(*example)

func entry(kind reports.Kind, second time.Duration, o history.Operation) history.Entry {
	o.Subject = history.Subject{Kind: history.HTTPInstances, Name: "data"}
	event := &reports.Event{Kind: kind}

	return history.Entry{Operation: &o, Start: second * time.Second, End: second * time.Second, Event: event, Answer: event}
}

func exampleWith(edits ...edit) (examination, history.Anomaly) {
	x := example{
		write:   entry(reports.KindRequest, 5, history.Operation{Key: "key", Value: "a"}),
		read:    entry(reports.KindSample, 30, history.Operation{Node: 2}),
		anomaly: history.Anomaly{Symptom: history.Missing, Key: "key"},
		fault:   history.Fault{Fault: cluster.Fault{Kind: cluster.Kill, Nodes: []int{2}}, Undone: 10 * time.Second, Effect: "seen", Certain: true},
	}
	faultAt(10)(&x)
	for node := range 2 {
		x.others = append(x.others, entry(reports.KindSample, 100, history.Operation{Node: node, Items: map[string]string{"key": "a"}}))
	}
	both(edits...)(&x)

	x.anomaly.Operations = []history.Wrong{{Entry: x.read, Since: x.write.End, Write: &x.write}}
	h := &history.History{
		Nodes: 3, IsUpgrade: x.isUpgrade, Writes: []history.Entry{x.write}, Reads: append([]history.Entry{x.read}, x.others...),
		Faults: []history.Fault{x.fault}, Anomalies: []history.Anomaly{x.anomaly}, Snapshots: x.snapshots,
		Loads: x.loads, NotStored: x.notStored,
	}

	return examination{History: h, Limits: LimitsOf("2.5"), kinds: []history.Kind{history.HTTPInstances}}, x.anomaly
}

func both(edits ...edit) edit {
	return func(x *example) {
		for _, each := range edits {
			each(x)
		}
	}
}

func moveTo(e *history.Entry, second time.Duration) {
	e.Start = second * time.Second
	e.End = e.Start
}

func faultAt(second time.Duration) edit {
	return func(x *example) {
		x.fault.Start = second * time.Second
		x.fault.End = x.fault.Start + x.fault.Undone
	}
}

func readAt(second time.Duration) edit  { return func(x *example) { moveTo(&x.read, second) } }
func writeAt(second time.Duration) edit { return func(x *example) { moveTo(&x.write, second) } }
func writeTo(node int) edit             { return func(x *example) { x.write.Node = node } }
func written(value string) edit         { return func(x *example) { x.write.Value = value } }
func fault(kind cluster.Kind) edit      { return func(x *example) { x.fault.Kind = kind } }
func faultOn(nodes ...int) edit         { return func(x *example) { x.fault.Nodes = nodes } }
func symptom(s history.Symptom) edit    { return func(x *example) { x.anomaly.Symptom = s } }
func readOf(kind history.Kind) edit     { return func(x *example) { x.read.Kind = kind } }
func answer(text string) edit           { return func(x *example) { x.read.Event.Data = []byte(text) } }

func lasting(x *example)        { x.anomaly.Lasting = true }
func temporary(x *example)      { x.anomaly.Lasting = false }
func byClient(x *example)       { x.read.Client = "client" }
func readFails(x *example)      { x.read.Outcome = history.Failed }
func readWorks(x *example)      { x.read.Outcome = history.OK }
func writeFails(x *example)     { x.write.Outcome = history.Failed }
func writeWorks(x *example)     { x.write.Outcome = history.OK }
func asWrite(x *example)        { x.read.Event.Kind = reports.KindRequest }
func showsOldValue(x *example)  { x.read.Items = map[string]string{"key": "old"} }
func showsOtherItem(x *example) { x.read.Items = map[string]string{"other": "a"} }
func otherKey(x *example)       { x.write.Key = "other" }
func otherSubject(x *example)   { x.write.Name = "other" }
func catchesUp(x *example) {
	last := entry(reports.KindSample, 100, history.Operation{Node: 2, Items: map[string]string{"key": "a"}})
	last.Subject = x.read.Subject
	x.others = append(x.others, last)
}

func secondLacksIt(x *example) { x.others[0].Items = nil }
func nobodyShowsIt(x *example) { x.others = nil }
func slowInjection(x *example) { x.fault.Injected = time.Second }
func uncertain(x *example)     { x.fault.Certain = false }
func inUpgrade(x *example)     { x.isUpgrade = true }

func snapshotAt(node int, second time.Duration, groups ...string) edit {
	return func(x *example) {
		x.snapshots = []history.Snapshot{{Node: node, Groups: groups, End: second * time.Second}}
	}
}

func loadAt(node int, group string) edit {
	return func(x *example) {
		x.loads = []history.Loads{{Node: node, Snapshots: []cluster.LoadedSnapshot{{Group: group, IsFromLeader: true}}}}
	}
}

func notStoredAt(node int, key string) edit {
	return func(x *example) { x.notStored = []history.NotStored{{Node: node, Key: key}} }
}

func inSet(x *example) {
	x.write.InSet = true
	x.read.InSet = true
}

func finds(find func(examination) *Result) filter {
	return func(e examination, _ history.Anomaly) bool { return find(e) != nil }
}

// hasCause reports whether a rule of the catalogue gives an anomaly a reason code.
func hasCause(invariant, code string) filter {
	return func(e examination, a history.Anomaly) bool {
		e.name = invariant
		return slices.Contains(e.explainAnomaly(a).codes, code)
	}
}

var isHiddenAfterStart = hasCause("configurations", "hidden-after-start")

// of changes the kind of all data.
func of(kind history.Kind) edit {
	return func(x *example) {
		for _, each := range append([]history.Entry{x.write, x.read}, x.others...) {
			each.Kind = kind
		}
	}
}

// conditions hold in the example with the edits given, and with each edit of still. Each edit of not ends them.
var conditions = map[string]struct {
	holds             filter
	given, still, not []edit
}{
	NotForwarded: {
		holds: hasCause("any-node", NotForwarded), given: []edit{symptom(history.Stale)},
		still: []edit{both(writeTo(2), otherKey), both(writeTo(2), otherSubject)},
		not:   []edit{writeTo(2), showsOldValue, symptom(history.Missing)},
	},
	HandoverGap: {
		holds: hasCause("no-gaps", HandoverGap),
		still: []edit{readAt(10), readAt(50), fault(cluster.Partition), fault(cluster.Remove)},
		not:   []edit{readAt(9), readAt(51), lasting, fault(cluster.Delay), readOf(history.GRPCInstances)},
	},
	CopyNotRepaired: {
		holds: hasCause("live-instances", CopyNotRepaired), given: []edit{lasting, fault(cluster.Partition)},
		still: []edit{readAt(10), readAt(50), fault(cluster.Pause), fault(cluster.Remove), symptom(history.NotHealthy)},
		not:   []edit{readAt(9), readAt(51), temporary, fault(cluster.Kill), symptom(history.Stale), readOf(history.GRPCInstances), nobodyShowsIt},
	},
	"became-ephemeral": {
		holds: hasCause("availability", "became-ephemeral"), given: []edit{readAt(90), readFails, readOf(history.PersistentInstances), answer("is ephemeral service")},
		not: []edit{readAt(30), readOf(history.Metadata), answer("no leader"), fault(cluster.Delay), faultAt(91)},
	},
	"unhealthy-after-start": {
		holds: hasCause("persistent-health", "unhealthy-after-start"), given: []edit{of(history.Health), symptom(history.NotHealthy), written(history.Unchecked)},
		still: []edit{readAt(20), readAt(50)},
		not:   []edit{readAt(19), readAt(51), fault(cluster.Pause), written(history.Healthy), symptom(history.Stale)},
	},
	NotNotified: {
		holds: hasCause("configurations", NotNotified), given: []edit{of(history.Configurations), symptom(history.Stale), faultOn(0, 2), slowInjection},
		still: []edit{writeAt(11), faultAt(125)},
		not:   []edit{writeAt(12), faultAt(126), writeTo(1), writeTo(2), fault(cluster.Pause), symptom(history.Missing), nobodyShowsIt},
	},
	"hidden-after-start": {
		holds: isHiddenAfterStart, given: []edit{of(history.Configurations), faultOn(0, 1, 2), slowInjection},
		still: []edit{writeAt(11), readAt(10), faultOn(1, 2), secondLacksIt, notStoredAt(1, "key"), notStoredAt(2, "other")},
		not:   []edit{writeAt(12), readAt(9), faultOn(2), faultOn(0, 1), fault(cluster.Pause), showsOldValue, nobodyShowsIt, notStoredAt(2, "key")},
	},
	"completed-at-start": {
		holds: hasCause("configurations", "completed-at-start"),
		given: []edit{of(history.Configurations), symptom(history.Stale), faultOn(0), slowInjection, writeFails},
		still: []edit{lasting, secondLacksIt, notStoredAt(2, "other")},
		not:   []edit{writeWorks, writeTo(1), fault(cluster.Pause), symptom(history.Missing), showsOldValue, nobodyShowsIt, notStoredAt(2, "key")},
	},
	"hidden-after-erase": {
		holds: hasCause("persistent-instances", "hidden-after-erase"), given: []edit{of(history.PersistentInstances), fault(cluster.Erase), showsOtherItem},
		still: []edit{writeAt(10), readAt(50)},
		not:   []edit{writeAt(11), readAt(9), readAt(51), faultOn(1), fault(cluster.Kill), showsOldValue, secondLacksIt},
	},
	HiddenAfterSnapshot: {
		holds: hasCause("metadata", HiddenAfterSnapshot), given: []edit{of(history.Metadata), snapshotAt(2, 10, "group"), answer("/instance/list key")},
		still: []edit{writeAt(10), readAt(10), readAt(50), fault(cluster.Stop)},
		not: []edit{
			writeAt(11), readAt(9), readAt(51), lasting, symptom(history.Stale), faultOn(1), fault(cluster.Pause), fault(cluster.Erase),
			snapshotAt(1, 10, "group"), snapshotAt(2, 11, "group"), snapshotAt(2, 10), answer("/instance/list"), answer("/ns/service key"),
		},
	},
	"a snapshot that the run has not asked for": {
		holds: hasCause("metadata", HiddenAfterSnapshot), given: []edit{of(history.Metadata), loadAt(2, groupOfUpdates), answer("/instance/list key")},
		still: []edit{fault(cluster.Erase)},
		not:   []edit{lasting, loadAt(1, groupOfUpdates), loadAt(2, "nacos_config"), faultOn(1), writeAt(11), answer("/instance/list")},
	},
	"removal-not-loaded": {
		holds: hasCause("persistent-instances", "removal-not-loaded"),
		given: []edit{of(history.PersistentInstances), symptom(history.NotRemoved), snapshotAt(0, 15, "group")},
		still: []edit{writeAt(20), both(faultAt(20), snapshotAt(0, 25, "group")), catchesUp},
		not: []edit{
			writeAt(21), both(faultAt(21), snapshotAt(0, 25, "group")), snapshotAt(0, 10, "group"), symptom(history.Stale), secondLacksIt,
			both(secondLacksIt, catchesUp),
		},
	},
	"copy-expired": {
		holds: hasCause("live-instances", "copy-expired"), given: []edit{readAt(185), func(x *example) { x.anomaly.Until = 195 * time.Second }},
		not: []edit{writeAt(6), func(x *example) { x.anomaly.Until += time.Second }, lasting, symptom(history.NotHealthy), of(history.Metadata)},
	},
	"a forgotten service": {
		holds: hasCause("persistent-instances", "hidden-after-erase"), given: []edit{fault(cluster.Erase), writeAt(11)},
		still: []edit{readAt(10), both(showsOtherItem, readAt(19))},
		not:   []edit{readAt(9), both(showsOtherItem, readAt(20)), faultOn(1), fault(cluster.Kill), secondLacksIt},
	},
	"a silent client": {
		holds: hasCause("dead-instances", "silent-client-stays"),
		given: []edit{fault(cluster.HalfOpen), faultOn(0), readOf(history.GRPCInstances), symptom(history.NotRemoved), lasting},
		still: []edit{writeAt(10), both(written(history.Absent), writeAt(10))},
		not: []edit{
			writeAt(11), written(history.Absent), faultOn(1), fault(cluster.Reset), readOf(history.HTTPInstances), symptom(history.Missing),
		},
	},
	MissingDuringChange: {
		holds: hasCause("configurations", MissingDuringChange), given: []edit{answer("/v3/client/cs/config")},
		still: []edit{readAt(5), readAt(65)},
		not:   []edit{readAt(4), readAt(66), lasting, readFails, showsOldValue, answer("/v1/cs/configs"), otherKey, otherSubject},
	},
	"an empty list": {
		holds: finds(emptyList),
		still: []edit{both(faultOn(1, 2), readAt(9))},
		not:   []edit{both(faultOn(1, 2), readAt(10)), byClient, showsOtherItem, readOf(history.Metadata), symptom(history.Stale)},
	},
	"a restarted node": {
		holds: func(e examination, a history.Anomaly) bool { return e.restarted(2, a.First().Start, a.First().End) },
		still: []edit{readAt(10), readAt(50)},
		not:   []edit{readAt(9), readAt(51), faultOn(1), fault(cluster.Pause)},
	},
	"forgotten votes": {
		holds: func(e examination, a history.Anomaly) bool { return e.dataWasErasedBy(a.First().End) },
		given: []edit{fault(cluster.Erase), readAt(10)},
		not:   []edit{readAt(9), fault(cluster.Kill)},
	},
	"a copy without an owner": {
		holds: func(e examination, a history.Anomaly) bool { return e.leftAsCopy(e.History, a) }, given: []edit{symptom(history.NotRemoved)},
		still: []edit{faultAt(44), writeAt(49)},
		not:   []edit{faultAt(45), writeAt(50), fault(cluster.Reset), readOf(history.Metadata), symptom(history.Stale)},
	},
	"a wrong item of a set": {
		holds: finds(wrongSet), given: []edit{inSet, lasting, readAt(51)},
		still: []edit{symptom(history.Stale)},
		not:   []edit{readAt(50), temporary, byClient, otherKey, symptom(history.Changed)},
	},
	"an unread set": {
		holds: finds(examination.unreadSet), given: []edit{inSet, readFails, readAt(51)},
		not: []edit{readAt(50), readWorks, byClient, otherSubject},
	},
	"unread data": {
		holds: finds(examination.unread), given: []edit{lasting, readFails, readAt(51)},
		not: []edit{readAt(50), readWorks, byClient, temporary, readOf(history.Metadata)},
	},
	"an end before the limit": {
		holds: func(e examination, _ history.Anomaly) bool { return e.unfinished(atNodes(history.Missing)) != nil },
		given: []edit{lasting, readAt(21)},
		not:   []edit{readAt(20), readFails, byClient, temporary, readOf(history.Metadata)},
	},
	"a failing client": {
		holds: failingClient, given: []edit{readFails},
		still: []edit{inUpgrade, inSet, both(inUpgrade, inSet, readOf(history.PersistentInstances)), both(readOf(history.Accounts), asWrite)},
		not:   []edit{readWorks, both(inUpgrade, inSet), readOf(history.Accounts), readOf(history.Metadata), readOf(history.Namespaces)},
	},
	"a missing member":     {holds: missingMember, given: []edit{lasting}, not: []edit{temporary, readFails}},
	"an error of a client": {holds: onlyAtClient, given: []edit{byClient}, not: []edit{readFails}},
	"a wrong health check": {
		holds: wrongCheck, given: []edit{symptom(history.NotHealthy), func(x *example) { x.anomaly.Until = 46 * time.Second }},
		still: []edit{both(readAt(31), symptom(history.NotRemoved))},
		not:   []edit{readAt(31), symptom(history.Stale)},
	},
	"a node without a majority": {
		holds: isIsolated, given: []edit{faultOn(1, 2), writeAt(15)},
		still: []edit{fault(cluster.Partition)},
		not:   []edit{faultOn(2), writeTo(2), writeAt(10), fault(cluster.Delay), uncertain, func(x *example) { x.fault.Err = "failed" }},
	},
	"a partition that stale reads confirm": {
		holds: isIsolated, given: []edit{fault(cluster.Partition), uncertain, writeTo(2), writeAt(15), readAt(15), symptom(history.Stale)},
		still: []edit{func(x *example) { x.read.Node = 1 }},
		not:   []edit{readAt(14), readAt(16), byClient, symptom(history.Missing), readOf(history.Members)},
	},
	"a kill that failed reads confirm": {
		holds: func(e examination, _ history.Anomaly) bool { return e.isConfirmed(e.Faults[0], e.Writes[0]) },
		given: []edit{readAt(5), symptom(history.Unavailable)},
		not:   []edit{faultOn(1), faultOn(1, 2), symptom(history.Stale)},
	},
	"a promise during a fault": {
		holds: func(e examination, a history.Anomaly) bool {
			return promisedAfter(e.History, e.Faults[0], a, a.First()) == takeover
		},
		given: []edit{fault(cluster.Partition), faultOn(1), readOf(history.GRPCInstances)},
		still: []edit{readOf(history.Metadata), both(readOf(history.HTTPInstances), asWrite)},
		not: []edit{
			faultOn(0), faultOn(2), inUpgrade, byClient, readFails, symptom(history.NotRemoved), readOf(history.Configurations), readOf(history.Health),
			func(x *example) { x.fault.OneWay = true }, func(x *example) { x.fault.Peers = []int{0} },
		},
	},
}

func isIsolated(e examination, _ history.Anomaly) bool { return e.isolating(e.Writes[0]) != nil }

func TestEachDetailOfAConditionCounts(t *testing.T) {
	for name, c := range conditions {
		t.Run(name, func(t *testing.T) {
			if !c.holds(exampleWith(c.given...)) {
				t.Fatal("expected it to hold in the example")
			}

			for expected, edits := range map[bool][]edit{true: c.still, false: c.not} {
				for i, each := range edits {
					if c.holds(exampleWith(both(c.given...), each)) != expected {
						t.Errorf("expected %t after edit %d of that list", expected, i+1)
					}
				}
			}
		})
	}
}

func TestHowAnAnomalyIsNamed(t *testing.T) {
	for _, c := range []struct {
		edit       edit
		text, kind string
	}{
		{readFails, "requests failed", "reads"},
		{both(readFails, asWrite), "requests failed", "writes of ephemeral instances"},
		{both(readOf(history.Configurations), byClient), "key was missing", CaseTemporary},
		{both(readOf(history.Configurations), byClient, lasting), "key was missing", string(history.Configurations)},
		{both(readOf(history.SDKInstances), showsOldValue, symptom(history.NotRemoved)), "key was still listed", string(history.GRPCInstances)},
		{both(readOf(history.Health), showsOldValue, symptom(history.NotRemoved)), "key answered no check, but was healthy", string(history.Health)},
		{both(readOf(history.Health), showsOldValue, symptom(history.NotHealthy)), "key was unhealthy", string(history.Health)},
		{both(readOf(history.APIs), showsOldValue, symptom(history.Stale)), `key had the old value "old"`, "key"},
		{both(readOf(history.APIs), showsOldValue, otherKey), `key had the value "old", which nobody has written,`, "key"},
		{both(readOf(history.APIs), showsOldValue), `key had the value "old", which nobody has written, in place of (weight a, no metadata zone),`, "key"},
	} {
		e, a := exampleWith(c.edit)
		if text := e.whatWasWrong(a, a.First()); text != c.text || caseOf(a) != c.kind {
			t.Errorf("expected %q of %q, found %q of %q", c.text, c.kind, text, caseOf(a))
		}
	}
}

func TestAViolationHasOneSymptomUnlessAnOverloadExplainsIt(t *testing.T) {
	for _, c := range []struct {
		edit     edit
		overload float64
		symptoms []reports.Symptom
	}{
		{temporary, 0, []reports.Symptom{{Code: "missing", Case: string(history.HTTPInstances)}}},
		{lasting, 0, []reports.Symptom{{Code: Lost, Case: string(history.HTTPInstances), Count: 1, IsLasting: true}}},
		{both(lasting, inSet), 0, []reports.Symptom{{Code: Lost, Case: "added items", Count: 1, Total: 1, IsLasting: true}}},
		{both(lasting, inSet), starvedShare, nil},
		{temporary, starvedShare, nil},
		{readOf(history.Metadata), 0, nil},
	} {
		e, _ := exampleWith(readAt(90), c.edit)
		e.Lateness.Share = c.overload

		found := keepsDurableData().symptoms(e)
		for i := range found {
			found[i].Details = nil
		}
		if !slices.Equal(found, c.symptoms) {
			t.Errorf("expected %+v, found %+v", c.symptoms, found)
		}
	}
}

func TestAMissingPartNeverPassesWithoutADeclaration(t *testing.T) {
	passed := Result{Verdict: reports.Pass}
	failed := Result{Verdict: reports.Fail, Code: Lost}
	for _, c := range []struct {
		result   Result
		part     history.MissingPart
		verdict  reports.Verdict
		symptoms int
	}{
		{passed, history.MissingPart{}, reports.Inconclusive, 1},
		{passed, history.MissingPart{IsTolerated: true}, reports.Pass, 0},
		{passed, history.MissingPart{IsDeclared: true}, reports.Pass, 0},
		{passed, history.MissingPart{IsLost: true}, reports.Fail, 1},
		{failed, history.MissingPart{}, reports.Fail, 1},
		{failed, history.MissingPart{IsLost: true}, reports.Fail, 2},
		{Result{Verdict: reports.Inapplicable, Code: noData}, history.MissingPart{IsDeclared: true}, reports.Unsupported, 0},
		{Result{Verdict: reports.Inapplicable, Code: noData}, history.MissingPart{IsTolerated: true}, reports.Inapplicable, 0},
	} {
		accounts := Invariant{Name: "accounts"}
		c.part.Part = accounts.Parts()[0]

		found := accounts.withMissingParts(&history.History{MissingParts: []history.MissingPart{c.part}}, c.result)

		if found.Verdict != c.verdict || len(found.Observed()) != c.symptoms {
			t.Errorf("%+v: found %+v", c, found)
		}
	}
}

func TestAnEarlierReportNamesAnOverloadOnlyInItsReason(t *testing.T) {
	for verdict, expected := range map[reports.Verdict]bool{reports.Inconclusive: true, reports.Fail: false} {
		if IsDueToOverload(reports.CheckResult{Verdict: verdict, Reason: describeWaiting(1)}) != expected {
			t.Errorf("%s: expected %t", verdict, expected)
		}
	}
}

func TestOnlyARecentViolationOfAReadNeedsFurtherReads(t *testing.T) {
	stale := symptom(history.Stale)

	for name, c := range map[string]struct {
		edit     edit
		isRecent bool
	}{
		"a gap of 10 s":                    {readAt(90), true},
		"an older gap":                     {readAt(89), false},
		"a gap that has ended":             {both(readAt(95), temporary), false},
		"a gap of a new instance":          {both(readAt(95), writeAt(90)), true},
		"an old value that has come back":  {both(readAt(95), stale), true},
		"a write that is still on its way": {both(readAt(95), writeAt(90), stale), false},
		"a write":                          {both(readAt(95), asWrite), false},
	} {
		e, _ := exampleWith(lasting, c.edit)
		e.End = 100 * time.Second

		NewWithT(t).Expect(e.HasRecentViolation(e.History)).To(Equal(c.isRecent), name)
	}
}

func TestANodeThatRestartsAloneHidesAConfigurationOnlyIfItHasLoadedItsCache(t *testing.T) {
	for name, c := range map[string]struct {
		edit     edit
		otherAt  time.Duration
		shown    map[string]string
		isHidden bool
	}{
		"written before the kill":        {writeAt(5), 15, map[string]string{"other": "b"}, true},
		"written during the start":       {writeAt(20), 15, map[string]string{"other": "b"}, true},
		"written after the start":        {writeAt(21), 15, map[string]string{"other": "b"}, false},
		"another node has restarted":     {faultOn(1), 15, map[string]string{"other": "b"}, false},
		"it serves nothing":              {writeAt(15), 15, nil, false},
		"it has only what it had before": {writeAt(15), 9, map[string]string{"other": "b"}, true},
		"it has only later writes":       {writeAt(15), 21, map[string]string{"other": "b"}, false},
		"erased, and lacks all old data": {fault(cluster.Erase), 15, map[string]string{"other": "b"}, false},
		"upgraded":                       {fault(cluster.Upgrade), 15, map[string]string{"other": "b"}, false},
		"it has served it since":         {writeAt(15), 15, map[string]string{"other": "b", "key": "a"}, false},
	} {
		g := NewWithT(t)
		e, a := exampleWithOtherWrite(c.otherAt, c.shown, c.edit)
		g.Expect(isHiddenAfterStart(e, a)).To(Equal(c.isHidden), name)
	}
}

func TestAnotherKindOfConfigurationProvesALoadOnlyWithoutASnapshot(t *testing.T) {
	for name, c := range map[string]struct {
		otherAt  time.Duration
		edit     edit
		isHidden bool
	}{
		"written before the fault":    {6, both(), true},
		"written during the fault":    {15, both(), false},
		"a start from a snapshot":     {6, snapshotAt(2, 5, "nacos_config"), false},
		"a snapshot from the leader":  {6, snapshotAt(0, 15, "nacos_config"), false},
		"an erased node":              {6, fault(cluster.Erase), false},
		"missing in the database too": {6, notStoredAt(2, "key"), false},
		"a restart in an upgrade":     {6, inUpgrade, false},
		"missing in a database read":  {6, func(x *example) { x.read.FromDatabase = true }, false},
	} {
		e, a := exampleWithOtherWrite(c.otherAt, map[string]string{"other": "b"}, c.edit)
		e.Writes[1].Name = "added configurations"
		e.Reads[0].Name = "added configurations"

		NewWithT(t).Expect(isHiddenAfterStart(e, a)).To(Equal(c.isHidden), name)
	}
}

func TestAReadFromTheDatabaseProvesNoLoadOfTheCache(t *testing.T) {
	e, a := exampleWithOtherWrite(6, map[string]string{"other": "b"})
	e.Reads[0].FromDatabase = true

	NewWithT(t).Expect(isHiddenAfterStart(e, a)).To(BeFalse())
}

func TestAnErasedNodeHidesAConfigurationIfItHasOldAndNewData(t *testing.T) {
	e, a := exampleWithOtherWrite(15, map[string]string{"other": "b", "old": "c"}, fault(cluster.Erase))
	e.Writes = append(e.Writes, entry(reports.KindRequest, 1, history.Operation{Key: "old", Value: "c"}))
	e.Writes[len(e.Writes)-1].Kind = history.Configurations

	NewWithT(t).Expect(isHiddenAfterStart(e, a)).To(BeTrue())
}

// exampleWithOtherWrite adds a write of the key "other" at some second, and what node 2 serves at 25 s.
func exampleWithOtherWrite(second time.Duration, shown map[string]string, edits ...edit) (examination, history.Anomaly) {
	e, a := exampleWith(edits...)
	e.Writes = append(e.Writes, entry(reports.KindRequest, second, history.Operation{Key: "other", Value: "b"}))
	e.Reads = slices.Insert(e.Reads, 0, entry(reports.KindSample, 25, history.Operation{Node: 2, Items: shown}))
	for _, each := range slices.Concat(e.Writes, e.Reads) {
		each.Kind = history.Configurations
	}

	return e, a
}
