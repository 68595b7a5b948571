package reports

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

const (
	mostItems = 12 // endpoints or violations in the evidence of a finding
	mostIDs   = 3  // checks in the evidence of a finding

	// withStacks is the number of findings whose stacks every layout has.
	withStacks = 3
)

// listProblems prints what is wrong, the most important first.
func (c *console) listProblems() {
	for i, p := range c.problems {
		if !c.isWithin(i, c.layout.findings) {
			c.line("%sand %s", margin, Number(len(c.problems)-i, "more finding"))
			return
		}

		c.headline(i+1, p)
		if c.isWithin(i, c.layout.explained) {
			c.explain(p)
			continue
		}

		if i < c.layout.examples {
			c.example(p)
		}
		if i < withStacks {
			c.stacks(p.Checks[0])
		}
	}
}

// example prints what was found, and how the repetitions have decided.
func (c *console) example(p Problem) {
	const mostLines = 3
	check := p.Checks[0]
	if form := p.refusedForm(); form != nil {
		c.line("%s%s", margin, form.Refused.Answer)
	} else if proof := p.subtitle(); proof != "" && proof != p.Title {
		c.out.WriteString(margin)
		c.wrappedUpTo(mostLines, proof, len(margin))
	}

	if decided := check.Expectation.Decided; decided != "" {
		c.line("%s%s", margin, decided)
	}
}

func (c *console) headline(at int, p Problem) {
	check := p.Checks[0]
	word := findingWord(check)
	before := fmt.Sprintf("%2d  ", at)
	after := "  " + plaintext.Line(string(check.Level)) + "  "
	c.out.WriteString(before + c.paint(word, outcomeColor(check)) + after)
	title := p.Title
	if len(p.Checks) > 1 || check.Blocked {
		title += " (" + p.extent() + ")"
	}
	c.wrapped(title, utf8.RuneCountInString(before+word+after))
}

// explain prints the details of a problem.
func (c *console) explain(p Problem) {
	if p.refusedForm() != nil {
		c.explainForm(p)
	} else {
		c.explainFirstCheck(p)
	}

	check := p.Checks[0]
	if codes := check.codes(); codes != "" {
		c.field("code", codes)
	}
	own, blocked := p.split()
	c.list("checks", idsOf(own), mostIDs)
	c.list("blocks", idsOf(blocked), mostIDs)
	if again := runAgain(c.run, check); again != "" && c.Verbose {
		fmt.Fprintf(&c.out, "  %-*s%s\n", indent-2, "again", again)
	}
	c.line("")
}

func (c *console) explainFirstCheck(p Problem) {
	check := p.Checks[0]
	c.items(p)

	if len(check.Evidence) > 0 && check.violatesRequirement() {
		c.field("requires", check.Sentence)
		if check.Expected != "" {
			c.field("expected", check.Expected)
		}
	}
	switch proof := check.proof(); {
	case proof != check.found():
		c.field("found", proof)
		c.field("then", actualText(check))
	case p.Title != actualText(check):
		c.field("found", actualText(check))
	}
	if check.Expectation.Reason != "" {
		c.field("known", expectationReason(check))
	}
	c.stacks(check)
	label := "exchanges"
	for _, line := range evidence(check, width-indent) {
		c.line("  %-*s%s", indent-2, label, line)
		label = ""
	}
}

// violatesRequirement is false if the sentence of the requirement would mislead: a step before its subject has gone wrong, or it is the
// requirement that all checks of clients share.
func (c CheckResult) violatesRequirement() bool {
	hasOtherCause := c.deviates() && c.Deviation.Kind.IsCause() && c.Deviation.Blocks
	return !c.Blocked && !hasOtherCause && !c.isOfClient()
}

// items prints what the title of a problem sums up.
func (c *console) items(p Problem) {
	if symptoms := p.symptoms(); len(symptoms) > 0 {
		c.listWith(c.field, "symptoms", symptoms, mostItems)
		return
	}

	label := "includes"
	if first := p.Checks[0]; first.deviates() && first.Deviation.Kind.IsCause() {
		label = "endpoints"
	}
	c.list(label, p.items(), mostItems)
}

// list prints one item a line, unless verbose only the first ones.
func (c *console) list(label string, items []string, most int) {
	c.listWith(func(label, item string) { c.line("  %-*s%s", indent-2, label, item) }, label, items, most)
}

// listWith is list with another way to print an item.
func (c *console) listWith(write func(label, item string), label string, items []string, most int) {
	for i, item := range items {
		if i == most && len(items) > most+1 && !c.Verbose {
			c.line("  %-*sand %d more", indent-2, "", len(items)-most)
			return
		}
		write(label, item)
		label = ""
	}
}

// runAgain returns the command that repeats the check, always on one line. It is empty for a real upgrade.
func runAgain(run *Run, check CheckResult) string {
	if run.isRealUpgrade() {
		return ""
	}
	return plaintext.Line(strings.TrimSpace(run.Command + " " + check.Select + " " + run.CommandEnd))
}

// codes returns the reason codes of the check and of its symptoms, by which an expectations file can name a known failure.
func (c CheckResult) codes() string {
	all := []string{c.Code}
	for _, s := range c.Symptoms {
		if !slices.Contains(all, s.NarrowestCode()) {
			all = append(all, s.NarrowestCode())
		}
	}
	return strings.Join(all, ", ")
}

// codeSuffix returns the codes for the end of a list, and "" for a check without a code.
func (c CheckResult) codeSuffix() string {
	if c.Code == "" {
		return ""
	}
	return ", code " + c.codes()
}

// findingWord is the outcome of a problem with this first check. All verdicts that blame the server are one word for people.
func findingWord(check CheckResult) string {
	switch {
	case check.Expectation.Status == Stale:
		return outcomeWord(check)
	case check.Blocked, failed(check.Verdict):
		return "FAIL"
	case check.Verdict == HarnessError:
		return "INCONCLUSIVE"
	}
	return outcomeWord(check)
}

func outcomeWord(check CheckResult) string {
	if check.Blocked {
		return "BLOCKED"
	}
	if check.Expectation.Status == Stale {
		return "STALE"
	}
	return strings.ToUpper(string(check.Verdict))
}

// outcomeColor is the verdict whose colour the outcome has.
func outcomeColor(check CheckResult) Verdict {
	if check.Expectation.Status == Stale {
		return Inconclusive
	}
	return check.Verdict
}

func actualText(check CheckResult) string {
	if check.Expectation.Status == Stale {
		return fmt.Sprintf("%s, although it is listed as a known failure: remove it from the expectations file", check.Verdict)
	}

	text := plaintext.Continued(check.Reason)
	if check.Expectation.NewSymptoms != "" {
		text += "\nThe known failure of this check does not cover: " + check.Expectation.NewSymptoms
	}
	if check.Expectation.Decided != "" && check.Expectation.Status == Unexpected {
		text += "\nIt has " + check.Expectation.Decided
	}
	return text
}

func expectationReason(check CheckResult) string {
	return strings.TrimSpace(check.Expectation.Reason + " " + check.Expectation.Link)
}

// evidence returns the first and the last events of the evidence. The decisive response is shown in several lines.
func evidence(check CheckResult, width int) []string {
	const most, mostLinesOfRequest, linesOfCause = 6, 10, 4
	events := check.Evidence
	decisive := decisiveEvent(check)

	// Lines begin with what this text mentions. A reason can quote a whole answer, so the failing value is the better choice.
	focus := check.Reason
	if check.deviates() && check.Deviation.Found != "" {
		focus = check.Deviation.Found
	}

	var lines []string
	left := 0
	for i, event := range events {
		if i > 0 && i != decisive && i <= len(events)-most {
			left++
			continue
		}
		if left > 0 {
			lines = append(lines, fmt.Sprintf("(%s in the JSON report)", Number(left, "more event")))
			left = 0
		}
		switch {
		case i == decisive && check.deviates() && check.Deviation.Kind == Refused: // any part of the request can be the cause
			lines = append(lines, describe(event, focus, width, mostLinesOfRequest, 4)...)
		case i == decisive:
			lines = append(lines, describe(event, focus, width, linesOfCause, 4)...)
		case i == 0:
			lines = append(lines, describe(event, focus, width, linesOfCause, 1)...)
		default:
			lines = append(lines, describe(event, focus, width, 1, 1)...)
		}
	}
	return lines
}

// decisiveEvent returns the index of the step that has caused the failure. If that is not known, it is the last response with a value
// that the reason mentions, or else the last response.
func decisiveEvent(check CheckResult) int {
	if check.deviates() && check.Deviation.Kind.IsCause() {
		return 0
	}
	for i, event := range slices.Backward(check.Evidence) {
		if namesValue(event, check.Reason) {
			return i
		}
	}
	return len(check.Evidence) - 1
}
