package runbook

import (
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheFunctionsSuitAnInteractiveShell(t *testing.T) {
	g := NewWithT(t)
	g.Expect(strings.TrimSpace(definition.ReplaceAllString(library(), ""))).To(BeEmpty(), "text outside of functions")
	g.Expect(library()).NotTo(MatchRegexp(`\t|![^ =]`), "bash would complete a word, or expand its history")

	// These run in the shell of their caller, so no block may call them.
	inShellOfCaller := regexp.MustCompile(`(?m)^(\w+)\(\) \{`).FindAllStringSubmatch(library(), -1)
	g.Expect(inShellOfCaller).To(ConsistOf(ContainElement("fail"), ContainElement("enter_work"), ContainElement("connect_to"), ContainElement("use_java")))
	book := Runbook{
		Deployment: Deployment{IsCluster: true, HasDatabase: true},
		Hops:       []Hop{{From: "1.4.8", To: "2.1.2", Schema: []string{"ALTER"}}, {From: "2.1.2", To: "3.3.0"}},
	}
	steps, shared, _ := strings.Cut(book.Functions(), "# Ends the function that calls it.")
	g.Expect(steps + book.Markdown("passed")).NotTo(MatchRegexp(`(?m)(^ *|&& )(fail|enter_work|connect_to|use_java|exit)\b`))

	for _, found := range definition.FindAllStringSubmatch(library(), -1) {
		g.Expect(strings.Contains(shared, "\n"+found[1]+"() ")).To(BeTrue(), "no runbook calls %s", found[1])
	}
}
