package sweep

import (
	"compress/gzip"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

//go:embed recorded
var files embed.FS

// recording has what an official release has done, by the ids of the cases. TestRecord writes it, with a line for each case.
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

// readAnswers returns what a release has answered with either database.
func readAnswers(r release.Release) recording {
	recorded := readRecording(r.Version)
	for id, observed := range readRecording(r.Version + onMySQL) {
		if len(observed) == 0 { // the case gets no steady answer there
			recorded[id] = nil
		} else if len(recorded[id]) > 0 {
			recorded[id] = append(recorded[id], observed...)
		}
	}
	return recorded
}

// recordedReleases returns the releases that have a recording, oldest first. A line has at most one.
func recordedReleases() []release.Release {
	return slices.DeleteFunc(release.Simulated(), func(r release.Release) bool {
		_, err := fs.Stat(files, recordingFile(r.Version))
		return err != nil
	})
}
