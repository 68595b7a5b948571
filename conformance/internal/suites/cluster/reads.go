package cluster

import (
	"fmt"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// replication is the limit of chaos runs. Other checks of the area test how quick the nodes are.
const replication = 15 * time.Second

func describedReads() scenario {
	return scenario{
		ID:          "cluster.described-reads",
		Description: "Each kind of data is written at one node, and every node gets all described reads.",
		APIs:        suites.AnyHTTP,
		Run:         func(s *client.Session) { s.SendDescribedReads(replication) },
		Checks:      []suites.Check{suites.NewCheck("same-answers.all", sameAnswers)},
	}
}

func sameAnswers(g gomega.Gomega, h engine.History) {
	recording, err := readback.Decode(h.Events())
	if err != nil {
		h.Decide(reports.Untestable, "prerequisite", err.Error())
	}

	var result readback.Result
	if recording != nil {
		result = recording.Evaluate(readback.Conditions{Replication: replication})
	}

	switch {
	case len(result.Findings) > 0:
		failForAnswers(h, result.Findings)
	case result.Unanswered != nil:
		h.AddEvidence(*result.Unanswered)
		h.Decide(reports.Fail, "no-answer", nodeName(result.UnansweredAt)+" gives no answer to a read")
	case !result.HasComparedWrites:
		h.Decide(reports.Untestable, "prerequisite", "expected data that all nodes can be asked for, found that no write was acknowledged")
	default:
		// The engine lets no check pass without an assertion.
		g.Expect(result.Findings).To(gomega.BeEmpty())
	}
}

// failForAnswers has a symptom for each read that differs, so that no known failure covers another read.
func failForAnswers(h engine.History, findings []readback.Finding) {
	var symptoms []reports.Symptom
	for _, f := range findings {
		if symptom := (reports.Symptom{Code: "wrong-body", Case: readback.OperationOf(f.Read)}); !slices.Contains(symptoms, symptom) {
			symptoms = append(symptoms, symptom)
		}
	}
	h.ReportSymptoms(symptoms)

	first := findings[0]
	for _, e := range first.Evidence {
		h.AddEvidence(*e)
	}

	began, _ := h.First()
	words := readback.Words{Node: nodeName, Time: func(t time.Duration) string { return reports.Duration(t - began.Sent) }}
	h.Decide(reports.Fail, "wrong-body", first.Describe(words))
}

// nodeName counts from 1, as all checks of the area do.
func nodeName(index int) string { return fmt.Sprint("node ", index+1) }
