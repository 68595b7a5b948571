package suites

import (
	"encoding/json"
	"errors"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The labels of checks for which the server must reach this machine.
const (
	LabelConnection = "needs:connection"
	LabelDatagram   = "needs:datagram"
)

// unreachableFact is the fact with which a scenario ends if the server may be unable to reach this machine.
const unreachableFact = "unreachable"

// recordUnreachable turns an UnreachableError into a fact. As an error, it would count against the server.
func recordUnreachable(rec *engine.Recorder, err error) error {
	unreachable, is := errors.AsType[*client.UnreachableError](err)
	if !is {
		return err
	}
	rec.Fact(unreachableFact, unreachable.Reason)
	return nil
}

// needingReach labels a check whose scenario waits for the server to reach this machine, and makes it inconclusive after that fact.
func needingReach(check engine.Check, plan client.Plan) engine.Check {
	if !plan.NeedsConnections && !plan.NeedsDatagrams {
		return check
	}
	if plan.NeedsConnections {
		check.Labels = append(check.Labels, LabelConnection)
	}
	if plan.NeedsDatagrams {
		check.Labels = append(check.Labels, LabelDatagram)
	}
	verify := check.Verify
	check.Verify = func(g gomega.Gomega, h engine.History) {
		for _, e := range h.Events() {
			var reason string
			if e.Kind == reports.KindFact && e.Name == unreachableFact && json.Unmarshal(e.Data, &reason) == nil {
				h.Decide(reports.Inconclusive, reports.CodeUnreachable, reason+"; if the server cannot reach this machine, add --one-way")
			}
		}
		verify(g, h)
	}
	return check
}
