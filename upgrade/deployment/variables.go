package deployment

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/template"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

var (
	withDefault  = regexp.MustCompile(`\$\{(\w+):?[-+]`)
	assignedName = regexp.MustCompile(`(?m)^\s*(?:export\s+)?([\w.-]+)[\t ]*[=:]`)
)

// orUnknown returns a lookup that gives a marker for each variable that no file defines.
//
// Compose would take such a variable from the user's shell, so its value is unknown, and not empty. The patterns find the names in the
// text for which the parser has another value. Those names get no marker.
func orUnknown(lookup template.Mapping, text string, patterns ...*regexp.Regexp) func(string) (string, bool) {
	hasOtherValue := map[string]bool{}
	for _, pattern := range patterns {
		for _, found := range pattern.FindAllStringSubmatch(text, -1) {
			hasOtherValue[found[1]] = true
		}
	}

	return func(name string) (string, bool) {
		if value, isSet := lookup(name); isSet || hasOtherValue[name] {
			return value, isSet
		}

		// A password can have a dollar sign, and the text after that sign looks like a variable. The marker is shown to the user, so
		// it has the name only if that name is in braces, or is a setting of Nacos in capitals.
		_, isSetting := upgradefacts.FindSetting(name)
		if !strings.Contains(text, "${"+name) && (!isSetting || name != strings.ToUpper(name)) {
			return unknown("a variable of your shell"), true
		}
		return unknownVariable(name), true
	}
}

func lookupIn(values map[string]string) template.Mapping {
	return func(name string) (string, bool) {
		value, isSet := values[name]
		return value, isSet
	}
}

// substitute replaces variables as Compose does. A text that Compose refuses is unknown.
func substitute(text string, lookup template.Mapping) string {
	replaced, err := template.SubstituteWithOptions(text, orUnknown(lookup, text, withDefault), template.WithoutLogging)
	if err != nil {
		return unknown("a variable that Compose cannot replace")
	}
	return replaced
}

// maxVariableDepth limits the nesting of ${A:-${B:-…}}, because the Compose library reads the text again at each level.
const maxVariableDepth = 100

var variableBracket = regexp.MustCompile(`\$\{|\}`)

func nestsTooDeeply(text string) bool {
	depth := 0
	for _, bracket := range variableBracket.FindAllString(text, -1) {
		if bracket == "}" {
			depth = max(depth-1, 0)
		} else {
			depth++
		}

		if depth > maxVariableDepth {
			return true
		}
	}
	return false
}

// parseVariables reads a file as Compose does, with the variables of the project. It returns nil for another syntax.
func parseVariables(text string, project map[string]string) map[string]string {
	if nestsTooDeeply(text) {
		return nil
	}

	values, err := dotenv.UnmarshalWithLookup(text+"\n", orUnknown(lookupIn(project), text, withDefault, assignedName))
	if err != nil {
		return nil
	}

	delete(values, "")
	return values
}

// parseRawVariables reads a file with "format: raw", in which quotes, comments after a value and dollar signs are part of the value.
func (p *project) parseRawVariables(text string) map[string]string {
	var entries []any
	for line := range strings.SplitSeq(text, "\n") {
		if entry := strings.TrimLeft(line, " \t"); entry != "" && entry[0] != '#' {
			entries = append(entries, entry)
		}
	}
	return p.valuesOf(entries)
}

var literalLine = regexp.MustCompile(`^(?:export\s+)?([\w.-]+)=(.*)$`)

// parseLooseVariables reads a file of variables when it is not known which program reads that file. It tries the syntax of Compose
// first. A line that Compose refuses is taken literally, as docker run --env-file takes it.
func parseLooseVariables(text string) map[string]string {
	if values := parseVariables(text, nil); values != nil {
		return values
	}

	values := map[string]string{}
	for line := range strings.Lines(text) {
		parsed := parseVariables(line, values)
		literal := literalLine.FindStringSubmatch(strings.TrimSpace(line))

		switch {
		case parsed != nil:
			maps.Copy(values, parsed)
		case literal != nil:
			values[literal[1]] = literal[2]
		default:
			return nil
		}
	}
	return values
}

func hasImageVariables(values map[string]string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(values)), func(name string) bool {
		_, isKnown := upgradefacts.FindSetting(name)
		return isKnown
	})
}

// readLooseVariables returns nil unless a file has variables of Nacos.
func readLooseVariables(path string) map[string]string {
	if filepath.Ext(path) != ".env" {
		return nil
	}

	text, _ := readText(path, spring.MaxFile) // the file is then listed as not read
	if values := parseLooseVariables(text); hasImageVariables(values) {
		return values
	}
	return nil
}

func (n *Node) addVariables(file string, values map[string]string) {
	for name, text := range values {
		n.Variables[name] = Variable{Text: text, File: file}
	}
}

// exampleFile matches the files that projects keep for their users to copy.
var exampleFile = regexp.MustCompile(`(?i)example|sample|template`)

// addAlternatives adds files of which the server may get any. A variable is known if all of them agree on it.
func (n *Node) addAlternatives(byFile map[string]map[string]string) {
	all := slices.Sorted(maps.Keys(byFile))
	files := slices.DeleteFunc(slices.Clone(all), exampleFile.MatchString)
	choice := "your choice among " + strings.Join(all, ", ")
	if len(files) == 0 && len(all) > 0 {
		n.moreVariables = append(n.moreVariables, "your copy of "+all[0])
	}

	for _, file := range all {
		if !slices.Contains(files, file) {
			n.OtherFiles = append(n.OtherFiles, file)
			continue
		}

		for name, text := range byFile[file] {
			if slices.ContainsFunc(files, func(other string) bool { return byFile[other][name] != text }) {
				text = unknown(choice)
			}
			n.Variables[name] = Variable{Text: text, File: file}
		}
	}
}
