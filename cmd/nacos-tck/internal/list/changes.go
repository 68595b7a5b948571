package list

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// changes is what differs between two releases.
type changes struct {
	From string `json:"from"`
	To   string `json:"to"`
	// Notes say where the list is less certain.
	Notes         []string       `json:"notes"`
	FeaturesLost  []string       `json:"featuresLost"`
	FeaturesAdded []string       `json:"featuresAdded"`
	Behaviour     []change       `json:"behaviour"`
	DefectsGained []changeDefect `json:"defectsGained"`
	DefectsFixed  []changeDefect `json:"defectsFixed"`
}

type change struct {
	Requirement string `json:"requirement"`
	Level       string `json:"level"`
	Tier        string `json:"tier"`
	Sentence    string `json:"sentence"`
	Before      string `json:"before"`
	After       string `json:"after"`
	ChangedIn   string `json:"changedIn"`
	// Unconfirmed is true if the change was announced, and no run has confirmed it.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
}

type changeDefect struct {
	ID       string `json:"id"`
	Effect   string `json:"effect"`
	Releases string `json:"releases"`
	// FixUnknown is true if the later release was not examined for the defect.
	FixUnknown bool `json:"fixUnknown,omitempty"`
	// FixUnconfirmed is true if no run has shown that the later release is without the defect. Remedy then says what is known.
	FixUnconfirmed bool   `json:"fixUnconfirmed,omitempty"`
	Remedy         string `json:"remedy,omitempty"`
}

// Changes lists what two lines or releases do differently, the most important first. Both must be valid for release.Find.
func Changes(o Options, out io.Writer, from, to string) error {
	c, err := compare(from, to)
	if err != nil {
		return err
	}
	if o.JSON {
		return cli.WriteJSON(out, c)
	}
	_, err = io.WriteString(out, c.text())
	return err
}

func compare(from, to string) (c changes, err error) {
	old, _ := release.Find(from)
	next, _ := release.Find(to)
	c = changes{
		From: old.Version, To: next.Version, Notes: append(append([]string{}, doubts(from, old)...), doubts(to, next)...),
		FeaturesLost: featuresOnlyIn(old, next), FeaturesAdded: featuresOnlyIn(next, old), Behaviour: []change{},
	}
	if c.DefectsGained, err = defectsOnlyIn(next, old); err != nil {
		return c, err
	}
	if c.DefectsFixed, err = defectsOnlyIn(old, next); err != nil {
		return c, err
	}
	all, err := requirements.Changes(from, to)
	for _, found := range all {
		r := found.Requirement
		c.Behaviour = append(c.Behaviour, change{
			Requirement: r.ID, Level: r.Level, Tier: string(r.Tier), Sentence: r.Description,
			Before: found.Before, After: found.After, ChangedIn: found.Since, Unconfirmed: found.Unconfirmed,
		})
	}
	return c, err
}

func doubts(name string, r release.Release) (notes []string) {
	if name != r.Line && !r.Is(name) {
		notes = append(notes, fmt.Sprintf("Nacos %s is not known; %s is the nearest known release.", name, r.Version))
	}
	if !r.Recorded {
		notes = append(notes, fmt.Sprintf("No run has examined %s. It is presumed to behave as %s, with the changes announced since.",
			r.Version, r.LastRecorded().Version))
	}
	return notes
}

func featuresOnlyIn(with, without release.Release) []string {
	return slices.DeleteFunc(fixtures.Features(), func(feature string) bool { return !with.Has(feature) || without.Has(feature) })
}

func defectsOnlyIn(with, without release.Release) ([]changeDefect, error) {
	known, err := requirements.KnownDefects(with.Version)
	only := []changeDefect{}
	for _, d := range known {
		if d.Affects(without.Version) {
			continue
		}
		entry := changeDefect{ID: d.ID, Effect: d.Effect, Releases: d.Releases()}
		if d.MayRemainIn(without.Version) && !d.Removed {
			entry.FixUnknown = d.FixUnknown
			entry.FixUnconfirmed = true
			entry.Remedy = d.Remedy()
		}
		only = append(only, entry)
	}
	return only, err
}

func (c changes) text() string {
	var b strings.Builder
	fixed := slices.DeleteFunc(slices.Clone(c.DefectsFixed), func(d changeDefect) bool { return d.FixUnconfirmed })
	unconfirmed := slices.DeleteFunc(slices.Clone(c.DefectsFixed), func(d changeDefect) bool { return !d.FixUnconfirmed })
	fmt.Fprintf(&b, "From Nacos %s to %s. Changed requirements: %d. Defects gained: %d. Defects fixed: %d.\n",
		c.From, c.To, len(c.Behaviour), len(c.DefectsGained), len(fixed))
	for _, note := range c.Notes {
		fmt.Fprintln(&b, note)
	}
	section := func(title string, entries []string) {
		if len(entries) > 0 {
			fmt.Fprintf(&b, "\n%s\n  %s\n", title, strings.Join(entries, "\n  "))
		}
	}
	section("No longer served by default", c.FeaturesLost)
	section("Changes that clients depend on", c.entries(requirements.Core))
	section("Defects gained", defectEntries(c.DefectsGained))
	section("Defects fixed, or gone with their API", defectEntries(fixed))
	section("Defects whose fix no run has confirmed", defectEntries(unconfirmed))
	section("Newly served", c.FeaturesAdded)
	section("Other changes", c.entries(requirements.Complete))
	section("Exact statuses, texts and formats", c.entries(requirements.Strict))
	fmt.Fprintf(&b, "\nTo measure further differences: nacos-tck conformance explore --dist nacos-server-%s.zip --against nacos-server-%s.zip\n",
		c.To, c.From)
	return b.String()
}

func (c changes) entries(tier requirements.Tier) (lines []string) {
	for _, found := range c.Behaviour {
		if found.Tier == string(tier) {
			lines = append(lines, found.Sentence,
				fmt.Sprintf("  %s: %s", c.From, found.Before), fmt.Sprintf("  %s: %s", c.To, found.After),
				fmt.Sprintf("  changed in %s; %s", found.ChangedIn, found.Requirement))
		}
	}
	return lines
}

func defectEntries(defects []changeDefect) (lines []string) {
	for _, d := range defects {
		lines = append(lines, fmt.Sprintf("%s (%s)", d.Effect, d.Releases))
		if d.Remedy != "" {
			lines = append(lines, "  "+d.Remedy)
		}
	}
	return lines
}
