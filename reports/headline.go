package reports

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// ClientCrashed is the reason code of a check whose client has ended or stopped answering.
const ClientCrashed = "client-crashed"

// WrongCode is the reason code of a check that has found an unexpected code in the body of an answer.
const WrongCode = "wrong-code"

// CaseDiffers is the reason code of a check with many generated cases. The step of its deviation says which one has failed, and how.
const CaseDiffers = "case-differs"

// Headline says what is wrong with a server that has failed the check. That is the violation of the requirement, unless something
// else has happened: a step before it went wrong, or the server does what is required, but at another time or with another error.
func (c CheckResult) Headline() string {
	requirement := strings.TrimSuffix(strings.TrimSpace(c.Sentence), ".")
	inCheck := ` in the check of "` + requirement + `"`
	var d Deviation
	if c.Deviation != nil {
		d = *c.Deviation
	}
	switch {
	case c.Code == CaseDiffers && d.Step != "" && !d.Kind.IsCause():
		return d.Step
	case c.isOfClient() && c.Deviation != nil, d.Kind == DataRace:
		return d.sentence()
	case d.Kind == Refused && d.Blocks:
		return d.sentence() + inCheck
	case d.Kind.IsCause() && d.Kind != Refused: // the refusal of the step that a check is about is its violation
		return d.sentence()
	case c.Code == NoLongerApplies:
		return "Checks that have passed no longer apply"
	case c.Code == ClientCrashed:
		return "The client crashes or hangs" + inCheck
	case c.Code == "too-late":
		return "Too late: " + requirement
	case c.Code == "too-early":
		return "Too early: " + requirement
	case d.Kind == WrongError && !slices.Contains(c.Labels, "tier:strict"): // strict requirements are about the error itself
		return "Rejected, but with another error: " + requirement
	case d.Kind == MissingMessage && forbids.MatchString(requirement):
		return "An expected message is missing" + inCheck
	case d.Blocks:
		return `The step "` + d.Step + `" went wrong` + inCheck
	case c.Violation == "":
		return "Not met: " + requirement
	}
	return strings.TrimSuffix(strings.TrimSpace(c.Violation), ".")
}

// forbids matches a requirement that something must not happen. A missing message does not show that it has happened.
var forbids = regexp.MustCompile(`\b(must|should) (not|never)\b`)

func capitalize(text string) string { return withFirst(text, unicode.ToUpper) }

func withFirst(text string, change func(rune) rune) string {
	first, size := utf8.DecodeRuneInString(text)
	if first == utf8.RuneError {
		return text
	}
	return string(change(first)) + text[size:]
}
