package compare

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/internal/identity"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// whyNotComparable returns the reasons why two separate tests say nothing about each other.
func whyNotComparable(before, after *result.Run) []string {
	if doubt := FleetDifference(before, after); doubt != "" {
		return []string{doubt}
	}

	var reasons []string
	if difference := identity.Difference(before, after); difference != "" {
		reasons = append(reasons, "the scenarios differ: "+difference)
	} else if difference := loadDifference(before.Load, after.Load); difference != "" {
		reasons = append(reasons, difference)
	}
	if before.Target.Kind() != after.Target.Kind() {
		reasons = append(reasons, fmt.Sprintf("the targets differ: %s, and %s: use bench pair for servers of different kinds",
			before.Target.Kind(), after.Target.Kind()))
	}
	if before.Environment.Sidecars != after.Environment.Sidecars {
		reasons = append(reasons, "the sidecars of the load generators differ: a proxy adds to the latency")
	} else if before.Environment != after.Environment {
		reasons = append(reasons, "the machines or their Go versions differ: figures are comparable only on equal ones")
	}
	if before.Stop != nil {
		reasons = append(reasons, "the old result is partial: "+before.Stop.Message)
	}
	// A new server that falls silent is compared all the same, because it can still be shown to be worse.
	if after.Stop != nil && after.Stop.Cause != result.TargetLost {
		reasons = append(reasons, "the new result is partial: "+after.Stop.Message)
	}
	return reasons
}

// loadDifference says how two loads differ, or returns "" if they are comparable.
func loadDifference(before, after result.Load) string {
	x := withoutSeedAndDuration(before)
	y := withoutSeedAndDuration(after)
	switch {
	case x == y:
		return ""
	case x.String() != y.String():
		return fmt.Sprintf("the loads differ: %s, and %s", before, after)
	case x.Part != y.Part:
		return "the loads differ in --part: compare the results of bench merge"
	default: // they differ in a setting that String leaves out
		return fmt.Sprintf("the loads differ: %d and %d requests in flight, connections %d and %d, --nodes %d and %d",
			x.Workers, y.Workers, x.Connections, y.Connections, x.Nodes, y.Nodes)
	}
}

// withoutSeedAndDuration removes the settings in which comparable loads may differ.
func withoutSeedAndDuration(load result.Load) result.Load {
	load.Seed = 0
	load.Duration = 0
	return load
}

// doubtsAboutResults returns the reasons why two comparable tests cannot show that the new server is as good as the old one.
func doubtsAboutResults(before, after *result.Run) []string {
	const tooFewSeconds = warmUpSeconds + minSampleSize
	var doubts []string
	if after.Stop != nil {
		doubts = append(doubts, "the new result is partial: "+after.Stop.Message)
	} else if min(len(before.Seconds), len(after.Seconds)) <= tooFewSeconds {
		doubts = append(doubts, fmt.Sprintf("a test was too short: expected a --duration of more than %d s", tooFewSeconds))
	}
	if before.Verdict.Value != result.Valid {
		doubts = append(doubts, "the old result is "+describeVerdict(before.Verdict))
	}
	if after.Verdict.Value != result.Valid {
		doubts = append(doubts, "the new result is "+describeVerdict(after.Verdict))
	}
	return append(doubts, doubtsAboutReadBack(after)...)
}

// doubtsAboutReadBack names the kinds of data of which no write could be checked, because the server refused all writes or reads.
func doubtsAboutReadBack(runs ...*result.Run) []string {
	var sums []result.ReadBack
	for _, run := range runs {
		sums = result.AddReadBack(sums, run.ReadBack...)
	}
	var doubts []string
	for _, writes := range sums {
		if writes.Checked() == 0 && writes.Unknown > 0 {
			doubts = append(doubts, fmt.Sprintf("%s: none of %d writes could be read back: %s", writes.Name, writes.Unknown, writes.Error))
		}
	}
	return doubts
}

func describeVerdict(v result.Verdict) string {
	return fmt.Sprintf("%s: %s", v.Value, cmp.Or(strings.Join(v.Reasons, "; "), v.Value.Meaning()))
}

// wasDisturbed reports whether something other than the new server may have changed the figures of two separate tests.
func wasDisturbed(before, after *result.Run) bool {
	// An error is cheaper than an answer, so even an old test whose requests failed is no measure for small changes.
	if before.Verdict.Value != result.Valid {
		return true
	}
	// A new server that fails or falls behind is itself the cause, so the other verdicts excuse nothing.
	return after.Verdict.Value == result.GeneratorLimit || after.Verdict.Value == result.Unstable
}

// doubtsAboutTurns returns doubts about a server that did not do the work of its turns. Such a server can look fast, because an
// error is often cheaper than an answer. server is "first" or "second".
func doubtsAboutTurns(server string, turns []*result.Run) []string {
	if len(turns) == 0 {
		return nil
	}
	if doubt := doubtAboutMissingAnswers(server, turns); doubt != "" {
		return []string{doubt}
	}
	var sum result.Run
	for _, turn := range turns {
		sum.Total.Add(turn.Total.Counts)
		sum.Unanswered += turn.Unanswered
		sum.ReadBack = result.AddReadBack(sum.ReadBack, turn.ReadBack...)
	}
	var doubts []string
	for _, reason := range audit.WrongAnswers(&sum) {
		doubts = append(doubts, fmt.Sprintf("the %s server: %s", server, reason))
	}
	return doubts
}

// doubtAboutMissingAnswers returns "" unless too many requests failed or were dropped. It also looks at each operation, because
// a rare one can fail completely without changing the total much.
func doubtAboutMissingAnswers(server string, turns []*result.Run) string {
	operations := []string{allOperations}
	for _, operation := range turns[0].Operations {
		operations = append(operations, operation.Name)
	}
	for _, operation := range operations {
		var counts result.Counts
		for _, turn := range turns {
			counts.Add(wholeTest(turn, operation).Counts)
		}
		missing := counts.Failed + counts.Dropped
		if audit.TooManyFailed(result.Counts{OK: counts.OK, Failed: missing}) {
			return fmt.Sprintf("%d of %d requests to the %s server failed or were dropped (%s)",
				missing, counts.Due(), server, cmp.Or(operation, "all operations"))
		}
	}
	return ""
}
