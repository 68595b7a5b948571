package runbook

import (
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheFunctionsSuitAnInteractiveShell(t *testing.T) {
	g := NewWithT(t)
	book := Runbook{
		Deployment: Deployment{IsCluster: true, HasDatabase: true},
		Hops: []Hop{
			{From: "1.4.8", To: "2.1.2", Schema: []string{"ALTER"}}, {From: "2.1.2", To: "2.5.1"}, {From: "2.5.1", To: "3.3.0"},
		},
	}

	var libraries, called string
	for _, book.Platform = range append([]Platform{Move}, Platforms...) {
		all := library(book.Platform)
		g.Expect(strings.TrimSpace(definition.ReplaceAllString(all, ""))).To(BeEmpty(), "text outside of functions")
		g.Expect(all).NotTo(MatchRegexp(`\t|![^ =]`), "bash would complete a word, or expand its history")

		// These run in the shell of their caller, so no block may call them.
		inShellOfCaller := regexp.MustCompile(`(?m)^\w+\(\) \{`).FindAllString(all, -1)
		g.Expect(inShellOfCaller).To(ConsistOf("fail() {", "enter_work() {", "connect_to() {", "use_java() {"))
		steps, _, _ := strings.Cut(book.Functions(), "# Ends the function that calls it.")
		g.Expect(steps + book.Markdown("passed")).NotTo(MatchRegexp(`(?m)(^ *|&& )(fail|enter_work|connect_to|use_java|exit)\b`))

		libraries += all
		called += book.Functions()

		single := book
		single.IsCluster = false
		called += single.Functions()
	}

	for _, found := range definition.FindAllStringSubmatch(libraries, -1) {
		g.Expect(strings.Contains(called, found[0])).To(BeTrue(), "no runbook calls %s", found[1])
	}
}

func TestEachRunbookHasAllFunctionsThatItCalls(t *testing.T) {
	var names []string
	for _, p := range Platforms {
		for _, found := range definition.FindAllStringSubmatch(library(p), -1) {
			names = append(names, found[1])
		}
	}
	call := regexp.MustCompile(`(?m)(?:^ +|&& |\|\| |\$\(|wait_for )(` + strings.Join(names, "|") + `)(?:[ );]|$)`)

	book := Runbook{Deployment: Deployment{IsCluster: true}, Hops: []Hop{{From: "1.4.8", To: "2.0.4"}, {From: "2.0.4", To: "3.3.0"}}}
	for _, book.Platform = range append([]Platform{Move}, Platforms...) {
		text := book.Functions()
		for _, found := range call.FindAllStringSubmatch(text, -1) {
			if !strings.Contains(text, "\n"+found[1]+"() ") {
				t.Errorf("expected %s to define %s", book.Platform.FunctionsFile(), found[1])
			}
		}
	}
}
