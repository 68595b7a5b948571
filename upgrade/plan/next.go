package plan

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// next returns the following step. It begins with what this step leaves, if the operator has acted on its findings.
func (u transition) next(to Release) transition {
	next := u
	next.from = u.to
	next.to = to
	next.first = false
	next.Schema = u.schemaAfter()
	if u.Home != nil {
		next = next.withNode(u.nodeAfter())
		next.corrected = u.correctedAfter(next.before)
	}

	return next
}

// withNode computes the servers of the step. The new server keeps the lines of a file that its image no longer reads, because a rule
// tells the operator to move them.
func (u transition) withNode(n *deployment.Node) transition {
	u.before = n.At(u.from.inTable())

	if custom, _ := u.before.CustomProperties(); u.drops(upgradefacts.CustomProperties) {
		n = n.With(upgradefacts.CustomProperties, custom)
	}

	u.after = n.At(u.to.inTable())
	return u
}

// nodeAfter moves the values out of a file that is no longer read, gives them their new names, and names the platform.
func (u transition) nodeAfter() *deployment.Node {
	n := u.after.Node
	if custom, _ := u.before.CustomProperties(); u.drops(upgradefacts.CustomProperties) {
		n = n.With(deployment.MainFile, custom)
	}

	for _, r := range upgradefacts.Renames(u.from.inTable(), u.to.inTable()) {
		n = n.At(u.to.inTable()).Renamed(r.Old, r.New)
	}

	if u.after.Facts.Storage.Value == deployment.Unnamed {
		n = n.With(deployment.MainFile, spring.Properties{platformRemedy: deployment.MySQL})
	}
	return n
}

// correctedAfter adds the properties for which this step has demanded a value, or another value.
func (u transition) correctedAfter(left *deployment.Server) map[string]bool {
	corrected := map[string]bool{}
	maps.Copy(corrected, u.corrected)

	for _, s := range u.judgeSettings() {
		if s.Verdict == Refused && s.matters == yes {
			corrected[s.Name] = true
		}
	}
	for _, r := range upgradefacts.Renames(u.from.inTable(), u.to.inTable()) {
		corrected[r.New] = corrected[r.New] || corrected[r.Old]
	}

	if u.after.Facts.Storage.Value == deployment.Unnamed {
		corrected[platformRemedy] = true
	}

	for _, r := range known().Rules {
		if !slices.Contains(demandingProbes, r.Probe) || r.applies(u) != yes {
			continue
		}

		for _, name := range r.Names {
			corrected[name] = corrected[name] || strings.TrimSpace(left.Value(name).Text) == ""
		}
	}

	return corrected
}

// demandingProbes find properties that the operator must set.
var demandingProbes = []string{"missing property", "missing secret"}
