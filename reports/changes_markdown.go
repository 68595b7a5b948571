package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// gateMarkdown returns the summary of a run with a baseline. It has each entry that changes the exit code, however long that makes it.
func gateMarkdown(run *Run) string {
	parts, harmless := partsOf(run.changes())

	start := "### " + run.gateVerdict() + "\n\n" + clientsMarkdown(run) + paragraphs(run.doubts())

	var titles []string
	for _, e := range harmless {
		titles = append(titles, e.Word+": "+e.Title)
	}

	var end strings.Builder
	end.WriteString(folded(impactTitles[changes.NoImpact], titles))
	end.WriteString("#### What was tested\n\n")
	fmt.Fprintf(&end, "%s, on release line %s: %s.\n\n", plaintext.Code(run.Target.title()), prose(run.Line), run.counts())
	for _, s := range run.gateStatements() {
		end.WriteString(prose(s.Text) + "\n\n" + folded("Which", s.attached()))
	}
	end.WriteString(paragraphs(run.gateNotes()) + "Tested with " + plaintext.Code(run.Tool.Title()) + ".\n")

	room := mostMarkdown - len(start) - end.Len() - len(partsMarkdown(run, parts, 0))
	return start + partsMarkdown(run, parts, room) + end.String()
}

const longestTitle = 300

// partsMarkdown gives details to as many entries as fit into a number of bytes.
func partsMarkdown(run *Run, parts []part, room int) string {
	if len(parts) == 0 {
		return ""
	}

	var b strings.Builder
	for _, p := range parts {
		fmt.Fprintf(&b, "#### %s\n\n", p.Title)
		for _, e := range p.Entries {
			// A backslash keeps the line from being a list item, whose details would have to be indented.
			fmt.Fprintf(&b, "%d\\. %s (%s)\n\n", e.Number, prose(plaintext.Cut(e.Title, longestTitle)), prose(e.Extent()))
			for _, sentence := range e.Also(mostAlso) {
				fmt.Fprintf(&b, "And: %s\n\n", prose(plaintext.Cut(sentence, longestTitle)))
			}

			details := e.markdown(run)
			room -= len(details)
			if room >= 0 {
				b.WriteString(details)
			}
		}
	}

	if !run.Baseline.WritesExpectations {
		fmt.Fprintf(&b, "To accept changes, add %s to the command of the run. %s\n\n", plaintext.Code(run.acceptFlag()), afterAccepting)
	}
	if !run.Kind.info().testsClient {
		fmt.Fprintf(&b, "A request needs its set-up first: %s has the whole script, and the details of every change. %s\n\n",
			HTMLFile, prose(scriptVariables))
	}
	return b.String()
}

func (e entry) markdown(run *Run) string {
	const longestValue, longestCommand, mostListed = 100, 800, 5

	var b strings.Builder
	fmt.Fprintf(&b, "<details><summary>Details</summary>\n\n%s\n\n", plaintext.Code(plaintext.Cut(e.Case(), longestTitle)))
	if d := e.Diff(longestValue); d != nil {
		// Each line begins with a sign of its own and has no line break, so no text of the server can end the block.
		fmt.Fprintf(&b, "```diff\n@@ %s @@\n- %s\n+ %s\n", plaintext.Line(lastOf(d.Subject, longestTitle)),
			plaintext.Line(d.Before.String()), plaintext.Line(d.After.String()))
		for _, request := range e.Differences[0].Requests {
			if len(request) > longestCommand { // a command that ends within quotes would turn the data of the next command into code
				request = "# " + HTMLFile + " has this long request."
			}
			fmt.Fprintf(&b, "$ %s\n", plaintext.Line(request))
		}
		b.WriteString("```\n\n")
	} else {
		fmt.Fprintf(&b, "%s\n\n", plaintext.Code(e.Proof(longestCommand)))
	}
	if len(e.Differences) == 0 {
		b.WriteString(stacksMarkdown(e.Checks[0]))
	}

	item := func(label, text string) {
		if text != "" {
			fmt.Fprintf(&b, "- %s: %s\n", label, plaintext.Code(text))
		}
	}
	if causes := e.Causes(); len(causes) > 1 {
		fmt.Fprintf(&b, "- Includes: %s\n", prose(plaintext.Cut(strings.Join(causes, "; "), longestCommand)))
	}
	item("Decided", e.Decided)
	item("Routes", plaintext.List(e.Routes(), ", ", mostListed))
	item("Checks", plaintext.List(idsOf(e.Checks), ", ", mostListed))
	item("To repeat it", e.Again(run))
	if command := e.Accept(run); e.Fails() && len(command) <= longestCommand {
		item("To accept it", command)
		if warning := e.AlsoAccepted(); warning != "" {
			fmt.Fprintf(&b, "- Warning: %s\n", warning)
		}
	}
	item(beforeVarying, e.Varying(run))
	return b.String() + "</details>\n\n"
}

// folded returns a closed list, or nothing without items.
func folded(title string, items []string) string {
	if len(items) == 0 {
		return ""
	}
	return fmt.Sprintf("<details><summary>%s</summary>\n\n%s</details>\n\n", title, listMarkdown(fmt.Sprint(len(items), " in all"), items))
}

func paragraphs(texts []string) string {
	var b strings.Builder
	for _, text := range texts {
		b.WriteString(prose(text) + "\n\n")
	}
	return b.String()
}

// gateStatements returns what follows the list. It leaves out the rating for clients, which is no comparison with the baseline.
func (r *Run) gateStatements() []Statement {
	return slices.DeleteFunc(r.statements(StatementSummary, StatementWarning), func(s Statement) bool { return s.Topic == topicClients })
}

// gateNotes returns the results of the repetitions, the share of tested routes, and what stays on the server.
func (r *Run) gateNotes() (notes []string) {
	for _, s := range r.Statements {
		if s.Topic == TopicSweep || s.Topic == topicSuspects {
			notes = append(notes, s.shortNote())
		}
	}
	return slices.DeleteFunc(append(notes, r.Cleanup.shortNotes()...), func(note string) bool { return note == "" })
}
