package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWrongUseOfChaosAndUpgrade(t *testing.T) {
	t.Parallel()
	server, witness := refserver.RunT(t).Addr(), filepath.Join(t.TempDir(), "witness")
	for args, says := range map[string]string{
		"chaos run partiton":                    "did you mean partition",
		"chaos run " + writeFile(t, "steps: 3"): "scenarios",
		"chaos run full-disk":                   "use --process",
		"chaos run partition --nodes 1":         "needs more nodes than 1",
		"chaos run locks":                       "needs line 3.0",
		"chaos --baseline missing":              "--baseline",
		"chaos --base=":                         "found an empty name",
		"chaos run kill --base missing.zip":     "found no file missing.zip",
		"chaos --base 9.9":                      "--base",
		"chaos --base {port}":                   "--base: ",
		"chaos --base " + server:                "expected a distribution, an image or a command",
		"chaos --base 2.5 --target " + server:   "a new build that nacos-tck starts",
		"chaos --base " + t.TempDir():           "--base: ",
		"chaos --parallel 2 --target " + server: "--parallel",
		"chaos explore kill pause":              "one scenario",
		"chaos run --process {port}{members} " + writeFile(t, "scenarios: [{name: x, steps: [{fault: kill, nodes: 0, during: [{fault: pause, nodes: 0}]}]}]"): "cannot begin during",
		"chaos --nodes 0":                   "--nodes",
		"chaos --image a --process b":       "found both",
		"chaos --process server":            "{port}",
		"chaos --fault kill=true":           "need no commands for faults",
		"chaos explore --seeds 0":           "--seeds",
		"chaos run kill --target " + server: "--fault",
		"chaos run kill --target " + server + " --fault kill=>" + witness: "--disposable",
		"upgrade":              "--target",
		"upgrade ./upgrade.sh": "-- before the command",
		"upgrade --target " + server + " -- ./missing.sh":     "missing.sh",
		"upgrade --from 2.5 --to nacos:3":                     "versions of one kind",
		"upgrade --from 1.4 --to 2.0 --read-only":             "--target",
		"upgrade --from 1.4 --to 2.0 --snapshot missing.yaml": "missing.yaml",
		"upgrade --to newest --target " + server:              "such as 2.5.1",
		"upgrade --rollback --target " + server:               "found both",
		"upgrade --from 1.4 --to 2,0":                         `found "2,0"`,
		"upgrade --from 2.5 --to 9.9":                         "--to: expected a release line",
		"upgrade check --from 2.5 --to newest":                `found "newest"`,
		"upgrade check --from 2.5 --to 3.0 --home .":          "application.properties",
	} {
		if r := run(t, strings.Fields(args)...); r.code != reports.ExitUsage || !strings.Contains(r.stderr, says) {
			t.Errorf("%s: expected a usage error with %q, found %+v", args, says, r)
		}
	}
	if _, err := os.Stat(witness); err == nil {
		t.Error("a fault was injected without --disposable")
	}
	run(t, "upgrade", "--target", testenv.ClosedAddress(t)).check(t, reports.ExitTarget)
}

func TestChaosAndUpgradeCommands(t *testing.T) {
	t.Parallel()
	server := refserver.RunT(t, refserver.WithLine("1.4")).Addr()
	for _, c := range []struct {
		args string
		code int
		says string
	}{
		{"chaos list --json", 0, `"issues"`},
		{"upgrade check --to 2.0.4 --target " + server, 0, "two more ports"},
		{"upgrade check --to 3.0.3 --json --target " + server, 1, `"server-identity"`},
	} {
		if r := run(t, strings.Fields(c.args)...); r.code != c.code || !strings.Contains(r.stdout, c.says) {
			t.Errorf("%s: expected %d and %q, found %+v", c.args, c.code, c.says, r)
		}
	}
}
