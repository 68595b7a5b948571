package gate

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/gate/lists"
)

// explain finds the differences that only follow from other differences. Each step leaves the results of the steps before it alone.
func explain(all []*Member) {
	for _, ofAnswer := range lists.GroupBy(all, (*Member).answerID) {
		explainWithinAnswer(ofAnswer)
	}

	// The writes come before the reads, because the cases of a read need writes for their data.
	explainByWrites(unexplained(all))
	explainByReads(unexplained(all))
	explainByFreshData(unexplained(all))
	explainByFirstOutcome(all)
	explainByOtherCases(all)
	explainErrorCounts(all)
	explainWording(all)
}

// unexplained returns the changed answers that follow no other difference so far. It leaves out widespread changes, which
// say nothing about a single request.
func unexplained(all []*Member) []*Member {
	return lists.Filter(all, func(d *Member) bool {
		return d.leader == nil && d.Answer != nil && !d.Answer.IsBlocked && !d.isWidespread
	})
}

// root returns the difference that explains a difference in the end. That can be the difference itself.
func (d *Member) root() *Member {
	for d.leader != nil {
		d = d.leader
	}
	return d
}

func (d Difference) answerID() [4]string {
	return [4]string{d.Case, d.answer().Route, d.Before, d.After}
}

func explainWithinAnswer(all []*Member) {
	for _, d := range all {
		for _, other := range all {
			if d.leader == nil && other.root() != d && other.explainsInAnswer(d.Difference) {
				d.leader = other
			}
		}
	}
}

func (d Difference) explainsInAnswer(other Difference) bool {
	a, b := d.answer(), other.answer()

	switch {
	case d.RenamedTo != "" && b.form() == addedProperty && b.Property == d.RenamedTo:
		return d.Fails || !other.Fails
	case d.word() != other.word():
		return false
	case a.form() == removedProperty: // a list takes its entries with it
		return strings.HasPrefix(b.Path, a.Path+"[")
	}

	return a.isOfItems() && b.form() == otherValue && !strings.Contains(b.Path, "[") && totalOrChecksum.MatchString(b.Property)
}

// totalOrChecksum matches the names of the properties that a server computes from the entries or the body of an answer.
var totalOrChecksum = regexp.MustCompile(`(?i)count$|total|pagesAvailable|md5|checksum`)

// sighting is a kind of change at a route. Two cases that meet the same fault there have the same sighting.
type sighting struct {
	route, word, property string
	form                  form
}

func (d Difference) sightingAt(route string) sighting {
	a := d.answer()
	s := sighting{route: route, word: d.word(), form: a.form()}
	if !a.isOfItems() {
		s.property = d.Cause
	}
	return s
}

// explainByWrites gives each write with a wrong effect the cases that have needed that write for their data, and show the same fault.
func explainByWrites(all []*Member) {
	broken := brokenWrites(all)

	for _, d := range all {
		for _, write := range d.Answer.Given {
			s := d.sightingAt(write)
			if d.Answer.After.Class == AnswerNotFound && d.Answer.Before.Class == AnswerSuccess { // a later write misses the data too
				s = sighting{route: write, word: s.word, form: fewerItems}
			}

			if cause := broken[s]; cause != nil && d.leader == nil && write != d.request() && cause.root() != d {
				d.leader = cause
			}
		}
		d.blamesWrite = d.IsEffect && broken[d.sightingAt(d.request())] != nil
	}
}

// brokenWrites returns the changed effects of ordinary writes that no single read explains: the read works in its own ordinary case,
// or two reads agree on other items.
func brokenWrites(all []*Member) map[sighting]*Member {
	ordinary := lists.Filter(all, func(d *Member) bool { return d.Answer.IsOrdinary })
	reads := directChanges(ordinary)
	effects := lists.Filter(ordinary, (*Member).isOfWrittenData)

	broken := map[sighting]*Member{}
	for _, alike := range lists.GroupBy(effects, func(d *Member) sighting { return d.sightingAt(d.request()) }) {
		routes := lists.ByFrequency(alike, func(d *Member) string { return d.Answer.Route })
		for _, d := range alike {
			if len(reads[d.sightingAt(d.Answer.Route)]) == 0 || (len(routes) > 1 && d.Answer.isOfItems()) {
				broken[d.sightingAt(d.request())] = d
			}
		}
	}
	return broken
}

// isOfWrittenData reports whether a read after a write shows other data. A write does not decide on the form of that answer.
func (d Difference) isOfWrittenData() bool {
	return d.IsEffect && (d.answer().isOfItems() || d.answer().form() == otherValue)
}

// directChanges returns the changes that routes show in their own cases.
func directChanges(all []*Member) map[sighting][]*Member {
	direct := map[sighting][]*Member{}
	for _, d := range all {
		if !d.IsEffect && d.Answer.AgedItem == "" {
			s := d.sightingAt(d.Answer.Route)
			direct[s] = append(direct[s], d)
		}
	}
	return direct
}

// explainByReads gives a changed read the cases that use it to see their effect. All other changes of written data belong to their writes.
func explainByReads(all []*Member) {
	reads := directChanges(all)

	for _, d := range lists.Filter(all, func(d *Member) bool { return d.IsEffect && !d.blamesWrite }) {
		// A read that is only wrong for some parameter explains no case without that parameter.
		alike := reads[d.sightingAt(d.Answer.Route)]
		at := slices.IndexFunc(alike, func(read *Member) bool {
			return !d.isOfWrittenData() || read.Answer.IsOrdinary || haveCommon(read.Answer.Inputs, d.Answer.Inputs)
		})

		if at >= 0 {
			d.leader = alike[at]
		} else {
			d.blamesWrite = d.isOfWrittenData()
		}
	}
}

// explainByFreshData finds the changes of old data that the same operation shows for fresh data too.
func explainByFreshData(all []*Member) {
	for _, alike := range lists.GroupBy(all, func(d *Member) sighting { return d.sightingAt(d.Answer.Operation) }) {
		fresh := slices.IndexFunc(alike, func(d *Member) bool { return d.Answer.AgedItem == "" })
		for _, d := range alike {
			if fresh >= 0 && d.Answer.AgedItem != "" {
				d.leader = alike[fresh]
			}
		}
	}
}

// explainErrorCounts gives a new server error of a route the count of that status, because the set-up of other cases meets the error too.
func explainErrorCounts(all []*Member) {
	for _, counted := range lists.Filter(all, func(d *Member) bool { return d.Count > 0 }) {
		at := slices.IndexFunc(all, func(d *Member) bool {
			a := d.answer()
			hasStatus := a.Part == PartStatus && counted.Value == fmt.Sprint("status ", a.After.Status)
			return hasStatus && a.Route == counted.Route && d.word() == counted.word()
		})
		if at >= 0 {
			counted.leader = all[at]
		}
	}
}

func haveCommon(a, b []string) bool {
	return slices.ContainsFunc(a, func(name string) bool { return slices.Contains(b, name) })
}
