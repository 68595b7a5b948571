package plan

import (
	"regexp"
	"slices"
	"strings"
)

var (
	collation    = regexp.MustCompile(`\bcollate[ =]+(\w+)`)
	characterSet = regexp.MustCompile(`\b(?:charset|character set)[ =]+\w+`)
	binary       = regexp.MustCompile(`\b(?:var)?binary\b`)
)

// ignoresCase finds the columns that MySQL compares without regard to the case of letters.
func ignoresCase(u transition, names []string) (truth, string) {
	if u.Schema == nil {
		return maybe, "the collations were " + noSchema
	}
	found := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		table, _, _ := strings.Cut(name, ".")
		column := u.definition(name)
		return column == "" || !isCaseInsensitive(column, parseTable(u.Schema[table]).options)
	})
	return truthOf(len(found) > 0), "the case of letters is ignored in " + strings.Join(found, ", ")
}

// isCaseInsensitive follows the first definition that names a collation or a character set. Dumps of MySQL always have one.
func isCaseInsensitive(definitions ...string) bool {
	for _, definition := range definitions {
		if named := collation.FindStringSubmatch(definition); named != nil {
			return strings.HasSuffix(named[1], "_ci")
		}
		if binary.MatchString(definition) {
			return false
		}
		if characterSet.MatchString(definition) {
			return true // the default collations of all other character sets ignore the case
		}
	}
	return false
}
