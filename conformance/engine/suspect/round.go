package suspect

import (
	"slices"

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
}

// rounds has the sizes of the rounds that a suspect can get.
var rounds = []Round{{Times: 8, SequentialTimes: 3}, {Times: 16, SequentialTimes: 6}, {Times: 1, SequentialTimes: 1}}

// WholeChecks returns a round that runs some checks as the main run does.
func WholeChecks(ids []string) Round {
	round := Round{Cases: map[string][]string{}}
	for _, id := range ids {
		round.Cases[id] = nil
	}
	return round
}

// Judge applies the baseline and the expectations of the main run to the results of each recording of the round.
func (r Round) Judge(main *reports.Log, recordings [][]reports.Result) (all []reports.CheckResult) {
	log := reports.Log{Header: main.Header, Expectations: main.Expectations, End: &reports.End{}}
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
		all = append(all, reports.Assemble(&log).Checks...)
	}
	return all
}
