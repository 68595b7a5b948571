package compare

import "github.com/nacos-tck/nacos-tck/bench/result"

// workLimit says by how much the work of equal servers can differ. The parts add up.
type workLimit struct {
	// inSet, inPair and apart are fractions of the old value: in a set, in a single pair, and in tests at different times.
	inSet, inPair, apart float64
	// perRequest is for the lengths of names, ports and numbers.
	perRequest float64
	// perSecond is for timers, and for the writes that are read back.
	perSecond float64
	// burst is for what happens once in a while. It applies only to totals, because slices with a burst are trimmed.
	burst float64
	// ofSentBytes is a multiple of the bytes that the old server sends to clients.
	ofSentBytes float64
}

var workLimits = map[result.WorkKind]workLimit{
	// Nacos merges the changes of half a second into one push, and probes each silent connection.
	result.Pushes:    {inSet: 0.2, inPair: 0.2, apart: 0.3, perSecond: 2, burst: 100},
	result.SentBytes: {inSet: 0.03, inPair: 0.03, apart: 0.05, perRequest: 16, perSecond: 1 << 10},
	// Tomcat writes its access log in blocks of up to 128 kB.
	result.LogBytes: {inSet: 0.05, inPair: 0.05, apart: 0.15, perRequest: 16, perSecond: 1 << 10, burst: 256 << 10},
	// A page counts again after each sync, which several writes can share. Snapshots, checkpoints and compactions are bursts.
	result.FileBytes: {inSet: 0.5, inPair: 0.5, apart: 1, perSecond: 256 << 10, burst: 64 << 20},
	// Outside a set, Java's compiler C2 removes other allocations in each process, and at other times.
	// Jackson keeps one buffer for each thread. A thread whose buffer is too small for a message allocates up to one more copy each time.
	result.AllocatedBytes: {inSet: 0.07, inPair: 0.2, apart: 0.25, perSecond: 128 << 10, burst: 8 << 20, ofSentBytes: 1},
	// The pool of connections sends SELECT 1 on each connection that was idle for half a second.
	result.Statements: {inSet: 0.05, inPair: 0.05, apart: 0.1, perSecond: 10, burst: 200},
	// Timers scan whole tables.
	result.Rows: {inSet: 0.1, inPair: 0.1, apart: 0.25, perSecond: 10, burst: 10_000},
}

// background returns the part of the limit that does not grow with the old value, per request.
func (l workLimit) background(old result.Amount, withBurst bool) float64 {
	total := l.perSecond * old.Seconds
	if withBurst {
		total += l.burst
	}
	return l.perRequest + total/float64(old.Requests)
}

// noiseOfBuffers returns the part of the limit that grows with the size of answers and pushes, per request.
func (t trial) noiseOfBuffers(k result.WorkKind) float64 {
	sent, _ := t.amountsOf(result.SentBytes)
	if len(sent) == 0 {
		return 0
	}
	return workLimits[k].ofSentBytes * sent.sum().PerRequest()
}

// usualBurst returns by how much a burst can raise the total of an equal server, per request. Two servers can differ by one of the bursts
// that the old server has.
func (l workLimit) usualBurst(old amounts) float64 {
	largest := l.burst
	for _, turn := range old {
		largest = max(largest, turn.Total)
	}
	return largest / float64(old.sum().Requests)
}

// usualWorkFactor returns the factor of the table for the design.
func (t trial) usualWorkFactor(k result.WorkKind) float64 {
	limit := workLimits[k]
	fraction := limit.apart
	if t.scenarios > 0 {
		fraction = limit.inSet
	} else if t.design == paired {
		fraction = limit.inPair
	}

	if t.disturbed || !t.hasOneGenerator() {
		fraction *= 2
	}
	return 1 + fraction
}

// workNoiseFactor returns the factor by which the work per request can differ between equal servers.
func (t trial) workNoiseFactor(k result.WorkKind, before, after amounts) float64 {
	// The work of timers and of the start is divided among the requests, whose number differs with workers or another --duration.
	factor := t.usualWorkFactor(k) * largerRatio(before.meanRequests(), after.meanRequests())

	// Pushes are sent, logged and allocated, so their noise is also noise of these figures.
	oldPushes, newPushes := t.amountsOf(result.Pushes)
	followsPushes := k == result.SentBytes || k == result.LogBytes || k == result.AllocatedBytes
	if followsPushes && len(oldPushes) > 0 && len(newPushes) > 0 {
		few := workLimits[result.Pushes].background(oldPushes.sum(), false)
		ratio := largerRatio(oldPushes.sum().PerRequest()+few, newPushes.sum().PerRequest()+few)
		factor *= min(ratio, t.usualWorkFactor(result.Pushes))
	}
	return factor
}

func largerRatio(a, b float64) float64 { return max(a/b, b/a) }
