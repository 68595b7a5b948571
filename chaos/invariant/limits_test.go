package invariant

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestFromWhenTheFaultsExcuseNothing(t *testing.T) {
	const s = time.Second
	l := LimitsOf("2.5")
	killOf := func(node int, from, until time.Duration) history.Fault {
		return history.Fault{Fault: cluster.Fault{Kind: cluster.Kill, Nodes: []int{node}}, Start: from, End: until, Injected: s, Undone: until - from}
	}

	// The read is at 100 s, at node 0 of a cluster that was ready at 2 s.
	for name, row := range map[string]struct {
		nodes  int
		faults []history.Fault
		due    time.Duration
	}{
		"no fault":                 {3, nil, 32 * s},
		"a fault that ends then":   {3, []history.Fault{killOf(0, 10*s, 100*s)}, 130 * s},
		"a fault that begins then": {3, []history.Fault{killOf(0, 100*s, 200*s)}, history.Never},
		"a later fault":            {3, []history.Fault{killOf(0, 101*s, 200*s)}, 32 * s},
		"another node is down":     {3, []history.Fault{killOf(1, 10*s, 200*s)}, 66 * s},
		"two nodes are down":       {3, []history.Fault{killOf(1, 10*s, 200*s), killOf(2, 10*s, 200*s)}, history.Never},
		"half of the nodes":        {2, []history.Fault{killOf(1, 10*s, 200*s)}, history.Never},
	} {
		h := &history.History{Nodes: row.nodes, Ready: 2 * s, Faults: row.faults}
		due := l.dueBy(h, entry(reports.KindSample, 100, history.Operation{}), l.Recovery, func(history.Fault) time.Duration { return history.Never })

		NewWithT(t).Expect(due).To(Equal(row.due), name)
	}
}

func TestAScenarioWatchesBeyondTheLimit(t *testing.T) {
	NewWithT(t).Expect(LimitsOf("2.5").Observation()).To(Equal(45 * time.Second))
}

func TestAnOverloadExplainsTheViolationsUntilTheClusterHasRecovered(t *testing.T) {
	e, _ := findingWith()
	e.Lateness.Windows = []history.LatenessWindow{{From: 10 * time.Second, To: 20 * time.Second, Share: starvedShare}}

	const overload = "the test machine was overloaded: nacos-tck waited for a processor 65 % of the time around 15 s"
	for second, expected := range map[time.Duration]string{9: "", 10: overload, 50: overload, 51: ""} {
		at := logOffset + second*time.Second
		NewWithT(t).Expect(e.overloadBefore(Result{Evidence: []*reports.Event{{Sent: at, Received: at}}})).To(Equal(expected), "at %d s", second)
	}
}

func TestOnlyATimeoutBeforeAnyFaultShowsABusyMachine(t *testing.T) {
	// The cluster is ready at 2 s, and the fault begins at 10 s.
	for _, row := range []struct {
		from, until time.Duration
		outcome     history.Outcome
		isOverload  bool
	}{
		{3, 6, history.Failed, true}, {6, 9, history.Failed, true},
		{2, 5, history.Failed, false}, {7, 10, history.Failed, false}, {5, 7, history.Failed, false}, {3, 6, history.OK, false},
	} {
		e, _ := exampleWith(readAt(row.from), func(x *example) {
			x.read.End = row.until * time.Second
			x.read.Outcome = row.outcome
		})
		e.Ready = 2 * time.Second
		e.Lateness.Share = busyShare

		NewWithT(t).Expect(Overload(e.History) != "").To(Equal(row.isOverload), "%+v", row)
	}
}

func TestAnOverloadExcusesNoViolationThatADelayCannotCause(t *testing.T) {
	e, _ := exampleWith()
	e.Lateness.Share = 1
	e.Crashes = []string{"a crash"}

	for _, row := range []struct {
		code       string
		isTimeless bool
		verdict    reports.Verdict
	}{{Lost, false, reports.Inconclusive}, {Lost, true, reports.Fail}, {"two-leaders", false, reports.Fail}} {
		result := e.withCircumstances(Result{Verdict: reports.Fail, Code: row.code, Reason: "a reason", isTimeless: row.isTimeless})
		NewWithT(t).Expect(result).To(And(HaveField("Verdict", row.verdict), HaveField("Reason", MatchRegexp("^a reason.*\na crash$"))), "%+v", row)
	}
}

func TestTheMemberListOfTheWriterConfirmsItsIsolation(t *testing.T) {
	down := func(edits ...edit) history.Anomaly {
		_, a := exampleWith(readAt(5), readOf(history.Members), writeTo(2), both(edits...))
		return a
	}

	for name, row := range map[string]struct {
		second      history.Anomaly
		isConfirmed bool
	}{
		"both peers are down":      {down(), true},
		"the list of another node": {down(func(x *example) { x.read.Node = 1 }), false},
		"another symptom":          {down(symptom(history.Stale)), false},
		"other data":               {down(readOf(history.Metadata)), false},
	} {
		e, _ := exampleWith(readOf(history.Members), writeTo(2))
		e.Anomalies = []history.Anomaly{down(), row.second}

		NewWithT(t).Expect(e.isConfirmed(e.Faults[0], e.Writes[0])).To(Equal(row.isConfirmed), name)
	}
}

func TestAListOfGRPCInstancesComesFromTheLastNodeOfTheirClient(t *testing.T) {
	// The read lacks a write at node 0. The client then writes at node 1.
	for name, row := range map[string]struct {
		later edit
		call  Call
		node  int
	}{
		"the client has moved":  {writeAt(29), GRPCLists, 1},
		"it moves later":        {writeAt(30), GRPCLists, 0},
		"another instance":      {otherKey, GRPCLists, 0},
		"another service":       {otherSubject, GRPCLists, 0},
		"an instance over HTTP": {writeAt(29), HTTPLists, 0},
		"a plain read":          {writeAt(29), Reads, 2},
	} {
		e, a := exampleWith()
		later, _ := exampleWith(writeTo(1), row.later)
		e.Writes = append(e.Writes, later.Writes...)

		NewWithT(t).Expect(sourceOf(e.History, a, a.First(), row.call)).To(Equal(row.node), name)
	}
}

// A history has all kinds of data, so each search must go on after data that is not its own.
func TestOtherDataHidesNoViolation(t *testing.T) {
	for name, row := range map[string]struct {
		find  func(examination) *Result
		given edit
	}{
		"an anomaly":             {never(atNodes(history.Missing)).find, both()},
		"an empty list":          {emptyList, both()},
		"a wrong item of a set":  {wrongSet, both(inSet, lasting, readAt(51))},
		"an unread set":          {examination.unreadSet, both(inSet, readFails, readAt(51))},
		"unread data":            {examination.unread, both(lasting, readFails, readAt(51))},
		"an end before a limit":  {func(e examination) *Result { return e.unfinished(atNodes(history.Missing)) }, both(lasting, readAt(21))},
		"a write of a lone node": {writeWithoutMajority, both(faultOn(1, 2), writeAt(15))},
	} {
		g := NewWithT(t)
		e, _ := exampleWith(row.given)
		alone := row.find(e)

		for _, isInSet := range []bool{false, true} {
			other, _ := exampleWith(row.given, symptom(history.Stale), func(x *example) {
				x.read.Subject = history.Subject{Kind: history.Accounts, Name: "other"}
				x.write.InSet = isInSet
				x.write.Subject = x.read.Subject
			})
			e.Writes = append(other.Writes, e.Writes...)
			e.Anomalies = append(other.Anomalies, e.Anomalies...)
		}

		g.Expect(alone).NotTo(BeNil(), name)
		g.Expect(row.find(e)).To(Equal(alone), name)
	}
}

func TestASetCountsItsAcknowledgedWrites(t *testing.T) {
	g := NewWithT(t)
	e, _ := exampleWith(inSet, lasting, readAt(51))

	for _, further := range []edit{otherKey, otherKey, written(history.Absent), func(x *example) { x.write.Outcome = history.Failed }} {
		other, _ := exampleWith(inSet, otherKey, further)
		e.Writes = append(e.Writes, other.Writes...)
	}

	sets := e.Sets(e.History)
	g.Expect(sets).To(ConsistOf(And(HaveField("Acknowledged", 3), HaveField("Deleted", 1))))
	g.Expect(sets[0].total(Lost)).To(Equal(2))

	result := wrongSet(e)
	g.Expect(result.Reason).To(HaveSuffix("node 0 had it, node 1 had it, node 2 lacked it"))
	g.Expect(result.isTimeless).To(BeFalse(), "a node can lag behind")
}

func TestOnlyAWriteThatAPauseHasInterruptedMayBlockItsItem(t *testing.T) {
	// Node 2 gets a write at 9 s, and is paused from 10 s to 100 s. A write of the same configuration fails at node 0.
	blocked := func(x *example) {
		x.fault.Kind = cluster.Pause
		x.fault.Undone = 90 * time.Second
		faultAt(10)(x)

		x.write = entry(reports.KindRequest, 9, history.Operation{Node: 2, Key: "key", Outcome: history.Failed})
		x.write.End = 15 * time.Second
		x.read = entry(reports.KindRequest, 90, history.Operation{Key: "key", Outcome: history.Failed})
		x.write.Kind = history.Configurations
		x.read.Kind = history.Configurations
	}

	for name, row := range map[string]struct {
		edit      edit
		isAllowed bool
	}{
		"the same item":           {both(), true},
		"another item":            {otherKey, false},
		"a write that has ended":  {writeAt(9), false},
		"a write after the start": {func(x *example) { x.write.Start = 11 * time.Second }, false},
		"a write at another node": {writeTo(1), false},
		"a kill":                  {fault(cluster.Kill), false},
		"after the recovery":      {readAt(131), false},
		"a read":                  {func(x *example) { x.read.Event.Kind = reports.KindSample }, false},
		"a write through Raft":    {both(readOf(history.Metadata), func(x *example) { x.write.Kind = history.Metadata }), false},
	} {
		e, a := exampleWith(blocked, row.edit)
		if _, isExceeded := e.Exceeded(e.History, a); isExceeded == row.isAllowed {
			t.Errorf("%s: expected that the failure is allowed: %t, found the opposite", name, row.isAllowed)
		}
	}
}
