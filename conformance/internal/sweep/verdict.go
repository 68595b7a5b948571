package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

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
}

// difference is why a server fails a case.
type difference struct {
	// claim continues the route and the name of the case to a headline. proof has the values.
	claim, proof string
	// cause is the same for the differences that are probably one finding.
	cause reports.Deviation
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

// differenceFrom applies the rules of the classes.
func (c *testCase) differenceFrom(found, nacos observation) *difference {
	isAccepted := found.Answer.Outcome == accepted
	nacosAccepts := nacos.Answer.Outcome == accepted

	switch {
	case found.Blocked != "":
		return blockedAt(found.Blocked, found.Answer.Outcome)
	case found.Answer.Outcome == unanswered:
		return c.wrongOutcome(found, nacos)
	case found.Answer.Outcome == noRoute && c.name == ordinaryCase:
		return c.wrongOutcome(found, nacos)
	case c.isStrict && isAccepted != nacosAccepts:
		return c.wrongOutcome(found, nacos)
	case c.isStrict:
		return c.wrongWording(found.Wording, nacos.Wording)
	case c.class == malformed || c.isExempt:
		return nil
	case c.class == byCaller:
		return c.wrongPermission(found, nacos)
	case c.class == racing:
		return c.wrongEffect(found, nacos)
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

// hasData reports whether a view shows an item, and does not only repeat the request.
func (v view) hasData() bool {
	for path, value := range v.Facts {
		if isEntry(path) || (value != "" && slices.Contains(stored, propertyOf(path))) {
			return true
		}
	}
	return false
}

func propertyOf(path string) string { return path[strings.LastIndex(path, ".")+1:] }

func blockedAt(route string, result outcome) *difference {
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
	if maps.Equal(found.Facts, nacos.Facts) {
		return nil
	}
	expectedPaths := slices.Sorted(maps.Keys(nacos.Facts))

	for _, path := range slices.Concat(expectedPaths, slices.Sorted(maps.Keys(found.Facts))) {
		if !isEntry(path) || found.Facts[path] == nacos.Facts[path] || !nacos.mayList(path) {
			continue
		}
		copies, expected := cmp.Or(found.Facts[path], "0"), cmp.Or(nacos.Facts[path], "0")
		return wrongData(r, "lists other entries", fmt.Sprintf("the number of entries %s is %s, and on Nacos %s", path, copies, expected))
	}

	for _, path := range expectedPaths {
		value, exists := found.Facts[path]
		switch expected := nacos.Facts[path]; {
		case value == expected || (expected == "" && !isEmptyOnPurpose(path)):
		case !exists:
			return wrongData(r, "lacks "+propertyOf(path), fmt.Sprintf("%s is missing, and on Nacos %q", path, expected))
		default:
			return wrongData(r, "shows another value of "+propertyOf(path), fmt.Sprintf("%s is %q, and on Nacos %q", path, value, expected))
		}
	}
	return nil
}

// mayList reports whether an entry belongs to a list that the view has. Other lists are additions of the server.
func (v view) mayList(entry string) bool {
	_, hasList := v.Facts[entry[:strings.LastIndex(entry, "[")]]
	return hasList || v.Facts[entry] != ""
}

// isEmptyOnPurpose is false for a property of a list, because Nacos leaves many empty there that a server may fill.
func isEmptyOnPurpose(path string) bool {
	return !strings.Contains(path, "[") || propertyOf(path) == "metadata"
}

func wrongData(r *description.Route, claim, proof string) *difference {
	cause := reports.Deviation{Kind: reports.WrongContent, Route: r.String(), Text: r.Title() + " " + claim}
	return &difference{claim: claim, proof: proof, cause: cause}
}
