package requirements

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// specificationFile lists the rules of the official specification of Nacos, and explains its format.
const specificationFile = "specification.yaml"

// Page is a page of the official specification, or a class of the official integration tests.
type Page struct {
	Name string `yaml:"page"`
	// File is the path in alibaba/nacos.
	File string `yaml:"file"`
	// Commit is the version that was read.
	Commit string `yaml:"commit"`
	// Rules are sentences by section: "2.1a" is the first rule of section 2.1.
	Rules map[string]string `yaml:"rules"`
	// NoSuite lists the sections of rules that nothing tests yet, by the area that they belong to.
	NoSuite map[string][]string `yaml:"noSuite"`
	// Excluded has the reasons why rules cannot be tested, by section.
	Excluded map[string]string `yaml:"excluded"`
	// Requirements are those that cite a rule, by section.
	Requirements map[string][]Requirement `yaml:"-"`
}

// readSpecification also replaces the citations in the sources of the areas by the whole path of the page.
func readSpecification(from fs.FS, areas []Area) ([]Page, error) {
	var pages []Page
	if err := yamlfile.ReadEmbedded(from, specificationFile, &pages); err != nil {
		return nil, err
	}
	p := &problems{}
	for i := range pages {
		pages[i].Requirements = map[string][]Requirement{}
	}
	for _, area := range areas {
		for _, r := range area.Requirements {
			p.where = area.file() + ": " + r.ID
			for i, source := range r.Sources {
				r.Sources[i] = r.cite(source, pages, p)
			}
		}
	}
	for _, page := range pages {
		p.where = specificationFile + ": " + page.Name
		page.check(areas, p)
	}
	return pages, errors.Join(p.all...)
}

// cite adds the requirement to the rule that the source names. Other sources stay as they are.
func (r Requirement) cite(source string, pages []Page, p *problems) string {
	rule, isCitation := strings.CutPrefix(source, "spec ")
	if !isCitation {
		return source
	}
	name, section, _ := strings.Cut(rule, " §")
	i := slices.IndexFunc(pages, func(page Page) bool { return page.Name == name })
	if i < 0 || pages[i].Rules[section] == "" {
		p.add("sources: expected a rule of %s, found %q", specificationFile, source)
		return source
	}
	pages[i].Requirements[section] = append(pages[i].Requirements[section], r)
	return fmt.Sprintf("nacos %s %s §%s", pages[i].Commit, pages[i].File, section)
}

// check reports rules without an answer to the question what tests them, and those with several.
func (page Page) check(areas []Area, p *problems) {
	answers := map[string]int{}
	for area, sections := range page.NoSuite {
		if slices.ContainsFunc(areas, func(a Area) bool { return a.Name == area }) {
			p.add("noSuite: expected areas that do not exist yet, found %q", area)
		}
		for _, section := range sections {
			answers[section]++
		}
	}
	for section := range page.Excluded {
		answers[section]++
	}
	for section := range page.Requirements {
		answers[section]++
	}
	for _, section := range slices.Sorted(maps.Keys(answers)) {
		if page.Rules[section] == "" {
			p.add("expected only sections of its rules, found §%s", section)
		}
	}
	for _, section := range page.sections() {
		if n := answers[section]; n != 1 {
			p.add("§%s: expected exactly one of: requirements that cite it, noSuite, excluded; found %d", section, n)
		}
	}
}

func (page Page) sections() []string { return slices.Sorted(maps.Keys(page.Rules)) }
