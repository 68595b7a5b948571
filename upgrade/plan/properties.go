package plan

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// value is a property with its placeholders replaced. Variables that the files do not define have their defaults.
type value struct {
	name, text string
	// raw is the text with the spaces at its end, which some readers do not ignore.
	raw string
	// file is empty for conf/application.properties.
	file string
	// isChosen is false for a default of the image.
	isSet, isChosen bool
	// isCorrected is true if an earlier step has made the operator choose another value.
	isCorrected bool
	// doubt says why the server may see another text.
	doubt string
	// lacksHome is true if no properties were read at all.
	lacksHome bool
}

// property returns the first of the names that is set for the new version, even to nothing.
func (u transition) property(names ...string) value {
	if u.Home == nil {
		return value{name: names[0], doubt: noHome, lacksHome: true}
	}

	v := u.valueOf(u.after.Value(names...))
	v.isCorrected = slices.ContainsFunc(names, func(name string) bool { return u.corrected[name] })
	return v
}

func (u transition) valueOf(found deployment.Value) value {
	v := value{name: found.Name, text: strings.TrimSpace(found.Text), raw: found.Text, isSet: found.IsSet(), isChosen: found.IsChosen()}
	if found.Place != deployment.MainFile {
		v.file = found.Place
	}
	if found.Doubt != "" {
		v.doubt = "depends on " + found.Doubt
	}

	if found.Origin != deployment.FromImage {
		for _, name := range found.Undefined {
			u.variables[name] = true
		}
	}
	return v
}

// platform returns the kind of database that the new version gets.
func (u transition) platform() value {
	if u.Home == nil {
		return u.property(deployment.Platforms...)
	}
	return u.valueOf(u.after.Platform())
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
