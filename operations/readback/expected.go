package readback

import (
	"slices"
	"time"
)

// This file chooses the answers that all nodes must give after a write.

// expectedAnswers returns the answers that all nodes must give, by the keys of the reads. As a rule, they are those of the writer.
//
// During a fault, the writer may restart before it is read, and then lack the write like any other node. The answers of a node that
// shows the write are expected in that case. Otherwise, the only right node would be blamed for having data that should not exist.
func (e *evaluation) expectedAnswers(it *itemRecording, w *entry, periods []period) map[string]entry {
	answersOf := func(node int) map[string]entry {
		answers := map[string]entry{}
		for _, p := range periods {
			if answer, isKnown := e.expectedIn(p, node); isKnown {
				answers[p.key] = answer
			}
		}
		return answers
	}

	ofWriter := answersOf(w.Node)
	if !w.MustShow || !w.isUnchangedIn(ofWriter) || !e.hasRestartedBefore(w, ofWriter) {
		return ofWriter
	}

	for node := range e.nodes {
		if answers := answersOf(node); it.isShownIn(w, answers) {
			return answers
		}
	}
	return ofWriter
}

// hasRestartedBefore reports whether the node of a write has restarted between that write and all the given answers.
func (e *evaluation) hasRestartedBefore(w *entry, answers map[string]entry) bool {
	first := never
	for _, r := range answers {
		first = min(first, r.event.Sent)
	}

	return slices.ContainsFunc(e.Restarts, func(restart Restart) bool {
		return slices.Contains(restart.Nodes, w.Node) && w.event.Received <= restart.Down && restart.Down < first
	})
}

// isUnchangedIn reports whether a write has reads that must change, and they all have their answers from before that write.
func (w *entry) isUnchangedIn(answers map[string]entry) bool {
	for key, before := range w.Before {
		if answer, isKnown := answers[key]; !isKnown || answer.Digest != before {
			return false
		}
	}
	return len(w.Before) > 0
}

// isShownIn reports whether some read of a write has a new answer. An answer that any node has given before that write may only be
// outdated, and only a deletion may show as a refusal.
func (it *itemRecording) isShownIn(w *entry, answers map[string]entry) (isShown bool) {
	for key, before := range w.Before {
		answer, isKnown := answers[key]
		if isKnown && answer.Digest == before {
			continue
		}

		isOutdated := slices.ContainsFunc(it.reads[key], func(r entry) bool {
			return r.event.Received < w.event.Sent && r.Digest == answer.Digest
		})
		if !isKnown || isOutdated || (answer.Digest == refused && w.KeepsItem) {
			return false
		}
		isShown = true
	}
	return isShown
}

// expectedIn returns the read with which a node has shown an acknowledged write.
func (e *evaluation) expectedIn(p period, node int) (_ entry, isKnown bool) {
	if !p.write.IsAcknowledged || slices.Contains(p.item.FollowOthers, p.key) {
		return entry{}, false
	}

	// A write outside its described state can meet data that is still changing, such as an instance before its first heartbeat.
	before, hasBefore := p.write.Before[p.key]
	mayBeEarly := hasBefore && p.write.MustShow

	answers := p.answers[node]
	for i, r := range answers {
		// Until a cache is loaded again, a new answer from it can be that to an earlier write.
		isCacheLoaded := r.event.Sent >= p.write.event.Received+p.item.Delay

		// Before the limit, an answer can still be the old answer, or can show only a part of the write.
		isNew := mayBeEarly && isCacheLoaded && r.Digest != before && e.isUndisturbed(r) && staysFor(answers[i:], confirmTime)
		if isNew || (e.isDue(p, r) && (isRepeated(answers, i) || e.isConfirmedByOtherNode(p, r))) {
			return r, true
		}
	}

	// A node that has been read only once has not contradicted itself.
	if len(answers) == 1 && e.isDue(p, answers[0]) {
		return answers[0], true
	}
	return entry{}, false
}

// isConfirmedByOtherNode reports whether a further node has given the same answer, at a time when it had to be right.
func (e *evaluation) isConfirmedByOtherNode(p period, r entry) bool {
	return slices.ContainsFunc(slices.Concat(p.answers...), func(other entry) bool {
		return other.Node != r.Node && other.Digest == r.Digest && e.isDue(p, other)
	})
}

// staysFor reports whether the first answer is repeated for some time.
func staysFor(answers []entry, d time.Duration) bool {
	for _, r := range answers {
		if r.Digest != answers[0].Digest {
			return false
		}
		if r.event.Sent-answers[0].event.Sent >= d {
			return true
		}
	}
	return false
}

// isRepeated reports whether the read before or after some read has the same answer.
func isRepeated(answers []entry, i int) bool {
	isSame := sameAs(answers[i])
	return (i > 0 && isSame(answers[i-1])) || (i+1 < len(answers) && isSame(answers[i+1]))
}
