package judge

import (
	"compress/gzip"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

//go:embed recorded
var files embed.FS

// Recording has what an official release has done, by the ids of the cases. TestRecord writes it, with a line for each case.
type Recording map[string][]view.Observation

func (r Recording) originOf(id string) testcase.Origin {
	if len(r[id]) > 0 {
		return testcase.Known
	}
	return testcase.Unrecorded
}

// OnMySQL ends the name of a recording that has only the cases in which a release with MySQL differs from one with embedded storage.
const OnMySQL = "-mysql"

// RecordingFile returns the path of a recording within this package.
func RecordingFile(name string) string { return "recorded/" + name + ".json.gz" }

// ReadRecording returns an empty recording for a release that has none.
func ReadRecording(name string) Recording {
	recorded := Recording{}
	file, err := files.Open(RecordingFile(name))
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

// readAnswers returns what a release has answered with either database.
func readAnswers(r release.Release) Recording {
	recorded := ReadRecording(r.Version)
	for id, observed := range ReadRecording(r.Version + OnMySQL) {
		if len(observed) == 0 { // the case gets no steady answer there
			recorded[id] = nil
		} else if len(recorded[id]) > 0 {
			recorded[id] = append(recorded[id], observed...)
		}
	}
	return recorded
}

// RecordedReleases returns the releases that have a recording, oldest first. A line has at most one.
func RecordedReleases() []release.Release {
	return slices.DeleteFunc(release.Simulated(), func(r release.Release) bool {
		_, err := fs.Stat(files, RecordingFile(r.Version))
		return err != nil
	})
}
