package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
)

// TestSafetyPageHasEveryCommand reads the first column of the first table.
func TestSafetyPageHasEveryCommand(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile("../../docs/safety.md")
	g.Expect(err).NotTo(HaveOccurred())
	beforeSections, _, _ := strings.Cut(string(page), "\n## ")
	firstColumn := strings.Join(regexp.MustCompile(`(?m)^\|[^|]*`).FindAllString(beforeSections, -1), "")

	// No subcommand of these contacts a server, so the page names only the command.
	offline := []string{"list", "report", "kube"}
	eachCommand(newRoot(), func(c *cobra.Command) {
		if !c.HasParent() || c.Hidden || c.IsAdditionalHelpTopicCommand() {
			return
		}
		name := strings.TrimPrefix(c.CommandPath(), "nacos-tck ")
		if parent, _, _ := strings.Cut(name, " "); slices.Contains(offline, parent) {
			name = parent
		}
		g.Expect(firstColumn).To(ContainSubstring("`" + name + "`"))
	})
}
