package plan

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// settingsProbes need nothing but the settings of a server.
var settingsProbes = []string{
	settingsProbe, "missing property", "missing secret", "missing variables", "missing platform", "changed facts",
	"property is on", "property is off", "lost variables",
}

// imageProbes find what stops a container besides its settings.
var imageProbes = []string{"missing file", "old Derby schema", "Java options", "heap"}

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

// RecheckSettings returns the problems that remain when a node is about to replace a running node. It assumes no further correction,
// also not in a source that could not be read.
func RecheckSettings(running, next *deployment.Node, from, to Release) []Finding {
	u := Deployment{Home: &Home{}}.firstSteps(from, to)[0]
	u.before = running.AsRead().At(from.inTable())
	u.after = next.AsRead().At(to.inTable())
	u.isRecheck = true

	problems := u.problemsOf(slices.Concat(settingsProbes, imageProbes)...)
	if unread := next.At(to.inTable()).Unread(); len(unread) > 0 {
		for i := range problems {
			problems[i].Evidence += "; not examined: " + strings.Join(unread, ", ")
		}
	}
	return problems
}

// lostVariables shows no value, which can be a secret.
func lostVariables(u transition, _ []string) (truth, string) {
	if !u.isRecheck {
		return no, ""
	}

	names := u.after.LostVariables(u.before)
	return truthOf(len(names) > 0), "only the running node has " + strings.Join(names, ", ")
}

// RecheckSchema returns the problems that remain after the statements of a step, and the statements that solve them.
func RecheckSchema(schema map[string]string, from, to Release) ([]Finding, []string) {
	u := Deployment{Schema: schema}.firstSteps(from, to)[0]
	return u.problemsOf(schemaProbe), u.statements()
}
