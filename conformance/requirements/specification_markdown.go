package requirements

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

const specificationHeader = `<!-- Generated from conformance/requirements/` + specificationFile + `. Change that file, then run: make generate -->

# Official specification

Nacos has [specifications](https://github.com/alibaba/nacos/tree/develop/specs/en) and integration tests, which describe versions
3.2 and 3.3. This page lists their rules in our own words. A rule without must, should or may is stated as a fact there. Where
real servers behave in another way, the requirement says so.
`

// SpecificationMarkdown returns the page about the official specification for readers.
func SpecificationMarkdown(pages []Page) string {
	tested := ""
	excluded := ""
	noSuite := map[string]string{}
	for _, page := range pages {
		for _, section := range page.sections() {
			rule := fmt.Sprintf("%s ([%s §%s](%s))", page.Rules[section], page.Name, section, blob(page.Commit, page.File))
			switch area := page.areaWithoutSuite(section); {
			case area != "":
				noSuite[area] += "- " + rule + "\n"
			case page.Excluded[section] != "":
				excluded += "- " + rule + " " + page.Excluded[section] + "\n"
			default:
				tested += "| " + rule + " | " + links(page.Requirements[section]) + " |\n"
			}
		}
	}
	var b strings.Builder
	b.WriteString(specificationHeader)
	b.WriteString("\n## Rules with requirements\n\n| rule | requirements |\n|---|---|\n" + tested)
	b.WriteString("\n## Rules that no check can test\n\n" + excluded)
	if len(noSuite) > 0 {
		b.WriteString("\n## Rules of areas without a suite\n")
	}
	for _, area := range slices.Sorted(maps.Keys(noSuite)) {
		fmt.Fprintf(&b, "\n### %s\n\n%s", area, noSuite[area])
	}
	return b.String()
}

func (page Page) areaWithoutSuite(section string) string {
	for area, sections := range page.NoSuite {
		if slices.Contains(sections, section) {
			return area
		}
	}
	return ""
}

// links returns links to the requirements on the pages of their areas.
func links(all []Requirement) string {
	var links []string
	for _, r := range all {
		name := strings.TrimPrefix(r.ID, "naming.")
		area, _, _ := strings.Cut(name, ".")
		if r.isForClients() {
			area = strings.Join(strings.Split(r.ID, ".")[:2], "-")
		}
		link := fmt.Sprintf("[%s](%s.md#%s)", name, area, anchor(r.ID))
		if r.NotTested != "" {
			link += " (not tested)"
		}
		links = append(links, link)
	}
	return strings.Join(links, ", ")
}
