package list

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// defect is one entry of the list of defects.
type defect struct {
	ID       string   `json:"id"`
	Versions []string `json:"versions"`
	// Releases are the versions in words.
	Releases    string `json:"releases"`
	Effect      string `json:"effect"`
	Requirement string `json:"requirement"`
	// Remedy is a sentence about the release that ends the defect.
	Remedy string `json:"remedy"`
	// Workaround says what an operator can do without another release.
	Workaround string `json:"workaround,omitempty"`
	// Fails are the checks that fail on these versions.
	Fails   []string `json:"fails,omitempty"`
	Sources []string `json:"sources"`
	// Command shows the defect on such a server, or Untested is the reason why none does. A chaos run can miss a race.
	Command  string `json:"command,omitempty"`
	Untested string `json:"untested,omitempty"`

	// isOfChaos is true if only chaos runs show the defect.
	isOfChaos bool
}

// Defects lists the defects of all releases, or of the line or release that the user has named.
func Defects(o Options, out io.Writer) error {
	areas, err := requirements.Load()
	if err != nil {
		return err
	}
	checks := map[string]reports.PlannedCheck{}
	plan, err := o.plan()
	if err != nil {
		return err
	}
	for _, c := range plan.Checks {
		checks[c.ID] = c
	}
	var all []defect
	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, d := range r.Defects {
				if o.NamesLine && !d.Affects(o.Line) {
					continue
				}
				entry := defect{
					ID: d.ID, Versions: d.Versions, Releases: d.Releases(), Effect: d.Effect, Requirement: r.ID, Fails: d.Checks, Sources: d.Sources,
					Remedy: r.Remedy(d), Workaround: d.Workaround, isOfChaos: len(d.Checks) == 0 && d.Scenario != "",
				}
				if entry.isOfChaos {
					entry.Command = reproductionInChaos(d)
				} else {
					entry.Command, entry.Untested = reproduction(r, d, checks)
				}
				all = append(all, entry)
			}
		}
	}
	if o.JSON {
		return cli.WriteJSON(out, all)
	}
	for _, d := range all {
		remedy := strings.TrimSpace(d.Remedy + " " + d.Workaround)
		fmt.Fprintf(out, "%s (Nacos %s)\n  %s\n  %s\n  Source: %s\n", d.ID, d.Releases, d.Effect, remedy, strings.Join(d.Sources, "; "))
		switch {
		case len(d.Fails) > 0:
			fmt.Fprintf(out, "  Fails: %s\n\n", d.Command)
		case d.isOfChaos:
			fmt.Fprintf(out, "  Can show in: %s\n\n", d.Command)
		case d.Command != "":
			fmt.Fprintf(out, "  Allowed by its requirement: %s\n\n", d.Command)
		default:
			fmt.Fprintf(out, "  Not shown by any check: %s\n\n", d.Untested)
		}
	}
	return nil
}

// reproduction returns the conformance command that shows a defect, or the reason why there is none.
func reproduction(r requirements.Requirement, d requirements.Defect, checks map[string]reports.PlannedCheck) (command, untested string) {
	selection, shown := r.ID, r.Checks
	if len(d.Checks) > 0 {
		shown = d.Checks
	}
	if len(d.Checks) == 1 {
		selection = d.Checks[0]
	}
	if len(shown) == 0 {
		return "", r.NotTested
	}
	own := release.MustRange(d.Versions[0]).Last().LastRecorded()
	words := []string{"nacos-tck conformance --target http://127.0.0.1:8848 --select", selection}
	if r.On(own.Version).Expected == "" {
		if !own.Has(fixtures.GRPC) {
			return "", "the check does not apply to line " + own.Line
		}
		words = append(words, "--line", lineWithValue(r, own.Line))
	}
	if r.FailsOn(own.Version, shown[0]) {
		words = append(words, "--defects")
	}
	var labels []string
	for _, check := range shown {
		labels = append(labels, checks[check].Labels...)
	}
	if slices.Contains(labels, "time:slow") {
		words = append(words, "--all")
	}
	if slices.Contains(labels, "class:exclusive") || slices.Contains(labels, "class:destructive") {
		words = append(words, "--destructive")
	}
	return strings.Join(words, " "), ""
}

// reproductionInChaos returns the command for a defect that no conformance check shows.
func reproductionInChaos(d requirements.Defect) string {
	words := []string{"nacos-tck chaos run", d.Scenario, "--dist nacos.zip --defects"}

	if slices.Contains(d.Only, requirements.ExternalStorage) || slices.Contains(d.Only, requirements.MySQL) {
		words = append(words, "--mysql start")
	}

	runsByDefault := func(s requirements.Symptom) bool {
		return slices.ContainsFunc(invariant.All(), func(i invariant.Invariant) bool { return i.Name == s.Invariant && i.Tier != "strict" })
	}
	if len(d.Chaos) > 0 && !slices.ContainsFunc(d.Chaos, runsByDefault) {
		words = append(words, "--tier core,complete,strict")
	}
	return strings.Join(words, " ")
}

// lineWithValue returns a line that the requirement applies to: the next one after own, or else an earlier one. A server with the
// defect fails the checks of that line.
func lineWithValue(r requirements.Requirement, own string) string {
	lines := fixtures.Lines()
	for _, line := range slices.Concat(lines[slices.Index(lines, own)+1:], lines) {
		if r.Lines[line].Expected != "" {
			return line
		}
	}
	return ""
}
