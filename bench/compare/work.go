package compare

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// workSlices is small, so that a slice is longer than the delay of a push or of a buffered log.
const workSlices = 10

func workDefinitions() (all []definition) {
	for _, k := range result.WorkKinds() {
		noun := k.Noun()
		all = append(all, definition{
			name: strings.ToUpper(noun[:1]) + noun[1:] + " per request", kind: work, work: k,
			value: func(i interval) float64 { return amountOf(i.run, k).PerRequest() },
		})
	}
	return all
}

// amountOf also finds the pushes in results up to 0.7.0, which have no other work. All releases with results have counted pushes.
func amountOf(run *result.Run, k result.WorkKind) result.Amount {
	if run.Work == nil && k == result.Pushes {
		return result.Amount{Total: float64(run.Pushes), Requests: run.Total.OK, Seconds: run.Load.Duration}
	}
	return run.Work[k]
}

// amounts are the known amounts of one kind in the turns or tests of a server.
type amounts []result.Amount

// amountsOf leaves out a turn of both servers if one server has no amount in it.
func (t trial) amountsOf(k result.WorkKind) (before, after amounts) {
	known := func(runs, others []*result.Run) (found amounts) {
		for i, run := range runs {
			lacksPartner := t.design == paired && !amountOf(others[i], k).IsKnown()
			if amount := amountOf(run, k); amount.IsKnown() && !lacksPartner {
				found = append(found, amount)
			}
		}
		return found
	}
	return known(t.before, t.after), known(t.after, t.before)
}

func (a amounts) sum() (all result.Amount) {
	all.Files = map[string]float64{}
	for _, amount := range a {
		all.Total += amount.Total
		all.NotAppended += amount.NotAppended
		all.Requests += amount.Requests
		all.Seconds += amount.Seconds
		all.Uncertainty = math.Hypot(all.Uncertainty, amount.Uncertainty)
		for name, bytes := range amount.Files {
			all.Files[name] += bytes
		}
	}
	return all
}

func (a amounts) meanRequests() float64 { return float64(a.sum().Requests) / float64(len(a)) }

// inSlices returns the work per request in each slice.
func (a amounts) inSlices() []float64 {
	values := make([]float64, min(len(a), workSlices))
	for i := range values {
		values[i] = a[len(a)*i/len(values) : len(a)*(i+1)/len(values)].sum().PerRequest()
	}
	return values
}

// asWhole returns the work per request with the uncertainty of its reading.
func (a amounts) asWhole() estimate {
	const (
		likeNormalDistribution = 1000
		minVariance            = 1e-18 // keeps exact counts from causing a division by 0
	)
	all := a.sum()
	standardError := all.Uncertainty / float64(all.Requests)
	return estimate{mean: all.PerRequest(), variance: standardError*standardError + minVariance, degreesOfFreedom: likeNormalDistribution}
}

// workChange estimates new minus old. It uses no logarithms, because a count can be 0.
func (t trial) workChange(before, after amounts) (change estimate, isOfWholeTests bool) {
	switch {
	case min(len(before), len(after)) < minSampleSize:
		return after.asWhole().minus(before.asWhole()), true
	case t.design == paired:
		return trimmedMean(pairwiseDifferences(before.inSlices(), after.inSlices())), false
	default:
		return trimmedMean(after.inSlices()).minus(trimmedMean(before.inSlices())), false
	}
}

// compareWork is the rule for counts per request.
func (t trial) compareWork(d definition) (f Figure, known bool) {
	before, after := t.amountsOf(d.work)
	old := before.sum()
	if len(before) == 0 || len(after) == 0 || old.Total+after.sum().Total == 0 || t.mayCountOtherLogs(before, after) {
		return Figure{}, false
	}

	if t.design == paired {
		after = withEqualBuffers(before, after)
	}
	change, isOfWholeTests := t.workChange(before, after)
	margin := change.marginOfError()
	f = figureWithoutInterval(old.PerRequest(), max(0, old.PerRequest()+change.mean))

	// These limits are amounts per request.
	background := workLimits[d.work].background(old, isOfWholeTests)
	noise := f.Old*(t.workNoiseFactor(d.work, before, after)-1) + background + t.noiseOfBuffers(d.work)
	allowed := f.Old * t.maxRegression

	// The trimmed slices lack the bursts, so the upper bound must cover the totals.
	totalChange := after.sum().PerRequest() - f.Old
	upperBound := max(change.mean+margin, totalChange)

	if f.Old > 0 {
		f.Low = max(-1, (change.mean-margin)/f.Old)
		f.High = max(-1, upperBound/f.Old)
		f.allowedChange = t.maxRegression
		f.noiseFactor = 1 + noise/f.Old
	} else {
		f.detectionLimit = max(noise, upperBound)
	}

	// The totals must agree with the slices. A server that does the same work in fewer bursts has less work in most slices.
	totalsAgree := math.Abs(totalChange) > noise && totalChange*change.mean > 0
	counts := totalsAgree && t.canJudge(d.work)
	if counts {
		f.P = min(1, change.pValueBeyond(noise)*float64(len(workLimits)))
	}

	f.Verdict = f.Outcome(t.minChange)
	if f.Verdict == Same && upperBound > allowed {
		f.Verdict = Unresolved
		f.probablyWorse = counts && change.mean-margin > max(noise, allowed)
		f.stillGrowing = counts && change.mean > max(noise, allowed)
	}

	hasSlices := t.design == paired && !isOfWholeTests
	if hasSlices && f.Verdict != Worse && totalChange > max(allowed, noise+workLimits[d.work].usualBurst(before)) {
		f.New = f.Old + totalChange
		f.probablyWorse = true
		f.hasLargeTotal = true
	}
	if f.Verdict == Worse {
		f.file = t.fileThatExplains(change.mean, before, after)
	}

	// The turns that were counted can show more work, but cannot rule it out.
	isWhole := countUnknown(t.before, d.work)+countUnknown(t.after, d.work) == 0
	return f, isWhole || f.Verdict == Worse || f.probablyWorse || f.stillGrowing
}

// countUnknown returns the number of turns or tests in which a count has failed.
func countUnknown(runs []*result.Run, k result.WorkKind) (count int) {
	for _, run := range runs {
		if amountOf(run, k).Unknown != "" {
			count++
		}
	}
	return count
}

// doubtsAboutLogs is for a new server that rotates its logs far more often. The bytes of such turns are unknown, and may be most of its log.
// Equal servers rotate equally often, but not in the same turns.
func (t trial) doubtsAboutLogs() []string {
	const usualTurns = 2

	before := countUnknown(t.before, result.LogBytes)
	after := countUnknown(t.after, result.LogBytes)
	if t.design != paired || after <= 2*before+usualTurns {
		return nil
	}

	const doubt = "the new server may write more log: it has opened, closed or rotated a log in %d turns, the old server in %d"
	return []string{fmt.Sprintf(doubt, after, before)}
}

// HasUnexplainedWork reports whether the new server has done far more work in total, although most of its turns do not show that.
// Such bursts keep it from passing. A second test shows whether they come again.
func (c Comparison) HasUnexplainedWork() bool {
	return slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.hasLargeTotal })
}

// canJudge is false for the files of a running server at different times, when it may have had other users.
func (t trial) canJudge(k result.WorkKind) bool {
	return t.design != separate || t.after[0].Target.Own || k == result.Pushes || k == result.SentBytes
}

// notesAboutWork names the work that could not be read, or only on one server.
func (t trial) notesAboutWork() (notes []string) {
	var reasons []string
	nouns := map[string][]string{}
	for _, k := range result.WorkKinds() {
		reason := t.whyNotCompared(k)
		if reason != "" && nouns[reason] == nil {
			reasons = append(reasons, reason)
		}
		nouns[reason] = append(nouns[reason], k.Noun())
	}

	for _, reason := range reasons {
		notes = append(notes, fmt.Sprintf("not compared: %s: %s", strings.Join(nouns[reason], ", "), reason))
	}
	return notes
}

// whyNotCompared returns "" for work that has a figure, and for work that neither server has.
func (t trial) whyNotCompared(k result.WorkKind) (reason string) {
	before, after := t.amountsOf(k)
	if t.mayCountOtherLogs(before, after) {
		return "one version of nacos-tck may have counted them only in part: measure the old server again"
	}
	if _, hasFigure := t.compareWork(definition{work: k}); hasFigure {
		return ""
	}

	for _, run := range slices.Concat(t.before, t.after) {
		amount := amountOf(run, k)
		reason = cmp.Or(amount.Unknown, reason)
		if amount.Total > 0 {
			reason = cmp.Or(reason, "known for only one of the servers")
		}
	}
	return reason
}

// describeComparedWork names the kinds of work that a server has passed with.
func (c Comparison) describeComparedWork() []string {
	var nouns []string
	for _, k := range result.WorkKinds() {
		if slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.work == k }) {
			nouns = append(nouns, k.Noun())
		}
	}

	if len(nouns) == 0 {
		return nil
	}
	return []string{"not clearly worse, per request: " + strings.Join(nouns, ", ")}
}
