package sweep

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// line is the part of the description that a release line serves.
type line struct {
	release.Release
	// served are all routes of the line, also the undescribed ones.
	served []string
	// steps has the route with which other cases send an operation, by its name or by its name and variant.
	steps map[string]*description.Route
}

func newLine(name string) *line {
	l := &line{served: description.ServedBy(name), steps: map[string]*description.Route{}}
	l.Release, _ = release.Find(name)

	// Routes for clients come first, because more servers have them.
	for _, variant := range []string{"v3-client", "v3", "v1-client", "v1", description.GRPC, "v2"} {
		for _, r := range description.Load().Routes {
			if r.Variant != variant || !l.serves(r) {
				continue
			}
			l.steps[r.ID()] = r
			if l.steps[r.Name] == nil {
				l.steps[r.Name] = r
			}
		}
	}
	return l
}

func (l *line) serves(r *description.Route) bool {
	return l.Has(r.Feature()) && slices.Contains(l.served, r.String())
}

// parse reads steps such as "register.grpc weight=2". It leaves out the operations that the line lacks.
func (l *line) parse(texts []string) (steps []step) {
	for _, text := range texts {
		name, with, _ := strings.Cut(text, " ")
		switch {
		case name == pause || name == reload:
			steps = append(steps, step{wait: name})
		case l.steps[name] != nil:
			steps = append(steps, step{route: l.steps[name], with: parseVariables(with)})
		}
	}
	return steps
}

// step is a request with the variables that differ from their ordinary values, or a time without requests.
type step struct {
	// route is nil for a wait.
	route *description.Route
	with  description.Variables
	wait  string
}

// The steps that wait.
const (
	pause  = "pause"  // until reads show the writes before it
	reload = "reload" // until the server has reloaded its cache of accounts
)

// parseVariables reads "weight=2 port=12".
func parseVariables(text string) description.Variables {
	with := description.Variables{}
	for field := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(field, "=")
		with[name] = value
	}
	return with
}
