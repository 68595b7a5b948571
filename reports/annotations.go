package reports

import (
	"fmt"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// mostAnnotations is the number that GitHub shows for a step.
const mostAnnotations = 10

// WriteAnnotations writes the most important problems as workflow commands: printed in a job of GitHub Actions, they become
// annotations of the commit. A run with a baseline has a command for each change, so that the log of the job has them all.
func WriteAnnotations(w io.Writer, run *Run) error {
	const longest = 500
	var b strings.Builder
	for _, e := range run.changes() {
		if e.Impact == changes.NoImpact {
			break
		}

		lines := []string{plaintext.Cut(e.Title, longest)}
		for _, sentence := range e.Also(mostAlso) {
			lines = append(lines, "And: "+plaintext.Cut(sentence, longest))
		}

		lines = append(lines, plaintext.Cut(e.Case(), longest)+": "+e.Proof(longest), e.Again(run))
		if e.Fails() && !run.Baseline.WritesExpectations {
			lines = append(lines, "To accept it, add "+run.acceptFlag()+" --accept "+e.IDs()[0]+" to the command of the run.")
		}
		b.WriteString(annotation(e.Fails(), fmt.Sprintf("%d. %s (%s)", e.Number, impactTitles[e.Impact], e.Extent()), lines...))
	}

	for _, s := range run.Statements {
		if s.Topic == TopicCrashes || s.Topic == TopicRestarts {
			b.WriteString(annotation(false, "A server has crashed", s.Text))
		}
	}

	for i, p := range run.Problems() {
		if i == mostAnnotations || run.Baseline != nil {
			break
		}

		first := p.Checks[0]
		title := fmt.Sprintf("%s: %s %s%s", p.extent(), first.Level, strings.ToLower(findingWord(first)), first.codeSuffix())
		b.WriteString(annotation(failed(first.Verdict), title, plaintext.Cut(p.Title, longest), plaintext.Cut(first.proof(), longest), runAgain(run, first)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func annotation(isError bool, title string, lines ...string) string {
	command := "warning"
	if isError {
		command = "error"
	}

	for i := range lines {
		lines[i] = plaintext.Line(lines[i])
	}
	text := strings.TrimSuffix(strings.Join(lines, "\n"), "\n")
	return fmt.Sprintf("::%s title=%s::%s\n", command, annotationProperty.Replace(plaintext.Line(title)), annotationText.Replace(text))
}

var (
	annotationText     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	annotationProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)
