package plan

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// value is a property with its placeholders replaced. Variables that the files do not define have their defaults.
type value struct {
	name, text string
	// raw is the text with the spaces at its end, which some readers do not ignore.
	raw   string
	isSet bool
	// isCorrected is true if an earlier step has made the operator choose another value.
	isCorrected bool
	// doubt says why the server may see another text.
	doubt string
	// lacksHome is true if no properties were read at all.
	lacksHome bool
}

// property returns the first of the names that is set, even to nothing.
func (u transition) property(names ...string) value {
	if u.Home == nil {
		return value{name: names[0], doubt: noHome, lacksHome: true}
	}
	v := value{name: names[0]}
	if u.Home.moreProperties {
		v.doubt = "may be set in properties that were not examined"
	}
	for _, name := range names {
		v.isCorrected = v.isCorrected || u.corrected[name]
		if text, found := u.Home.lookup(name); found {
			resolved, undefined := u.Home.resolve(text)
			v.name = name
			v.text = strings.TrimSpace(resolved)
			v.raw = resolved
			v.isSet = true
			for _, variable := range undefined {
				u.variables[variable] = true
				v.doubt = "depends on the variable " + variable
			}
			break
		}
	}

	v = u.Home.overridden(v, names)
	if replacedLater.MatchString(v.text) {
		v.doubt = "is a template, or is encrypted"
	}

	return v
}

// replacedLater matches the templates of Ansible and Helm, and the encrypted values of Jasypt.
var replacedLater = regexp.MustCompile(`\{\{.*\}\}|^ENC\(.*\)$`)

// resolve fills placeholders with the properties, and with the variables that are certain.
func (h *Home) resolve(text string) (resolved string, undefined []string) {
	if len(h.environment) == 0 || !strings.Contains(text, "${") {
		return spring.Properties(h.Properties).Resolve(text)
	}

	all := spring.Properties(maps.Clone(h.Properties))
	maps.Copy(all, h.certain)

	return all.Resolve(text)
}

func (v value) is(texts ...string) truth {
	if v.doubt != "" {
		return maybe
	}
	return truthOf(slices.Contains(texts, strings.ToLower(v.text)))
}

// isOn follows StringToBooleanConverter of Spring.
func (v value) isOn(byDefault bool) truth {
	if v.text == "" && v.doubt == "" {
		return truthOf(byDefault)
	}
	return v.is("true", "on", "yes", "1")
}

// judge is the result of a probe. It does not show the text, which can be a secret.
func (v value) judge(wrong bool, complaint string) (truth, string) {
	wrong = wrong && !v.isCorrected
	if v.lacksHome || (wrong && v.doubt != "") {
		return maybe, v.name + " " + v.doubt
	}
	return truthOf(wrong), v.name + " " + complaint
}

func (h *Home) lookup(name string) (string, bool) {
	return spring.Properties(h.Properties).Lookup(name)
}
