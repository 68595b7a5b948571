package deployment

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// Value is a setting as the server gets it.
type Value struct {
	Name string
	// Text has its placeholders replaced. It can be a secret.
	Text   string
	Origin Origin
	// Place is the file, or the variable with the option.
	Place string
	// Doubt names a source that could not be read, and may give the server another text. IsPartial is true if a part of the text
	// certainly comes from that source.
	Doubt     string
	IsPartial bool
	// Variables and Properties went into the text. Undefined has the placeholders whose values are not known.
	Variables, Properties, Undefined []string
	// Placeholders has the names of all placeholders in the text. Unfilled has the names without a value and a default.
	Placeholders, Unfilled []string
}

// IsSet reports whether any source has the setting, even with an empty text.
func (v Value) IsSet() bool { return v.Origin != Unset }

// IsChosen reports whether the value is from the user, and not a default of the code or the image.
func (v Value) IsChosen() bool { return v.Origin > FromImage || len(v.Variables) > 0 }

// IsLocal reports whether settings.yaml marks the setting as local, and its whole text is known. It is false if a placeholder has
// brought a secret, or the value of a setting that is not local, into a setting that is no secret.
func (v Value) IsLocal() bool {
	row, _ := upgradefacts.FindProperty(v.Name)
	isForeign := func(name string) bool {
		source, isKnown := upgradefacts.FindSetting(name)
		return isKnown && !row.IsSecret && (source.IsSecret || !source.IsLocal)
	}
	return row.IsLocal && !v.IsPartial && !slices.ContainsFunc(slices.Concat(v.Variables, v.Properties), isForeign)
}

// Value returns the first of some properties that is set.
func (s *Server) Value(names ...string) Value {
	for _, name := range names {
		if v := s.find(name); v.IsSet() {
			return s.resolve(v)
		}
	}

	v := s.find(names[0])
	v.Doubt = cmp.Or(v.Doubt, s.Node.variablesDoubt())
	return v
}

// Variable returns a variable of the environment.
func (s *Server) Variable(name string) Value {
	variable, isSet := s.Node.Variables[name]
	if !isSet {
		return Value{Name: name, Doubt: s.Node.variablesDoubt()}
	}
	return s.resolve(Value{Name: name, Text: variable.Text, Origin: FromVariable, Place: variable.File})
}

func (n *Node) variablesDoubt() string { return strings.Join(n.moreVariables, " and ") }

// find returns a value with its placeholders.
func (s *Server) find(name string) Value {
	row, _ := upgradefacts.FindProperty(name)
	isRemoved := s.Node.removed[spring.Canonical(name)]

	v := Value{Name: name}
	for _, l := range s.layers {
		if !l.origin.reaches(row.ReadFrom) {
			continue
		}

		text, isSet := l.properties.Lookup(name)
		if variable := s.variableOf(name); l.origin == FromVariable && variable != "" {
			v.Variables = []string{variable}
			v.Text = s.Node.Variables[variable].Text
			v.Origin = FromVariable
			v.Place = s.Node.Variables[variable].File
			return v
		}

		v.Doubt = cmp.Or(v.Doubt, l.doubt)
		if isSet && !isRemoved {
			v.Text = text
			v.Origin = l.origin
			v.Place = l.place
			return v
		}

		if l.origin == FromScript && row.IsSetByScript {
			v.Doubt = cmp.Or(v.Doubt, s.Node.variablesDoubt())
		}
	}
	return v
}

func (o Origin) reaches(reader upgradefacts.Reader) bool {
	isOfJava := o == FromOption || o == FromScript
	return reader == upgradefacts.ReadBySpring || isOfJava || (o == FromVariable && reader == upgradefacts.ReadFromOptionOrVariable)
}

// variableOf returns the variable that Spring takes for a property, or "".
func (s *Server) variableOf(property string) string {
	joined := strings.ReplaceAll(property, ".", "_")
	for _, name := range []string{property, joined, strings.ReplaceAll(joined, "-", "_"), strings.ReplaceAll(joined, "-", "")} {
		for _, spelling := range []string{name, strings.ToUpper(name)} {
			if _, isSet := s.Node.Variables[spelling]; isSet {
				return spelling
			}
		}
	}
	return ""
}

func (s *Server) resolve(v Value) Value {
	knowsVariables := (s.Node.IsContainer || s.Node.HasAllArguments) && len(s.Node.moreVariables) == 0

	text, missing := spring.ResolveWith(func(name string) (string, bool) {
		v.Placeholders = append(v.Placeholders, name)

		other := s.find(name)
		switch {
		case other.Origin == FromVariable:
			v.Variables = append(v.Variables, other.Variables...)
		case other.IsSet():
			v.Properties = append(v.Properties, name)
		case !knowsVariables:
			v.Undefined = append(v.Undefined, plaintext.Cut(name, 80))
			v.Doubt = cmp.Or(v.Doubt, s.Node.variablesDoubt(), "the variable "+plaintext.Cut(name, 80))
		}
		return other.Text, other.IsSet()
	}, v.Text)

	v.Unfilled = missing
	for _, name := range missing {
		replacement := unknown(cmp.Or(s.Node.variablesDoubt(), "the variable "+name))
		if s.find(name).IsSet() { // a circular reference
			replacement = ""
		}
		text = strings.ReplaceAll(text, "${"+name+"}", replacement)
	}

	known, source := splitUnknown(text)
	v.Text = known
	v.IsPartial = source != ""
	v.Doubt = cmp.Or(source, v.Doubt)
	return v
}

// DecidingVariable returns the variable with which the user of a container sets a property, or "" if the user must edit the property.
func (s *Server) DecidingVariable(property string) string {
	v := s.Value(property)
	row, _ := upgradefacts.FindProperty(property)
	usual := row.VariableIn(s.Version)

	switch {
	case len(v.Variables) == 1:
		return v.Variables[0]
	case s.Node.IsContainer && slices.Contains(v.Placeholders, usual):
		return usual
	}
	return ""
}
