package plan

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// Verdict says what a step does to a setting.
type Verdict string

// The verdicts. The last verdict is for a setting that the user has not set.
const (
	Unchanged       Verdict = "unchanged"
	Renamed         Verdict = "renamed"
	NoLongerRead    Verdict = "no longer read"
	Refused         Verdict = "refused"
	ReadDifferently Verdict = "read differently"
	NotKnown        Verdict = "not known to us"
	DefaultChanges  Verdict = "default changes"
)

// Setting is the verdict of a step on a property or a variable. It never has the user's value, which can be a secret.
type Setting struct {
	Name string `json:"name"`
	// File is below the directory of the node. It is empty for conf/application.properties, and for a default.
	File    string  `json:"file,omitempty"`
	Verdict Verdict `json:"verdict"`
	Detail  string  `json:"detail,omitempty"`

	// concern and topic select the rule that reports the setting, as far as it matters.
	concern concern
	topic   string
	matters truth
}

func (s Setting) String() string {
	text := s.Name
	if s.File != "" {
		text += " in " + s.File
	}

	return strings.TrimSuffix(text+": "+s.Detail, ": ")
}

func verdict(v Verdict, format string, args ...any) Setting {
	return Setting{Verdict: v, Detail: fmt.Sprintf(format, args...)}
}

func (s Setting) raises(c concern, matters truth) Setting {
	s.concern = c
	s.matters = matters

	return s
}

// of adds which setting the verdict is about. A doubt about the value makes the concern uncertain.
func (s Setting) of(row upgradefacts.Setting, v value, file string) Setting {
	s.Name = plaintext.Cut(v.name, 120)
	s.File = file
	s.topic = row.Topic
	if v.doubt != "" && s.matters != no {
		s.matters = maybe
		s.Detail = strings.TrimSpace(s.Detail + " (" + v.doubt + ")")
	}

	return s
}

// judgeSettings returns a verdict for each setting of the user, and the defaults that change.
func (u transition) judgeSettings() (all []Setting) {
	if u.Home == nil {
		return nil
	}

	isSet := map[string]bool{}
	for _, name := range u.after.OwnNames() {
		row, isKnown := upgradefacts.FindProperty(name)
		isSet[row.Name] = true

		switch {
		case !isKnown:
			all = append(all, u.judgeUnknown(u.after.Value(name)))
		case !u.corrected[name]:
			v := u.property(name)
			s, isFatal := u.judgeFatalName(row, v)
			if !isFatal {
				s = u.judgeProperty(row, v).of(row, v, v.file)
			}
			all = append(all, s)
		}
	}
	all = append(all, u.judgeVariables()...)

	for _, row := range upgradefacts.Settings() {
		s, changes := u.judgeDefault(row)
		if !changes || isSet[row.Name] || u.corrected[row.Name] {
			continue
		}
		if v := u.property(row.Name); !v.isChosen {
			all = append(all, s.of(row, v, ""))
		}
	}
	return all
}

// judgeFatalName finds a name that stops the new version with any value, so neither a doubt about the value nor the old version matters.
func (u transition) judgeFatalName(row upgradefacts.Setting, v value) (s Setting, isFatal bool) {
	next := row.Renamed
	isHarmless := u.isSeenRunning() && next.IsBetween("", u.from.inTable())
	if next.Old != upgradefacts.OldIsFatal || !u.hasConsole() || u.drops(v.file) || isHarmless {
		return s, false
	}

	v.doubt = ""
	return verdict(Renamed, "its new name is %s", next.To).raises(hasFatalName, yes).of(row, v, v.file), true
}

func (u transition) judgeUnknown(v deployment.Value) Setting {
	s := unknownSetting(v.Name, v.Text, strings.TrimPrefix(v.Place, deployment.MainFile))
	if !u.drops(v.Place) {
		return s
	}

	s.Verdict = NoLongerRead
	return s.raises(isDropped, yes)
}

// drops reports whether the new image no longer reads a file.
func (u transition) drops(file string) bool {
	return file == upgradefacts.CustomProperties && !upgradefacts.ImagesWithCustomProperties.Contain(u.to.inTable())
}

// unknownSetting hides a line with a single word, which can be the rest of a secret.
func unknownSetting(name, text, file string) Setting {
	if !strings.Contains(name, ".") && strings.Trim(text, "= ") == "" {
		name = "(a line without a value)"
	}

	return Setting{Name: plaintext.Cut(name, 120), File: file, Verdict: NotKnown}
}

// use is a value as a release reads it.
type use struct {
	upgradefacts.Reading
	isRead, isValid, isDefault bool
	text, meaning              string
}

func (u transition) use(row upgradefacts.Setting, r Release, text string) use {
	reading, isRead := row.In(r.inTable())
	if reading.Needs != "" && u.property(reading.Needs).isOn(false) == no {
		isRead = false
	}
	if row.OverriddenBy != "" && u.property(row.OverriddenBy).text != "" {
		other, _ := upgradefacts.FindProperty(row.OverriddenBy)
		_, readsOther := other.In(r.inTable())
		isRead = isRead && !readsOther
	}

	byDefault, _ := reading.Read(reading.Default)
	meaning, isValid := reading.Read(text)
	if !isValid && reading.Invalid == upgradefacts.IsIgnored {
		meaning = byDefault
	}

	return use{Reading: reading, isRead: isRead, isValid: isValid, isDefault: meaning == byDefault, text: text, meaning: meaning}
}

// useBefore returns what the old version uses in place of a property: its value, or the value or the default of its earlier name.
func (u transition) useBefore(row upgradefacts.Setting, v value) use {
	before := u.use(row, u.from, v.raw)
	if before.isRead {
		return before
	}

	for _, earlier := range upgradefacts.Settings() {
		if earlier.Renamed.To != row.Name && earlier.OverriddenBy != row.Name {
			continue
		}

		old := u.property(earlier.Name)
		if !old.isChosen {
			reading, _ := earlier.In(u.from.inTable())
			old.raw = reading.Default
		}
		if used := u.use(earlier, u.from, old.raw); used.isRead && (old.isChosen || !before.isRead) {
			before = used
		}
	}

	return before
}

func (u transition) judgeProperty(row upgradefacts.Setting, v value) Setting {
	if !v.isSet && row.ReadFrom != upgradefacts.ReadBySpring {
		return verdict(Unchanged, "no version reads it from a file; give it to Java with -D")
	}

	s := u.compare(row, u.useBefore(row, v), u.use(row, u.to, v.raw), v)
	if row.Renamed.IsBetween(u.from.inTable(), u.to.inTable()) {
		s = u.judgeRename(row, v)
	}

	// A refusal comes first, because to move that value into another file is not enough.
	if u.drops(v.file) && s.Verdict != Refused {
		before := u.use(row, u.from, v.raw)
		s = verdict(NoLongerRead, "the image of %s does not read this file", u.to)
		if before.isRead && !before.isDefault {
			return s.raises(vitalOr(row, inDroppedFile, isDropped), yes)
		}
	}

	return s
}

// compare judges a value by what the two versions make of it. The first case that holds is the most serious.
func (u transition) compare(row upgradefacts.Setting, before, after use, v value) Setting {
	isUnseen := v.doubt != "" && v.text == ""
	isUsed := u.meets(after.If)
	switch {
	case !after.isRead && !before.isRead:
		return verdict(Unchanged, "neither version reads it")
	case !after.isRead:
		return u.judgeDropped(row, before, after, v)
	case !after.isValid && after.Invalid == upgradefacts.IsIgnored && !isUnseen:
		return verdict(Refused, "%s takes %s, and otherwise its default", u.to, after.Expected()).raises(isDropped, yes)
	case !after.isValid && !isUnseen:
		return u.judgeInvalid(row, before, after, v)
	case !before.isRead && !after.isDefault:
		return verdict(ReadDifferently, "%s ignores it, and %s reads it", u.from, u.to).raises(differs, isUsed)
	case !before.isRead:
		return verdict(Unchanged, "")
	case v.doubt != "" && before.Takes != after.Takes && row.IsSecret:
		return verdict(NotKnown, "%s takes %s", u.to, after.Expected()).raises(isRefused, isUsed)
	case before.meaning == after.meaning || isUnseen:
		return verdict(Unchanged, "")
	case before.text != after.text:
		return verdict(ReadDifferently, "%s has another value under the earlier name", u.from).raises(differs, isUsed)
	}

	return verdict(ReadDifferently, "%s takes %s; %s takes %s", u.from, before.Expected(), u.to, after.Expected()).raises(differs, isUsed)
}

func (u transition) judgeDropped(row upgradefacts.Setting, before, after use, v value) Setting {
	s := verdict(NoLongerRead, "")
	switch {
	case row.OverriddenBy != "":
		return verdict(NoLongerRead, "%s wins", row.OverriddenBy)
	case after.Needs != "":
		s.Detail = "it needs " + after.Needs + "=true"
	case row.Instead != "" && u.from.before(u.to):
		s.Detail = "see " + row.Instead
	}

	return s.raises(isDropped, truthOf(!before.isDefault || v.doubt != ""))
}

func (u transition) judgeInvalid(row upgradefacts.Setting, before, after use, v value) Setting {
	isUsed := u.meets(after.If)
	if isUsed == no {
		return verdict(Unchanged, "not used without %s, for which %s takes %s", strings.Join(after.If, " and "), u.to, after.Expected())
	}

	s := verdict(Refused, "%s takes %s", u.to, after.Expected())
	if isUsed == maybe {
		s.Detail += "; not known whether this applies: " + strings.Join(after.If, ", ")
	}

	wasRefused := before.isRead && !before.isValid && u.meets(before.If) == yes
	switch {
	case row.IsSecret && v.text == "": // the rules for a missing secret report it
		return s
	case after.Invalid == upgradefacts.FailsLater:
		return s.raises(failsLater, isUsed)
	case wasRefused && row.IsSecret && u.isSeenRunning(): // the environment often has the real secret
		s.Detail += holdsForOldVersion
		return s.raises(isRefused, maybe)
	}

	return s.raises(isRefused, isUsed)
}

// judgeRename also judges the value under its new name, to which the runbook or the operator will copy it.
func (u transition) judgeRename(row upgradefacts.Setting, v value) Setting {
	next, _ := upgradefacts.FindProperty(row.Renamed.To)
	current := u.property(next.Name)
	before := u.use(row, u.from, v.raw)
	after := u.use(next, u.to, v.raw)
	isCopied := before.isRead && (current.text == "" || !current.isChosen) && (v.text != "" || v.doubt != "")

	s := verdict(Renamed, "its new name is %s", next.Name)
	if copied := u.compare(next, before, after, v); isCopied && copied.matters != no {
		copied.Detail = s.Detail + "; " + copied.Detail
		return copied
	}

	switch old := row.Renamed.Old; {
	case old == upgradefacts.OldIsFatal:
		return s.raises(hasFatalName, truthOf(u.hasConsole()))
	case old == upgradefacts.OldIsOverridden && !current.isSet:
		return verdict(Renamed, "it is set, and %s is not", next.Name).raises(isOverridden, maybe)
	case old == upgradefacts.OldIsOverridden && !strings.EqualFold(current.text, v.text):
		return verdict(Renamed, "%s has another value", next.Name).raises(isOverridden, yes)
	case old == upgradefacts.OldIsRead:
		return s
	case row.IsSecret: // where the secret is needed at once, the rules for a missing secret report it
		return s.raises(hasOldName, truthOf(isCopied && u.meets(after.If) == no))
	}

	return s.raises(vitalOr(row, hasVitalOldName, hasOldName), truthOf(isCopied && (!after.isDefault || v.doubt != "")))
}

func (u transition) judgeDefault(row upgradefacts.Setting) (s Setting, changes bool) {
	in := row.In
	if u.Home != nil && u.after.Node.HasImageProperties() {
		in = row.InImage
	}

	before, wasRead := in(u.from.inTable())
	after, isRead := in(u.to.inTable())
	if !wasRead || !isRead || before.Default == after.Default || u.meets(after.If) == no {
		return s, false
	}
	if row.IsSecret { // other rules report a secret that is missing or published
		return verdict(DefaultChanges, "only one of the versions has a default"), true
	}

	return verdict(DefaultChanges, "from %q to %q", before.Default, after.Default).raises(hasNewDefault, u.meets(after.If)), true
}
