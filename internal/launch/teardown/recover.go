package teardown

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile/journal"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Report is what Recover did.
type Report struct {
	// Done has the descriptions of the steps that succeeded.
	Done []string
	// Unfinished counts the journals with a step that failed, Running those of runs that have not ended.
	Unfinished, Running int
}

// Recover takes the remaining steps of the user's runs that have ended. Its error lists the steps that failed.
func Recover(ctx context.Context, actions ...Actions) (Report, error) {
	return recoverFiles(ctx, "", actions)
}

// RecoverOf is Recover for the runs on one deployment.
func RecoverOf(ctx context.Context, deployment string, actions ...Actions) (Report, error) {
	return recoverFiles(ctx, filePrefix(deployment), actions)
}

func recoverFiles(ctx context.Context, prefix string, actions []Actions) (Report, error) {
	abandoned, running, err := journal.Abandoned[Step](fileKind, prefix)
	report := Report{Running: running}
	for _, steps := range abandoned {
		j := New("", actions...)
		j.steps = steps
		done, failure := j.finish(ctx)
		report.Done = append(report.Done, done...)
		if failure != nil {
			report.Unfinished++
			err = errors.Join(err, failure)
		}
	}
	return report, err
}

// String returns lines for the user, without a final line break.
func (r Report) String() string {
	var lines []string
	for _, step := range r.Done {
		lines = append(lines, "done: "+plaintext.Line(step))
	}
	if r.Unfinished > 0 {
		lines = append(lines, fmt.Sprintf("runs that could not be undone completely: %d", r.Unfinished))
	}
	if len(lines) == 0 {
		lines = append(lines, "nothing to undo")
	}
	if r.Running > 0 {
		lines = append(lines, fmt.Sprintf("runs in progress, left alone: %d", r.Running))
	}
	return strings.Join(lines, "\n")
}
