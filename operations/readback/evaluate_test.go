package readback

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// written is the recording of one write at node 0, in second 0, before which that node has answered "old".
type written struct {
	item                      Item
	isUnacknowledged, mayStay bool
	isDeletion                bool
	// lifetime is that of an empty service, or 0.
	lifetime time.Duration
	// answers has the reads of each node, as in "20=new 30=old". The answer "-" is none.
	answers [3]string
	// end is the second in which the client has died, or 0.
	end int
}

func (w written) evaluate(t *testing.T, c Conditions) Result {
	var log eventLog
	at := func(second int) time.Time { return log.start.Add(time.Duration(second) * time.Second) }

	log.Record(reports.KindFact, eventPlan, at(0), at(0), planned{Nodes: 3})
	log.Record(reports.KindFact, eventItem, at(0), at(0), w.item)
	log.Record(reports.KindRequest, eventWrite, at(0), at(0), operation{
		Step: "write.v1", IsAcknowledged: !w.isUnacknowledged, MustShow: !w.mayStay, Before: map[string]string{"read.v1": "old"},
		Lifetime: w.lifetime, KeepsItem: !w.isDeletion,
	})
	if w.end > 0 {
		log.Record(reports.KindFact, eventEnd, at(w.end), at(w.end), ended{})
	}

	for node, reads := range w.answers {
		for read := range strings.FieldsSeq(reads) {
			var second int
			var digest string
			if _, err := fmt.Sscanf(read, "%d=%s", &second, &digest); err != nil {
				t.Fatal(err)
			}
			log.Record(reports.KindSample, eventRead, at(second), at(second), operation{Node: node, Step: "read.v1", Digest: strings.Trim(digest, "-")})
		}
	}

	recording, err := Decode(log.events)
	if err != nil {
		t.Fatal(err)
	}
	return recording.Evaluate(c)
}

// withRestart restarts some nodes in second 25. They begin to start in second 35, answer from second 55, and have recovered in second 85.
func withRestart(nodes ...int) Conditions {
	return Conditions{
		Replication:   replication,
		IsUndisturbed: func(from, to time.Duration) bool { return to < 25*time.Second || from > 85*time.Second },
		Restarts:      []Restart{{Nodes: nodes, Down: 25 * time.Second, Started: 35 * time.Second, Ready: 55 * time.Second}},
	}
}

func TestFindings(t *testing.T) {
	const right = "20=new 90=new"
	const gone = "20=refused 90=refused"
	expiring := Item{OfServices: []string{"read.v1"}}

	for name, row := range map[string]struct {
		written
		conditions Conditions
		// expected has the code and the node of each finding.
		expected string
	}{
		"all nodes show the write":       {written{answers: [3]string{right, right, right}}, withoutFaults, ""},
		"a node is late within limits":   {written{answers: [3]string{right, "10=old 15=old 18=new", right}}, withoutFaults, ""},
		"a node is too late":             {written{answers: [3]string{right, "10=old 16=old 17=old 19=new", right}}, withoutFaults, "differs 1"},
		"accounts may take longer":       {written{item: Item{Delay: reloadTime}, answers: [3]string{right, "20=old 30=old 40=new", right}}, withoutFaults, ""},
		"one odd answer":                 {written{answers: [3]string{right, "20=new 30=refused 33=new", right}}, withoutFaults, ""},
		"one odd answer of the writer":   {written{answers: [3]string{"20=refused 21=new 90=new", right, right}}, withoutFaults, ""},
		"two odd answers":                {written{answers: [3]string{right, "20=new 30=old 33=old 40=new", right}}, withoutFaults, "not-kept 1"},
		"a node is wrong in two ways":    {written{answers: [3]string{right, "20=old 21=old 30=odd 31=odd 40=old 41=old", right}}, withoutFaults, "differs 1, differs 1"},
		"a wrong node is also busy":      {written{answers: [3]string{right, "20=old 21=old 30=refused 31=old", right}}, withoutFaults, "differs 1"},
		"no node shows the write":        {written{answers: [3]string{"20=old 21=old", "20=old", "20=old"}}, withoutFaults, "not-shown 0"},
		"a second write changes nothing": {written{mayStay: true, answers: [3]string{"20=old 21=old", "20=old", "20=old"}}, withoutFaults, ""},
		"all nodes drop the write at once": {
			written{answers: [3]string{"1=new 4=new 20=gone 21=gone", "", ""}}, withoutFaults, "not-kept 0",
		},
		"a cache first shows an earlier write": {
			written{item: Item{Delay: reloadTime}, answers: [3]string{"2=earlier 9=earlier 40=new 41=new", "40=new 41=new", "40=new 41=new"}}, withoutFaults, "",
		},
		"a write destroys its item":   {written{answers: [3]string{gone, gone, gone}}, withoutFaults, "not-shown 0"},
		"a deletion removes its item": {written{isDeletion: true, answers: [3]string{gone, gone, gone}}, withoutFaults, ""},
		"a write shows in two steps":  {written{answers: [3]string{"1=half 2=half 4=new 20=new", right, right}}, withoutFaults, ""},

		"a node is wrong while it recovers": {written{answers: [3]string{right, "20=new 60=old 80=old 90=new", right}}, withRestart(1), ""},
		"a node has lost the write":         {written{answers: [3]string{right, "20=new 60=old 90=old 91=old", right}}, withRestart(1), "not-kept 1"},
		"one odd answer after a recovery":   {written{answers: [3]string{right, "20=new 60=refused 90=refused 91=new", right}}, withRestart(1), ""},
		"the writer has lost the write":     {written{answers: [3]string{"1=new 20=new 90=old 91=old", right, right}}, withRestart(0), "not-kept 0"},
		"the writer has lost the write before it was read": {
			written{answers: [3]string{"90=old 91=old", "90=new 91=new", "90=old 91=old"}}, withRestart(0, 2), "differs 0, differs 2",
		},
		"a restarted writer lacks the write, and another node lacks the item": {
			written{answers: [3]string{"90=old 91=old", "90=refused 91=refused", "90=old 91=old"}}, withRestart(0, 1), "differs 1, not-shown 0",
		},
		"a restarted writer lacks the write, and another node is more outdated": {
			written{answers: [3]string{"90=old 91=old", "-5=older 90=older 91=older", "90=old 91=old"}}, withRestart(0), "differs 1, not-shown 0",
		},
		"the writer lacks the write without a restart": {
			written{answers: [3]string{"90=old 91=old", "90=new 91=new", "90=old 91=old"}}, withRestart(2), "differs 1, not-shown 0",
		},
		"all nodes have lost the write": {
			written{answers: [3]string{"20=new 90=old 91=old", "20=new 90=old 91=old", "20=new 90=old 91=old"}}, withRestart(0, 1, 2),
			"not-kept 0, not-kept 1, not-kept 2",
		},
		"the client has died": {written{end: 24, answers: [3]string{right, "20=new 90=old 91=old", right}}, withRestart(1), ""},

		"an unknown outcome, at all nodes": {written{isUnacknowledged: true, answers: [3]string{right, right, right}}, withoutFaults, ""},
		"an unknown outcome, at no node":   {written{isUnacknowledged: true, answers: [3]string{"20=old", "20=old", "20=old"}}, withoutFaults, ""},
		"an unknown outcome, at one node": {
			written{isUnacknowledged: true, answers: [3]string{"20=old 90=old", right, "20=old 90=old"}}, withoutFaults, "nodes-disagree 1",
		},
		"an unknown outcome, with three answers": {
			written{isUnacknowledged: true, answers: [3]string{"20=old 90=old", right, gone}}, withoutFaults,
			"nodes-disagree 1, nodes-disagree 2, nodes-disagree 2",
		},
		"an unknown outcome, just now": {
			written{isUnacknowledged: true, answers: [3]string{"20=old 90=old", "20=old 80=new 90=new", "20=old 90=old"}}, withoutFaults, "",
		},

		"only one node knows": {
			written{item: Item{OfOneNode: []string{"read.v1"}}, answers: [3]string{right, "20=old 90=old", right}}, withoutFaults, "",
		},
		"a service expires": {written{item: expiring, lifetime: time.Minute, answers: [3]string{right, "20=new 61=gone 65=gone", right}}, withoutFaults, ""},
		"a service expires early": {
			written{item: expiring, lifetime: time.Minute, answers: [3]string{"1=new 20=new", "20=new 50=gone 54=gone", right}}, withoutFaults, "not-kept 1",
		},
		"a service expires early after a start": {
			written{item: expiring, lifetime: time.Minute, answers: [3]string{"1=new 20=new", "20=new 56=new 78=gone 82=gone", right}}, withRestart(1), "not-kept 1",
		},
		"a service expires a minute after a start": {
			written{item: expiring, lifetime: time.Minute, answers: [3]string{"1=new 20=new", "20=new 56=new 106=gone 110=gone", right}}, withRestart(1), "",
		},
		"a service is not loaded yet": {
			written{item: expiring, lifetime: time.Minute, answers: [3]string{"1=new 20=new", "20=new 56=gone 60=gone 64=new", right}}, withRestart(1), "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var found []string
			for _, f := range row.evaluate(t, row.conditions).Findings {
				found = append(found, fmt.Sprint(f.Code, " ", f.Node))
			}
			NewWithT(t).Expect(strings.Join(found, ", ")).To(Equal(row.expected))
		})
	}
}

func TestAFurtherWrongAnswerHasItsStartAndItsNodes(t *testing.T) {
	found := written{answers: [3]string{"20=new 90=new", "20=old 21=old 90=refused 91=refused", "20=old 21=old"}}.evaluate(t, withoutFaults)

	NewWithT(t).Expect(found.Findings).To(HaveExactElements(
		And(HaveField("Node", 1), HaveField("WrongNodes", 2)),
		And(HaveField("Node", 2), HaveField("WrongNodes", 2)),
		And(HaveField("Node", 1), HaveField("WrongNodes", 1), HaveField("From", 90*time.Second)),
	))
}

func TestOnlyTheLastOfSeveralWrongAnswersLasts(t *testing.T) {
	for answers, expected := range map[string]string{
		"20=refused 21=refused 30=old 31=old":                      "refused until 21s, old lasts",
		"20=old 21=old 30=refused 31=refused":                      "old until 21s, refused lasts",
		"20=refused 21=refused 30=old 31=old 40=refused":           "refused lasts, old lasts",
		"20=refused 21=refused 30=old":                             "refused lasts",
		"20=refused 21=refused 30=old 31=old 40=new":               "refused until 31s, old until 31s",
		"20=old 21=old 25=new 30=refused 31=refused 40=old 41=old": "old lasts, refused until 31s",
		"20=old 21=old 25=new 40=old 41=old":                       "old lasts",
	} {
		var found []string
		for _, f := range (written{answers: [3]string{"20=new 90=new", answers, "20=new 90=new"}}).evaluate(t, withoutFaults).Findings {
			if f.IsLasting {
				found = append(found, f.digest+" lasts")
			} else {
				found = append(found, fmt.Sprint(f.digest, " until ", f.Until))
			}
		}

		NewWithT(t).Expect(strings.Join(found, ", ")).To(Equal(expected), answers)
	}
}

func TestWhatWasNotSeenIsUnknown(t *testing.T) {
	g := NewWithT(t)

	silent := written{answers: [3]string{"20=new 90=new", "20=new 90=-", "20=new 90=new"}}.evaluate(t, withoutFaults)
	g.Expect(silent.Unanswered).NotTo(BeNil())
	g.Expect(silent.UnansweredAt).To(Equal(1))

	back := written{answers: [3]string{"20=new 90=new", "20=- 90=new", "20=new 90=new"}}.evaluate(t, withoutFaults)
	g.Expect(back.Unanswered).To(BeNil())
	g.Expect(back.HasComparedWrites).To(BeTrue())

	unwritten := written{isUnacknowledged: true, answers: [3]string{"20=old", "20=old", "20=old"}}.evaluate(t, withoutFaults)
	g.Expect(unwritten.HasComparedWrites).To(BeFalse())
}

func TestAResponseWithTheStatusZeroIsAnError(t *testing.T) {
	_, digest, _ := new(read).examine(response{exchange: exchange{Err: `transport connection broken: malformed HTTP status code "0"`}})

	NewWithT(t).Expect(digest).To(Equal(refused))
}

// TestTheOnlyNodeThatHasKeptAWriteIsNoSuspect matters because a known defect of any suspect excuses a finding.
func TestTheOnlyNodeThatHasKeptAWriteIsNoSuspect(t *testing.T) {
	result := written{answers: [3]string{"90=old 91=old", "90=new 91=new", "90=old 91=old"}}.evaluate(t, withRestart(0))
	words := Words{Node: func(node int) string { return fmt.Sprint("node ", node) }, Time: time.Duration.String}

	g := NewWithT(t)
	g.Expect(result.Findings).To(HaveExactElements(HaveField("Suspects", []int{0}), HaveField("Suspects", []int{2})))
	g.Expect(result.Findings[0].Describe(words)).To(HaveSuffix("node 0 got write.v1 at 0s, and node 1 has shown it"))
}
