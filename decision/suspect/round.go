package suspect

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Round says what to repeat on each build.
type Round struct {
	// Cases has the ids of cases, or the names of races, by their check. A check without cases is repeated whole.
	Cases map[string][]string
	// Times is the number of repetitions, and SequentialTimes that number for scenarios that must run one after the other.
	Times, SequentialTimes int
	// IsReplay is true if each check runs once as in the main run. Only the named cases are repeated, after the others.
	IsReplay bool
	// NeedsRestart asks for new servers. A server can get into a state by chance, and then all its attempts agree.
	NeedsRestart bool
}

// roundFor returns a round for some cases, after they have had a number of earlier rounds.
func roundFor(cases map[string][]string, earlier int) Round {
	const mostCopies, firstSequential, laterSequential = 512, 3, 6

	round := Round{Cases: cases, Times: decision.Attempts[min(earlier, len(decision.Attempts)-1)], SequentialTimes: laterSequential}
	round.NeedsRestart = earlier >= fewestRounds && earlier < len(decision.Attempts)
	if earlier == 0 {
		round.SequentialTimes = firstSequential
	}

	wholeChecks := 0
	for _, ids := range cases {
		if len(ids) == 0 {
			wholeChecks++
		}
	}
	round.Times = min(round.Times, max(decision.Attempts[0], mostCopies/max(1, wholeChecks)))
	return round
}

// WholeChecks returns a round that runs some checks as the main run does.
func WholeChecks(ids []string) Round {
	round := Round{Cases: map[string][]string{}}
	for _, id := range ids {
		round.Cases[id] = nil
	}
	return round
}

// Judge applies the baseline and the expectations of the main run to the results of each recording of the round. A known race is a
// new failure here, so that it can be counted.
func (r Round) Judge(main *reports.Log, recordings [][]reports.Result) (all []reports.CheckResult) {
	log := reports.Log{Header: main.Header, Expectations: decision.WithoutRaces(main.Expectations), End: &reports.End{}}
	for _, planned := range main.Plan.Checks {
		if _, isRepeated := r.Cases[planned.ID]; isRepeated {
			log.Plan.Checks = append(log.Plan.Checks, planned)
		}
	}

	for _, results := range recordings {
		log.Results = slices.Clone(results)
		for i, result := range results {
			if result.Code == reports.CaseDiffers && len(r.Cases[result.Check]) == 0 {
				log.Results[i].Baseline = nil // a changed answer would replace the failure that is the suspect
			}
		}
		all = append(all, decision.Assemble(&log).Checks...)
	}
	return all
}
