package plan

import (
	"cmp"
	"fmt"
	"slices"
)

// Consequence says what a finding does to a deployment.
type Consequence string

// The consequences. A server that fails a probe on which Kubernetes or another service waits counts as not started.
const (
	DoesNotStart  Consequence = "does not start"
	LosesData     Consequence = "loses data"
	BreaksClients Consequence = "breaks clients"
	Other         Consequence = "other"
)

// consequences begins with the worst.
var consequences = []Consequence{DoesNotStart, LosesData, BreaksClients, Other}

// cause is one thing that a rule has found.
type cause struct {
	holds truth
	// name is the variable, property, table or file. It can be empty.
	name     string
	evidence string
	edits    []Edit
	// isRenamed is true if the user has the missing value under its earlier name.
	isRenamed bool
	// failsLater is true for a cause that lets the server start, although other causes of its rule do not.
	failsLater bool
}

// finder is a probe that can name what it finds, and say how to correct it.
type finder func(u transition, names []string) []cause

var finders = map[string]finder{
	settingsProbe: concernedSettings, "missing property": missingProperty, "missing secret": missingSecret,
	"missing variables": missingVariables, "missing platform": missingPlatform, "missing database": missingDatabase,
	"property is on": wrongSwitch(true), "property is off": wrongSwitch(false),

	schemaProbe: incompleteSchema, "unpublished ports": unpublishedPorts, "failing probes": failingProbes,
	"missing file": missingFile, "mounted jar": mountedJar, "old Derby schema": oldDerbySchema, "ignored file": ignoredFile,
	"refused sizes": refusedSizes, "wrong shell": wrongShell,
	"unread overrides": unreadOverrides, "Java options": refusedOptions, "heap": tooLargeHeap, "data without a volume": dataWithoutVolume,
}

// causes returns what the probe of a rule finds.
func (r rule) causes(u transition) []cause {
	all := []cause{{holds: yes, name: r.About, evidence: fmt.Sprintf("a change from %s to %s", u.from, u.to)}}
	if find := finders[r.Probe]; find != nil {
		all = find(u, r.Names)
	} else if r.Probe != "" {
		all[0].holds, all[0].evidence = probes[r.Probe](u, r.Names)
	}

	return slices.DeleteFunc(all, func(c cause) bool { return c.holds == no || u.demanded[r.Title+c.name] })
}

// namesOf returns the names of the causes that are certain, or of all causes if none is certain.
func namesOf(causes []cause) (names []string) {
	hasCertain := slices.ContainsFunc(causes, func(c cause) bool { return c.holds == yes })
	for _, c := range causes {
		if c.name != "" && (c.holds == yes || !hasCertain) {
			names = withNew(names, []string{c.name})
		}
	}
	return names
}

// settingName returns the name under which the user sets a property: its variable, if it has one.
func (u transition) settingName(property string) string {
	if u.Home == nil {
		return property
	}
	return cmp.Or(u.after.DecidingVariable(property), property)
}

func (f Finding) names() []string {
	if f.Names == nil {
		return nil
	}
	return *f.Names
}
