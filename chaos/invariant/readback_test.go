package invariant

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// logOffset is the time of the log at which the history begins. Findings have the times of the log.
const logOffset = 1000 * time.Second

// findingEdit changes one detail of a finding, or of its history. Times are seconds of the history.
type findingEdit func(*examination, *readback.Finding)

// findingWith returns a finding in the small example: node 0 takes a write at 5 s, node 2 is killed from 10 s to 20 s, and lacks the
// data from 30 s.
func findingWith(edits ...findingEdit) (examination, readback.Finding) {
	e, _ := exampleWith()
	e.Offset = logOffset
	f := readback.Finding{Code: readback.Differs, Node: 2, Suspects: []int{2}, From: logOffset + 30*time.Second, WrittenAt: logOffset + 5*time.Second}
	f.Write = "create-service.v1"
	f.CreatedAt = f.WrittenAt
	f.Wrong = []string{reports.WrongMissing}

	for _, each := range edits {
		each(&e, &f)
	}
	return e, f
}

func inHistory(edits ...edit) findingEdit {
	return func(e *examination, _ *readback.Finding) {
		*e, _ = exampleWith(edits...)
		e.Offset = logOffset
	}
}

func inFinding(change func(*readback.Finding)) findingEdit {
	return func(_ *examination, f *readback.Finding) { change(f) }
}

func byRead(operation string) findingEdit {
	return inFinding(func(f *readback.Finding) { f.Read = operation + ".v1" })
}

func afterWrites(operations ...string) findingEdit {
	return inFinding(func(f *readback.Finding) {
		f.Item.Writes = operations
		f.Write = operations[len(operations)-1] + ".v1"
	})
}

func differingIn(paths ...string) findingEdit {
	return inFinding(func(f *readback.Finding) {
		f.Differences = nil
		f.Wrong = nil
		for _, path := range paths {
			f.Differences = append(f.Differences, compare.Difference{Kind: compare.OtherValue, Path: path})
			f.Wrong = append(f.Wrong, compare.PropertyOf(path))
		}

		if len(paths) == 0 {
			f.Wrong = []string{reports.WrongMissing}
		}
	})
}

func wrongAs(ways ...string) findingEdit {
	return inFinding(func(f *readback.Finding) { f.Wrong = ways })
}

func atNodeCount(count int) findingEdit {
	return inFinding(func(f *readback.Finding) { f.WrongNodes = count })
}

// wrongBetween is for an item that was created at the start of the history.
func wrongBetween(from, until time.Duration) findingEdit {
	return inFinding(func(f *readback.Finding) {
		f.CreatedAt = logOffset
		f.From = logOffset + from*time.Second
		f.Until = logOffset + until*time.Second
	})
}

func forGood(_ *examination, f *readback.Finding) { f.IsForGood = true }

func together(edits ...findingEdit) findingEdit {
	return func(e *examination, f *readback.Finding) {
		for _, each := range edits {
			each(e, f)
		}
	}
}

func writtenAt(second time.Duration) findingEdit {
	return inFinding(func(f *readback.Finding) { f.WrittenAt = logOffset + second*time.Second })
}

// createdAt moves the only write of the item.
func createdAt(second time.Duration) findingEdit {
	return inFinding(func(f *readback.Finding) {
		f.WrittenAt = logOffset + second*time.Second
		f.CreatedAt = f.WrittenAt
	})
}

// writtenDuring moves the write to the start of the fault.
func writtenDuring(edits ...edit) findingEdit {
	return func(e *examination, f *readback.Finding) {
		inHistory(edits...)(e, f)
		writtenAt(10)(e, f)
	}
}

// changedLater is for an item that was created at some second, and last written at 35 s.
func changedLater(created time.Duration, differences ...string) findingEdit {
	return func(e *examination, f *readback.Finding) {
		f.CreatedAt = logOffset + created*time.Second
		writtenAt(35)(e, f)
		differingIn(differences...)(e, f)
	}
}

// notShownAt is for a write that node 2 has acknowledged, and does not show.
func notShownAt(second time.Duration, operation string) findingEdit {
	return func(e *examination, f *readback.Finding) {
		withCode(readback.NotShown)(e, f)
		f.Writer = 2
		writtenAt(second)(e, f)
		afterWrites(operation)(e, f)
	}
}

// withEarlierLoss adds a finding of the same kind, for a write some seconds earlier.
func withEarlierLoss(seconds time.Duration) findingEdit {
	return func(e *examination, f *readback.Finding) {
		earlier := *f
		earlier.WrittenAt -= seconds * time.Second
		e.findings = []readback.Finding{earlier, *f}
	}
}

// besideHiddenConfiguration is for a node that has restarted alone, and lacks one of the configurations that the other clients publish.
func besideHiddenConfiguration(e *examination, _ *readback.Finding) {
	*e, _ = exampleWithOtherWrite(15, map[string]string{"other": "b"})
	e.Offset = logOffset
}

// loading is for a node 2 that shows which snapshots it has loaded.
func loading(snapshots ...cluster.LoadedSnapshot) findingEdit {
	return func(e *examination, _ *readback.Finding) { e.Loads = []history.Loads{{Node: 2, Snapshots: snapshots}} }
}

func on1x(e *examination, _ *readback.Finding) { e.Limits = LimitsOf("1.4") }
func on2x(e *examination, _ *readback.Finding) { e.Limits = LimitsOf("2.5") }

func onLine20(e *examination, _ *readback.Finding) { e.Limits = LimitsOf("2.0") }

func failedAt(node int) findingEdit {
	return inFinding(func(f *readback.Finding) {
		f.HasWriteFailed = true
		f.Writer = node
	})
}

func writtenBy(node int) findingEdit { return inFinding(func(f *readback.Finding) { f.Writer = node }) }

func wrongFrom(second time.Duration) findingEdit {
	return inFinding(func(f *readback.Finding) { f.From = logOffset + second*time.Second })
}

func withCode(code string) findingEdit {
	return inFinding(func(f *readback.Finding) {
		f.Code = code
		if code == readback.NotShown {
			f.Wrong = []string{reports.WrongNotShown}
		}
	})
}

func ofItem(it readback.Item) findingEdit {
	return inFinding(func(f *readback.Finding) {
		it.Writes = f.Item.Writes
		f.Item = it
	})
}

func TestEachDetailOfTheCauseOfAFindingCounts(t *testing.T) {
	type edits = []findingEdit

	ownSnapshot := inHistory(snapshotAt(2, 10, "group"))
	missedSnapshot := inHistory(snapshotAt(0, 15, "group"))
	noSnapshot := inHistory()
	persistent := ofItem(readback.Item{Area: operations.NamingArea, IsPersistent: true})
	ephemeral := ofItem(readback.Item{Area: operations.NamingArea, IsEphemeral: true})
	service := ofItem(readback.Item{Area: operations.NamingArea})
	config := ofItem(readback.Item{Area: operations.ConfigArea})
	extra := wrongAs(reports.WrongExtra)
	anyItem := ofItem(readback.Item{})
	inEntries := wrongAs(reports.WrongMissing)

	for code, c := range map[string]struct{ given, still, not edits }{
		"switches-not-loaded": {
			given: edits{ownSnapshot, byRead("get-switches"), differingIn("pushPythonVersion")},
			still: edits{missedSnapshot, wrongFrom(10), writtenAt(50), notShownAt(9, "set-switch")},
			not:   edits{noSnapshot, byRead("get-service"), wrongFrom(9), writtenAt(51), inFinding(func(f *readback.Finding) { f.Suspects = []int{1} })},
		},
		"switch-not-applied": {
			given: edits{byRead("get-switches"), notShownAt(5, "set-switch")},
			not:   edits{byRead("get-service"), together(withCode(readback.NotKept), differingIn("pushPythonVersion"))},
		},
		"expired-early": {
			given: edits{ownSnapshot, service, withCode(readback.NotKept), inFinding(func(f *readback.Finding) { f.MayExpire = true })},
			not:   edits{missedSnapshot, withCode(readback.Differs), differingIn("protectThreshold"), inFinding(func(f *readback.Finding) { f.MayExpire = false })},
		},
		"batch-not-copied": {
			given: edits{afterWrites("register", "register-batch"), ephemeral},
			still: edits{together(atNodeCount(2), wrongAs(reports.WrongMissing, reports.WrongExtra))},
			not: edits{atNodeCount(3), withCode(readback.NotKept), withCode(readback.NotShown), differingIn("weight"),
				afterWrites("register"), afterWrites("register-batch"), afterWrites("register-batch", "register")},
		},
		"cluster-metadata-not-copied": {
			given: edits{byRead("get-service"), afterWrites("update-cluster"), differingIn("clusters[a].metadata")},
			not: edits{
				byRead("list-instances"), afterWrites("update-service"), differingIn(), differingIn("metadata"), differingIn("service.metadata"),
				differingIn("clusters[a].metadata", "clusters[a].name"), inEntries,
			},
		},
		"lost-after-reconnection": {
			given: edits{afterWrites("register", "update", "register"), ofItem(readback.Item{Area: operations.NamingArea, IsEphemeral: true, HasNewConnection: true}), differingIn("weight")},
			not:   edits{anyItem, afterWrites("register", "register"), differingIn("port"), differingIn()},
		},
		"failed-update-stays": {
			given: edits{on1x, afterWrites("update-service"), differingIn("protectThreshold"), failedAt(2)},
			still: edits{afterWrites("update-cluster"), func(e *examination, f *readback.Finding) {
				afterWrites("update-partly")(e, f)
				failedAt(0)(e, f)
			}},
			not: edits{
				on2x, afterWrites("create-service"), differingIn(), inEntries, failedAt(0), inFinding(func(f *readback.Finding) { f.HasWriteFailed = false }),
			},
		},
		"failure-acknowledged": {
			given: edits{inHistory(fault(cluster.Pause)), on1x, afterWrites("delete-metadata"), persistent, writtenAt(15), writtenBy(2), differingIn("metadata")},
			still: edits{notShownAt(15, "update-metadata")},
			not:   edits{on2x, afterWrites("update"), anyItem, writtenAt(9), writtenBy(0), differingIn(), inEntries},
		},
		"outdated-after-start": {
			given: edits{on1x, afterWrites("update-service"), ofItem(readback.Item{Area: operations.NamingArea}), writtenAt(15)},
			still: edits{
				together(afterWrites("delete-service"), extra), writtenAt(9), writtenAt(30), changedLater(30),
				together(persistent, notShownAt(20, "register")), together(persistent, notShownAt(30, "register")),
			},
			not: edits{
				together(persistent, notShownAt(19, "register")), together(persistent, notShownAt(31, "register")), notShownAt(25, "update-service"),
				changedLater(31), changedLater(30, "weight"), together(changedLater(30), afterWrites("delete-service"), extra),
				on2x, writtenAt(8), writtenAt(31), anyItem, withCode(readback.NotShown), inFinding(func(f *readback.Finding) { f.Suspects = []int{1} }),
				ofItem(readback.Item{Area: operations.NamingArea, IsEphemeral: true}),
			},
		},
		"health-of-update": {
			given: edits{on1x, afterWrites("update"), persistent, differingIn("healthy")},
			not:   edits{on2x, afterWrites("register"), anyItem, differingIn("weight"), wrongFrom(9)},
		},
		"cluster-removed": {
			given: edits{on1x, afterWrites("register", "update-service"), ephemeral},
			still: edits{differingIn("serviceList[a].clusterCount", "serviceList[a].ipCount")},
			not: edits{
				on2x, afterWrites("register"), afterWrites("update-service"), anyItem, withCode(readback.NotShown), differingIn("protectThreshold"),
				atNodeCount(3), wrongAs(reports.WrongMissing, "weight"), afterWrites("update-service", "register"),
			},
		},
		"service-kept": {
			given: edits{writtenDuring(fault(cluster.Partition)), on1x, afterWrites("delete-service"), service, extra},
			still: edits{writtenAt(20), func(e *examination, _ *readback.Finding) { e.Faults[0].Kind = cluster.Pause }},
			not: edits{
				on2x, afterWrites("deregister"), afterWrites("delete-service", "create-service"), writtenAt(9), writtenAt(21),
				withCode(readback.NotShown), differingIn("protectThreshold"), inFinding(func(f *readback.Finding) { f.Suspects = []int{1} }),
			},
		},
		"copy-expired": {
			given: edits{ephemeral, wrongBetween(180, 190)},
			still: edits{atNodeCount(2), differingIn("serviceList[a].ipCount")},
			not: edits{
				wrongBetween(179, 189), wrongBetween(180, 191), atNodeCount(3), persistent, differingIn("weight"),
				inFinding(func(f *readback.Finding) { f.IsLasting = true }),
			},
		},
		"history-id-differs": {
			given: edits{byRead("get-history"), inHistory(faultOn(1))},
			not:   edits{byRead("list-history"), writtenBy(2), wrongAs("content", reports.WrongForeign)},
		},
		"quota-not-copied": {
			given: edits{byRead("get-capacity"), writtenBy(2), withCode(readback.NotKept)},
			still: edits{byRead("get-group-capacity"), missedSnapshot, notShownAt(9, "set-capacity"), func(e *examination, f *readback.Finding) {
				inHistory(faultOn(1))(e, f)
				withCode(readback.Disagree)(e, f)
				f.Suspects = []int{2, 0}
			}},
			not: edits{byRead("get-config"), inHistory(faultOn(1)), inHistory(fault(cluster.Pause)), wrongFrom(9)},
		},
		"type-not-cached": {
			given: edits{byRead("get-config"), afterWrites("clone-config"), differingIn("contentType")},
			not:   edits{byRead("search-configs"), afterWrites("publish"), differingIn("content")},
		},
		"tag-returns": {
			given: edits{byRead("get-tagged"), afterWrites("publish-tagged", "delete-config")},
			still: edits{afterWrites("publish-tagged", "delete-config-by-id"), func(e *examination, f *readback.Finding) {
				afterWrites("publish-tagged", "delete-config", "publish")(e, f)
				differingIn("content")(e, f)
			}},
			not: edits{byRead("get-config"), afterWrites("publish-tagged"), afterWrites("publish", "delete-config"), differingIn("content")},
		},
		"lost-in-replay": {
			given: edits{afterWrites("delete-service", "register"), persistent},
			still: edits{
				writtenAt(20), writtenDuring(fault(cluster.Partition)), inEntries,
				inFinding(func(f *readback.Finding) {
					f.Item.Writes = []string{"register"}
					f.MayBeCreatedAgain = true
				}),
			},
			not: edits{
				anyItem, afterWrites("register"), afterWrites("delete-service", "create-service"), inHistory(faultOn(1)), inHistory(fault(cluster.Pause)),
				differingIn("weight"), withCode(readback.NotShown), writtenAt(21), on1x,
			},
		},
		"undone-by-load": {
			given: edits{inHistory(faultOn(0, 1, 2)), afterWrites("deregister"), ephemeral, withCode(readback.NotShown), writtenAt(55)},
			still: edits{
				writtenAt(10), withEarlierLoss(2), withEarlierLoss(36),
				together(on1x, afterWrites("update-metadata")), together(onLine20, writtenAt(85)),
				together(inHistory(faultOn(0)), onLine20),
			},
			not: edits{
				writtenAt(9), writtenAt(56), together(onLine20, writtenAt(86)), together(inHistory(faultOn(1)), onLine20),
				inHistory(faultOn(0, 1)), inHistory(faultOn(0, 1, 2), fault(cluster.Pause)),
				anyItem, afterWrites("update"), together(withCode(readback.Differs), inEntries), withEarlierLoss(3),
			},
		},
		"removal-not-loaded": {
			given: edits{missedSnapshot, afterWrites("deregister"), persistent, extra},
			still: edits{differingIn("serviceList[a].clusterCount", "serviceList[a].ipCount", "serviceList[a].triggerFlag")},
			not:   edits{ownSnapshot, afterWrites("register"), anyItem, withCode(readback.NotKept)},
		},
		"kept-after-snapshot": {
			given: edits{missedSnapshot, afterWrites("delete-service"), writtenAt(10), service, extra},
			still: edits{writtenAt(14), loading(cluster.LoadedSnapshot{IsFromLeader: true})},
			not: edits{
				ownSnapshot, noSnapshot, loading(), afterWrites("delete-config"), afterWrites("delete-service", "create-service"), writtenAt(9), writtenAt(17),
				withCode(readback.NotKept), differingIn("protectThreshold"),
				inEntries, atNodeCount(2), inFinding(func(f *readback.Finding) { f.Suspects = []int{1} }),
			},
		},
		HiddenAfterSnapshot: {
			given: edits{ownSnapshot, afterWrites("update"), persistent, differingIn("weight")},
			still: edits{missedSnapshot, writtenAt(20), inHistory(loadAt(2, groupOfUpdates))},
			not: edits{
				noSnapshot, afterWrites("register"), differingIn("port"), writtenAt(21), forGood, inHistory(loadAt(2, "nacos_config")),
				together(inHistory(loadAt(2, groupOfUpdates)), forGood),
			},
		},
		"unhealthy-after-start": {
			given: edits{afterWrites("set-health"), persistent, differingIn("healthy")},
			still: edits{inHistory(faultOn(1))},
			not:   edits{afterWrites("register"), differingIn("weight"), inHistory(fault(cluster.Pause))},
		},
		"became-ephemeral": {
			given: edits{persistent, differingIn("ephemeral")},
			still: edits{writtenDuring(fault(cluster.Pause)), writtenDuring(fault(cluster.Partition))},
			not: edits{
				anyItem, differingIn("weight"), inHistory(faultOn(1)), inHistory(fault(cluster.Pause)),
				writtenDuring(fault(cluster.Partition), faultOn(1)), writtenDuring(fault(cluster.Reset)),
			},
		},
		"hidden-after-erase": {
			given: edits{inHistory(fault(cluster.Erase)), ofItem(readback.Item{Area: operations.NamingArea})},
			still: edits{notShownAt(25, "update-service")},
			not: edits{
				inHistory(), inHistory(fault(cluster.Erase), faultOn(1)), anyItem, ofItem(readback.Item{Area: operations.NamingArea, IsEphemeral: true}),
			},
		},
		NotNotified: {
			given: edits{inHistory(faultOn(0), slowInjection), config, byRead("get-config")},
			still: edits{writtenAt(11), inHistory(faultOn(0), faultAt(125))},
			not: edits{
				writtenAt(12), inHistory(faultOn(0), faultAt(126)), inHistory(), byRead("search-configs"), withCode(readback.NotKept),
				inFinding(func(f *readback.Finding) { f.Suspects = []int{f.Writer} }),
			},
		},
		"hidden-after-start": {
			given: edits{inHistory(faultOn(0, 1, 2)), config, byRead("get-config"), withCode(readback.NotKept)},
			still: edits{
				besideHiddenConfiguration, writtenAt(21), createdAt(20), ofItem(readback.Item{Area: operations.NamespaceArea}), inHistory(faultOn(1, 2)), atNodeCount(2),
			},
			not: edits{
				inHistory(), inHistory(faultOn(0, 1)), createdAt(21), inHistory(faultOn(0, 1, 2), fault(cluster.Pause)), byRead("search-configs"),
				differingIn("content"), atNodeCount(3),
				func(e *examination, _ *readback.Finding) { e.NotStored = []history.NotStored{{Node: 2, Key: "other"}} },
			},
		},
	} {
		t.Run(code, func(t *testing.T) {
			g := NewWithT(t)
			causeWith := func(further ...findingEdit) string {
				e, f := findingWith(slices.Concat(c.given, further)...)
				return e.causeOfFinding(f)
			}

			g.Expect(causeWith()).To(Equal(code))
			for i, each := range c.still {
				g.Expect(causeWith(each)).To(Equal(code), "after edit %d of still", i+1)
			}
			for i, each := range c.not {
				g.Expect(causeWith(each)).To(BeEmpty(), "%s after edit %d of not", code, i+1)
			}
		})
	}
}

func TestEachDefectThatExplainsAFindingExcusesIt(t *testing.T) {
	g := NewWithT(t)

	isExcused := func(code string, history findingEdit) bool {
		e, f := findingWith(history, afterWrites("register", "update", "register"), ofItem(readback.Item{Area: operations.NamingArea, IsEphemeral: true, HasNewConnection: true}), differingIn("weight"))
		s := e.symptomOf(f)

		check := reports.CheckResult{ID: "check", Verdict: reports.Fail, Code: s.Cause, Symptoms: []reports.Symptom{s}}
		excuse := reports.Expectation{Check: check.ID, Code: code, Symptom: reports.KnownSymptom{Code: code}}
		return len(decision.Unexcused(check, []reports.Expectation{excuse})) == 0
	}
	afterSnapshot := inHistory(snapshotAt(2, 10, "group"))

	g.Expect(isExcused("lost-after-reconnection", afterSnapshot)).To(BeTrue())
	g.Expect(isExcused(HiddenAfterSnapshot, afterSnapshot)).To(BeTrue())
	g.Expect(isExcused("expired-early", afterSnapshot)).To(BeFalse())
	g.Expect(isExcused(HiddenAfterSnapshot, inHistory())).To(BeFalse())
}

func TestTheReadBackGetsTheFaultsInTheTimesOfTheLog(t *testing.T) {
	g := NewWithT(t)
	at := func(second time.Duration) time.Duration { return logOffset + second*time.Second }

	e, _ := findingWith(inHistory(func(x *example) { x.fault.End += time.Second }))
	g.Expect(e.conditions().Restarts).To(Equal([]readback.Restart{{Nodes: []int{2}, Down: at(10), Started: at(20), Ready: at(21)}}))

	e.Faults[0].Deadlocked = []int{2}
	g.Expect(e.conditions().Restarts).To(HaveExactElements(HaveField("Ready", at(20))))

	for _, row := range []struct {
		kind          cluster.Kind
		second        time.Duration
		isUndisturbed bool
	}{
		{cluster.Kill, 9, true}, {cluster.Kill, 10, false}, {cluster.Kill, 50, false}, {cluster.Kill, 51, true},
		{cluster.Partition, 60, false}, {cluster.Partition, 61, true}, {cluster.Reset, 15, true},
	} {
		e, _ := findingWith(inHistory(fault(row.kind)))
		g.Expect(e.conditions().IsUndisturbed(at(row.second), at(row.second))).To(Equal(row.isUndisturbed), "%+v", row)
	}
}

func TestAReadBackWithoutFindingsPassesOnlyIfItHasComparedSomething(t *testing.T) {
	g := NewWithT(t)
	e, _ := findingWith()
	g.Expect(e.checkReadBack()).To(HaveField("Verdict", reports.Inapplicable))

	e.ReadBack = &readback.Recording{}
	g.Expect(e.checkReadBack()).To(And(HaveField("Verdict", reports.Inconclusive), HaveField("Reason", ContainSubstring("could be compared"))))

	e.Faults = append(e.Faults, history.Fault{Fault: e.Faults[0].Fault, Err: "no such process"})
	g.Expect(e.checkReadBack()).To(And(HaveField("Verdict", reports.Inconclusive), HaveField("Reason", HaveSuffix("did not work: no such process"))))
}

func TestAKnownOrUnprovenFindingHidesNoOther(t *testing.T) {
	g := NewWithT(t)
	e, unknown := findingWith(byRead("get-service"), afterWrites("update-service"))
	_, known := findingWith(byRead("get-capacity"), ofItem(readback.Item{Number: 1}))
	_, unproven := findingWith(withCode(readback.NotKept), ofItem(readback.Item{Number: 2}))

	e.Lateness.Windows = []history.LatenessWindow{{To: time.Second, Share: 1}}
	unproven.Evidence = []*reports.Event{{Sent: logOffset, Received: logOffset}}

	result := e.describeFindings([]readback.Finding{unproven, known, unknown, unknown})
	g.Expect(result).To(And(HaveField("Verdict", reports.Fail), HaveField("Code", readback.Differs)))
	g.Expect(result.Symptoms).To(HaveExactElements(HaveField("Cause", ""), HaveField("Cause", "quota-not-copied")))
	g.Expect(strings.Split(result.Reason, "\n")).To(HaveExactElements(
		ContainSubstring("from 30 s (after the kill"), ContainSubstring("get-capacity"), ContainSubstring("had been right")))

	for _, row := range []struct {
		findings   []readback.Finding
		unanswered *reports.Event
		expected   reports.Verdict
	}{
		{[]readback.Finding{known}, nil, reports.Fail},
		{[]readback.Finding{unproven}, nil, reports.Inconclusive},
		{[]readback.Finding{unproven, known}, nil, reports.Inconclusive},
		{[]readback.Finding{known}, &reports.Event{}, reports.Inconclusive},
		{[]readback.Finding{known, unknown}, &reports.Event{}, reports.Fail},
	} {
		result := e.judgeReadBack(readback.Result{Findings: row.findings, Unanswered: row.unanswered, HasComparedWrites: true})
		g.Expect(result.Verdict).To(Equal(row.expected), result.Reason)
	}
}

func TestAnExcuseForTheFindingsCoversNothingThatWasNotSeen(t *testing.T) {
	e, finding := findingWith(byRead("get-service"), afterWrites("update-service"))
	result := e.judgeReadBack(readback.Result{Findings: []readback.Finding{finding}, Unanswered: &reports.Event{}, HasComparedWrites: true})

	g := NewWithT(t)
	g.Expect(result.Symptoms).To(HaveExactElements(HaveField("Code", readback.Differs), HaveField("Code", Unread)))
	g.Expect(result.Reason).To(ContainSubstring("gives no answer at the end"))
}

func TestASymptomIsLastingIfOneOfItsFindingsIs(t *testing.T) {
	e, brief := findingWith(byRead("get-service"))
	lasting := brief
	lasting.IsLasting = true

	g := NewWithT(t)
	g.Expect(e.symptomsOf([]readback.Finding{brief})).To(HaveExactElements(HaveField("IsLasting", false)))
	g.Expect(e.symptomsOf([]readback.Finding{brief, lasting, brief})).To(HaveExactElements(HaveField("IsLasting", true)))
}

func TestEachSymptomHasItsOwnExample(t *testing.T) {
	e, ofService := findingWith(byRead("get-service"))
	_, ofInstance := findingWith(byRead("get-instance"))

	NewWithT(t).Expect(e.symptomsOf([]readback.Finding{ofService, ofInstance})).To(HaveExactElements(
		HaveField("Example", ContainSubstring("get-service")),
		HaveField("Example", ContainSubstring("get-instance")),
	))
}

func TestAKnownFailureOfOneWriteCoversNoOtherWriteWithTheSameRead(t *testing.T) {
	symptomAfter := func(write string, isInDescribedState bool) reports.Symptom {
		e, f := findingWith(byRead("get-instance"), afterWrites(write))
		f.IsInDescribedState = isInDescribedState
		return e.symptomOf(f)
	}

	g := NewWithT(t)
	g.Expect(decision.Known(symptomAfter("update-partly", true))).NotTo(Equal(decision.Known(symptomAfter("update-metadata", true))))
	g.Expect(symptomAfter("update-partly", false)).To(Equal(symptomAfter("update-metadata", false)), "the seed chooses those writes")
}

func TestAReasonCountsNoItemsOfKnownDefectsForANewDefect(t *testing.T) {
	e, unknown := findingWith()
	_, further := findingWith(ofItem(readback.Item{Number: 1}))
	_, known := findingWith(byRead("get-capacity"), ofItem(readback.Item{Number: 2}))
	_, furtherKnown := findingWith(byRead("get-capacity"), ofItem(readback.Item{Number: 3}))

	reason := e.describeFindings([]readback.Finding{known, furtherKnown, unknown, further}).Reason
	NewWithT(t).Expect(reason).To(HaveSuffix("Further items that are affected: 1"))
}

func TestAReasonHasOneLineForEachKindOfFindingAndAtMostSix(t *testing.T) {
	// Each letter is the last write of an item.
	for writes, expected := range map[string]struct{ lines, further int }{"aab": {2, 1}, "abcdefgh": {6, 2}} {
		var findings []readback.Finding
		for i, write := range strings.Split(writes, "") {
			_, f := findingWith(afterWrites(write), ofItem(readback.Item{Number: i}))
			findings = append(findings, f)
		}

		g := NewWithT(t)
		e, _ := findingWith()
		lines := strings.Split(e.describeFindings(findings).Reason, "\n")

		g.Expect(lines).To(HaveLen(expected.lines+1), writes)
		g.Expect(lines[expected.lines]).To(Equal(fmt.Sprint("Further items that are affected: ", expected.further)))
	}
}
