package project

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"
)

// reactor has the modules of a Maven project, and collects the build of one of them.
type reactor struct {
	Build
	profiles []string
	// modules are keyed by their artifactId.
	modules map[string]*pom
	// visited has the folders of the modules that were added.
	visited map[string]bool
}

// module is a pom.xml with all that it inherits.
type module struct {
	// lineage has the file and its parents in the project. sections are their active parts. Both begin with the one that wins.
	lineage  []*pom
	sections []section
	values   properties
}

func readMaven(dir string, profiles []string) Build {
	own, err := readPOM(dir)
	if err != nil {
		return Build{Exists: true, Unseen: []string{"a pom.xml that is not valid"}}
	}
	r := &reactor{profiles: profiles, modules: map[string]*pom{}, visited: map[string]bool{dir: true}}
	r.Exists = true
	indexed := map[string]bool{}
	for above := dir; above != filepath.Dir(above); above = filepath.Dir(above) {
		r.index(above, indexed)
	}
	m := r.inherit(own)
	r.Packaging = m.values.expand(own.Packaging)
	r.addModule(m, nil)
	if version := m.values["jackson-bom.version"]; version != "" { // the parent of Spring Boot imports Jackson with this property
		r.Managed = append(r.Managed, Artifact{Name: "jackson-bom", Version: m.values.expand(version)})
	}
	r.addProfiles(m)
	r.Filters = r.filters[0].isOn
	return r.Build
}

// index adds the module in a folder, if there is one, and the modules that it lists.
func (r *reactor) index(dir string, indexed map[string]bool) {
	if indexed[dir] {
		return
	}
	indexed[dir] = true
	p, err := readPOM(dir)
	if err != nil { // a dependency on this module counts as one on an unknown library
		return
	}
	if r.modules[p.Name] == nil {
		r.modules[p.Name] = p
	}
	names := slices.Clone(p.Modules)
	for _, profile := range p.Profiles {
		names = append(names, profile.Modules...)
	}
	for _, name := range names {
		r.index(folderOf(dir, name), indexed)
	}
}

// folderOf returns the folder of a module that is named by its folder or by its pom.xml.
func folderOf(from, path string) string {
	return filepath.Join(from, strings.TrimSuffix(strings.TrimSpace(path), pomFile))
}

// parentOf returns nil if the parent is not in the project.
func (r *reactor) parentOf(p *pom) *pom {
	if p.Parent.Name == "" {
		return nil
	}
	if parent, err := readPOM(folderOf(p.dir, cmp.Or(p.Parent.RelativePath, ".."))); err == nil && parent.Name == p.Parent.Name {
		return parent
	}
	return r.modules[p.Parent.Name]
}

func (r *reactor) inherit(own *pom) module {
	const mostParents = 20 // ends a circle
	m := module{values: properties{}}
	for p := own; p != nil && len(m.lineage) < mostParents; p = r.parentOf(p) {
		m.lineage = append(m.lineage, p)
		for _, profile := range slices.Backward(p.activeProfiles(r.profiles)) {
			m.sections = append(m.sections, profile.section)
		}
		m.sections = append(m.sections, p.section)
	}
	for _, s := range slices.Backward(m.sections) {
		for _, property := range s.Properties.All {
			m.values[property.XMLName.Local] = property.Value
		}
	}
	for name, value := range map[string]string{
		"artifactId":        own.Name,
		"groupId":           cmp.Or(own.Group, own.Parent.Group),
		"version":           cmp.Or(own.Version, own.Parent.Version),
		"name":              cmp.Or(own.Title, own.Name),
		"basedir":           own.dir,
		"parent.artifactId": own.Parent.Name,
		"parent.version":    own.Parent.Version,
	} {
		m.values["project."+name] = value
		m.values["pom."+name] = value
		m.values[name] = cmp.Or(m.values[name], value)
	}
	return m
}

// outerParent returns the first parent that is not in the project. Its name is empty if there is none.
func (m module) outerParent() Artifact { return m.lineage[len(m.lineage)-1].Parent.Artifact }

// path resolves a file name of the module.
func (m module) path(name string) string {
	if name = m.values.expand(name); filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(m.lineage[0].dir, name)
}

// visit returns the module of the project that an artifact names. isNew is false if it is none, or was visited before.
func (r *reactor) visit(a Artifact) (m module, isNew bool) {
	p := r.modules[a.Name]
	if p == nil || r.visited[p.dir] {
		return module{}, false
	}
	r.visited[p.dir] = true
	return r.inherit(p), true
}

// addManaged adds the versions that a module names, and then those of the bills of materials that it imports from the project.
func (r *reactor) addManaged(m module) {
	var imports []Artifact
	for _, s := range m.sections {
		for _, d := range s.Managed {
			r.Managed = append(r.Managed, m.values.expandArtifact(d.Artifact))
			if d.Scope == "import" {
				imports = append(imports, m.values.expandArtifact(d.Artifact))
			}
		}
	}
	r.Managed = append(r.Managed, m.outerParent())
	for _, a := range imports {
		if imported, isNew := r.visit(a); isNew {
			r.addManaged(imported)
		} else if r.modules[a.Name] == nil && (!a.isCommon() || strings.Contains(a.Name, "alibaba")) {
			r.UnseenBOMs = append(r.UnseenBOMs, a.Name)
		}
	}
}

// addModule adds the resources and dependencies of the application's module, or of a module that it depends on. excluded are the
// exclusions on the way there.
func (r *reactor) addModule(m module, excluded []Artifact) {
	isLibrary := len(r.Resources) > 0
	r.Resources = append(r.Resources, m.resources()...)
	r.filters = append(r.filters, m.filter())
	r.addManaged(m)
	if parent := m.outerParent(); parent.Name != "" && !parent.isCommon() {
		r.addUnseen(parent.Name)
	}
	for _, s := range m.sections {
		for _, d := range s.Dependencies {
			a := m.values.expandArtifact(d.Artifact)
			isPassedOn := d.Scope != "provided" && d.Optional != "true"
			isExcluded := slices.ContainsFunc(excluded, func(e Artifact) bool { return e.Name == a.Name })
			if d.Scope == "test" || isExcluded || isLibrary && !isPassedOn {
				continue
			}
			r.Dependencies = append(r.Dependencies, a)
			if !a.isCommon() || r.modules[a.Name] != nil { // the code of a module can set properties, too
				r.addUnseen(a.Name)
			}
			if library, isNew := r.visit(a); isNew {
				r.addModule(library, slices.Concat(excluded, d.Exclusions))
			}
		}
	}
}

// addProfiles adds the active profiles of the application's module. Another one with dependencies may be chosen when it is built.
func (r *reactor) addProfiles(m module) {
	for _, p := range m.lineage {
		for _, active := range p.activeProfiles(r.profiles) {
			if !slices.Contains(r.Profiles, active.ID) {
				r.Profiles = append(r.Profiles, active.ID)
			}
		}
		for _, other := range p.Profiles {
			if len(other.Dependencies) > 0 && !slices.Contains(r.Profiles, other.ID) {
				r.addUnseen("the Maven profile " + other.ID)
			}
		}
	}
}

// resources returns the folders with the resources of a module.
func (m module) resources() []string {
	var dirs []string
	for _, s := range m.sections {
		for _, resource := range s.Resources {
			dirs = append(dirs, m.path(resource.Directory))
		}
	}
	return append(dirs, resourcesOf(m.lineage[0].dir))
}
