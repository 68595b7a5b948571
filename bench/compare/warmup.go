package compare

import "github.com/nacos-tck/nacos-tck/bench/result"

// Two servers that each need more than crowdedCPUShare of all processors wait for each other and for the load generator. Their
// latencies then show which one the scheduler has preferred: two cold processes of Nacos 2.5.1 on two cores differed by 70 %.
const (
	crowdedCPUShare = 0.3
	crowdedDoubt    = "the first server needs so much of this machine that the two servers slow each other down: " +
		"lower --rate, or give servers that are still compiling a longer --duration"
)

// countWarmUpTurns returns the number of turns at the start in which two servers like the first did not fit on the machine. If
// they never did, it returns 0 and false.
//
// Only the first server decides, so that the second cannot avoid its verdict by wasting CPU time.
func countWarmUpTurns(first []*result.Run) (turns int, warmedUp bool) {
	// Workers load one server at a time, so the servers do not compete.
	if len(first) == 0 || usesWorkers(first[0]) {
		return 0, true
	}
	const averagedTurns = 20 // so that one calm turn does not end the warm-up
	window := min(averagedTurns, len(first))
	for start := 0; start+window <= len(first); start++ {
		if meanCPUShare(first[start:start+window]) <= crowdedCPUShare {
			return start, true
		}
	}
	return 0, false
}

// meanCPUShare returns the fraction of all processors that the server used. It counts as 0 where it was not measured.
func meanCPUShare(turns []*result.Run) float64 {
	mean := 0.0
	for _, turn := range turns {
		if turn.Server != nil {
			mean += turn.Server.CPUShare / float64(len(turns))
		}
	}
	return mean
}
