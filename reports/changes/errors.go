package changes

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// This file is about answers in which an error has appeared, has gone, or has changed.

// replacedErrors has, for each error, the other outcomes that have taken its place, or whose place it has taken.
//
// Two statuses do not identify a cause: unrelated routes go from 400 to 500 for unrelated reasons. The text of the error does, but a
// changed answer can have two texts. A new validation takes the place of successes and of all later errors. A lost validation makes
// room for successes and for all later errors. So the cause is the error that has more different outcomes on the other side.
// Between equal numbers, a success decides.
type replacedErrors struct {
	// successors is by the old error, and predecessors by the new error.
	successors, predecessors map[string]map[string]bool
}

// success stands in place of an error.
const success = ""

func findReplacedErrors(all []*Member) replacedErrors {
	r := replacedErrors{successors: map[string]map[string]bool{}, predecessors: map[string]map[string]bool{}}
	add := func(sets map[string]map[string]bool, key, value string) {
		if sets[key] == nil {
			sets[key] = map[string]bool{}
		}
		sets[key][value] = true
	}

	for _, d := range all {
		a := d.answer()
		if a.hasOtherOutcome() && !a.keepsError() {
			before, after := a.errors()
			add(r.successors, before, after)
			add(r.predecessors, after, before)
		}
	}
	return r
}

// traitOf returns the error that identifies the cause of another outcome, or both errors if nothing speaks for one of them.
func (r replacedErrors) traitOf(a AnswerChange) trait {
	before, after := a.errors()
	predecessors, successors := r.predecessors[after], r.successors[before]
	lead := cmp.Or(cmp.Compare(len(predecessors), len(successors)), lists.FalseFirst(predecessors[success], successors[success]))

	switch {
	case a.keepsError() && a.hasOtherPayloadType():
		return trait{cause: a.errorPayload()}
	case a.keepsError():
		return trait{oldError: before, newError: after}
	case before == success:
		return trait{newError: after}
	case after == success:
		return trait{oldError: before}
	case lead > 0:
		return trait{newError: after}
	case lead < 0:
		return trait{oldError: before}
	}
	return trait{oldError: before, newError: after}
}

// hasOtherOutcome reports whether the status or the error has changed. Other words around the same error do not count.
func (a AnswerChange) hasOtherOutcome() bool {
	return a.Part == PartStatus || a.Before.gist() != a.After.gist()
}

// hasOtherErrorStatus reports whether both runs have got an error, with different statuses.
func (a AnswerChange) hasOtherErrorStatus() bool {
	return a.Part == PartStatus && a.Before.Class != AnswerSuccess && a.After.Class != AnswerSuccess
}

// hasNewErrorWithoutText reports whether the new status belongs to an error that says nothing about its cause.
func (a AnswerChange) hasNewErrorWithoutText() bool {
	return a.Part == PartStatus && a.After.Class != AnswerSuccess && a.After.gist() == ""
}

// keepsError reports whether both answers have the text of one error.
func (a AnswerChange) keepsError() bool {
	return a.Before.gist() != "" && a.Before.gist() == a.After.gist()
}

// errors returns names for the old and the new error. An error without a text gets the name of its operation,
// because nothing shows that other operations have the same error.
func (a AnswerChange) errors() (before, after string) {
	name := func(s AnswerSide) string {
		if s.Class == AnswerSuccess {
			return success
		}
		return cmp.Or(s.gist(), "an error of "+a.Operation)
	}
	return name(a.Before), name(a.After)
}

// generalErrorPayload is the type of the gRPC answer to an exception that no handler has caught.
const generalErrorPayload = "ErrorResponse"

// hasOtherPayloadType reports whether an error over gRPC has moved between the type of its route and the general type.
func (a AnswerChange) hasOtherPayloadType() bool {
	return a.Part == PartStatus && (a.Before.Value == generalErrorPayload || a.After.Value == generalErrorPayload)
}

// errorPayload says in which direction an error has moved. It leaves out the other type, because each route has its own.
func (a AnswerChange) errorPayload() string {
	if a.After.Value == generalErrorPayload {
		return "to " + generalErrorPayload
	}
	return "from " + generalErrorPayload
}
