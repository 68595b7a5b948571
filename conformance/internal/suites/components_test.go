package suites_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
)

type component struct {
	Name         string   `yaml:"name"`
	Requirements []string `yaml:"requirements"`
	Rest         string   `yaml:"rest"`
}

func TestEachComponentOfNacosIsCovered(t *testing.T) {
	text, err := os.ReadFile("components.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var components []component
	if err := yaml.Load(text, &components, yaml.WithKnownFields()); err != nil {
		t.Fatal(err)
	}

	ids := requirementIDs(t)
	for _, c := range components {
		if len(c.Requirements) == 0 && c.Rest == "" {
			t.Errorf("%s: expected requirements, or the reason for having none", c.Name)
		}
		for _, prefix := range c.Requirements {
			if !slices.ContainsFunc(ids, func(id string) bool { return strings.HasPrefix(id+".", prefix+".") }) {
				t.Errorf("%s: expected the id of a requirement or an area, found %q", c.Name, prefix)
			}
		}
	}
}

func requirementIDs(t *testing.T) (ids []string) {
	areas, err := requirements.Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, area := range areas {
		for _, r := range area.Requirements {
			ids = append(ids, r.ID)
		}
	}
	return ids
}
