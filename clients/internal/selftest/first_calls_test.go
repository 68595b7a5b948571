package selftest

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/clients"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestRefusedFirstCallStopsTheRunAndShowsTheAnswer(t *testing.T) {
	t.Parallel()
	for exit, selected := range map[int][]string{reports.ExitFailed: nil, reports.ExitInconclusive: {"client.redo.instances"}} {
		g := NewWithT(t)
		log, took := record(t, overHTTP.client(defects{OmitsServiceName: true}).Serve, "", engine.Options{Select: selected})
		g.Expect(took).To(BeNumerically("<", time.Second))
		expectNoRepetition(t, log)

		run := clients.Assemble(log)
		g.Expect(run.Exit).To(Equal(exit))
		g.Expect(len(run.Problems())).To(BeNumerically("<=", 2))

		var console strings.Builder
		reports.WriteConsole(&console, run, reports.ConsoleOptions{})
		for _, text := range []string{"The run was stopped", `"op":"register"`, "POST /nacos/v1/ns/instance?", "'serviceName' is required"} {
			g.Expect(console.String()).To(ContainSubstring(text))
		}
	}
}

func TestBrokenKindOfClientDoesNotStopTheChecksOfTheOther(t *testing.T) {
	t.Parallel()
	log, _ := record(t, overHTTP.client(defects{OmitsServiceName: true}).Serve, "", engine.Options{Select: []string{"client.redo.listeners.cut"}})
	NewWithT(t).Expect(clients.Assemble(log).Exit).To(Equal(reports.ExitExpected))
}
