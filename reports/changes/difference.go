package changes

import (
	"slices"
	"strings"
)

// Difference is what a server does differently than the baseline.
type Difference struct {
	// Case is the id of a case of the sweep, or else of the check. For intermittent errors it is the route.
	Case  string         `json:"case"`
	Route string         `json:"route,omitempty"`
	Kind  DifferenceKind `json:"kind"`
	// Cause is the same for the differences that one change of the server has probably made. Detail has the values.
	Cause  string `json:"cause"`
	Detail string `json:"detail"`
	// Value is what the server now does, in a form that is the same in each run.
	Value string `json:"value,omitempty"`
	// Count is the number of intermittent errors, and Check a check that has met them. Other differences lack both.
	Count int    `json:"count,omitempty"`
	Check string `json:"check,omitempty"`
	// IsLoss is true if those errors are lost writes or wrong data, and IsOpenAccess if they are forbidden requests that were carried out.
	IsLoss       bool `json:"loss,omitempty"`
	IsOpenAccess bool `json:"openAccess,omitempty"`
	// IsDeclared is true if the jars of the builds differ in a route. Such a difference needs no repetition.
	IsDeclared bool `json:"declared,omitempty"`
	// IsInapplicable is true for a check that no longer applies. IsOpenAccess is then true if its API no longer asks for a login.
	IsInapplicable bool `json:"inapplicable,omitempty"`
	// RenamedTo is the name under which the answer now has the value of a lost property.
	RenamedTo string `json:"renamedTo,omitempty"`
	// Replacements describe the whole difference without its case. A difference in a status, in access or in data of users has none.
	Replacements []Replacement `json:"replacements,omitempty"`
	// NeedsEarlierRequests is true if a fresh server does not show the difference, but a server that has got the other requests does.
	NeedsEarlierRequests bool `json:"needsEarlierRequests,omitempty"`
	// IsEffect is true if a read after the request of the case differs.
	IsEffect bool `json:"effect,omitempty"`
	// Requests are that request and that read, as lines of a shell script, in which gRPC payloads are comments. Setup creates their data.
	// Only the first of similar cases has it, and there HasSetup is true, also if the case needs no data.
	HasSetup bool     `json:"hasSetup,omitempty"`
	Setup    []string `json:"setup,omitempty"`
	Requests []string `json:"requests,omitempty"`
	// Before and After are the answers of the baseline and of this run.
	Before string `json:"before,omitempty"`
	After  string `json:"after,omitempty"`
	// Answer is absent from differences without two answers, and from reports of release 0.6.0.
	Answer *AnswerChange `json:"answer,omitempty"`
	// Attempts is absent from old data, from differences without two answers, and from reports up to release 0.7.0.
	Attempts *Attempts `json:"attempts,omitempty"`
	// Fails is true if the difference fails the run. Accepted is the reason of an expectation that accepts it.
	Fails    bool   `json:"fails,omitempty"`
	Accepted string `json:"accepted,omitempty"`
}

// DifferenceKind says whether a difference can break clients. Only ChangedBehaviour fails a run without the strict tier.
type DifferenceKind string

const (
	ChangedBehaviour DifferenceKind = "behaviour"
	NewProperty      DifferenceKind = "new-property"
	NewWording       DifferenceKind = "new-wording"
	NewRoute         DifferenceKind = "new-route"
	TowardsNacos     DifferenceKind = "towards-nacos"
	FailureGone      DifferenceKind = "failure-gone"
)

// Attempts says how the attempts at a case show a difference.
type Attempts struct {
	Frequency Frequency `json:"frequency"`
	// IsLasting is true if the server of the run still showed the difference when it was last asked.
	IsLasting bool `json:"lasting,omitempty"`
	// IsRandom is true if the attempts have several new values.
	IsRandom bool `json:"random,omitempty"`
	// MayVary is true if the attempts of the baseline may agree only by chance, because other answers of the route vary there.
	MayVary bool `json:"mayVary,omitempty"`
}

// Frequency says in how many of some attempts something has shown.
type Frequency struct {
	Shown int `json:"shown" yaml:"shown"`
	Of    int `json:"of" yaml:"of"`
}

// Plus adds further attempts.
func (f Frequency) Plus(more Frequency) Frequency {
	return Frequency{Shown: f.Shown + more.Shown, Of: f.Of + more.Of}
}

// Share returns a number from 0 to 1. It is 0 without attempts.
func (f Frequency) Share() float64 { return float64(f.Shown) / float64(max(1, f.Of)) }

var differenceWords = map[DifferenceKind]string{
	NewProperty: "new property", NewWording: "new wording", TowardsNacos: "closer to Nacos", FailureGone: "fixed", NewRoute: "new endpoint",
}

func (d Difference) word() string {
	switch {
	case d.Fails:
		return "changed"
	case d.Accepted != "":
		return "accepted change"
	}
	return differenceWords[d.Kind]
}

// NeedsGRPC reports whether the difference needs a request over gRPC. Its shell script has such a request only as a comment, so the
// script alone cannot repeat the difference.
func (d *Member) NeedsGRPC() bool {
	isComment := func(line string) bool { return strings.HasPrefix(line, "#") }
	return slices.ContainsFunc(d.Setup, isComment) || slices.ContainsFunc(d.Requests, isComment)
}
