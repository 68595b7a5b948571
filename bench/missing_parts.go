package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// errOperationFails ends a comparison early, so that the operations can be tried one by one.
var errOperationFails = errors.New("all requests of an operation have failed")

// mayLackOperation reports whether the cause of an error can be an operation that a server cannot do.
func mayLackOperation(err error) bool {
	_, isOfPreparation := errors.AsType[*PreparationError](err)
	return isOfPreparation || errors.Is(err, errOperationFails)
}

// missingPart is an operation that a server of a pair cannot do.
type missingPart struct {
	operation string
	// ofOld and ofNew are the refusals of the two servers. Either may be nil.
	ofOld, ofNew error
	// needs are the names that declare the operation as unsupported.
	needs []string
	// foundIn has the API and the sizes with which the operation was refused.
	foundIn *scenario.Scenario
}

// holdsFor reports whether a scenario would be refused too. A server that refuses large data may well take smaller data.
func (m missingPart) holdsFor(s *scenario.Scenario) bool {
	configLength := func(s *scenario.Scenario) int { return cmp.Or(s.ConfigLength, scenario.DefaultConfigLength) }
	return s.API == m.foundIn.API && s.MetadataLength >= m.foundIn.MetadataLength && configLength(s) >= configLength(m.foundIn)
}

// hasFailingOperation reports whether all requests of an operation have failed so far.
func hasFailingOperation(turns []*result.Run) bool {
	succeeded := map[string]bool{}
	for _, run := range turns {
		for _, o := range run.Operations {
			if o.OK+o.Failed > 0 {
				succeeded[o.Name] = succeeded[o.Name] || o.OK > 0
			}
		}
	}

	for _, hasSucceeded := range succeeded {
		if !hasSucceeded {
			return true
		}
	}
	return false
}

// findMissingParts tries each operation of a scenario alone on both servers.
func findMissingParts(ctx context.Context, o Options, s *scenario.Scenario, sources [2]fixtures.Source) (missing []missingPart) {
	if s.KillsNode() { // a trial would be a fault
		return nil
	}

	o.Scenario = s
	population := o.population(s.Length)
	timeout := cmp.Or(o.Timeout, s.RequestTimeout, DefaultTimeout)

	type outcome struct{ refusal, err error }
	outcomes := make([][2]outcome, len(s.Operations))

	var trials sync.WaitGroup
	for i, op := range s.Operations {
		for side, source := range sources {
			trials.Go(func() {
				found := &outcomes[i][side]
				found.refusal, found.err = operation.Try(ctx, source, op.Name(), population, timeout)
			})
		}
	}
	trials.Wait()

	for i, op := range s.Operations {
		old := outcomes[i][0]
		next := outcomes[i][1]

		// A refusal by the new server is a loss only if the old server has shown that it can do the operation.
		if old.refusal != nil || (next.refusal != nil && old.err == nil) {
			missing = append(missing, missingPart{op.Name(), old.refusal, next.refusal, needsOf(op, s, sources[0]), s})
		}
	}
	return missing
}

// needsOf returns the names that declare an operation as unsupported, the narrowest name last.
func needsOf(o scenario.Operation, s *scenario.Scenario, source fixtures.Source) []string {
	if s.API != "" {
		return operation.Needs(o.Name(), fixtures.HTTP+"."+s.API)
	}
	return operation.Needs(o.Name(), fixtures.HTTPAPI(source).Client)
}

// declares reports whether one of the features or parts is declared as unsupported.
func (o Options) declares(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return fixtures.IsDeclared(o.Unsupported, name) })
}

// without returns the scenario with the operations that both servers can do, which may be none.
func without(s *scenario.Scenario, missing []missingPart) *scenario.Scenario {
	rest := *s
	rest.Operations = slices.DeleteFunc(slices.Clone(s.Operations), func(o scenario.Operation) bool {
		return slices.ContainsFunc(missing, func(m missingPart) bool { return m.operation == o.Name() && m.holdsFor(s) })
	})
	return &rest
}

// withMissingParts returns a comparison that names the missing operations. An operation that only the new server lacks makes that
// server worse, whatever is declared. Others leave the comparison unresolved, unless they are declared as unsupported.
func (o Options) withMissingParts(c compare.Comparison, missing []missingPart, old fixtures.Source) compare.Comparison {
	var doubts []string
	for _, m := range missing {
		if m.ofOld == nil {
			c = c.WithLosses(fmt.Sprintf("the new server cannot do %s, which the old server can: %s", m.operation, firstLine(m.ofNew)))
			continue
		}

		who := "neither server can"
		if m.ofNew == nil {
			who = "the old server cannot"
		}
		sentence := fmt.Sprintf("not compared: %s, which %s do: %s", m.operation, who, firstLine(m.ofOld))

		// An older release of Nacos lacks some operations for good reasons.
		if o.declares(m.needs) || (old.Target().IsRelease && m.ofNew == nil) {
			c = c.WithNotes(sentence)
			continue
		}

		name := m.needs[len(m.needs)-1]
		doubts = append(doubts, sentence+"; if that is intended, declare "+name+" as unsupported in the file of --expectations")
	}
	return c.WithDoubts(doubts...)
}
