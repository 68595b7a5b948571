package plan

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// variable is a line of a file with the environment of a container.
type variable struct{ file, name, text string }

// overrides reports whether the variable wins over the line of a property.
func (v variable) overrides(property string) bool {
	return upgrade.ScriptVariables[v.name] == property || strings.EqualFold(strings.ReplaceAll(v.name, "_", "."), property)
}

// assignment matches a line as Compose reads it: the value is in quotes, or ends before a comment.
var assignment = regexp.MustCompile(`^(?:export\s+)?([\w.-]+)\s*=\s*(?:"(.*?)"|'(.*?)'|(.*?))(?:\s+#.*)?$`)

// readVariables returns nothing unless it understands each line, and finds a variable of Nacos.
func readVariables(dir, file string) (all []variable) {
	text, err := spring.ReadText(filepath.Join(dir, file))
	if err != nil {
		return nil
	}

	values := map[string]string{}
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if parts := assignment.FindStringSubmatch(line); parts != nil {
			values[parts[1]] = strings.Join(parts[2:], "")
		} else if line != "" && line[0] != '#' {
			return nil
		}
	}

	isOfNacos := false
	for _, name := range slices.Sorted(maps.Keys(values)) {
		_, isKnown := upgrade.FindSetting(name)
		isOfNacos = isOfNacos || isKnown
		all = append(all, variable{file: file, name: name, text: values[name]})
	}
	if !isOfNacos {
		return nil
	}

	return all
}

// exampleFile matches the files that projects keep for their users to copy.
var exampleFile = regexp.MustCompile(`(?i)example|sample|template`)

// certainVariables returns the values that the container has, whichever of the files it gets.
func certainVariables(environment []variable) (certain map[string]string) {
	byFile := map[string]map[string]string{}
	for _, each := range environment {
		if exampleFile.MatchString(each.file) {
			continue
		}

		if byFile[each.file] == nil {
			byFile[each.file] = map[string]string{}
		}
		byFile[each.file][each.name] = each.text
	}

	for _, values := range byFile {
		if certain == nil {
			certain = maps.Clone(values)
		}
		maps.DeleteFunc(certain, func(name, text string) bool { return text != values[name] || text == "" || strings.Contains(text, "$") })
	}

	return certain
}

// sets reports whether a variable decides a property without a placeholder in the user's properties.
func (h *Home) sets(v variable, property string) bool {
	if !h.hasImageProperties {
		return v.overrides(property)
	}

	row, _ := upgrade.FindProperty(property)

	return v.overrides(property) || slices.Contains(row.Variables, v.name)
}

// overridden applies the variables to the value of a property with some names.
func (h *Home) overridden(v value, names []string) value {
	for _, each := range h.environment {
		if each.text == "" || !slices.ContainsFunc(names, func(name string) bool { return h.sets(each, name) }) {
			continue
		}

		if text, isCertain := h.certain[each.name]; isCertain {
			v = value{name: v.name, raw: text, text: strings.TrimSpace(text), isSet: true, isCorrected: v.isCorrected}
		} else if each.text != v.text {
			v.doubt = "may be overridden by " + each.file
		}
	}

	for _, each := range h.environment {
		isOption := func(name string) bool {
			return strings.Contains(each.text, "-D"+name+"=") || strings.Contains(each.text, "--"+name+"=")
		}
		if slices.ContainsFunc(names, isOption) {
			v.doubt = "may be overridden by an option in " + each.name
		}
	}

	return v
}

// judgeVariable is certain only if the value surely reaches the server.
func (u transition) judgeVariable(each variable) Setting {
	old, wasRead := upgrade.FindVariable(each.name, u.from.inTable())
	row, isRead := upgrade.FindVariable(each.name, u.to.inTable())
	if _, isKnown := upgrade.FindSetting(each.name); !isKnown && !wasRead && !isRead {
		return unknownSetting(each.name, each.text, each.file)
	}

	v := value{name: each.name, raw: each.text, text: strings.TrimSpace(each.text), isSet: true}
	if strings.Contains(each.text, "$") || replacedLater.MatchString(each.text) {
		v = value{name: each.name, isSet: true, doubt: "depends on another variable"}
	}

	judge := func(u transition) Setting {
		if next := row.Renamed; next.Old == upgrade.OldIsFatal && next.IsBetween(u.from.inTable(), u.to.inTable()) {
			return verdict(Renamed, "its new name is %s", next.To).raises(hasFatalName, yes)
		}

		return u.compare(row, u.use(old, u.from, v.raw), u.use(row, u.to, v.raw), v)
	}

	s := judge(u)
	used := u.property(row.Name)
	isUsed := isRead && used.doubt == "" && used.raw == each.text && each.text != ""
	if !isUsed || s.matters != yes {
		u.Home = nil // the container can have more variables, which decide whether the value is used
		s = judge(u)
		v.doubt = "if the container uses it"
	}

	return s.of(row, v, each.file)
}
