package reports

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Problem is a group of checks with unexpected results: the failures of one requirement, or checks that probably have one cause.
type Problem struct {
	// Title says what is wrong.
	Title string
	// Checks begin with the most important one that is not blocked.
	Checks []CheckResult
	// Sightings are the violations of a chaos run that have this cause. A check of such a run can belong to several problems.
	Sightings []Sighting
}

// cause is what the checks of a problem have in common.
type cause struct {
	status  Status
	verdict Verdict
	kind    DeviationKind
	text    string
	// afterWrite is only set for wrong data.
	afterWrite string
}

func (d Deviation) cause() cause {
	if d.Kind == MissingRoute { // all are one list
		return cause{kind: d.Kind}
	}
	return cause{kind: d.Kind, text: d.Text}
}

// sharedCause returns what a check with a deviation must have in common with others to be in their finding.
//
// The same wrong data after other writes has other causes: an instance that stays after its deregistration, one that outlasts its
// heartbeats, and an empty service that is never removed all "stay listed".
func (c CheckResult) sharedCause() cause {
	shared := c.Deviation.cause()
	if c.hasWrongData() {
		shared.afterWrite = c.Deviation.AfterWrite
	}

	// A server's error can quote the value that it has refused, and each check sends another value.
	if beforeValue, _, quotesValue := strings.Cut(shared.text, `"`); quotesValue && shared.kind == Refused {
		shared.text = c.Deviation.Route + " " + beforeValue
	}
	return shared
}

// hasWrongData is false for the wrong code of an answer, which is no data that an earlier write has stored.
func (c CheckResult) hasWrongData() bool {
	kind := c.Deviation.Kind
	return (kind == MissingEntry || kind == WrongContent) && !c.isOfClient() && c.Code != CaseDiffers && c.Code != WrongCode
}

// leastSharing returns how many requirements must share the deviation of a check to be one finding.
// Fewer requirements keep their own, more exact headlines.
func (c CheckResult) leastSharing() int {
	switch k := c.Deviation.Kind; {
	case k.IsCause(), k == DataRace:
		return 1
	case c.isOfClient(): // one requirement has all clients, so its headline says little
		return 1
	case k == Accepted, k == WrongTime, c.Deviation.IsVague: // each requirement is about another validation, timer or filter
		return math.MaxInt
	case k == WrongError: // says little about any of the requirements
		return 2
	case k == MissingMessage: // the deviation names the change that the message was for
		return 2
	case c.Code == CaseDiffers: // the deviation names the route and the property
		return 2
	}
	return 3
}

// causes returns the cause of each check.
func causes(checks []CheckResult) []cause {
	concerned := map[cause]map[string]bool{}
	for _, c := range checks {
		if c.deviates() {
			addRequirement(concerned, c.sharedCause(), c)
		}
	}
	neededByClients := routesOfClients(checks)
	incomplete := missingPropertiesByRoute(checks)

	all := make([]cause, len(checks))
	for i, c := range checks {
		switch {
		case c.Code == Changed:
			all[i] = cause{verdict: Fail, text: c.firstFailing().Cause}
		case c.Code == NoLongerApplies:
			all[i] = cause{verdict: Fail, text: c.Code}
		case c.RefusedForm != nil:
			all[i] = cause{verdict: Fail, text: c.RefusedForm.Title}
		case c.deviates() && c.Deviation.Kind == MissingRoute && neededByClients[c.Deviation.Route]: // a long list would hide them
			all[i] = cause{kind: MissingRoute, text: "of clients"}
		case c.deviates() && len(concerned[c.sharedCause()]) >= c.leastSharing():
			all[i] = c.sharedCause()
		case c.mayFollowMissingProperty() && incomplete[c.Deviation.Route].kind != "":
			all[i] = incomplete[c.Deviation.Route]
		case c.Verdict == Fail:
			all[i] = cause{status: c.Expectation.Status, verdict: Fail, text: c.Requirement}
		default:
			all[i] = cause{status: c.Expectation.Status, verdict: c.Verdict, text: c.Code + " " + c.commonReason()}
		}
	}
	return all
}

// mayFollowMissingProperty reports whether a check would fail in its way if the answers or pushes lacked a property that it reads.
// Such a check joins the finding about a missing property of its route, unless it shares a more exact cause with other checks.
func (c CheckResult) mayFollowMissingProperty() bool {
	return c.deviates() && (c.Deviation.IsVague || c.Deviation.Kind == MissingMessage)
}

func (c CheckResult) lacksProperty() bool { return c.deviates() && c.Deviation.Kind == MissingProperty }

// missingPropertiesByRoute returns a cause for each route whose answers lack a property.
func missingPropertiesByRoute(checks []CheckResult) map[string]cause {
	all := map[string]cause{}
	for _, c := range checks {
		if c.lacksProperty() {
			all[c.Deviation.Route] = cmp.Or(all[c.Deviation.Route], c.sharedCause())
		}
	}
	return all
}

// Problems groups the checks with unexpected results. Failures come before results that are outdated or inconclusive. A refused
// form of requests leads, because its finding says exactly what to change. Then the
// problem comes first that breaks the most official clients, and the most of their tasks. Then the worse damage decides. After that,
// the problem comes first whose repair would gain the most checks, and of two equal problems the one with the more important requirement.
func (r *Run) Problems() []Problem {
	checks := slices.DeleteFunc(slices.Clone(r.Checks), func(c CheckResult) bool { return c.Expectation.Status == Expected })
	var ofSignatures []Problem
	if r.Kind == ChaosRun {
		ofSignatures, checks = r.chaosProblems(checks)
	}

	index := map[cause]int{}
	var problems []Problem
	for i, key := range causes(checks) {
		if _, known := index[key]; !known {
			index[key] = len(problems)
			problems = append(problems, Problem{})
		}
		problems[index[key]].Checks = append(problems[index[key]].Checks, checks[i])
	}
	importance := r.importance()
	for i, p := range problems {
		slices.SortStableFunc(p.Checks, func(a, b CheckResult) int {
			return cmp.Or(lists.FalseFirst(a.Blocked, b.Blocked), cmp.Compare(importance(a), importance(b)), lists.FalseFirst(!a.isOfClient(), !b.isOfClient()))
		})
		if p.Checks[0].mayFollowMissingProperty() { // the title should name the property
			slices.SortStableFunc(p.Checks, func(a, b CheckResult) int { return lists.FalseFirst(!a.lacksProperty(), !b.lacksProperty()) })
		}
		problems[i].Title = p.title() + p.failingValue()
	}

	problems = append(ofSignatures, problems...)
	slices.SortStableFunc(problems, func(a, b Problem) int {
		return cmp.Or(
			lists.FalseFirst(!failed(a.Checks[0].Verdict), !failed(b.Checks[0].Verdict)),
			lists.FalseFirst(a.refusedForm() == nil, b.refusedForm() == nil),
			compareHarm(b, a),
			cmp.Compare(a.rankOfDamage(), b.rankOfDamage()),
			cmp.Compare(len(b.Checks), len(a.Checks)),
			cmp.Compare(importance(a.Checks[0]), importance(b.Checks[0])))
	})
	return problems
}

// failingValue returns the end of the title, or "". It is of the first check, as the evidence is.
func (p Problem) failingValue() string {
	first := p.Checks[0]
	if !first.deviates() || first.Deviation.Found == "" || first.RefusedForm != nil {
		return ""
	}
	return ": found `" + first.Deviation.Found + "`"
}

// importance returns a function that ranks checks by the level and tier of their requirements, the most important first.
func (r *Run) importance() func(CheckResult) int {
	tiers := map[string]int{}
	for _, requirement := range r.Requirements {
		tiers[requirement.ID] = slices.Index([]string{"core", "complete", "strict"}, requirement.Tier)
	}
	return func(c CheckResult) int {
		return 3*slices.Index([]Level{Must, Should, May}, c.Level) + tiers[c.Requirement]
	}
}

// rankOfDamage puts open access first. Among the problems of a chaos run, lost data comes before stale data and failed requests.
func (p Problem) rankOfDamage() int {
	switch {
	case p.Checks[0].impact() == changes.AccessAllowed:
		return -1
	case len(p.Sightings) > 0:
		return p.Sightings[0].Violation.Signature.rankOfWrong()
	}
	return slices.Index(WrongWords, WrongMissing) // without a signature, nothing shows that the damage is milder
}

// found is the first line of what was found instead of the expected result.
func (c CheckResult) found() string {
	first, _, _ := strings.Cut(actualText(c), "\n")
	return first
}

// commonReason is the first line of the reason without quoted texts, JSON, names, times and expected texts, in which checks that
// fail for the same cause differ.
func (c CheckResult) commonReason() string {
	text := differing.ReplaceAllString(c.found(), "…")
	text = varying.ReplaceAllString(text, "…")
	return strings.TrimPrefix(repeated.ReplaceAllString(text, "…"), "… ")
}

// Cause returns the first line of the reason without the parts that differ between runs: random names and addresses, ids, times
// and JSON.
func (c CheckResult) Cause() string {
	first, _, _ := strings.Cut(c.Reason, "\n")
	return varying.ReplaceAllString(first, "…")
}

var varying = regexp.MustCompile(strings.Join([]string{
	`[[{]\\?["{].*[]}…]`,                   // JSON
	`-[0-9a-f]{8,12}\b`,                    // the random part of names
	`\b\d{1,3}(\.\d{1,3}){3}\b([:#]\d+)?`,  // addresses
	`\b\d+(\.\d+)? ?(ms|s|m)\b`, `\d{10,}`, // times
}, "|"))

var (
	differing = regexp.MustCompile(`"(\\.|[^"\\])*("|…)|[[{]\\?["{].*[]}…]|\S*-[0-9a-f]{8,12}\b\S*| = [^0-9].*`)
	repeated  = regexp.MustCompile(`…([ ,]*…)+`)
)
