package suites_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
)

const header = `<!-- Generated from conformance/internal/suites/components.yaml. Change that file, then run: make generate -->

# Components of Nacos

The components of the [architecture of Nacos](https://nacos.io/docs/latest/architecture/), with the requirements that cover them.
Each id works with ` + "`--select`" + `, except those that are not tested; their pages say why.

| component | requirements | what else tests it, or why no client can |
|---|---|---|
`

type component struct {
	Name         string   `yaml:"name"`
	Requirements []string `yaml:"requirements"`
	Rest         string   `yaml:"rest"`
}

func TestPageOfComponentsIsCurrent(t *testing.T) {
	text, err := os.ReadFile("components.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var components []component
	if err := yaml.Load(text, &components, yaml.WithKnownFields()); err != nil {
		t.Fatal(err)
	}
	var page strings.Builder
	page.WriteString(header)
	for _, c := range components {
		if len(c.Requirements) == 0 && c.Rest == "" {
			t.Errorf("%s: expected requirements, or the reason for having none", c.Name)
		}
		var links []string
		for _, id := range c.Requirements {
			links = append(links, link(t, id))
		}
		fmt.Fprintf(&page, "| %s | %s | %s |\n", c.Name, strings.Join(links, ", "), c.Rest)
	}
	golden.Check(t, "../../../docs/reference/components.md", []byte(page.String()))
}

// link leads to the page of the area that has the requirement, or whose ids begin so.
func link(t *testing.T, id string) string {
	areas, err := requirements.Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, area := range areas {
		text := fmt.Sprintf("[`%s`](requirements/%s.md)", id, area.Name)
		for _, r := range area.Requirements {
			switch {
			case r.ID == id && r.NotTested != "":
				return text + " (not tested)"
			case r.ID == id, strings.HasPrefix(r.ID, id+"."):
				return text
			}
		}
	}
	t.Errorf("expected the id of a requirement or an area, found %q", id)
	return ""
}
