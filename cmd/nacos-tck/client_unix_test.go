//go:build unix

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

// TestClientFromRunToReports uses the built-in SDK, which cannot register a persistent instance on line 3.2.
func TestClientFromRunToReports(t *testing.T) {
	t.Parallel()
	const finding = "The client cannot register a persistent instance"
	out := filepath.Join(t.TempDir(), "results")
	known := filepath.Join(t.TempDir(), "known.yaml")
	selected := []string{"client", "--select", "client.connection.persistent-by-ability"}
	first := run(t, append(selected, "--out", out, "--write-expectations", known)...)
	expectOutput(t, first, reports.ExitFailed, finding, "1 of 2 checks passed")
	expectOutput(t, run(t, append(selected, "--expectations", known)...), reports.ExitExpected, "1 known failure")
	expectOutput(t, run(t, "report", "judge", "--verbose", out), reports.ExitFailed, finding, "the client meets the requirement")
	expectOutput(t, run(t, "report", "merge", out), reports.ExitExpected, "nacos-sdk-go", "1 requirement that a client does not meet")
}

func TestClientWithABrokenAdapter(t *testing.T) {
	r := run(t, "client", "--select", "client.redo.instances", "--adapter", "echo no module nacos >&2; exit 3")
	expectOutput(t, r, reports.ExitFailed, "the adapter has ended (exit status 3); its output: no module nacos (3 checks)")
	if strings.Contains(r.stderr, "--write-expectations") {
		t.Errorf("expected no advice to accept a broken adapter, found %s", r.stderr)
	}
}

func TestClientRefusesBadFlags(t *testing.T) {
	run(t, "client", "--adapter", " ").check(t, reports.ExitUsage, "--adapter: expected a command")
	run(t, "client", "--base", "").check(t, reports.ExitUsage, "--base: expected the command")
	run(t, "client", "--base", "exit 3").check(t, reports.ExitTarget, "--base: its first calls do not work")
	run(t, "client", "--parallel", "0").check(t, reports.ExitUsage, "--parallel")
	run(t, "client", "--line", "9").check(t, reports.ExitUsage, "--line")
	run(t, "client", "--line", "1.4").check(t, reports.ExitUsage, "expected a line with the API that nacos-sdk-go uses")
	run(t, "client", "--select", "naming.redo").check(t, reports.ExitUsage, "matches no check")
}

func TestListsKeepClientsAndServersApart(t *testing.T) {
	expectOutput(t, run(t, "list", "requirements", "--clients"), reports.ExitExpected, "client.redo.instances ")
	expectOutput(t, run(t, "list", "--clients"), reports.ExitExpected, "a correct client", "--all runs it")
	if r := run(t, "list", "requirements"); strings.Contains("\n"+r.stdout, "\nclient.") {
		t.Errorf("expected only requirements for servers, found\n%s", r.stdout)
	}
}
