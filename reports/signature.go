package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Signature describes a violation of a chaos run by the writes of one item, one fault and one read. It has no name, time or node of
// that run. A rule has the same form, and then lists what it allows; see Covers. docs/reference/chaos-defects.md has all words.
type Signature struct {
	// Data is the kind of data.
	Data Words `json:"data,omitempty" yaml:"data,omitempty" list:"commas"`
	// Writes are the operations that the item gets, in their order. LastWrite is the last of them before the wrong answer.
	Writes    Words `json:"writes,omitempty" yaml:"writes,omitempty" list:"commas"`
	LastWrite Words `json:"lastWrite,omitempty" yaml:"lastWrite,omitempty" list:"commas"`
	// Fault says what a fault has done to the wrong node. Written says when the last write came, relative to that fault.
	Fault   Words `json:"fault,omitempty" yaml:"fault,omitempty" list:"commas"`
	Written Words `json:"written,omitempty" yaml:"written,omitempty" list:"commas"`
	// Given has further circumstances.
	Given Words `json:"given,omitempty" yaml:"given,omitempty" list:"commas"`
	// Read is the operation that has got the wrong answer.
	Read Words `json:"read,omitempty" yaml:"read,omitempty" list:"commas"`
	// Wrong has all ways in which that answer is wrong: missing or extra data, or the names of properties with other values.
	Wrong Words `json:"wrong" yaml:"wrong" list:"commas"`
	// Nodes says how many nodes are wrong: one, some or all.
	Nodes string `json:"nodes,omitempty" yaml:"nodes,omitempty"`
	// Lasts says how long they are wrong: one-read, a-while, to-the-end or for-good.
	Lasts string `json:"lasts,omitempty" yaml:"lasts,omitempty"`
}

// The values of Signature.Nodes and Signature.Lasts.
const (
	OneNode   = "one"
	SomeNodes = "some"
	AllNodes  = "all"

	OneRead  = "one-read"
	AWhile   = "a-while"
	ToTheEnd = "to-the-end"
	// ForGood is to the end, although the run has changed the service of the item, so that no cache explains the answer.
	ForGood = "for-good"
)

// NodeCounts and Lengths have those values from the mildest to the worst.
var (
	NodeCounts = []string{OneNode, SomeNodes, AllNodes}
	Lengths    = []string{OneRead, AWhile, ToTheEnd, ForGood}
)

// The words of Signature.Wrong that are no properties.
const (
	WrongMissing  = "missing"   // the answer lacks the item, or an entry of a list
	WrongExtra    = "extra"     // it has an item or an entry that should not exist
	WrongNotShown = "not-shown" // the node of a write answers as before that write
	WrongStale    = "stale"     // the answer has an older value
	WrongHealth   = "unhealthy" // a live instance is listed as unhealthy
	WrongForeign  = "foreign"   // it has a value that nobody has written to this item
	WrongFailure  = "failure"   // the request has failed
)

// AnyValues stands in a rule for all properties.
const AnyValues = "values"

// WrongWords has those words from the worst to the mildest.
var WrongWords = []string{WrongForeign, WrongMissing, WrongExtra, WrongNotShown, WrongHealth, WrongStale, WrongFailure}

// The words of Signature.Fault that the titles of findings use.
const (
	FaultAny            = "any"
	FaultErase          = "erase"
	FaultOwnSnapshot    = "start-from-snapshot"
	FaultLeaderSnapshot = "catch-up-by-snapshot"
	FaultRestart        = "restart"
	FaultRestartOfAny   = "restart-of-any"
	FaultSeparation     = "separation"
	FaultOfDatabase     = "database"
	FaultOfConnections  = "connections"
)

// The words of Signature.Read for the clients that send no described reads.
const (
	RequestWrite     = "write"
	RequestSubscribe = "subscribe"
	RequestListen    = "listen"
)

// GivenFailedSnapshot is the word of Signature.Given for durable data that is wrong after a node has failed a Raft snapshot.
const GivenFailedSnapshot = "failed-snapshot"

// GivenNodeStaysDown is the word of Signature.Given for a violation that follows from a node which has not come back.
const GivenNodeStaysDown = "node-stays-down"

// Words is a list with commas. It is a text so that rules can be compared with ==.
type Words string

// WordsOf joins a list.
func WordsOf(words ...string) Words { return Words(strings.Join(words, ",")) }

// UnmarshalYAML reads a list.
func (w *Words) UnmarshalYAML(decode func(any) error) error {
	var words []string
	err := decode(&words)
	*w = WordsOf(words...)
	return err
}

// MarshalYAML writes a list.
func (w Words) MarshalYAML() (any, error) { return w.List(), nil }

// List returns the words, none for an empty text.
func (w Words) List() []string {
	return strings.FieldsFunc(string(w), func(r rune) bool { return r == ',' || r == ' ' })
}

// Has reports whether a word is in the list.
func (w Words) Has(word string) bool { return slices.Contains(w.List(), word) }

func (w Words) hasAnyOf(allowed Words) bool {
	return allowed == "" || slices.ContainsFunc(allowed.List(), w.Has)
}

func (w Words) hasAllOf(needed Words) bool {
	return !slices.ContainsFunc(needed.List(), func(word string) bool { return !w.Has(word) })
}

// hasInOrder allows other words in between. A needed word can have alternatives: "update|update-partly".
func (w Words) hasInOrder(needed Words) bool {
	left := needed.List()
	for _, word := range w.List() {
		if len(left) > 0 && slices.Contains(strings.Split(left[0], "|"), word) {
			left = left[1:]
		}
	}
	return len(left) == 0
}

// Covers reports whether the signature, taken as a rule, allows a violation.
//
// The keys that say how bad a violation is allow only what the rule names: without Nodes and Lasts, that is one node for a while.
// The other keys say where a violation occurs, and allow anything if the rule leaves them out.
func (s Signature) Covers(found Signature) bool {
	isWorse := func(way string) bool {
		isProperty := !slices.Contains(WrongWords, way)
		return !s.Wrong.Has(way) && !(isProperty && s.Wrong.Has(AnyValues))
	}

	isMild := found.Wrong != "" && !slices.ContainsFunc(found.Wrong.List(), isWorse) &&
		slices.Index(NodeCounts, found.Nodes) <= slices.Index(NodeCounts, cmp.Or(s.Nodes, OneNode)) &&
		slices.Index(Lengths, found.Lasts) <= slices.Index(Lengths, cmp.Or(s.Lasts, AWhile))

	hasItem := found.Data.hasAnyOf(s.Data) && found.Writes.hasInOrder(s.Writes) && found.LastWrite.hasAnyOf(s.LastWrite)
	hasFault := found.Fault.hasAnyOf(s.Fault) && found.Written.hasAnyOf(s.Written)

	return isMild && hasItem && hasFault && found.Read.hasAnyOf(s.Read) && found.Given.hasAllOf(s.Given)
}

// Validate returns an error for a rule with an unknown number of nodes or an unknown length.
func (s Signature) Validate() error {
	switch {
	case s.Nodes != "" && !slices.Contains(NodeCounts, s.Nodes):
		return fmt.Errorf("expected nodes out of %s, found %.80q", strings.Join(NodeCounts, ", "), s.Nodes)
	case s.Lasts != "" && !slices.Contains(Lengths, s.Lasts):
		return fmt.Errorf("expected lasts out of %s, found %.80q", strings.Join(Lengths, ", "), s.Lasts)
	}
	return nil
}

// Violation is a signature with the items of one scenario that have it.
type Violation struct {
	Signature Signature `json:"signature"`
	// Example is a sentence about the first item.
	Example string `json:"example"`
	// Seq is the number of the event with the wrong answer of that example.
	Seq int `json:"seq"`
	// Items are the numbers of the items of the read-back. The other invariants have none.
	Items []int `json:"items,omitempty"`
	// Recipe makes the first of those items again. It is absent if no scenario can make that item alone.
	Recipe Recipe `json:"recipe,omitzero"`
	// ServerError is a sentence about an error that the server itself has reported before the violation.
	ServerError string `json:"serverError,omitempty"`
}

// Recipe names an item of the read-back by its described requests.
type Recipe struct {
	// Write is the id of the route of the first write, with the name of its case. An item without such a write has a State:
	// an area with the name of a state. Read is then the id of the route that reads that state.
	Write string `json:"write,omitempty" yaml:"write,omitempty"`
	State string `json:"state,omitempty" yaml:"state,omitempty"`
	Read  string `json:"read,omitempty" yaml:"read,omitempty"`
	// Then is the id of the route of a further write.
	Then string `json:"then,omitempty" yaml:"then,omitempty"`
	// When is the time of those writes: before, during or after the faults.
	When string `json:"when,omitempty" yaml:"when,omitempty"`
}

// SymptomDetails are the violations behind a symptom of a chaos run.
type SymptomDetails struct {
	Violations []Violation `json:"violations"`
}

// Violations returns none for a symptom without signatures.
func (s Symptom) Violations() []Violation {
	if s.Details == nil {
		return nil
	}
	return s.Details.Violations
}

// IsWithin reports whether a rule covers all violations behind the symptom. An empty rule covers any symptom.
func (s Symptom) IsWithin(rule Signature) bool {
	isBeyond := func(v Violation) bool { return !rule.Covers(v.Signature) }
	return rule == Signature{} || (len(s.Violations()) > 0 && !slices.ContainsFunc(s.Violations(), isBeyond))
}
