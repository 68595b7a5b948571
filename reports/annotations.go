package reports

import (
	"fmt"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// mostAnnotations is the number that GitHub shows for a step.
const mostAnnotations = 10

// WriteAnnotations writes the most important problems as workflow commands: printed in a job of GitHub Actions, they become
// annotations of the commit.
func WriteAnnotations(w io.Writer, run *Run) error {
	var b strings.Builder
	for i, p := range run.Problems() {
		if i == mostAnnotations {
			break
		}
		command, first := "error", p.Checks[0]
		if !failed(first.Verdict) {
			command = "warning"
		}
		title := fmt.Sprintf("%s: %s %s", p.extent(), first.Level, strings.ToLower(findingWord(first)))
		text := fmt.Sprintf("%s\n%s\n%s", plaintext.Cut(p.Title, 500), plaintext.Cut(first.proof(), 500), runAgain(run, first))
		text = strings.TrimSuffix(text, "\n")
		fmt.Fprintf(&b, "::%s title=%s::%s\n", command, annotationProperty.Replace(plaintext.Line(title)), annotationText.Replace(plaintext.Escape(text)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

var (
	annotationText     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	annotationProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)
