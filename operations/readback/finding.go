package readback

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The reason codes of findings.
const (
	// NotShown means that the node of an acknowledged write answers as it did before that write, or has lost the item.
	NotShown = "not-shown"
	// Differs means that a node has never given the expected answer.
	Differs = "differs"
	// NotKept means that a node has given the expected answer, and later another answer.
	NotKept = "not-kept"
	// Disagree means that the nodes differ in data for which the run knows no expected answer.
	Disagree = "nodes-disagree"
)

// Finding is a wrong answer of one node to one read.
type Finding struct {
	Code string
	Item Item
	// Read is the id of the route, with the fields that are not ordinary. Node has given the wrong answer.
	Read string
	Node int
	// Suspects are the nodes that may be wrong: Node, and the node that it is compared with unless a further node confirms that node.
	Suspects []int
	// MayExpire is true if the read shows a service that may be empty.
	MayExpire bool
	// MayBeCreatedAgain is true if the service of the item may have expired before the last write.
	MayBeCreatedAgain bool
	// WrongNodes counts the nodes that have given this wrong answer. OpposedNodes is that count for the second suspect.
	WrongNodes, OpposedNodes int
	// Wrong has the ways in which the answer is wrong, as reports.Signature names them.
	Wrong []string
	// IsForGood is true if the wrong values have stayed although the run has changed their service at its end.
	IsForGood bool
	// From and Until are the times of the first and the last wrong answer. IsLasting is true if the node has not given the expected
	// answer afterwards.
	From, Until time.Duration
	IsLasting   bool
	// Write is the id of the route of the last write, or "". Writer has got that write at the time WrittenAt.
	Write     string
	Writer    int
	WrittenAt time.Duration
	// CreatedAt is the time of the first write of the item.
	CreatedAt time.Duration
	// HasWriteFailed is true if the last write got an error or no answer.
	HasWriteFailed bool
	// IsInDescribedState is true if that write has met the data that the description names for it. Runs make such writes with any seed.
	IsInDescribedState bool
	// IsRefused is true if the wrong answer is an error. Differences are those between two other answers.
	IsRefused   bool
	Differences []compare.Difference
	// Evidence ends with the wrong read.
	Evidence []*reports.Event

	// digest is that of the wrong answer.
	digest string
	// comparedWith is the node of the expected answer, and expectsRefusal is true if that answer is an error.
	comparedWith   int
	expectsRefusal bool
}

func newFinding(code string, p period, expected, found entry) Finding {
	f := Finding{
		Code: code, Item: p.item.Item, Read: p.key, Node: found.Node, From: found.event.Sent, Until: found.event.Sent,
		IsRefused: found.Digest == refused, Suspects: []int{found.Node}, MayExpire: p.mayExpire(), WrongNodes: 1, OpposedNodes: 1,
		Wrong: p.waysOfBeingWrong(expected, found), digest: found.Digest, comparedWith: expected.Node, expectsRefusal: expected.Digest == refused,
	}
	if !f.IsRefused && !f.expectsRefusal {
		f.Differences = compare.Differences(found.Facts, expected.Facts)
	}

	if p.write != nil {
		f.Write = p.write.Step
		f.Writer = p.write.Node
		f.WrittenAt = p.write.event.Sent
		f.CreatedAt = p.item.writes[0].event.Sent
		f.HasWriteFailed = !p.write.IsAcknowledged
		f.IsInDescribedState = p.write.MustShow
		f.MayBeCreatedAgain = p.item.mayHaveExpiredBefore(f.WrittenAt)
		f.Evidence = append(f.Evidence, p.write.event)
	}
	if expected.answer != found.answer {
		f.Evidence = append(f.Evidence, expected.answer)
	}
	if found.answer != found.event {
		f.Evidence = append(f.Evidence, found.answer)
	}
	f.Evidence = append(f.Evidence, found.event)
	return f
}

// mayHaveExpiredBefore reports whether the service of an item has been empty for its whole lifetime, before a write at some time.
func (it *itemRecording) mayHaveExpiredBefore(written time.Duration) bool {
	var lifetime time.Duration
	for _, w := range it.writes {
		if w.event.Sent < written {
			lifetime = w.Lifetime
		}
	}
	return lifetime > 0 && written > it.writes[0].event.Sent+lifetime
}

// OperationOf returns the name of the operation in the id of a route.
func OperationOf(route string) string {
	name, _, _ := strings.Cut(route, ".")
	return name
}

// Words say how a report names nodes and times.
type Words struct {
	Node func(index int) string
	Time func(time.Duration) string
}

// Describe names the item, the node, the read and the time.
func (f Finding) Describe(w Words) string {
	write := fmt.Sprintf("%s got %s at %s", w.Node(f.Writer), f.Write, w.Time(f.WrittenAt))
	howLong := "for a while"
	if f.IsLasting {
		howLong = "to the end"
	}
	wrong := fmt.Sprintf("at %s, %s %s, from %s %s", w.Node(f.Node), f.Read, f.difference(), w.Time(f.From), howLong)

	switch f.Code {
	case NotShown:
		how := "as before"
		if f.IsRefused {
			how = "with an error"
		}
		return fmt.Sprintf("%s: %s and acknowledged it, but at %s it answered %s %s", f.Item.Name, write, w.Time(f.From), f.Read, how)
	case Disagree:
		return fmt.Sprintf("%s: %s, unlike at %s", f.Item.Name, wrong, w.Node(f.comparedWith))
	case NotKept:
		return fmt.Sprintf("%s: %s; that node had been right since %s", f.Item.Name, wrong, write)
	}

	if f.comparedWith != f.Writer {
		return fmt.Sprintf("%s: %s; %s, and %s has shown it", f.Item.Name, wrong, write, w.Node(f.comparedWith))
	}
	return fmt.Sprintf("%s: %s; %s and has shown it", f.Item.Name, wrong, write)
}

func (f Finding) difference() string {
	switch {
	case f.IsRefused:
		return "failed or found nothing"
	case f.expectsRefusal:
		return "found data that should not exist"
	case len(f.Differences) == 0:
		return "had another answer"
	}

	// The title of a finding names a missing entry before all other differences.
	d := f.Differences[max(slices.IndexFunc(f.Differences, isMissingEntry), 0)]
	switch {
	case d.Kind == compare.Missing || (d.Kind == compare.OtherEntries && d.Found == "0"):
		return "lacked " + d.Path
	case d.Kind == compare.Added || (d.Kind == compare.OtherEntries && d.Expected == "0"):
		return "also had " + d.Path
	}
	return fmt.Sprintf("had %s = %s in place of %s", d.Path, d.Found, d.Expected)
}
