package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestListOfPlan(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	for _, test := range []struct{ args, runs, leftOut string }{
		{"list", "heartbeat\n", "its tier is strict; --tier strict runs it\n"},
		{"list --line 3.0 --all", "takes about 4m", "does not apply to line 3.0\n"},
		{"list --select auth", "0 ms", "needs a login"},
		{"list --tier strict", "lifecycle\n", "its tier is core; --tier core runs it\n"},
		{"list --select naming.lifecycle.unknown-route", "1  lifecycle\n", "not selected\n"}, // strict
	} {
		r := run(t, strings.Fields(test.args)...)
		r.check(t, reports.ExitExpected)
		runs, leftOut, _ := strings.Cut(r.stdout, "Checks that do not run")
		if !strings.Contains(runs, test.runs) || !strings.Contains(leftOut, test.leftOut) {
			t.Errorf("%s: expected %q and %q, found:\n%s", test.args, test.runs, test.leftOut, r.stdout)
		}
	}
}

func TestListsSayWhatNoRunHasConfirmed(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ args, has, lacks string }{
		{"defects --line 3.2.0", "The source suggests that 3.3.1 fixes it; no run has confirmed that.", "form-lost-in-distro-filter"},
		{"defects --line 3.2", "form-lost-in-distro-filter", "list-without-cluster-incomplete"},
		{"changes 3.2.2 3.2.3", "Defects whose fix no run has confirmed", "Defects fixed, or gone"},
		{"changes 3.2.0 3.2.1", "Defects fixed, or gone", "no run has confirmed"},
	} {
		r := run(t, strings.Fields("list "+test.args)...)
		if !strings.Contains(r.stdout, test.has) || strings.Contains(r.stdout, test.lacks) {
			t.Errorf("%s: expected %q and not %q, found:\n%s", test.args, test.has, test.lacks, r.stdout)
		}
	}
}

func TestListOfDefects(t *testing.T) {
	t.Parallel()
	text, encoded := run(t, "list", "defects"), run(t, "list", "defects", "--json")
	text.check(t, reports.ExitExpected)
	var defects []struct{ ID, Command, Untested string }
	if err := json.Unmarshal([]byte(encoded.stdout), &defects); err != nil || len(defects) == 0 {
		t.Fatalf("%d defects, %v", len(defects), err)
	}
	for _, d := range defects {
		if !strings.Contains(text.stdout, d.ID+" (Nacos ") {
			t.Errorf("%s is in the JSON and not in the text", d.ID)
		}
		if (d.Command == "") == (d.Untested == "") {
			t.Errorf("%s: expected a command or the reason for having none, found %+v", d.ID, d)
		}
		if d.Command != "" {
			if err := parse(strings.Fields(d.Command)[1:], true); err != nil {
				t.Errorf("%s: %s: %v", d.ID, d.Command, err)
			}
		}
	}
}

func TestADefectOfChaosRunsIsListedWithItsScenario(t *testing.T) {
	t.Parallel()

	var defects []struct{ ID, Command string }
	if err := json.Unmarshal([]byte(run(t, "list", "defects", "--json").stdout), &defects); err != nil {
		t.Fatal(err)
	}
	commands := map[string]string{}
	for _, d := range defects {
		commands[d.ID] = d.Command
	}

	for id, expected := range map[string]string{
		"service-deleted-after-return": "nacos-tck chaos run kill-all --dist nacos.zip --defects",
		"tag-not-copied":               "nacos-tck chaos run steady --dist nacos.zip --defects --mysql start",
		"gaps-at-handover":             "nacos-tck chaos run partition --dist nacos.zip --defects --tier core,complete,strict",
	} {
		if commands[id] != expected {
			t.Errorf("%s: expected %q, found %q", id, expected, commands[id])
		}
	}
}
