package requirements

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// Markdown returns the page of the area for readers.
func (a Area) Markdown() string {
	var b strings.Builder
	fmt.Fprintf(&b, "<!-- Generated from conformance/requirements/%s. Change that file, then run: make generate -->\n\n", a.file())
	if a.ofClients {
		return b.String() + a.clientMarkdown()
	}
	fmt.Fprintf(&b, "# Requirements: %s\n\n%s\n\n", a.Name, a.About)
	tested := 0
	for _, r := range a.Requirements {
		if len(r.Checks) > 0 {
			tested++
		}
	}
	fmt.Fprintf(&b, "There are %d requirements, and checks for %d of them. Each requirement lists the expected behaviour of the\n"+
		"releases of Nacos. The id of a check consists of the id of its requirement and a variant, for example\n`%s`.\n\n",
		len(a.Requirements), tested, a.exampleCheck())
	b.WriteString(unrecordedReleases())
	for _, r := range a.Requirements {
		if r.Section != "" {
			fmt.Fprintf(&b, "- [%s](#%s)\n", r.Section, anchor(r.Section))
		}
	}
	for _, r := range a.Requirements {
		r.markdown(&b)
	}

	if len(a.tolerances) > 0 {
		b.WriteString("\n## What the sweep and explore tolerate\n\n")
	}
	for _, t := range a.tolerances {
		fmt.Fprintf(&b, "- Nacos %s: %s\n", release.MustRange(cmp.Or(t.Releases, "1.4..")), t.Reason)
	}
	return b.String()
}

func (a Area) exampleCheck() string {
	for _, r := range a.Requirements {
		if len(r.Checks) > 0 {
			return r.Checks[0]
		}
	}
	return "none"
}

func (r Requirement) markdown(b *strings.Builder) {
	if r.Section != "" {
		fmt.Fprintf(b, "\n## %s\n", r.Section)
	}
	importance := r.Level
	if r.Tier != Complete {
		importance += ", " + string(r.Tier)
	}
	fmt.Fprintf(b, "\n### %s\n\n**%s.** %s\n\n", r.ID, importance, r.Description)
	for from := 0; from < len(releases); {
		value := r.Releases[releases[from].Version]
		until := from
		for until+1 < len(releases) && reflect.DeepEqual(r.Releases[releases[until+1].Version], value) {
			until++
		}
		span := releases[from].Version
		if until > from {
			span += " to " + releases[until].Version
		}
		fmt.Fprintf(b, "- %s: %s\n", span, value.Qualified(value.markdown()))
		if value.InCluster != nil {
			fmt.Fprintf(b, "  - in a cluster: %s\n", value.InCluster.Expected)
		}
		from = until + 1
	}
	if len(r.Assumes) > 0 {
		fmt.Fprintf(b, "\nIt holds for the default of: %s.\n", strings.Join(r.Assumes, ", "))
	}
	if r.Tier == Core {
		fmt.Fprintf(b, "\nClients that depend on it: %s.\n", r.clients())
	}
	if r.Imprecise != nil {
		fmt.Fprintf(b, "\nTexts about Nacos say: %s\n\nWhat servers do: %s\n", r.Imprecise.Statement, r.Imprecise.Servers)
	}
	r.checksAndSources(b)
	for _, d := range r.Defects {
		fmt.Fprintf(b, "\nDefect of Nacos %s: %s\n", d.Releases(), d.Effect)
		fmt.Fprintln(b, strings.TrimSpace(r.Remedy(d)+" "+d.Workaround))
		if len(d.Checks) > 0 {
			fmt.Fprintf(b, "Checks that fail there: `%s`.\n", strings.Join(d.Checks, "`, `"))
		}
		if !slices.Equal(d.Sources, r.Sources) {
			fmt.Fprintf(b, "Sources: %s\n", linkSources(d.Sources))
		}
	}
}

func (r Requirement) checksAndSources(b *strings.Builder) {
	if r.NotTested != "" {
		fmt.Fprintf(b, "\nNot tested: %s\n", r.NotTested)
	} else {
		var variants []string
		for _, check := range r.Checks {
			variants = append(variants, "`"+strings.TrimPrefix(check, r.ID+".")+"`")
		}
		fmt.Fprintf(b, "\nChecks: %s\n", strings.Join(variants, ", "))
	}
	fmt.Fprintf(b, "\nSources: %s\n", linkSources(r.Sources))
}

func linkSources(sources []string) string {
	var links []string
	for _, source := range sources {
		text, url := Link(source)
		if url != "" {
			name, rest, _ := strings.Cut(text, " ")
			text = strings.TrimSpace(fmt.Sprintf("[%s](%s) %s", name, url, rest))
		}
		links = append(links, text)
	}
	return strings.Join(links, "; ")
}

func (v Value) markdown() string {
	switch {
	case v.NotApplicable != "":
		return "*does not apply:* " + v.NotApplicable
	case v.NotTested != "":
		return "*not tested:* " + v.NotTested
	}
	return v.Expected
}

// anchor returns the id that Markdown viewers give to a heading.
func anchor(heading string) string {
	return strings.NewReplacer(".", "", ",", "", " ", "-").Replace(strings.ToLower(heading))
}
