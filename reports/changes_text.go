package reports

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// subjectOf names the changed part of the answer.
func subjectOf(a AnswerChange) string {
	switch a.Part {
	case PartEntries:
		return "number of " + a.Path
	case PartOrder:
		return "order of " + a.Path
	}
	return cmp.Or(a.Path, "status")
}

// part is the entries of one impact.
type part struct {
	Title   string
	Entries []entry
}

// partsOf divides the entries that change the exit code by their impact, and returns the other entries too.
func partsOf(entries []entry) (parts []part, harmless []entry) {
	for i, e := range entries {
		if e.Impact == changes.NoImpact {
			return parts, entries[i:]
		}

		if i == 0 || entries[i-1].Impact != e.Impact {
			parts = append(parts, part{Title: impactTitles[e.Impact]})
		}
		last := &parts[len(parts)-1]
		if i == 0 && e.Impact == changes.OtherChange { // no heading comes before it
			last.Title = "Changes"
		}
		last.Entries = append(last.Entries, e)
	}
	return parts, nil
}

// gateVerdict returns the first line of the page and the summary: "Failed: 7 changes".
// A run without a verdict must not say that nothing has changed.
func (r *Run) gateVerdict() string {
	if r.Exit != ExitExpected && !slices.ContainsFunc(r.changes(), entry.Fails) {
		return capitalize(r.Conclusion()) + ": " + ExitMeaning(r.Exit)
	}
	return capitalize(r.Conclusion()) + ": " + r.countChanges()
}

func (r *Run) countChanges() string {
	var failing, others int
	for _, e := range r.changes() {
		if e.Fails() {
			failing++
		} else if e.Impact == changes.NoImpact {
			others++
		}
	}

	switch {
	case failing+others == 0 && r.Kind.info().testsClient:
		return "no result has changed"
	case failing+others == 0:
		return "no answer has changed"
	case failing == 0:
		return Number(others, "change") + ", and none fails the run"
	case others == 0:
		return Number(failing, "change")
	}
	return fmt.Sprintf("%s, and %d more without effect on the verdict", Number(failing, "change"), others)
}

// Routes returns the routes of the cases, the most frequent first.
func (e entry) Routes() []string {
	return lists.ByFrequency(e.Differences, func(d *changes.Member) string { return d.Route })
}

// Causes returns the names that the differences have in an expectations file.
func (e entry) Causes() []string {
	return lists.ByFrequency(e.Differences, func(d *changes.Member) string { return d.Cause })
}

// checkIDs returns all checks of the entry.
func (e entry) checkIDs() []string {
	ids := lists.ByFrequency(e.Differences, func(d *changes.Member) string { return d.Check })
	return append(ids, lists.Filter(idsOf(e.Checks), func(id string) bool { return !slices.Contains(ids, id) })...)
}

// Extent says how much the entry concerns: "31 requests to 2 endpoints, and 3 checks".
func (e entry) Extent() string {
	cases := lists.ByFrequency(e.Differences, func(d *changes.Member) string { return d.Case })
	switch {
	case len(cases) == 0:
		return Problem{Checks: e.Checks}.extent() + e.Checks[0].codeSuffix()
	case len(e.Routes()) == 0 || e.Differences[0].IsInapplicable:
		return Number(len(cases), "check")
	}

	text := Number(len(cases), "request") + " to " + Number(len(e.Routes()), "endpoint")
	if len(e.Checks) > 0 {
		text += ", and " + Number(len(e.Checks), "check")
	}
	return text
}

// finding returns the entry for the JSON report.
func (e entry) finding() Finding {
	own, blocked := Problem{Checks: e.Checks}.split()
	e.Checks = own
	return Finding{Title: e.Title, Items: e.Routes(), Checks: e.checkIDs(), Blocks: idsOf(blocked)}
}

// selection returns the flag that repeats the whole entry. It is empty if that needs all checks.
//
// An entry can have hundreds of checks. Their ids are then shortened to the parents, as long as those select nothing that the run has
// left out. The baseline would lack such a check.
func (e entry) selection(r *Run) string {
	const mostSelectors = 6
	if e.needsWholeRun() {
		return r.selectFlag()
	}

	selectors := e.checkIDs()
	for len(selectors) > mostSelectors {
		parents := lists.Distinct(selectors, r.selectedParentOf)
		if slices.Equal(parents, selectors) {
			return r.selectFlag()
		}
		selectors = parents
	}
	return "--select " + strings.Join(selectors, ",")
}

// needsWholeRun is true for damage by earlier requests, and for intermittent errors, which all checks of a run count together.
func (e entry) needsWholeRun() bool {
	return e.NeedsEarlierRequests || slices.ContainsFunc(e.Differences, func(d *changes.Member) bool { return d.Count > 0 })
}

// selectedParentOf returns an id without its last part, if the run has selected all checks below that parent. Otherwise it returns the id.
func (r *Run) selectedParentOf(id string) string {
	end := strings.LastIndex(id, ".")
	isLeftOut := func(c CheckResult) bool { return c.isUnselected() && strings.HasPrefix(c.ID, id[:end+1]) }
	if end < 0 || slices.ContainsFunc(r.Checks, isLeftOut) {
		return id
	}
	return id[:end]
}

// Again returns the command that repeats the entry.
func (e entry) Again(r *Run) string {
	return plaintext.Line(strings.TrimSpace(r.Command + " " + e.selection(r)))
}

// Case names the example.
func (e entry) Case() string {
	if len(e.Differences) == 0 {
		return e.Checks[0].ID
	}

	d := e.Differences[0]
	if d.IsEffect && d.Answer != nil {
		return d.Case + ", then " + cmp.Or(d.Answer.Route, d.Answer.Operation)
	}
	return d.Case
}

// Proof returns what the example shows, in about as many characters as the width.
func (e entry) Proof(width int) string {
	if len(e.Differences) == 0 {
		return plaintext.Cut(e.Checks[0].proof(), width)
	}

	whole := e.Diff(width)
	if whole == nil {
		return plaintext.Cut(e.Differences[0].Detail, width)
	}

	subject := whole.Subject
	if len(subject) > width/2 {
		subject = entryName.ReplaceAllString(subject, "[…]")
	}
	subject = lastOf(subject, width/2) + ": "

	room := width - len([]rune(subject+" → "))
	shorter := min(len(whole.Before.String()), len(whole.After.String()), room/2)
	d := e.Diff(room - shorter)
	return fmt.Sprintf("%s%s → %s", subject, d.Before, d.After)
}

// entryName matches the name of an entry of a list in a path.
var entryName = regexp.MustCompile(`\[[^\]]{2,}\]`)

// diff is the changed part of an answer.
type diff struct {
	Subject       string
	Before, After marked
}

// marked is a value in which Changed is the part that differs from another value.
type marked struct{ Start, Changed, End string }

func (m marked) String() string { return m.Start + m.Changed + m.End }

// Diff returns the values of the example, each within a width. It is nil if the example has no answers.
func (e entry) Diff(width int) *diff {
	a := e.Answer()
	if a.Part == "" {
		return nil
	}

	text := func(s AnswerSide) []rune {
		if a.Part == PartStatus {
			return []rune(strings.TrimSpace(s.Value + " " + html.UnescapeString(s.Message)))
		}
		return []rune(cmp.Or(s.Value, "absent"))
	}
	before, after := text(a.Before), text(a.After)
	return &diff{Subject: subjectOf(a), Before: markDifference(before, after, width), After: markDifference(after, before, width)}
}

// markDifference finds the words in which a text differs from another. It shortens the equal parts first.
func markDifference(text, other []rune, width int) marked {
	isInWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '.' }
	shorter := min(len(text), len(other))

	start, end := 0, 0
	for start < shorter && text[start] == other[start] {
		start++
	}
	for start+end < shorter && text[len(text)-1-end] == other[len(other)-1-end] {
		end++
	}

	// In a very long word, the difference must stay within the width.
	for steps := width / 4; steps > 0 && start > 0 && isInWord(text[start-1]); steps-- {
		start--
	}
	for end > 0 && isInWord(text[len(text)-end]) {
		end--
	}

	m := marked{Start: string(text[:start]), Changed: string(text[start : len(text)-end]), End: string(text[len(text)-end:])}
	if len(text) > width {
		m.Start = lastOf(m.Start, width/3)
		rest := []rune(plaintext.Cut(m.Changed+m.End, width-len([]rune(m.Start))))
		length := min(len([]rune(m.Changed)), len(rest))
		m.Changed = string(rest[:length])
		m.End = string(rest[length:])
	}
	return m
}

// lastOf is like plaintext.Cut, but keeps the end of a text.
func lastOf(text string, most int) string {
	all := []rune(text)
	if len(all) <= most {
		return text
	}
	return "…" + string(all[len(all)-most+1:])
}

// scriptVariables explains the variables in the requests.
const scriptVariables = "Set NACOS to the URL of a test server, such as http://127.0.0.1:8848/nacos. " +
	"If needed, set TOKEN to the token of an administrator, and CONSOLE to the URL of the console of Nacos 3."

// Script returns the lines of a shell script that repeats a case with its set-up, or none.
func (e entry) Script() []string {
	at := slices.IndexFunc(e.Differences, func(d *changes.Member) bool { return d.HasSetup })
	if at < 0 {
		return nil
	}

	d := e.Differences[at]
	lines := []string{"# " + scriptVariables}
	if d.NeedsEarlierRequests {
		lines = append(lines, "# A fresh server does not show the change. The script lacks the earlier requests that cause it.")
	}
	if d.NeedsGRPC() {
		lines = append(lines, "# curl cannot take the steps in comments, so the answers can differ. nacos-tck takes all of them.")
	}
	if len(d.Setup) > 0 {
		lines = slices.Concat(lines, []string{"# The set-up. Its data stays on the server."}, d.Setup)
	}
	lines = slices.Concat(lines, []string{"# The case: " + d.Case}, d.Requests)

	for i := range lines {
		lines[i] = plaintext.Line(lines[i])
	}
	return lines
}

// Also returns what an entry has besides its title. It counts the sentences beyond a number.
func (e entry) Also(most int) []string {
	sentences := e.Sentences()
	if len(sentences) > most+1 {
		sentences = append(sentences[:most], fmt.Sprintf("%d more, which %s lists", len(sentences)-most, HTMLFile))
	}

	if ids := e.explainedChecks(); len(ids) > 0 {
		sentences = append(sentences, "This probably makes "+Number(len(ids), "check")+" fail: "+plaintext.SomeOf(ids, changes.MostInTitle))
	}
	return sentences
}

// explainedChecks returns the ids of the failed checks that belong to an entry for changed answers.
func (e entry) explainedChecks() []string {
	if len(e.Differences) == 0 {
		return nil
	}
	return idsOf(e.Checks)
}

// mostAlso is the argument of Also for a short report.
const mostAlso = 4

var textAndQuotation = regexp.MustCompile("(?s)(.*?)(?:`([^`]+)`|$)")

// quotations divides a sentence for the page. Each part has a text at index 1, and the quotation in backticks after it at index 2.
func quotations(sentence string) [][]string {
	return textAndQuotation.FindAllStringSubmatch(sentence, -1)
}
