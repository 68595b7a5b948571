package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// differenceGroup has the differences from a baseline that have one cause.
type differenceGroup struct {
	Cause string
	// Word says whether they fail, or else why not.
	Word  string
	Fails bool
	// Example is the difference that shows the cause most directly.
	Example Difference
	Others  []Difference
}

var differenceWords = map[DifferenceKind]string{
	NewProperty: "new property", NewWording: "new wording", TowardsNacos: "towards Nacos", FailureGone: "fixed",
}

func (d Difference) word() string {
	switch {
	case d.Fails:
		return "changed"
	case d.Accepted != "":
		return "accepted"
	}
	return differenceWords[d.Kind]
}

// differenceGroups returns the causes that fail first, and then the causes with the most cases.
func (r *Run) differenceGroups() (groups []differenceGroup) {
	type key struct{ cause, word string }
	byCause := map[key][]Difference{}
	for _, c := range r.Checks {
		if c.Baseline == nil {
			continue
		}
		for _, d := range c.Baseline.Differences {
			byCause[key{d.Cause, d.word()}] = append(byCause[key{d.Cause, d.word()}], d)
		}
	}

	for k, all := range byCause {
		slices.SortStableFunc(all, func(a, b Difference) int {
			return cmp.Or(falseFirst(a.IsEffect, b.IsEffect), falseFirst(a.Setup == nil, b.Setup == nil), cmp.Compare(len(a.Case), len(b.Case)))
		})
		groups = append(groups, differenceGroup{Cause: k.cause, Word: k.word, Fails: all[0].Fails, Example: all[0], Others: all[1:]})
	}

	slices.SortFunc(groups, func(a, b differenceGroup) int {
		return cmp.Or(falseFirst(b.Fails, a.Fails), cmp.Compare(len(b.Others), len(a.Others)), cmp.Compare(a.Cause+a.Word, b.Cause+b.Word))
	})
	return groups
}

// routes returns the routes of the cases, the most frequent first.
func (g differenceGroup) routes() []string {
	counts := map[string]int{g.Example.Route: 1}
	for _, d := range g.Others {
		counts[d.Route]++
	}
	delete(counts, "")
	return byFrequency(counts)
}

// Extent says how much the cause concerns: "31 cases of 2 routes".
func (g differenceGroup) Extent() string {
	routes := g.routes()
	if len(routes) == 0 {
		return number(len(g.Others)+1, "check")
	}
	return number(len(g.Others)+1, "case") + " of " + number(len(routes), "route")
}

func (r *Run) countDifferences() string {
	groups := r.differenceGroups()
	failing := len(slices.DeleteFunc(slices.Clone(groups), func(g differenceGroup) bool { return !g.Fails }))

	switch others := len(groups) - failing; {
	case len(groups) == 0:
		return "no answer has changed"
	case failing == 0:
		return number(others, "change") + ", and none fails the run"
	case others == 0:
		return number(failing, "change")
	default:
		return fmt.Sprintf("%s, and %d more without effect on the verdict", number(failing, "change"), others)
	}
}

// around returns a part of two answers that has their first difference.
func around(before, after string, width int) (string, string) {
	a, b := []rune(before), []rune(after)
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}

	if start := same - width/2; start > 0 && max(len(a), len(b)) > width {
		before, after = "…"+string(a[start:]), "…"+string(b[start:])
	}
	return plaintext.Cut(before, width), plaintext.Cut(after, width)
}

// differences prints the differences from the baseline. Without Verbose, only the first ones that fail have their requests and answers.
func (c *console) differences() {
	groups := c.run.differenceGroups()
	if len(groups) == 0 {
		return
	}

	c.line("Differences from the baseline:")
	c.line("")
	listed := 0
	for i, g := range groups {
		isExplained := c.Verbose || (g.Fails && i < mostProblems)
		if !isExplained && listed == mostProblems {
			c.line("and %d more, which --verbose and %s list", len(groups)-i, HTMLFile)
			break
		}

		c.wrapped(fmt.Sprintf("%s: %s (%s)", strings.ToUpper(g.Word), g.Cause, g.Extent()), 0)
		if isExplained {
			c.explainDifference(g)
		} else {
			listed++
		}
	}

	if listed > 0 {
		c.line("")
	}
}

func (c *console) explainDifference(g differenceGroup) {
	const mostRoutes = 5
	d := g.Example
	c.field("case", d.Case)
	c.field("found", d.Detail)
	if d.Accepted != "" {
		c.field("accepted", d.Accepted)
	}

	if c.Verbose {
		c.commands("setup", d.Setup)
	}
	c.commands("request", d.Requests)

	if d.Before != "" {
		before, after := around(d.Before, d.After, width-indent)
		c.line("  %-*s%s", indent-2, "baseline", before)
		c.line("  %-*s%s", indent-2, "now", after)
	}
	c.list("routes", g.routes(), mostRoutes)
	c.line("")
}

// commands prints each command on one line, so that it can be copied.
func (c *console) commands(label string, all []string) {
	for _, command := range all {
		fmt.Fprintf(&c.out, "  %-*s%s\n", indent-2, label, plaintext.Line(command))
		label = ""
	}
}

// differencesMarkdown takes at most half of a summary.
func differencesMarkdown(run *Run) string {
	groups := run.differenceGroups()
	if len(groups) == 0 {
		return ""
	}

	var b strings.Builder
	b.WriteString("#### Differences from the baseline\n\n")
	for i, g := range groups {
		text := g.markdown()
		if b.Len()+len(text) > mostMarkdown/2 {
			fmt.Fprintf(&b, "%d more differences are in %s.\n\n", len(groups)-i, HTMLFile)
			break
		}
		b.WriteString(text)
	}
	return b.String()
}

func (g differenceGroup) markdown() string {
	const longest, mostRoutes = 400, 5
	d := g.Example

	var b strings.Builder
	fmt.Fprintf(&b, "**%s**: %s (%s)\n\n", g.Word, plaintext.Code(g.Cause), g.Extent())
	fmt.Fprintf(&b, "%s\n\n", plaintext.Code(plaintext.Cut(d.Case+": "+d.Detail, longest)))
	if !g.Fails || d.Before == "" {
		return b.String()
	}

	// Each line begins with a sign of its own and has no line break, so no text of the server can end the block.
	b.WriteString("```diff\n")
	for _, request := range d.Requests {
		fmt.Fprintf(&b, "$ %s\n", plaintext.Line(plaintext.Cut(request, 2*longest)))
	}
	before, after := around(d.Before, d.After, longest)
	fmt.Fprintf(&b, "- %s\n+ %s\n```\n\n", plaintext.Line(before), plaintext.Line(after))

	fmt.Fprintf(&b, "Routes: %s\n\n", plaintext.Code(plaintext.List(g.routes(), ", ", mostRoutes)))
	return b.String()
}
