package reports

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Headline says what is broken, in the words of the requirement: "Persistent instances do not stay registered when their client
// stops". It is meaningful for checks that have failed.
func (c CheckResult) Headline() string {
	if got, want, swapped := c.otherErrorStatus(); swapped {
		return "Errors have HTTP status " + got + " instead of " + want
	}
	text := strings.TrimSuffix(strings.TrimSpace(c.Sentence), ".")
	d, parsed := parseDemand(text)
	switch step := c.failedStep(d); {
	case step != "":
		return step + ` in the check of "` + text + `"`
	case !parsed:
		return negateStatement(text)
	case d.forbids:
		return d.asFact()
	case c.Code == "too-late":
		return d.firstPart().asFact() + ", but too late"
	case c.Code == "too-early":
		return d.firstPart().asFact() + ", but too early"
	case d.isAboutErrors() && wasRejected.MatchString(c.Reason):
		return d.firstPart().asFact() + ", but with the wrong error"
	}
	return d.negated()
}

// demand is a sentence of the form "SUBJECT must [not] VERB REST".
type demand struct {
	// condition is a clause before the subject, with its comma: "After a restart, ".
	condition, subject string
	forbids            bool
	verb               string
	// rest is empty, or begins with a space or comma.
	rest string
}

var (
	demandForm = regexp.MustCompile(`^((?:After|Before|If|Unless|When|While|With|Without) .*, )?(.+?)` +
		` (?:must|should)( not| never)?(?: also)? (\w+)(.*)$`)
	// explanation matches the end of a sentence that says why or what is wrong, and sentences that only comment on it.
	explanation = regexp.MustCompile(`, (because|so that|although|not) [^,]*$|\. (This|Nacos) .*`)
	// hardToNegate matches what turns the negation of the verb into something else than the negation of the sentence.
	hardToNegate = regexp.MustCompile(`\b(must|should|may|exactly one)\b|^Only |^ (no|nothing|each|neither)\b|` +
		`\. |;|, but |, and not (in|to|for) `)
	everything = regexp.MustCompile(`^(?i:all|every|each) `)
)

// parseDemand returns false for sentences that are better quoted than rewritten.
func parseDemand(text string) (demand, bool) {
	parts := demandForm.FindStringSubmatch(explanation.ReplaceAllString(text, ""))
	if parts == nil {
		return demand{}, false
	}
	d := demand{condition: parts[1], subject: parts[2], forbids: parts[3] != "", verb: parts[4], rest: parts[5]}
	if object, isNeither := strings.CutPrefix(d.rest, " neither "); isNeither && !d.forbids {
		d.forbids = true
		d.rest = " " + strings.Replace(object, " nor ", " or ", 1)
	}
	unclear := slices.ContainsFunc([]string{d.condition, d.subject, d.rest, " " + d.verb}, hardToNegate.MatchString)
	if d.forbids {
		unclear = unclear || strings.Contains(d.rest, ", and ")
	}
	if everything.MatchString(d.subject) {
		unclear = unclear || d.forbids || d.secondDemand() != nil
	}
	return d, !unclear
}

func (d demand) isAboutErrors() bool {
	return d.verb == "reject" || d.verb == "refuse" || d.verb == "fail"
}

// asFact says that the subject does what the verb says.
func (d demand) asFact() string { return d.condition + d.subject + " " + d.conjugate(d.verb) + d.rest }

// firstPart leaves out further demands, such as ", and register nothing".
func (d demand) firstPart() demand {
	if at := d.secondDemand(); at != nil {
		d.rest = d.rest[:at[0]]
	}
	return d
}

// negated says that the subject does not do it. Of two demands, one or the other is not met.
func (d demand) negated() string {
	second := ""
	if at := d.secondDemand(); at != nil {
		isForbidden := at[2] >= 0
		verb := d.rest[at[4]:at[5]]
		rest := d.rest[at[1]:]
		switch object, isNothing := strings.CutPrefix(rest, " nothing"); {
		case isForbidden:
			second = ", or " + d.conjugate(verb) + rest
		case isNothing:
			second = ", or " + d.conjugate(verb) + " something" + object
		default:
			second = ", or " + d.conjugateNot(verb) + rest
		}
	}
	if everything.MatchString(d.subject) {
		d.subject = "not " + strings.ToLower(d.subject[:1]) + d.subject[1:]
		return capitalize(d.asFact())
	}
	return d.condition + d.subject + " " + d.conjugateNot(d.verb) + d.firstPart().rest + second
}

// furtherDemand matches the start of a second demand on the same subject. Its verbs are those that the catalogues use there; with
// another one, the headline only reads less well.
var furtherDemand = regexp.MustCompile(`,? and (not )?(accept|apply|be|change|close|contain|create|have|ignore|keep|leave|list|name|notify|` +
	`publish|push|register|reject|remove|report|respond|return|send|serve|show|stay|store|use)\b`)

// secondDemand returns the positions of a match of furtherDemand in the rest, or nil. Without a comma, some of its verbs could be
// nouns, as in "weight and name".
func (d demand) secondDemand() []int {
	for _, at := range furtherDemand.FindAllStringSubmatchIndex(d.rest, -1) {
		hasComma := d.rest[at[0]] == ','
		hasNot := at[2] >= 0
		if hasComma || hasNot || strings.HasPrefix(d.rest[at[1]:], " nothing") {
			return at
		}
	}
	return nil
}

func (d demand) conjugateNot(verb string) string {
	if verb == "be" {
		return d.conjugate(verb) + " not"
	}
	return d.conjugate("do") + " not " + verb
}

var (
	endsInSibilant    = regexp.MustCompile(`(s|sh|ch|x|o)$`)
	endsInConsonantsY = regexp.MustCompile(`[^aeiou]y$`)
)

// conjugate returns the present tense of a verb for the subject.
func (d demand) conjugate(verb string) string {
	switch plural := isPlural(d.subject); {
	case plural && verb == "be":
		return "are"
	case plural:
		return verb
	case verb == "be":
		return "is"
	case verb == "have":
		return "has"
	case endsInSibilant.MatchString(verb):
		return verb + "es"
	case endsInConsonantsY.MatchString(verb):
		return strings.TrimSuffix(verb, "y") + "ies"
	}
	return verb + "s"
}

var (
	singularStart = regexp.MustCompile(`^(?i:an?|one|every|each|what|\w+ing|the (switch|property|metadata|parameter|header))\b`)
	afterHeadNoun = regexp.MustCompile(` (of|for|over|to|that|whose|with|without|in|on|at|from|between|after|registered)\b.*`)
	pluralNoun    = regexp.MustCompile(`[^su]s$| and `)
)

func isPlural(subject string) bool {
	subject = strings.TrimPrefix(subject, "not ")
	return !singularStart.MatchString(subject) && pluralNoun.MatchString(afterHeadNoun.ReplaceAllString(subject, ""))
}

// statementNegations rewrite sentences without "must" or "should", such as those of invariants. The first that matches applies.
var statementNegations = []struct {
	form        *regexp.Regexp
	replacement string
}{
	{regexp.MustCompile(`^(.* may .*)`), "Differs from Nacos: $1"},
	{regexp.MustCompile(`^(.* (must|should) .*)`), "Not met: $1"},
	{regexp.MustCompile(`^Every (.*)`), "Not every $1"},
	{regexp.MustCompile(`^No ([^aeiou].*?) (?:ever )?(has|keeps|loses|shows|lists|serves) (.*)`), "A $1 $2 $3"},
	{regexp.MustCompile(`^([^,]*) never ([^,]*)(, not even .*)?$`), "$1 $2"},
	{regexp.MustCompile(`^([^,]*) at most one ([^,]*)$`), "$1 more than one $2"},
	{regexp.MustCompile(`^([^,]*s) (know|succeed|get|see|keep) ([^,]*)$`), "$1 do not $2 $3"},
	{regexp.MustCompile(`^(An? [^,]*s) no ([^aeiou][^,]*)$`), "$1 a $2"},
	{regexp.MustCompile(`^([^,]*) are not ([^,]*)$`), "$1 are $2"},
	{regexp.MustCompile(`^([^,]*) are (\w+)$`), "$1 are not $2"},
}

func negateStatement(text string) string {
	for _, n := range statementNegations {
		if n.form.MatchString(text) {
			return n.form.ReplaceAllString(text, n.replacement)
		}
	}
	return "Not met: " + text
}

func capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if first == utf8.RuneError {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}
