package official

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// sdk selects the versions in package tolerated that a client stands for. It is empty for a client that is read from its source.
type sdk struct {
	language string
	// major begins these versions. It may be empty.
	major string
	// laterMajor begins further versions for naming. They have a client of their own for configurations and the login.
	laterMajor string
}

func (s sdk) isMeasured() bool { return s.language != "" }

// versionsIn returns those versions of a result that the client stands for.
func (s sdk) versionsIn(result tolerated.SDK, isNaming bool) (versions []string) {
	for _, v := range result.Versions {
		isLater := isNaming && s.laterMajor != "" && strings.HasPrefix(v, s.laterMajor)
		if result.Language == s.language && (strings.HasPrefix(v, s.major) || isLater) {
			versions = append(versions, v)
		}
	}
	return versions
}

// versionsFor returns all versions that a check of a task stands for.
func (s sdk) versionsFor(task string) (versions []string) {
	isOwn := func(prefix string) bool { return strings.HasPrefix(task, prefix) }
	isNaming := !slices.ContainsFunc([]string{"publish", "read-config", "listen", "log-in"}, isOwn)

	for _, result := range tolerated.Measured() {
		versions = append(versions, s.versionsIn(result, isNaming)...)
	}
	return versions
}

var messagesOfConfigs = []tolerated.Message{
	tolerated.Publication, tolerated.Config, tolerated.MissingConfig, tolerated.ListenedConfig,
	tolerated.ListenUnchanged, tolerated.ListenChanged, tolerated.Notification, tolerated.Login,
}

// undecided is the code of a fault that stands for a form whose trials have not agreed. Its check neither passes nor fails.
const undecided = "undecided"

// deviation is a property in a form that an SDK is not known to tolerate.
type deviation struct {
	path     string
	property tolerated.Property
	form     tolerated.Form
	value    any
}

// deviations returns those of a message for one property.
type deviations func(path string, p tolerated.Property) []deviation

// judge returns the first property of the answer that breaks a version of the SDK. The fault names all versions that any property breaks.
// If several messages have a property, the first one counts.
func (s sdk) judge(a api.Answer, messages ...tolerated.Message) *match.Fault {
	if !s.isMeasured() || len(messages) == 0 {
		return nil
	}

	object := tolerated.Decode(a.Body)
	return s.judgeBy(messages, func(path string, p tolerated.Property) (found []deviation) {
		if path == tolerated.Status {
			return []deviation{{path, p, p.FormOfValue(strconv.Itoa(a.Status)), a.Status}}
		}

		for _, place := range tolerated.Places(object, path) {
			found = append(found, deviation{path, p, p.FormIn(place), place.Object[place.Name]})
		}
		return found
	})
}

// judgeUnasked is judge for a message on the stream that the client does not expect.
func (s sdk) judgeUnasked(payloadType string) *match.Fault {
	return s.judgeBy([]tolerated.Message{tolerated.Unasked}, func(path string, p tolerated.Property) []deviation {
		if path != payloadType {
			return nil
		}
		return []deviation{{path: path, property: p, form: tolerated.Present}}
	})
}

func (s sdk) judgeBy(messages []tolerated.Message, find deviations) *match.Fault {
	var broken, unknown *match.Fault

	for _, result := range tolerated.Measured() {
		versions := s.versionsIn(result, !slices.Contains(messagesOfConfigs, messages[0]))
		if len(versions) == 0 {
			continue
		}

		breaks, isUndecided := firstDeviations(result, messages, find)
		switch {
		case breaks != nil:
			broken = cmp.Or(broken, breaks.fault())
			broken.Versions = append(broken.Versions, versions...)
		case isUndecided != nil:
			unknown = isUndecided.fault()
			unknown.Code = undecided
		}
	}
	return cmp.Or(broken, unknown)
}

func firstDeviations(result tolerated.SDK, messages []tolerated.Message, find deviations) (breaking, unknown *deviation) {
	properties := tolerated.Properties{}
	for _, m := range slices.Backward(messages) {
		maps.Copy(properties, result.Messages[m])
	}

	for _, path := range slices.Sorted(maps.Keys(properties)) {
		for _, d := range find(path, properties[path]) {
			if slices.Contains(d.property.Breaks, d.form) || d.isWordForValue() {
				return &d, nil
			}
			if !d.property.Tolerates(d.form) {
				unknown = &d
			}
		}
	}
	return nil, unknown
}

// isWordForValue reports whether the SDK reads a number or a boolean, and gets a text such as a date. The trials send only an empty
// text, which Jackson takes for null. No library converts other words. An SDK that breaks on a collection does read the property.
func (d deviation) isWordForValue() bool {
	sent := typesOfForms[d.property.Sent]
	if d.form != tolerated.Text || (sent != aNumber && sent != aBoolean) {
		return false
	}

	text, _ := d.value.(string)
	isConverted := slices.Contains([]string{"", "null", "true", "false"}, strings.ToLower(strings.TrimSpace(text)))
	return !isConverted && slices.Contains(d.property.Breaks, tolerated.Collection)
}

var typesOfForms = map[tolerated.Form]jsonType{
	tolerated.Text: aText, tolerated.Quoted: aText, tolerated.Boolean: aBoolean,
	tolerated.Integer: aNumber, tolerated.Fraction: aNumber, tolerated.Exponent: aNumber,
	tolerated.Collection: another, tolerated.Object: "an object", tolerated.Array: "an array",
}

func (d deviation) fault() *match.Fault {
	const longest = 60

	name := d.path[strings.LastIndex(d.path, ".")+1:]
	fault := d.describe(name)
	if d.form == tolerated.Present {
		return fault
	}

	fault.Property = d.path
	if d.form != tolerated.Absent {
		value, _ := json.Marshal(d.value) // it was read from JSON
		fault.Found = strconv.Quote(name) + ":" + plaintext.Cut(string(value), longest)
	}
	return fault
}

func (d deviation) describe(name string) *match.Fault {
	found, sent := typesOfForms[d.form], typesOfForms[d.property.Sent]
	_, isValue := d.form.Value()

	switch {
	case d.form == tolerated.Absent:
		return lacking(name)
	case d.form == tolerated.Null:
		return nullIn(name)
	case d.form == tolerated.Present:
		return unasked(name)
	case isValue:
		return unusable("Answers have another value in `%s` than Nacos sends, which clients take for an error", name)
	case d.property.Sent == tolerated.Absent:
		return unusable("Answers have %s in `%s`, which Nacos leaves out", found, name)
	case found == aNumber && sent == aNumber:
		return noInteger(name)
	}
	return unusable("Answers have %s in `%s`, where clients need %s", found, name, sent)
}

var (
	quotedNumber = regexp.MustCompile(`("(?:resultCode|errorCode|lastRefTime|cacheMillis|port)"\s*:\s*)"(\d+)"`)
	floatCode    = regexp.MustCompile(`"(?:resultCode|errorCode)"\s*:\s*\d+[.eE]`)
)

// Plain returns an answer with its codes, ports and times as integers, for reading it like a client that converts them.
func Plain(a api.Answer) api.Answer {
	plain := api.Answer{Status: a.Status, Type: a.Type, Err: a.Err, Body: quotedNumber.ReplaceAllString(a.Body, "$1$2")}
	if floatCode.MatchString(plain.Body) {
		body, _ := json.Marshal(plain.JSON()) // it was read from JSON
		plain.Body = string(body)
	}
	return plain
}
