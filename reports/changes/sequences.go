package changes

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// This file is about the cases that test a property of a kind of item, such as "apart". Each is a sequence of several writes and
// reads, so it meets nearly every change of those routes too.

func (d Difference) isOfSequence() bool { return d.answer().Item != "" }

// explainSequences makes a simpler case the leader, if that case shows the same change at the same operation. A sequence then only
// leads an entry if no single request shows the change.
func explainSequences(all []*Member) {
	simpler := map[sighting][]*Member{}
	for _, d := range all {
		if d.Answer != nil && !d.Answer.IsBlocked && d.Answer.AgedItem == "" && !d.isOfSequence() {
			at := d.sightingAt(d.Answer.Operation)
			simpler[at] = append(simpler[at], d)
		}
	}

	for _, d := range lists.Filter(unexplained(all), (*Member).isOfSequence) {
		alike := simpler[d.sightingAt(d.Answer.Operation)]
		if at := slices.IndexFunc(alike, d.mayFollow); at >= 0 {
			d.leader = alike[at]
		}
	}
}

// mayFollow reports whether a simpler case with the same change can explain a sequence. A route that is only wrong for some parameter
// explains no other data and no other status in a sequence without that parameter. Accepting the first would accept the second.
func (d *Member) mayFollow(simpler *Member) bool {
	isOfData := d.Answer.isOfItems() || d.Answer.form() == otherValue || d.Answer.Part == PartStatus
	needsOtherInput := !simpler.Answer.IsOrdinary && !haveCommon(simpler.Answer.Inputs, d.Answer.Inputs)
	return simpler.root() != d && (!isOfData || !needsOtherInput)
}

// byItem joins the changes that only sequences show, if they need the same variant of an item, or else the same kind of item.
// A stale read is another fault than a wrong answer after a pause, so those stay apart.
func byItem(t trait, all []*Member) trait {
	if slices.ContainsFunc(all, func(d *Member) bool { return !d.isOfSequence() }) {
		return t
	}
	if inputs := commonInputs(all); len(inputs) > 0 {
		return trait{item: "a variant", inputs: strings.Join(inputs, "\n")}
	}

	kind := slices.Min(lists.Distinct(all, func(d *Member) string { return d.Answer.Item }))
	if all[0].Answer.Part == PartDelay {
		return trait{item: kind, cause: all[0].Cause}
	}
	return trait{item: kind}
}

// conditionOfRelation names the property that the best example has broken, with a space before it.
func (c claim) conditionOfRelation() string {
	a := c[0].Answer
	text := ` in the case "` + strings.TrimSuffix(a.Relation+": "+a.Item, ": ") + `"`

	if inputs := commonInputs(c); len(inputs) > 0 && a.Item != "" {
		text += " for some values of " + strings.Join(inputs, " and ")
	}
	return text
}
