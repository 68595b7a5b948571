package requirements

import (
	"errors"
	"io/fs"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// Exemptions say which differences are no findings in the generated tests. They belong to a Defect or to a Tolerance.
type Exemptions struct {
	Sweep   []SweepExemption   `yaml:"sweep"`
	Explore []ExploreExemption `yaml:"explore"`
}

// SweepExemption names cases of the sweep that may differ from the recording. It never covers the cases of other callers.
type SweepExemption struct {
	// Cases is a regular expression for the start of their ids.
	Cases string `yaml:"cases"`
	// Properties are not compared. Without any, the cases only need an answer.
	Properties []string `yaml:"properties"`
	// Wording is true if only the status, the code and the text of the cases are not compared.
	Wording bool `yaml:"wording"`
	// Unsent is true for cases that may harm the release.
	Unsent bool `yaml:"unsent"`
}

// ExploreExemption names differences between a server and the reference server in generated sequences.
type ExploreExemption struct {
	// Differences is a regular expression for whole ids of checks without "explore.".
	Differences string `yaml:"differences"`
	// Steps is a regular expression for the steps up to the differing step, and LastStep for an argument of that step.
	Steps    string `yaml:"steps"`
	LastStep string `yaml:"lastStep"`
	// Found and Expected, unless empty, are the only excused values of the server and of the reference server.
	Found    string `yaml:"found"`
	Expected string `yaml:"expected"`
	// OfReference is true if the reference server has the defect, so that a server without it differs.
	OfReference bool `yaml:"ofReference"`
}

// Tolerance exempts answers without a known defect: Nacos itself answers in several ways, the releases with the fault are not known,
// or the reference server differs from Nacos.
type Tolerance struct {
	Reason string `yaml:"reason"`
	// Releases is a range, empty for all.
	Releases string `yaml:"releases"`
	// Unless are the conditions under which explore allows an official release no such difference.
	Unless     []Condition `yaml:"unless"`
	Exemptions Exemptions  `yaml:",inline"`
}

// HoldsFor reports whether the tolerance is for a release.
func (t Tolerance) HoldsFor(version string) bool {
	return t.Releases == "" || release.Ranges{release.MustRange(t.Releases)}.Contain(version)
}

// LoadTolerances returns the tolerances of all areas, and the tolerances for the reference server. The result must not be changed.
func LoadTolerances() ([]Tolerance, error) {
	c, err := embedded()
	return c.tolerances, err
}

// divergencesFile has the differences of the reference server from real servers.
const divergencesFile = "divergences.yaml"

// readDivergences returns the tolerances of that file. Its other keys are for the replay of recordings.
func readDivergences(from fs.FS) ([]Tolerance, error) {
	var file struct {
		Tolerated   []Tolerance `yaml:"tolerated"`
		Uncompared  any         `yaml:"uncompared"`
		Divergences any         `yaml:"divergences"`
	}
	if err := yamlfile.ReadEmbedded(from, divergencesFile, &file); err != nil {
		return nil, err
	}

	p := &problems{where: divergencesFile}
	checkTolerances(file.Tolerated, p)
	return file.Tolerated, errors.Join(p.all...)
}

func checkTolerances(all []Tolerance, p *problems) {
	for _, t := range all {
		if t.Reason == "" || len(t.Exemptions.Sweep)+len(t.Exemptions.Explore) == 0 {
			p.add("tolerated: expected a reason with sweep or explore, found %+v", t)
		}
		if _, err := release.ParseRange(t.Releases); err != nil && t.Releases != "" {
			p.add("tolerated: releases: %v", err)
		}

		checkConditions(t.Unless, "tolerated: unless", p)
		t.Exemptions.check("tolerated", p)
	}
}

// check reports wrong patterns. An empty pattern for cases would exempt all cases.
func (e Exemptions) check(what string, p *problems) {
	var required, optional []string
	for _, s := range e.Sweep {
		required = append(required, s.Cases)
	}
	for _, x := range e.Explore {
		required = append(required, x.Differences)
		optional = append(optional, x.Steps, x.LastStep)
	}

	if slices.Contains(required, "") {
		p.add("%s: expected cases in each entry of sweep, and differences in each entry of explore, found %+v", what, e)
	}
	for _, pattern := range slices.Concat(required, optional) {
		if _, err := regexp.Compile(pattern); err != nil {
			p.add("%s: %v", what, err)
		}
	}
}
