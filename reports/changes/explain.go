package changes

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// explain gives a leader to each difference that only follows from another difference.
//
// One edit of a server shows in many cases, because cases share their writes and reads: a broken write spoils the data of each case
// that uses it in its set-up, and a broken read spoils each case that uses it to see an effect. Only differences without a leader
// become entries. No step replaces a leader that an earlier step has chosen.
func explain(all []*Member) {
	for _, ofAnswer := range lists.GroupBy(all, (*Member).answerID) {
		explainWithinAnswer(ofAnswer)
	}

	// The writes come before the reads, because the cases of a read need writes for their data.
	explainByWrites(unexplained(all))
	explainByReads(unexplained(all))
	explainSequences(all)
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

// explainsInAnswer reports whether a difference explains another difference of the same answer. A renamed property explains the property
// with the new name, a lost list explains its lost entries, and other items explain another total or checksum.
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

// explainByWrites looks for cases whose set-up has used a broken write. If such a case shows the same fault as that write, the write
// becomes its leader.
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

// brokenWrites returns the ordinary writes that store other data than before.
//
// A case sees the effect of its write only through a read, so a difference there can come from either request. The write is to blame
// if the read has no such difference in its own ordinary case, or if two reads agree that whole items differ.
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

// isOfWrittenData reports whether a read after a write shows other items or values. A lost or added property does not count, because
// the read decides which properties its answer has.
func (d Difference) isOfWrittenData() bool {
	return d.IsEffect && (d.answer().isOfItems() || d.answer().form() == otherValue)
}

// directChanges returns the changes that routes show in their own cases.
func directChanges(all []*Member) map[sighting][]*Member {
	direct := map[sighting][]*Member{}
	for _, d := range all {
		if !d.IsEffect && d.Answer.AgedItem == "" && !d.isOfSequence() {
			s := d.sightingAt(d.Answer.Route)
			direct[s] = append(direct[s], d)
		}
	}
	return direct
}

// explainByReads looks for cases that see the effect of their write through a changed read, and makes that read their leader. If no
// read explains the changed data of a case, its write gets the blame.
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

// explainErrorCounts joins the count of a route's errors with the changed answer that has the same status.
//
// If a route now answers 500, the set-up of other cases meets that error too, and the run counts it as an intermittent error. Both
// have one cause, so they must be one entry.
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
