package tolerated

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Form is the way in which a property is written. A form such as "=500" is another value of the right type.
type Form string

// The forms.
const (
	Absent Form = "absent"
	Null   Form = "null"
	Text   Form = "text"
	// Quoted is a text with a number or a boolean in it. Some libraries convert it.
	Quoted   Form = "quoted"
	Integer  Form = "integer"
	Fraction Form = "fraction"
	Exponent Form = "exponent"
	Boolean  Form = "boolean"
	Object   Form = "object"
	Array    Form = "array"
	// Collection is an object or an array where Nacos sends something else.
	Collection Form = "collection"
	// Present is the only change of the payload types in Unasked.
	Present Form = "present"
)

const valuePrefix = "="

// Value returns the value of a form such as "=500".
func (f Form) Value() (value string, isValue bool) { return strings.CutPrefix(string(f), valuePrefix) }

func (f Form) isNumber() bool { return f == Integer || f == Fraction || f == Exponent }

// FormOf returns the form of a value of Decode. It takes every text for Text.
func FormOf(value any) Form {
	switch value := value.(type) {
	case string:
		return Text
	case bool:
		return Boolean
	case map[string]any:
		return Object
	case []any:
		return Array
	case json.Number:
		return formOfNumber(value)
	}
	return Null
}

func formOfNumber(n json.Number) Form {
	switch {
	case strings.ContainsAny(string(n), "eE"):
		return Exponent
	case strings.Contains(string(n), "."):
		return Fraction
	}
	return Integer
}

// Changes returns all forms that differ from what Nacos sends.
func (p Property) Changes() []Form {
	forms := []Form{Absent, Null, Text, Integer, Boolean, Collection}
	if p.hasQuotedForm() {
		forms = append(forms, Quoted)
	}
	if p.Sent.isNumber() {
		forms = append(forms, Fraction, Exponent)
	}

	forms = slices.DeleteFunc(forms, func(f Form) bool { return f == p.Sent })
	return append(forms, p.OtherValues()...)
}

// OtherValues returns the forms of Values.
func (p Property) OtherValues() (forms []Form) {
	for _, value := range p.Values {
		forms = append(forms, Form(valuePrefix+value))
	}
	return forms
}

func (p Property) hasQuotedForm() bool {
	return p.Sent.isNumber() || p.Sent == Boolean || p.Sent == Absent
}

// FormIn returns Sent, or else the form of Changes that stands for what a message has.
func (p Property) FormIn(place Place) Form {
	value, isPresent := place.Object[place.Name]
	form := FormOf(value)

	switch {
	case !isPresent:
		return Absent
	case form == p.Sent:
		return p.FormOfValue(fmt.Sprint(value))
	case form == Object, form == Array:
		return Collection
	case form.isNumber() && !p.Sent.isNumber():
		return Integer
	case form == Text && p.hasQuotedForm() && isQuoted(value.(string)):
		return Quoted
	}
	return form
}

// FormOfValue is FormIn for a value of the right type.
func (p Property) FormOfValue(value string) Form {
	switch {
	case len(p.Values) == 0, value == p.Value:
		return p.Sent
	case !slices.Contains(p.Values, value):
		value = p.Values[len(p.Values)-1]
	}
	return Form(valuePrefix + value)
}

func isQuoted(text string) bool {
	_, err := strconv.ParseFloat(text, 64)
	return err == nil || text == "true" || text == "false"
}

// write returns a value of Nacos in the form. It keeps the meaning as far as the form allows.
func (f Form) write(sent any) any {
	if value, isValue := f.Value(); isValue {
		return json.RawMessage(value)
	}

	number, isNumber := meaningOf(sent)
	switch f {
	case Text:
		return ""
	case Quoted:
		if sent == nil {
			return "false"
		}
		return fmt.Sprint(sent)
	case Integer:
		return json.Number(strconv.FormatFloat(number, 'f', 0, 64))
	case Fraction:
		return json.Number(strconv.FormatFloat(number, 'f', 1, 64))
	case Exponent:
		return json.Number(strconv.FormatFloat(number, 'e', -1, 64))
	case Boolean:
		return isNumber && number != 0
	case Collection:
		if FormOf(sent) == Object {
			return []any{}
		}
		return map[string]any{}
	}
	return nil
}

// meaningOf returns the number that a value stands for.
func meaningOf(value any) (number float64, isNumber bool) {
	if value == true {
		return 1, true
	}

	number, err := strconv.ParseFloat(fmt.Sprint(value), 64)
	return number, err == nil
}
