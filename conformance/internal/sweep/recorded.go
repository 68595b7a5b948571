package sweep

import (
	"compress/gzip"
	"embed"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"sync"

	"github.com/goccy/go-yaml"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

//go:embed recorded
var files embed.FS

//go:embed exemptions.yaml
var exemptionsFile []byte

// recording has what an official release has done, by the ids of the cases. TestRecord writes it.
type recording map[string][]observation

// onMySQL ends the name of a recording that has only the cases in which a release with MySQL differs from one with embedded storage.
const onMySQL = "-mysql"

func recordingFile(name string) string { return "recorded/" + name + ".json.gz" }

// readRecording returns an empty recording for a release that has none.
func readRecording(name string) recording {
	recorded := recording{}
	file, err := files.Open(recordingFile(name))
	if err != nil {
		return recorded
	}
	defer file.Close()

	unzipped, err := gzip.NewReader(file)
	if err == nil {
		err = json.NewDecoder(unzipped).Decode(&recorded)
	}
	if err != nil {
		panic(fmt.Sprintf("read the embedded answers of Nacos %s: %v", name, err))
	}
	return recorded
}

// exemption names cases in which a correct server may differ from the recording.
type exemption struct {
	// Cases is a regular expression for the start of their ids.
	Cases string `yaml:"cases"`
	// Defect is an id of the catalogue, which then has the releases and the reason.
	Defect string `yaml:"defect"`
	// Releases is a range, empty for all.
	Releases string `yaml:"releases"`
	// Properties are not compared. Without any, the cases only need an answer.
	Properties []string `yaml:"properties"`
	// Wording is true if only the strict tier leaves the cases out.
	Wording bool `yaml:"wording"`
	// Unsent is true for cases that may harm the release.
	Unsent bool   `yaml:"unsent"`
	Reason string `yaml:"reason"`
}

// exemptions panics on an error, because the file is part of the program.
func exemptions() (all []exemption) {
	err := yaml.UnmarshalWithOptions(exemptionsFile, &all, yaml.DisallowUnknownField())
	if err != nil {
		panic(fmt.Sprintf("read the exemptions of the sweep: %v", err))
	}
	return all
}

func (e exemption) pattern() *regexp.Regexp { return regexp.MustCompile("^(" + e.Cases + ")") }

func (e exemption) holdsFor(r release.Release) bool {
	if e.Defect != "" {
		areas, _ := requirements.Load() // the plan reports the error
		return slices.ContainsFunc(requirements.Defects(areas), func(d requirements.Defect) bool {
			return d.ID == e.Defect && d.Affects(r.Version)
		})
	}
	return e.Releases == "" || release.MustRange(e.Releases).Contains(r)
}

// apply returns what is still expected of a case.
func (e exemption) apply(c *testCase, recorded []observation) []observation {
	if e.Unsent {
		return nil
	}

	if e.Wording {
		for i := range recorded {
			recorded[i].Wording = wording{}
		}
		return recorded
	}

	c.isExempt = c.isExempt || len(e.Properties) == 0
	for _, o := range recorded {
		for _, v := range append([]view{o.Answer}, o.Reads...) {
			maps.DeleteFunc(v.Facts, func(path, _ string) bool { return slices.Contains(e.Properties, propertyOf(path)) })
		}
	}
	return recorded
}

// confirmed has the cases of a line that its official release has answered.
type confirmed struct {
	*line
	recorded recording
	// byCheck has the cases by the ids of their checks, and ordinary the first case of each route.
	byCheck  map[string][]*testCase
	ordinary []*testCase
}

var confirmedByLine sync.Map

// confirmedOn returns the cases of a line, which the caller must not change.
func confirmedOn(name string) *confirmed {
	load, _ := confirmedByLine.LoadOrStore(name, sync.OnceValue(func() *confirmed { return confirm(newLine(name)) }))
	return load.(func() *confirmed)()
}

func confirm(l *line) *confirmed {
	all := &confirmed{line: l, recorded: readRecording(l.Version), byCheck: map[string][]*testCase{}}
	for id, observed := range readRecording(l.Version + onMySQL) {
		if len(observed) == 0 { // the case gets no steady answer there
			all.recorded[id] = nil
		} else if len(all.recorded[id]) > 0 {
			all.recorded[id] = append(all.recorded[id], observed...)
		}
	}

	exempt := map[*regexp.Regexp]exemption{}
	for _, e := range exemptions() {
		if e.holdsFor(l.Release) {
			exempt[e.pattern()] = e
		}
	}

	for _, r := range description.Load().Routes {
		// A route that Nacos itself refuses in its ordinary form sets no standard.
		ordinary := all.recorded[r.ID()+" "+ordinaryCase]
		if len(ordinary) == 0 || ordinary[0].Answer.Outcome != accepted {
			continue
		}

		cases := l.cases(r)
		all.ordinary = append(all.ordinary, cases[0])
		for _, c := range append(cases, callerCases(r)...) {
			id := c.id()
			for pattern, e := range exempt {
				if pattern.MatchString(id) {
					all.recorded[id] = e.apply(c, all.recorded[id])
				}
			}
			all.add(c)
		}
	}
	return all
}

// add gives a recorded case to its checks.
func (l *confirmed) add(c *testCase) {
	recorded := l.recorded[c.id()]
	if len(recorded) == 0 {
		return
	}

	l.byCheck[c.check()] = append(l.byCheck[c.check()], c)
	if strict := c.strictCopy(recorded); strict != nil {
		l.byCheck[strict.check()] = append(l.byCheck[strict.check()], strict)
	}
}
