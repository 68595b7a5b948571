package baseline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Replacements describes some changes without their case, so that one entry can accept them everywhere.
// It returns none if any of them must be accepted case by case.
func Replacements(changes []Change) (all []changes.Replacement) {
	for _, c := range changes {
		r, exists := c.Replacement()
		if !exists || c.mayLoseData() {
			return nil
		}

		if !slices.Contains(all, r) {
			all = append(all, r)
		}
	}
	return all
}

// Replacement describes a change in the form of an answer. None exists for a status, for the entries of a list, and for a value that
// depends on what was written, or on when it was read.
func (c Change) Replacement() (_ changes.Replacement, exists bool) {
	r := changes.Replacement{Property: compare.PropertyOf(general(c.Path)), From: c.Old, To: c.New}

	switch {
	case c.Kind == OfStatus || c.Kind == OfEntries || c.Kind == OfOrder || c.isOfTime():
		return r, false
	case c.Old == "":
		r.From = changes.Absent
		r.To = typeOfFact(c.New)
	case c.New == "":
		r.From = typeOfFact(c.Old)
		r.To = changes.Absent
	default:
		return r, !c.mayLoseData()
	}
	return r, true
}

// mayLoseData is true for a change of what users have stored, of a whole list or object, or of what tells a success from an error.
// It is also true if any other value is now empty, 0 or false. All compared headers but one describe the stored configuration.
func (c Change) mayLoseData() bool {
	name := compare.PropertyOf(general(c.Path))

	switch {
	case c.Kind == NewProperty || name == changes.ContentType:
		return false
	case strings.HasPrefix(name, headerPrefix), name == compare.EntryValue, name == "success", slices.Contains(codeProperties, name):
		return true
	case c.Old == changes.AnyList || c.Old == changes.AnyObject:
		return true
	case c.Old == "null" && c.New == "": // as when a serializer begins to leave out such properties
		return false
	}

	// The lists of names do not know the data of every route. So only the envelope of an answer can lose a value without losing data.
	isEmptied := slices.Contains([]string{"", "null", `""`, "0", "false"}, c.New)
	return isUserData(name) || (isEmptied && !slices.Contains(envelopeProperties, c.Path))
}

// envelopeProperties are what Nacos and Spring write around the data or the code of an answer.
var envelopeProperties = strings.Fields(`message error timestamp requestId`)

// isOfTime reports whether a time has moved. Another form of a time is an ordinary change of a value.
func (c Change) isOfTime() bool {
	formOf := func(value string) string {
		form, _, _ := strings.Cut(strings.TrimSuffix(value, `}"`), ",")
		return form
	}
	return c.shifted != "" || (isRelation(c.Old) && formOf(c.Old) == formOf(c.New))
}

// typeOfFact returns null, a list and an object as they are.
func typeOfFact(value string) string {
	kind, _ := typeOnly(compare.Decode(`{"value":` + value + `}`)["value"]).(string)
	return cmp.Or(kind, value)
}
