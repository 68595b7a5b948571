package project

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// filter is how Maven rewrites the resources of one module.
type filter struct {
	dirs   []string
	values properties
	// isOn is true if the files that were read turn filtering on.
	isOn bool
	// replacesDollars is true if Maven replaces ${name}, and not only @name@.
	replacesDollars bool
}

func (m module) filter() filter {
	f := filter{dirs: m.resources(), values: properties{}}
	for _, s := range slices.Backward(m.sections) {
		for _, name := range s.FilterFiles {
			_ = spring.Properties(f.values).Load(m.path(name)) // the placeholders of a missing file stay, and are reported
		}
		for _, resource := range s.Resources {
			f.isOn = f.isOn || m.values.expand(resource.Filtering) == "true"
		}
	}
	maps.Copy(f.values, m.values)
	f.replacesDollars = f.isOn
	if m.outerParent().Name == "spring-boot-starter-parent" {
		f.isOn = true
		f.replacesDollars = slices.ContainsFunc(m.lineage, func(p *pom) bool { return p.usesDefaultDelimiters })
	}
	return f
}

// Filter replaces the properties of Maven in the text of a resource, with the values of the module that has the file. Unknown names
// stay, as they do with Maven. It replaces @name@ in any case, because an unseen parent may turn filtering on.
func (b Build) Filter(path, text string) string {
	if len(b.filters) == 0 {
		return text
	}
	path, _ = filepath.Abs(path) // Read has shown that this works
	owner := slices.IndexFunc(b.filters, func(f filter) bool {
		return slices.ContainsFunc(f.dirs, func(dir string) bool { return strings.HasPrefix(path, dir+string(filepath.Separator)) })
	})
	f := b.filters[max(owner, 0)]
	text = f.values.replace(atPlaceholder, text)
	if f.replacesDollars {
		text = f.values.replace(dollarPlaceholder, text)
	}
	return text
}
