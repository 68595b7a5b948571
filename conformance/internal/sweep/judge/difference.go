package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Difference is why a server fails a case.
type Difference struct {
	// Claim continues the route and the name of the case to a headline. Proof has the values.
	Claim, Proof string
	// cause is the same for the differences that are probably one finding.
	cause reports.Deviation
	// isSerious is true for what no build does on purpose.
	isSerious bool
}

func (d *Difference) serious() *Difference {
	d.isSerious = true
	return d
}

// fails reports whether a difference is a failure, and not only a warning.
func fails(c *testcase.Case, d *Difference) bool {
	return d != nil && (c.Binding == testcase.AllDifferences || (c.Binding == testcase.SeriousDifferences && d.isSerious))
}

// notShown is the claim about a read that lacks an item.
const notShown = "does not show what was written"

// Compare returns nil if the observation fits one of the recorded ones. A race has one for each order, and other cases can
// have one for each database. The difference is from the first.
func Compare(c *testcase.Case, found view.Observation, recorded []view.Observation) (d *Difference) {
	if found.IsAsInOrder {
		recorded = withUndisputedFacts(recorded, found)
	}

	for _, expected := range slices.Backward(recorded) {
		d = differenceFrom(c, found, expected)
		if d == nil {
			return nil
		}
	}
	return d
}

// differenceFrom returns nil if the observation fits a recorded one.
func differenceFrom(c *testcase.Case, found, nacos view.Observation) *Difference {
	d := differenceByClass(c, found, nacos)
	if mayComeFromState(c, found, d) {
		return blockedAt(found.Avoided.Route, compare.NoRoute)
	}
	if d == nil {
		return nil
	}

	isNewServerError := found.Wording.IsServerError() && !nacos.Wording.IsServerError() && found.Answer.Outcome != compare.NoRoute
	isLostWrite := found.Answer.Outcome == compare.Accepted && nacos.Answer.Outcome == compare.Accepted && found.IsUnchanged()
	d.isSerious = d.isSerious || isNewServerError || isLostWrite || found.Answer.Outcome == compare.Unanswered
	return d
}

// mayComeFromState reports whether a state that was made in another way than for the recordings can explain the result of a case: a
// difference, which may be nil, or an ordinary write that has found nothing to change.
func mayComeFromState(c *testcase.Case, found view.Observation, d *Difference) bool {
	switch {
	case found.Avoided == nil || found.Blocked != "":
		return false
	case found.Answer.Outcome == compare.NoRoute || found.Answer.Outcome == compare.Unanswered:
		return false
	case found.Avoided.KeepsInstances && c.Route.OfInstances:
		return false
	}
	return d != nil || (c.Name == testcase.Ordinary && found.IsUnchanged())
}

// differenceByClass applies the rules of the classes.
func differenceByClass(c *testcase.Case, found, nacos view.Observation) *Difference {
	isAccepted := found.Answer.Outcome == compare.Accepted
	nacosAccepts := nacos.Answer.Outcome == compare.Accepted

	switch {
	// Every case needs its data, and an answer.
	case found.Blocked != "":
		return blockedAt(found.Blocked, found.Answer.Outcome)
	case found.Answer.Outcome == compare.Unanswered:
		return wrongOutcome(c, found, nacos)
	case found.Answer.Outcome == compare.NoRoute && c.Name == testcase.Ordinary:
		return wrongOutcome(c, found, nacos)

	// These cases have one subject each, so no later rule is for them.
	case c.Expects == testcase.SameWording && isAccepted != nacosAccepts:
		return wrongOutcome(c, found, nacos)
	case c.Expects == testcase.SameWording:
		return wrongWording(c, found.Wording, nacos.Wording)
	case c.Class == testcase.ByCaller:
		return wrongPermission(c, found, nacos)

	// This rule comes before the next one, because it also holds for cases that only need an answer.
	case found.Wording.IsServerError() && nacos.Wording.IsClientError() && found.Answer.Outcome != compare.NoRoute:
		return serverError(c, found.Wording, nacos.Wording)
	case c.Class == testcase.Malformed || c.Expects == testcase.AnyAnswer:
		return nil
	case c.Class == testcase.Racing:
		return wrongEffect(c, found, nacos)

	// The later rules allow some refusals, but none with an effect that Nacos lacks.
	case !isAccepted && HasEffect(c, found, nacos) && (nacosAccepts || wrongEffect(c, found, nacos) != nil):
		return effectOfRefusal(c.Route, found.Answer.Outcome)
	case c.Class == testcase.Missing && c.Route.IsWrite() && isAccepted != nacosAccepts:
		return wrongEffect(c, found, nacos) // a write that changes nothing may fail or succeed
	case isAccepted && !nacosAccepts:
		return wronglyAccepted(c, found, nacos)
	case c.Class == testcase.Invalid:
		return nil
	case !isAccepted && nacosAccepts:
		return wronglyRefused(c, found, nacos)
	case !isAccepted && c.Input == testcase.Variation:
		return nil
	}
	return cmp.Or(wrongFacts(c.Route, found.Answer, nacos.Answer), wrongEffect(c, found, nacos))
}

// HasEffect reports whether the reads show a change. Accounts also change when the server reloads them, so for accounts the reads must
// show the same as after a write that has worked.
func HasEffect(c *testcase.Case, found, written view.Observation) bool {
	if len(found.Before) == 0 || found.IsUnchanged() {
		return false
	}

	awaitsReload := slices.ContainsFunc(c.Reads, func(s testcase.Step) bool { return s.Wait == testcase.Reload })
	return !awaitsReload || (written.Answer.Outcome == compare.Accepted && wrongEffect(c, found, written) == nil)
}

func effectOfRefusal(r *operations.Route, result compare.Outcome) *Difference {
	return wrongData(r, fmt.Sprintf("is %s, but has an effect", result), "later reads show a change").serious()
}

// serverError has one cause for all routes, because one handler of exceptions usually answers them.
func serverError(c *testcase.Case, found, nacos view.Wording) *Difference {
	d := wrongData(c.Route, "gets a server error", fmt.Sprintf("the status is %d, and on Nacos %d", found.StatusOrCode(), nacos.StatusOrCode()))
	d.cause.Text = "Mistakes of clients get a server error"
	return d
}

// wronglyAccepted is for a request that only Nacos refuses.
func wronglyAccepted(c *testcase.Case, found, nacos view.Observation) *Difference {
	var matters bool
	switch {
	case c.Route.IsWrite():
		matters = c.Class == testcase.Exact || (c.Class == testcase.Invalid && wrongEffect(c, found, nacos) != nil)
	case c.Input == testcase.Variation:
		matters = namesOtherItem(c) && found.Answer.HasData()
	default:
		matters = found.Answer.HasData()
	}

	if !matters {
		return nil
	}
	return wrongOutcome(c, found, nacos)
}

// namesOtherItem reports whether a read has a valid name that differs from the ordinary one.
func namesOtherItem(c *testcase.Case) bool {
	for key := range c.ForRequestAndReads {
		if c.Class == testcase.Valid && c.Route.Area.Parameters[key].Names {
			return true
		}
	}
	return false
}

// wronglyRefused is for a request that only Nacos accepts.
func wronglyRefused(c *testcase.Case, found, nacos view.Observation) *Difference {
	findsNothing := !c.Route.IsWrite() && !nacos.Answer.HasData()
	mayRefuse := findsNothing && (c.Class == testcase.Missing || namesOtherItem(c)) && !c.Route.IsForClients()
	if c.Class == testcase.Unusual || mayRefuse {
		return nil
	}
	return wrongOutcome(c, found, nacos)
}

func blockedAt(route string, result compare.Outcome) *Difference {
	d := &Difference{
		Claim: "could not be sent",
		Proof: fmt.Sprintf("%s, which creates its data, is %s", route, result),
		cause: reports.Deviation{Kind: reports.Refused, Route: route, Text: fmt.Sprintf("%s is %s", route, result), Blocks: true},
	}
	if result == compare.NoRoute {
		d.cause.Kind = reports.MissingRoute
	}
	return d
}

func wrongOutcome(c *testcase.Case, found, nacos view.Observation) *Difference {
	result := found.Answer.Outcome
	d := &Difference{
		Claim: fmt.Sprintf("is %s", result),
		Proof: fmt.Sprintf("on Nacos it is %s", nacos.Answer.Outcome),
		cause: reports.Deviation{Kind: reports.WrongContent, Route: c.Route.String()},
	}

	switch {
	case result == compare.NoRoute && c.Name == testcase.Ordinary:
		d.cause.Kind = reports.MissingRoute
	case c.Input == testcase.Variation:
		d.cause.Text = fmt.Sprintf("Requests %s are %s", c.Name, result)
	case result == compare.Refused && !c.Route.IsWrite() && nacos.Answer.HasData(): // the writes that the read should show fail too
		d.cause.Text = c.Route.Title() + " " + notShown
		d.isSerious = c.Class == testcase.Exact
	default:
		d.cause.Text = fmt.Sprintf("%s is %s", c.Route.Title(), result)
	}
	return d
}

// wrongEffect compares the reads after a write. It does not count how a server says that it has no such item.
func wrongEffect(c *testcase.Case, found, nacos view.Observation) *Difference {
	reads := slices.DeleteFunc(slices.Clone(c.Reads), func(s testcase.Step) bool { return s.Route == nil })
	for i := range min(len(reads), len(found.Reads), len(nacos.Reads)) {
		r := reads[i].Route
		shown, expected := found.Reads[i], nacos.Reads[i]
		if shown.IsOfOtherAPI {
			r = testcase.OverGRPC(r)
			if r == nil { // the read of details was not sent
				continue
			}

			shown = shown.Items()
			expected = expected.Items()
		}

		var d *Difference
		switch {
		case !shown.HasData() && !expected.HasData():
		case shown.Outcome == compare.NoRoute && isShownByOtherRead(found, nacos): // the missing route has its own check
		case shown.Outcome == compare.NoRoute && c.Input != testcase.Variation:
			d = blockedAt(r.String(), compare.NoRoute)
			d.Proof = "it is not served"
		case shown.HasData() == expected.HasData():
			d = wrongFacts(r, shown, expected)
		case shown.HasData():
			d = wrongData(r, "shows data that should not exist", "it shows the item, and on Nacos nothing")
		default:
			d = wrongData(r, notShown, "it shows nothing, and on Nacos the item")
			d.isSerious = found.Answer.Outcome == compare.Accepted && c.Class == testcase.Exact
		}

		if d != nil {
			d.Claim = "has another effect"
			d.Proof = fmt.Sprintf("in %s afterwards, %s", r, d.Proof)
			return d
		}
	}
	return nil
}

// isShownByOtherRead reports whether the server has one of the reads that show the item on Nacos.
func isShownByOtherRead(found, nacos view.Observation) bool {
	for i := range min(len(found.Reads), len(nacos.Reads)) {
		if found.Reads[i].Outcome != compare.NoRoute && nacos.Reads[i].HasData() {
			return true
		}
	}
	return false
}

// wrongFacts compares two answers. Properties that only the server has do not count, but further entries of a list do.
func wrongFacts(r *operations.Route, found, nacos view.Answer) *Difference {
	// Between null and an object, the loop below would see only a further property.
	switch {
	case found.IsNull() && nacos.HasData():
		return wrongData(r, notShown, "it shows nothing, and on Nacos the item")
	case nacos.IsNull() && found.HasData():
		return wrongData(r, "shows data that should not exist", "it shows the item, and on Nacos nothing")
	}

	for _, d := range compare.Differences(found.Facts, nacos.Facts) {
		name := compare.PropertyOf(d.Path)

		switch {
		case d.Kind == compare.OtherEntries && nacos.MayList(d.Path):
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

// isEmptyOnPurpose is false for a property of a list, because Nacos leaves many empty there that a server may fill.
func isEmptyOnPurpose(path string) bool {
	return !strings.Contains(path, "[") || compare.PropertyOf(path) == "metadata"
}

func wrongData(r *operations.Route, claim, proof string) *Difference {
	cause := reports.Deviation{Kind: reports.WrongContent, Route: r.String(), Text: r.Title() + " " + claim}
	return &Difference{Claim: claim, Proof: proof, cause: cause}
}

// wrongPermission accepts what Nacos does, and also what the permissions say: Nacos leaves some routes open, and closes others.
func wrongPermission(c *testcase.Case, found, nacos view.Observation) *Difference {
	isPermitted := slices.Contains(c.Caller.Permitted, c.Route.Access)
	isForbidden := found.Answer.Outcome == compare.Forbidden
	nacosForbids := nacos.Answer.Outcome == compare.Forbidden

	switch {
	case isForbidden && c.WithEffect != nil && HasEffect(c.WithEffect, found, c.WithEffect.Written):
		return effectOfRefusal(c.Route, compare.Forbidden)
	case isForbidden == nacosForbids || isForbidden != isPermitted:
		return nil
	case found.Answer.Outcome == compare.NoRoute:
		return blockedAt(c.Route.String(), compare.NoRoute)
	case isForbidden:
		return wrongData(c.Route, "is forbidden", "Nacos permits it")
	}
	return wrongData(c.Route, "is not forbidden", "Nacos forbids it").serious()
}

func wrongWording(c *testcase.Case, found, nacos view.Wording) *Difference {
	switch {
	case found.Status != nacos.Status:
		return wrongData(c.Route, "has another status", fmt.Sprintf("the status is %d, and on Nacos %d", found.Status, nacos.Status))
	case found.Code != nacos.Code:
		return wrongData(c.Route, "has another code", fmt.Sprintf("the code is %d, and on Nacos %d", found.Code, nacos.Code))
	case found.Text != nacos.Text:
		return wrongData(c.Route, "has another text", fmt.Sprintf("the text is %q, and on Nacos %q", found.Text, nacos.Text))
	}
	return nil
}
