package operations

import (
	"cmp"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// CustomArea is the name of the area in a user's file.
const CustomArea = "custom"

// customFile is the part of the format that docs/reference/operations.md promises to users. Its keys are keys of Area.
type customFile struct {
	Parameters map[string]customParameter `yaml:"parameters,omitempty"`
	States     map[string][]string        `yaml:"states,omitempty"`
	LifeCycle  []string                   `yaml:"lifeCycle,omitempty"`
	Operations []customOperation          `yaml:"operations"`
}

type customParameter struct {
	As        map[string]string `yaml:"as,omitempty"`
	Ordinary  *string           `yaml:"ordinary,omitempty"`
	Valid     []string          `yaml:"valid,omitempty"`
	Malformed []string          `yaml:"malformed,omitempty"`
	IsJSON    bool              `yaml:"isJSON,omitempty"`
}

type customOperation struct {
	Name       string            `yaml:"name"`
	Access     string            `yaml:"access,omitempty"`
	Routes     map[string]string `yaml:"routes"`
	Parameters []string          `yaml:"parameters,omitempty"`
	Given      string            `yaml:"given,omitempty"`
	Reads      []string          `yaml:"reads,omitempty"`
	Effect     WriteEffect       `yaml:"effect,omitempty"`
}

// ParseCustom reads a user's file. The error has the name of the file and the line for each mistake.
func ParseCustom(name string, content []byte) (*Area, error) {
	var file customFile
	if _, err := yamlfile.Decode(name, content, &file); err != nil {
		return nil, err
	}

	a := file.area()
	if err := errorOf(name, content, mistakesIn(file, a)); err != nil {
		return nil, err
	}

	a.deriveItemTypes()
	return a, nil
}

func (f customFile) area() *Area {
	a := &Area{Name: CustomArea, IsUnrecorded: true, Parameters: map[string]*Parameter{}, States: f.States, LifeCycle: f.LifeCycle}
	for key, p := range f.Parameters {
		a.Parameters[key] = &Parameter{As: p.As, Ordinary: p.Ordinary, Values: Values{Valid: p.Valid, Malformed: p.Malformed, IsJSON: p.IsJSON}}
	}

	for _, op := range f.Operations {
		usualAccess := "read"
		if len(op.Reads) > 0 {
			usualAccess = "write"
		}

		a.Operations = append(a.Operations, &Operation{
			Name: op.Name, Access: cmp.Or(op.Access, usualAccess), Routes: op.Routes, Parameters: op.Parameters, Given: op.Given, Reads: op.Reads,
			Effect: op.Effect,
		})
	}

	a.link()
	return a
}
