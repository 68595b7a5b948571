package sweep

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// recording has what an official release has done, by the ids of the cases. TestRecord writes it.
type recording map[string][]observation

func recordingFile(version string) string { return "recorded/" + version + ".json.gz" }

// readRecording returns an empty recording for a release that has none.
func readRecording(version string) recording {
	recorded := recording{}
	file, err := files.Open(recordingFile(version))
	if err != nil {
		return recorded
	}
	defer file.Close()

	unzipped, err := gzip.NewReader(file)
	if err == nil {
		err = json.NewDecoder(unzipped).Decode(&recorded)
	}
	if err != nil {
		panic(fmt.Sprintf("read the embedded answers of Nacos %s: %v", version, err))
	}
	return recorded
}

// exemption names cases in which a correct server may differ from the recording.
type exemption struct {
	// Cases is a regular expression for the start of their ids.
	Cases string `yaml:"cases"`
	// Releases is a range, empty for all.
	Releases string `yaml:"releases"`
	// Properties are not compared. Without any, the cases only need an answer.
	Properties []string `yaml:"properties"`
	// Unsent is true for cases that may harm the release.
	Unsent bool   `yaml:"unsent"`
	Reason string `yaml:"reason"`
}

func (e exemption) pattern() *regexp.Regexp { return regexp.MustCompile("^(" + e.Cases + ")") }

func (e exemption) holdsFor(r release.Release) bool {
	return e.Releases == "" || release.MustRange(e.Releases).Contains(r)
}

// apply returns what is still expected of a case.
func (e exemption) apply(c *testCase, recorded []observation) []observation {
	if e.Unsent {
		return nil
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
	exempt := map[*regexp.Regexp]exemption{}
	for _, e := range mustRead[[]exemption]("exemptions") {
		if e.holdsFor(l.Release) {
			exempt[e.pattern()] = e
		}
	}

	for _, r := range described().routes {
		// A route that Nacos itself refuses in its ordinary form sets no standard.
		ordinary := all.recorded[r.id()+" "+ordinaryCase]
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
			if len(all.recorded[id]) > 0 {
				all.byCheck[c.check()] = append(all.byCheck[c.check()], c)
			}
		}
	}
	return all
}
