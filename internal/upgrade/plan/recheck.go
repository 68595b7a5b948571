package plan

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/upgrade/deployment"
)

// settingsProbes need nothing but the settings of a server.
var settingsProbes = []string{
	settingsProbe, "missing property", "missing secret", "missing variables", "missing platform", "changed facts",
	"property is on", "property is off",
}

// problemsOf returns the problems that some probes find in a step.
func (u transition) problemsOf(chosen ...string) []Finding {
	u.settings = u.judgeSettings()

	var p Plan
	for _, r := range known().Rules {
		if slices.Contains(chosen, r.Probe) {
			p.addFinding(r, u, 1)
		}
	}
	return p.Problems()
}

// SettingsProblems returns the problems that the settings of a home have in a step.
func SettingsProblems(home *Home, from, to Release) []Finding {
	return Deployment{Home: home}.firstSteps(from, to)[0].problemsOf(settingsProbes...)
}

// RecheckSettings returns the problems that remain when a node is about to replace a running node. It assumes no further correction.
func RecheckSettings(running, next *deployment.Node, from, to Release) []Finding {
	u := Deployment{Home: &Home{}}.firstSteps(from, to)[0]
	u.before = running.At(from.inTable())
	u.after = next.At(to.inTable())
	u.isRecheck = true

	return u.problemsOf(settingsProbes...)
}

// RecheckSchema returns the problems that remain after the statements of a step, and the statements that solve them.
func RecheckSchema(schema map[string]string, from, to Release) ([]Finding, []string) {
	u := Deployment{Schema: schema}.firstSteps(from, to)[0]
	return u.problemsOf(schemaProbe), u.statements()
}
