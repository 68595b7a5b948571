package plan

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// next returns the following step. It begins with what this step leaves, if the operator has acted on its findings.
func (u transition) next(to Release) transition {
	next := u
	next.from = u.to
	next.to = to
	next.first = false
	next.Schema = u.schemaAfter()
	if u.Home != nil {
		next.Home = u.homeAfter()
		next.corrected = u.correctedAfter()
	}

	return next
}

// homeAfter gives the values their new names, and moves them out of a file that is no longer read.
func (u transition) homeAfter() *Home {
	home := u.Home.clone()
	if !readsCustomProperties(u.to) {
		maps.DeleteFunc(home.files, func(_, file string) bool { return file == upgrade.CustomProperties })
	}

	for _, r := range upgrade.Renames(u.from.inTable(), u.to.inTable()) {
		text, _ := home.lookup(r.Old)
		if text != "" && u.property(r.New).text == "" {
			home.Properties[r.New] = text
		}

		delete(home.Properties, r.Old)
	}

	return home
}

// correctedAfter adds the properties for which this step has demanded a value, or another value.
func (u transition) correctedAfter() map[string]bool {
	corrected := map[string]bool{}
	maps.Copy(corrected, u.corrected)

	for _, s := range u.judgeSettings() {
		if s.Verdict == Refused && s.matters == yes {
			corrected[s.Name] = true
		}
	}
	for _, r := range upgrade.Renames(u.from.inTable(), u.to.inTable()) {
		corrected[r.New] = corrected[r.New] || corrected[r.Old]
	}

	after := transition{Deployment: Deployment{Home: u.homeAfter()}, variables: u.variables}
	for _, r := range known().Rules {
		if !slices.Contains(demandingProbes, r.Probe) || r.applies(u) != yes {
			continue
		}

		for _, name := range r.Names {
			corrected[name] = corrected[name] || after.property(name).text == ""
		}
	}

	return corrected
}

// demandingProbes find properties that the operator must set.
var demandingProbes = []string{"missing property", "missing secret"}
