package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/reports"
)

func helpPage(t *testing.T, c *cobra.Command, flags ...string) string {
	t.Helper()
	path := strings.Fields(c.CommandPath())[1:]
	return run(t, slices.Concat([]string{"help"}, path, flags)...).stdout
}

func TestHelpPagesAreShort(t *testing.T) {
	t.Parallel()
	const mostLines = 70

	for _, c := range commandTree(newRoot()) {
		lines := strings.Count(helpPage(t, c), "\n")
		if lines == 0 || lines > mostLines {
			t.Errorf("%s: expected a help page of 1 to %d lines, found %d", c.CommandPath(), mostLines, lines)
		}
	}
}

func TestHelpLeadsToEveryFlag(t *testing.T) {
	t.Parallel()
	targets := run(t, "help", "targets").stdout

	for _, c := range commandTree(newRoot()) {
		short := helpPage(t, c)
		page := helpPage(t, c, "--verbose")
		refersToTargets := strings.Contains(page, "nacos-tck help targets")

		for _, flag := range definedFlags(c) {
			entry := "\n      --" + flag.Name + " "
			isOnPage := strings.Contains(page, entry)
			isOnTargetsPage := refersToTargets && strings.Contains(targets, entry)

			if flag.Hidden && isOnPage {
				t.Errorf("%s lists the hidden flag --%s", c.CommandPath(), flag.Name)
			}
			if isOnPage && !strings.Contains(short, "--"+flag.Name) {
				t.Errorf("%s: the short page does not name --%s", c.CommandPath(), flag.Name)
			}
			if !flag.Hidden && !isOnPage && !isOnTargetsPage {
				t.Errorf("%s: no page lists --%s", c.CommandPath(), flag.Name)
			}
		}
	}
}

func TestHelpListsOwnFlagsFirst(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	own, ofTarget, _ := strings.Cut(run(t, "bench", "--help").stdout, "\nTarget:")

	g.Expect(own).To(ContainSubstring("--rate requests"))
	g.Expect(strings.Count(ofTarget, "\n      --")).To(Equal(6))
	g.Expect(own + ofTarget).NotTo(Or(ContainSubstring("--ca-cert"), ContainSubstring("--ramp requests")))
	g.Expect(run(t, "bench", "--help", "--verbose").stdout).To(ContainSubstring("--ramp requests"))
}

func TestServerAsArgumentOrAsFlag(t *testing.T) {
	t.Parallel()
	address := startServing(t, "--port", "0").addresses[0]
	file := filepath.Join(t.TempDir(), "before.yaml")

	run(t, "snapshot", address, "--out", file).check(t, reports.ExitExpected)
	run(t, "snapshot", "diff", file, "--target", address).check(t, reports.ExitExpected)

	run(t, "snapshot", "diff", file, file, "--target", address).check(t, reports.ExitUsage, "found 3")
	run(t, "snapshot", "dif").check(t, reports.ExitUsage, "did you mean nacos-tck snapshot diff?")
	run(t, "conformance", address, "--target", address).check(t, reports.ExitUsage, "found both")
}
