package readback

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Conditions say when a cluster must give the expected answers.
type Conditions struct {
	// Replication is the time from a write until all nodes show it.
	Replication time.Duration
	// IsUndisturbed reports whether no fault can affect a read between two times. It is nil for a run without faults.
	IsUndisturbed func(from, to time.Duration) bool
	// Restarts are in the order of time.
	Restarts []Restart
}

// Restart is a fault that has ended the processes of some nodes.
type Restart struct {
	Nodes []int
	// Down is when the fault began, Started when the new processes began, and Ready when they all answered.
	Down, Started, Ready time.Duration
}

// Result is the verdict on a recording.
type Result struct {
	// Findings are in the order of time.
	Findings []Finding
	// Unanswered is a read to which a node has given no answer at the end, or nil. UnansweredAt is that node.
	Unanswered   *reports.Event
	UnansweredAt int
	// HasComparedWrites is true if some answer of a node was compared with the answer to an acknowledged write.
	HasComparedWrites bool
	// HasNoItems is true if the cluster could not get the item that the run should have copied.
	HasNoItems bool
}

// Evaluate compares the answers of the nodes.
func (r *Recording) Evaluate(c Conditions) Result {
	e := &evaluation{Conditions: c, nodes: r.plan.Nodes}
	e.result.HasNoItems = r.plan.HasCopies && len(r.items) == 0
	for _, it := range r.items {
		e.examineItem(it)
	}

	slices.SortStableFunc(e.result.Findings, func(a, b Finding) int { return cmp.Compare(a.From, b.From) })
	return e.result
}

// Copies returns the number of copied items, or 0 for a run with all items.
func (r *Recording) Copies() (count int) {
	for _, it := range r.items {
		if r.plan.HasCopies && it.Recipe != (reports.Recipe{}) {
			count++
		}
	}
	return count
}

type evaluation struct {
	Conditions
	nodes  int
	result Result
}

// period is the time from a write until the next write of the item, with the reads of one route in that time.
type period struct {
	item *itemRecording
	key  string
	// write is nil for data that the run has not written.
	write *entry
	// dueFrom is the time from which all nodes must show the write.
	dueFrom time.Duration
	// answers has the reads that each node has answered.
	answers [][]entry
}

func (e *evaluation) examineItem(it *itemRecording) {
	keys := slices.Sorted(maps.Keys(it.reads))
	for _, key := range keys {
		e.findUnanswered(it, key)
	}

	if it.IsUnwritten {
		for _, key := range keys {
			e.compareNodes(e.periodAfter(it, key, nil, never))
		}
	}

	for i := range it.writes {
		until := never
		if i+1 < len(it.writes) {
			until = it.writes[i+1].event.Sent
		}
		e.examineWrite(it, &it.writes[i], until)
	}
}

func (e *evaluation) examineWrite(it *itemRecording, w *entry, until time.Duration) {
	var periods []period
	for _, key := range slices.Sorted(maps.Keys(it.reads)) {
		periods = append(periods, e.periodAfter(it, key, w, until))
	}

	expected := e.expectedAnswers(it, w, periods)
	for _, p := range periods {
		if answer, isKnown := expected[p.key]; isKnown {
			e.compareWith(p, answer)
		} else {
			e.compareNodes(p)
		}
	}

	if w.MustShow {
		e.findNotShown(it, w, expected)
	}
}

func (e *evaluation) periodAfter(it *itemRecording, key string, w *entry, until time.Duration) period {
	p := period{item: it, key: key, write: w, answers: make([][]entry, e.nodes)}

	var from time.Duration
	if w != nil {
		from = w.event.Received
		p.dueFrom = from + e.Replication + it.Delay
	}

	for _, r := range it.reads[key] {
		isOfOtherNode := w != nil && r.Node != w.Node && slices.Contains(it.OfOneNode, key)
		isInPeriod := from <= r.event.Sent && r.event.Received <= min(until, e.endAt(p, r.Node))
		if isInPeriod && r.Digest != "" && !isOfOtherNode {
			p.answers[r.Node] = append(p.answers[r.Node], r)
		}
	}
	return p
}

// mayExpire reports whether the read of a period shows a service that may be empty.
func (p period) mayExpire() bool {
	return p.write != nil && p.write.Lifetime > 0 && slices.Contains(p.item.OfServices, p.key)
}

// endAt returns until when a node must keep what the read of a period shows.
func (e *evaluation) endAt(p period, node int) time.Duration {
	it := p.item
	if !p.mayExpire() {
		return it.end
	}

	written := it.writes[0].event.Sent
	lifetime := p.write.Lifetime
	expiry := written + lifetime
	for _, restart := range e.Restarts {
		if restart.Down < written || restart.Down > expiry || !slices.Contains(restart.Nodes, node) {
			continue
		}

		// A node counts the time anew when it loads its data, which it does in the second half of its start.
		renewed := (restart.Started+restart.Ready)/2 + lifetime
		if len(restart.Nodes) < e.nodes {
			// The other nodes drop the service, and after the same time again they delete its settings for the whole cluster.
			renewed = min(renewed, written+2*lifetime)
		}
		expiry = max(expiry, renewed)
	}
	return min(it.end, expiry)
}

func (e *evaluation) isUndisturbed(r entry) bool {
	return e.IsUndisturbed == nil || e.IsUndisturbed(r.event.Sent, r.event.Received)
}

func (e *evaluation) isDue(p period, r entry) bool {
	return r.event.Sent > p.dueFrom && e.isUndisturbed(r)
}

// compareWith adds the findings of all nodes that give another answer than the expected answer.
func (e *evaluation) compareWith(p period, expected entry) {
	var found []Finding
	wrongNodes := map[int]bool{}
	nodesWithDigest := map[string]int{}

	for _, answers := range p.answers {
		for _, f := range e.findingsOfNode(p, expected, answers) {
			found = append(found, f)
			wrongNodes[f.Node] = true
			nodesWithDigest[f.digest]++
		}
	}

	// If all other nodes differ from the writer, the writer may be the node that is wrong. But it is right to lack what it has deleted.
	isWriterAlone := expected.Node == p.write.Node && len(wrongNodes) == e.nodes-1 && !wrongNodes[expected.Node]
	showsDeletion := !p.write.KeepsItem && expected.Digest == refused
	for _, f := range found {
		f.WrongNodes = nodesWithDigest[f.digest]
		if isWriterAlone && !showsDeletion {
			f.Suspects = append(f.Suspects, expected.Node)
		}

		f.IsForGood = p.outlastsRefresh(f)
		e.result.Findings = append(e.result.Findings, f)
	}
}

// findingsOfNode returns a finding for the first wrong answer of a node, and for each other wrong answer that the node repeats later.
// A known defect can explain the first answer, such as another type, and must not cover a later one, such as another content.
func (e *evaluation) findingsOfNode(p period, expected entry, answers []entry) (found []Finding) {
	isWrong := func(r entry) bool { return r.Digest != expected.Digest }
	isReported := map[string]bool{}

	var shown *entry
	for i, r := range answers {
		isDue := e.isDue(p, r) || e.isDueSinceRestart(p, r, shown)
		e.result.HasComparedWrites = e.result.HasComparedWrites || (isDue && expected.Digest != refused)

		if !isWrong(r) {
			shown = &answers[i]
			continue
		}

		// A single wrong answer can be that of a busy node. The run repeats such a read.
		if !isDue || i+1 == len(answers) || !isWrong(answers[i+1]) {
			continue
		}

		next := answers[i+1]
		isNextDue := e.isDue(p, next) || e.isDueSinceRestart(p, next, shown)
		isNew := len(found) == 0 || (next.Digest == r.Digest && !isReported[next.Digest])
		if !isNextDue || !isNew {
			continue
		}

		finding := newFinding(Differs, p, expected, next)
		finding.IsLasting = !slices.ContainsFunc(answers[i:], func(later entry) bool { return !isWrong(later) })
		finding.From = sinceWhen(answers[:i+1], isWrong)
		finding.Until = lastWhen(answers, isWrong)
		if len(found) > 0 {
			finding.From = sinceWhen(answers[:i+1], sameAs(r))
		}
		if shown != nil {
			finding.Code = NotKept
		}

		found = append(found, finding)
		isReported[next.Digest] = true
	}

	e.markLasting(p, found, answers, isWrong)
	return found
}

// markLasting marks the last wrong answer that a node has repeated as lasting, and the wrong answers before it as temporary.
// Otherwise a gap of seconds would count as a lasting loss whenever an outdated value follows it.
func (e *evaluation) markLasting(p period, found []Finding, answers []entry, isWrong func(entry) bool) {
	repeated := len(answers) - 1
	for repeated > 0 && isWrong(answers[repeated]) && answers[repeated].Digest != answers[repeated-1].Digest {
		repeated--
	}
	if repeated <= 0 {
		return
	}

	final := answers[repeated]
	isFinal := func(f Finding) bool { return f.digest == final.Digest }
	if !e.isDue(p, final) || !slices.ContainsFunc(found, isFinal) {
		return
	}

	for i, f := range found {
		last := lastWhen(answers, func(r entry) bool { return r.Digest == f.digest })
		switch {
		case isFinal(f):
			found[i].IsLasting = true
		case last < final.event.Sent:
			found[i].IsLasting = false
			found[i].Until = last
		}
	}
}

// sinceWhen returns the time of the first read in the last row of matching reads.
func sinceWhen(answers []entry, matches func(entry) bool) (since time.Duration) {
	for _, r := range slices.Backward(answers) {
		if !matches(r) {
			break
		}
		since = r.event.Sent
	}
	return since
}

// lastWhen returns the time of the last matching read.
func lastWhen(answers []entry, matches func(entry) bool) time.Duration {
	for _, r := range slices.Backward(answers) {
		if matches(r) {
			return r.event.Sent
		}
	}
	return 0
}

// isDueSinceRestart is for data that may expire before the time for recovery has passed. A node that has shown such data since its
// start has loaded that data, and must keep it.
func (e *evaluation) isDueSinceRestart(p period, r entry, shown *entry) bool {
	if shown == nil || r.event.Sent <= p.dueFrom || !p.mayExpire() {
		return false
	}

	for _, restart := range slices.Backward(e.Restarts) {
		if restart.Down <= r.event.Received && slices.Contains(restart.Nodes, r.Node) {
			return p.write.event.Received < restart.Down && restart.Started <= shown.event.Sent
		}
	}
	return false
}

// compareNodes is for data without an expected answer. A write without an acknowledgement can take effect at any time, so the nodes
// may differ for the time of replication.
func (e *evaluation) compareNodes(p period) {
	isReported := map[[2]string]bool{}
	for i, one := range p.answers {
		for _, other := range p.answers[i+1:] {
			if len(one) == 0 || len(other) == 0 {
				continue
			}

			a := one[len(one)-1]
			b := other[len(other)-1]
			digests := [2]string{min(a.Digest, b.Digest), max(a.Digest, b.Digest)}
			if !e.isDue(p, a) || !e.isDue(p, b) || isReported[digests] {
				continue
			}

			since := max(sinceWhen(one, sameAs(a)), sinceWhen(other, sameAs(b)))
			if a.Digest != b.Digest && min(a.event.Sent, b.event.Sent)-since >= e.Replication {
				finding := newFinding(Disagree, p, a, b)
				finding.From = since
				finding.Suspects = append(finding.Suspects, a.Node)
				finding.IsLasting = true
				finding.IsForGood = p.outlastsRefresh(finding)
				finding.WrongNodes = p.nodesEndingWith(b)
				finding.OpposedNodes = p.nodesEndingWith(a)

				e.result.Findings = append(e.result.Findings, finding)
				isReported[digests] = true
			}
		}
	}
}

func (p period) nodesEndingWith(answer entry) (count int) {
	for _, answers := range p.answers {
		if len(answers) > 0 && answers[len(answers)-1].Digest == answer.Digest {
			count++
		}
	}
	return count
}

func sameAs(r entry) func(entry) bool {
	return func(other entry) bool { return other.Digest == r.Digest }
}

// findNotShown adds a finding if the node of a write answers all its reads as it did before that write. The same holds if the write
// is no deletion, and the node refuses all those reads: these new answers would otherwise become the expected answers.
func (e *evaluation) findNotShown(it *itemRecording, w *entry, expected map[string]entry) {
	keys := slices.Sorted(maps.Keys(w.Before))
	isUnchanged := w.isUnchangedIn(expected)
	isDestroyed := w.KeepsItem
	for _, key := range keys {
		answer, isKnown := expected[key]
		isDestroyed = isDestroyed && isKnown && answer.Digest == refused
	}
	if len(keys) == 0 || (!isUnchanged && !isDestroyed) {
		return
	}

	answer := expected[keys[0]]
	finding := newFinding(NotShown, period{item: it, key: keys[0], write: w}, answer, answer)
	finding.IsLasting = true
	finding.Wrong = []string{reports.WrongNotShown}
	if !isUnchanged {
		finding.Wrong = []string{reports.WrongMissing}
	}
	e.result.Findings = append(e.result.Findings, finding)
}

// findUnanswered notes a node whose last read of a live item has had no answer, although no fault could affect it.
func (e *evaluation) findUnanswered(it *itemRecording, key string) {
	isSeen := make([]bool, e.nodes)
	for _, r := range slices.Backward(it.reads[key]) {
		isLast := !isSeen[r.Node]
		isSeen[r.Node] = true

		hasData := it.IsUnwritten || (len(it.writes) > 0 && r.event.Sent > it.writes[0].event.Sent && it.end == never)
		if isLast && r.Digest == "" && hasData && e.isUndisturbed(r) {
			e.result.Unanswered = r.answer
			e.result.UnansweredAt = r.Node
		}
	}
}
