package testcase

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
)

// Line is the part of the description that a release line serves.
type Line struct {
	release.Release
	// Served are all routes of the line, also the undescribed ones.
	Served []string
	// Steps has the route with which other cases send an operation, by its name or by its name and variant.
	Steps map[string]*operations.Route

	// area is nil unless the steps are those of an unrecorded area.
	area *operations.Area
}

// NewLine returns the release line with a name such as "2.5".
func NewLine(name string) *Line {
	l := &Line{Served: operations.ServedBy(name), Steps: map[string]*operations.Route{}}
	l.Release, _ = release.Find(name)

	// Routes for clients come first, because more servers have them.
	for _, variant := range []string{"v3-client", "v3", "v1-client", "v1", operations.GRPC, "v2"} {
		for _, r := range operations.Load().Routes {
			if r.Variant != variant || !l.Serves(r) {
				continue
			}
			l.Steps[r.ID()] = r
			if l.Steps[r.Name] == nil {
				l.Steps[r.Name] = r
			}
		}
	}
	return l
}

// Serves reports whether the line has a route with its default settings.
func (l *Line) Serves(r *operations.Route) bool {
	if r.Area.IsUnrecorded {
		return r.Area.Releases == "" || release.MustRange(r.Area.Releases).Contains(l.Release)
	}
	return l.Has(r.Feature()) && slices.Contains(l.Served, r.String())
}

// Parse reads steps such as "register.grpc weight=2". It leaves out the operations that the line lacks.
func (l *Line) Parse(texts []string) (steps []Step) {
	for _, text := range texts {
		name, with, _ := strings.Cut(text, " ")
		switch route := l.routeOfStep(name); {
		case name == Pause || name == Reload:
			steps = append(steps, Step{Wait: name})
		case route != nil:
			steps = append(steps, Step{Route: route, With: ParseVariables(with)})
		}
	}
	return steps
}

// Step is a request with the variables that differ from their ordinary values, or a time without requests.
type Step struct {
	// Route is nil for a wait.
	Route *operations.Route
	With  operations.Variables
	Wait  string
}

// The steps that wait.
const (
	Pause  = "pause"  // until reads show the writes before it
	Reload = "reload" // until the server has reloaded its cache of accounts
)

// ParseVariables reads "weight=2 port=12".
func ParseVariables(text string) operations.Variables {
	with := operations.Variables{}
	for field := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(field, "=")
		with[name] = value
	}
	return with
}

// SleepCommand returns a wait as a line of a shell script.
func SleepCommand(d time.Duration) string { return fmt.Sprintf("sleep %.0f", d.Seconds()) }
