package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/reports"
)

// observation is what a server has done in one attempt at a case.
type observation struct {
	// Blocked is the route of a step that has failed to create the state. Answer is then the view of that step.
	Blocked string  `json:"blocked,omitempty"`
	Answer  view    `json:"answer"`
	Wording wording `json:"wording,omitzero"`
	Reads   []view  `json:"reads,omitempty"`
	// Before has what the reads show without the write. Recordings lack it.
	Before []view `json:"before,omitempty"`
}

// isUnchanged reports whether the reads show the same as without the write.
func (o observation) isUnchanged() bool {
	return len(o.Before) > 0 && slices.EqualFunc(o.Before, o.Reads, view.showsSameData)
}

// difference is why a server fails a case.
type difference struct {
	// claim continues the route and the name of the case to a headline. proof has the values.
	claim, proof string
	// cause is the same for the differences that are probably one finding.
	cause reports.Deviation
	// isSerious is true for what no build does on purpose.
	isSerious bool
}

func (d *difference) serious() *difference {
	d.isSerious = true
	return d
}

// fails reports whether a difference is a failure, and not only a warning.
func (c *testCase) fails(d *difference) bool {
	return d != nil && (c.binding == allDifferences || (c.binding == seriousDifferences && d.isSerious))
}

// notShown is the claim about a read that lacks an item.
const notShown = "does not show what was written"

// difference returns nil if the observation fits one of the recorded ones. A race has one for each order, and other cases can
// have one for each database. The difference is from the first.
func (c *testCase) difference(found observation, recorded []observation) (d *difference) {
	for _, expected := range slices.Backward(recorded) {
		d = c.differenceFrom(found, expected)
		if d == nil {
			return nil
		}
	}
	return d
}

// differenceFrom returns nil if the observation fits a recorded one.
func (c *testCase) differenceFrom(found, nacos observation) *difference {
	d := c.differenceByClass(found, nacos)
	if d == nil {
		return nil
	}

	isNewServerError := found.Wording.isServerError() && !nacos.Wording.isServerError() && found.Answer.Outcome != noRoute
	isLostWrite := found.Answer.Outcome == accepted && nacos.Answer.Outcome == accepted && found.isUnchanged()
	d.isSerious = d.isSerious || isNewServerError || isLostWrite || found.Answer.Outcome == unanswered
	return d
}

// differenceByClass applies the rules of the classes.
func (c *testCase) differenceByClass(found, nacos observation) *difference {
	isAccepted := found.Answer.Outcome == accepted
	nacosAccepts := nacos.Answer.Outcome == accepted

	switch {
	// Every case needs its data, and an answer.
	case found.Blocked != "":
		return blockedAt(found.Blocked, found.Answer.Outcome)
	case found.Answer.Outcome == unanswered:
		return c.wrongOutcome(found, nacos)
	case found.Answer.Outcome == noRoute && c.name == ordinaryCase:
		return c.wrongOutcome(found, nacos)

	// These cases have one subject each, so no later rule is for them.
	case c.isStrict && isAccepted != nacosAccepts:
		return c.wrongOutcome(found, nacos)
	case c.isStrict:
		return c.wrongWording(found.Wording, nacos.Wording)
	case c.class == byCaller:
		return c.wrongPermission(found, nacos)

	// This rule comes before the next one, because it also holds for cases that only need an answer.
	case found.Wording.isServerError() && nacos.Wording.isClientError() && found.Answer.Outcome != noRoute:
		return c.serverError(found.Wording, nacos.Wording)
	case c.class == malformed || c.isExempt:
		return nil
	case c.class == racing:
		return c.wrongEffect(found, nacos)

	// The later rules allow some refusals, but none with an effect that Nacos lacks.
	case !isAccepted && c.hasEffect(found, nacos) && (nacosAccepts || c.wrongEffect(found, nacos) != nil):
		return effectOfRefusal(c.route, found.Answer.Outcome)
	case c.class == missing && c.route.IsWrite() && isAccepted != nacosAccepts:
		return c.wrongEffect(found, nacos) // a write that changes nothing may fail or succeed
	case isAccepted && !nacosAccepts:
		return c.wronglyAccepted(found, nacos)
	case c.class == invalid:
		return nil
	case !isAccepted && nacosAccepts:
		return c.wronglyRefused(found, nacos)
	case !isAccepted && c.isVariation:
		return nil
	}
	return cmp.Or(wrongFacts(c.route, found.Answer, nacos.Answer), c.wrongEffect(found, nacos))
}

// hasEffect reports whether the reads show a change. Accounts also change when the server reloads them, so for accounts the reads must
// show the same as after a write that has worked.
func (c *testCase) hasEffect(found, written observation) bool {
	if len(found.Before) == 0 || found.isUnchanged() {
		return false
	}

	awaitsReload := slices.ContainsFunc(c.reads, func(s step) bool { return s.wait == reload })
	return !awaitsReload || (written.Answer.Outcome == accepted && c.wrongEffect(found, written) == nil)
}

func effectOfRefusal(r *description.Route, result compare.Outcome) *difference {
	return wrongData(r, fmt.Sprintf("is %s, but has an effect", result), "later reads show a change").serious()
}

// serverError has one cause for all routes, because one handler of exceptions usually answers them.
func (c *testCase) serverError(found, nacos wording) *difference {
	d := wrongData(c.route, "gets a server error", fmt.Sprintf("the status is %d, and on Nacos %d", found.status(), nacos.status()))
	d.cause.Text = "Mistakes of clients get a server error"
	return d
}

// wronglyAccepted is for a request that only Nacos refuses.
func (c *testCase) wronglyAccepted(found, nacos observation) *difference {
	var matters bool
	switch {
	case c.route.IsWrite():
		matters = c.class == exact || (c.class == invalid && c.wrongEffect(found, nacos) != nil)
	case c.isVariation:
		matters = c.namesOtherItem() && found.Answer.hasData()
	default:
		matters = found.Answer.hasData()
	}

	if !matters {
		return nil
	}
	return c.wrongOutcome(found, nacos)
}

// namesOtherItem reports whether a read has a valid name that differs from the ordinary one.
func (c *testCase) namesOtherItem() bool {
	for key := range c.with {
		if c.class == valid && c.route.Area.Parameters[key].Names {
			return true
		}
	}
	return false
}

// wronglyRefused is for a request that only Nacos accepts.
func (c *testCase) wronglyRefused(found, nacos observation) *difference {
	findsNothing := !c.route.IsWrite() && !nacos.Answer.hasData()
	mayRefuse := findsNothing && (c.class == missing || c.namesOtherItem()) && !c.route.IsForClients()
	if c.class == unusual || mayRefuse {
		return nil
	}
	return c.wrongOutcome(found, nacos)
}

func blockedAt(route string, result compare.Outcome) *difference {
	d := &difference{
		claim: "could not be sent",
		proof: fmt.Sprintf("%s, which creates its data, is %s", route, result),
		cause: reports.Deviation{Kind: reports.Refused, Route: route, Text: fmt.Sprintf("%s is %s", route, result), Blocks: true},
	}
	if result == noRoute {
		d.cause.Kind = reports.MissingRoute
	}
	return d
}

func (c *testCase) wrongOutcome(found, nacos observation) *difference {
	result := found.Answer.Outcome
	d := &difference{
		claim: fmt.Sprintf("is %s", result),
		proof: fmt.Sprintf("on Nacos it is %s", nacos.Answer.Outcome),
		cause: reports.Deviation{Kind: reports.WrongContent, Route: c.route.String()},
	}

	switch {
	case result == noRoute && c.name == ordinaryCase:
		d.cause.Kind = reports.MissingRoute
	case c.isVariation:
		d.cause.Text = fmt.Sprintf("Requests %s are %s", c.name, result)
	case result == refused && !c.route.IsWrite() && nacos.Answer.hasData(): // the writes that the read should show fail too
		d.cause.Text = c.route.Title() + " " + notShown
		d.isSerious = c.class == exact
	default:
		d.cause.Text = fmt.Sprintf("%s is %s", c.route.Title(), result)
	}
	return d
}

// wrongEffect compares the reads after a write. It does not count how a server says that it has no such item.
func (c *testCase) wrongEffect(found, nacos observation) *difference {
	reads := slices.DeleteFunc(slices.Clone(c.reads), func(s step) bool { return s.route == nil })
	for i := range min(len(reads), len(found.Reads), len(nacos.Reads)) {
		r := reads[i].route
		shown, expected := found.Reads[i], nacos.Reads[i]

		var d *difference
		switch {
		case !shown.hasData() && !expected.hasData():
		case shown.Outcome == noRoute && !c.isVariation:
			d = blockedAt(r.String(), noRoute)
			d.proof = "it is not served"
		case shown.hasData() == expected.hasData():
			d = wrongFacts(r, shown, expected)
		case shown.hasData():
			d = wrongData(r, "shows data that should not exist", "it shows the item, and on Nacos nothing")
		default:
			d = wrongData(r, notShown, "it shows nothing, and on Nacos the item")
			d.isSerious = found.Answer.Outcome == accepted && c.class == exact
		}

		if d != nil {
			d.claim = "has another effect"
			d.proof = fmt.Sprintf("in %s afterwards, %s", r, d.proof)
			return d
		}
	}
	return nil
}

// wrongFacts compares two answers. Properties that only the server has do not count, but further entries of a list do.
func wrongFacts(r *description.Route, found, nacos view) *difference {
	// Between null and an object, the loop below would see only a further property.
	switch {
	case found.isNull() && nacos.hasData():
		return wrongData(r, notShown, "it shows nothing, and on Nacos the item")
	case nacos.isNull() && found.hasData():
		return wrongData(r, "shows data that should not exist", "it shows the item, and on Nacos nothing")
	}

	for _, d := range compare.Differences(found.Facts, nacos.Facts) {
		name := compare.PropertyOf(d.Path)

		switch {
		case d.Kind == compare.OtherEntries && nacos.mayList(d.Path):
			return wrongData(r, "lists other entries", fmt.Sprintf("the number of entries %s is %s, and on Nacos %s", d.Path, d.Found, d.Expected))
		case d.Kind == compare.OtherEntries || d.Kind == compare.Added:
		case d.Found == d.Expected || (d.Expected == "" && !isEmptyOnPurpose(d.Path)):
		case d.Kind == compare.Missing:
			return wrongData(r, "lacks "+name, fmt.Sprintf("%s is missing, and on Nacos %q", d.Path, d.Expected))
		default:
			return wrongData(r, "shows another value of "+name, fmt.Sprintf("%s is %q, and on Nacos %q", d.Path, d.Found, d.Expected))
		}
	}
	return nil
}

// isNull reports whether the answer has nothing but an empty body, or null as its data.
func (v view) isNull() bool {
	value, exists := v.Facts[compare.WholeBody]
	return exists && value == "" && len(v.Facts) == 1
}

// mayList reports whether an entry belongs to a list that the view has. Other lists are additions of the server.
func (v view) mayList(entry string) bool {
	_, hasList := v.Facts[compare.ListOf(entry)]
	return hasList || v.Facts[entry] != ""
}

// isEmptyOnPurpose is false for a property of a list, because Nacos leaves many empty there that a server may fill.
func isEmptyOnPurpose(path string) bool {
	return !strings.Contains(path, "[") || compare.PropertyOf(path) == "metadata"
}

func wrongData(r *description.Route, claim, proof string) *difference {
	cause := reports.Deviation{Kind: reports.WrongContent, Route: r.String(), Text: r.Title() + " " + claim}
	return &difference{claim: claim, proof: proof, cause: cause}
}
