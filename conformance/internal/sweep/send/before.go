package send

import (
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// earlierRead is the result of a read before a write. It has no random names, so other cases can use it.
type earlierRead struct {
	shown view.Answer
	marks baseline.Marks
}

// readOneBefore is readOne before the write of a case. Two kinds of such reads show the same for many cases, and a gate sends them
// once: a read of names without data, and a login, for which the server hashes a password. A repetition sends all its reads.
func (a *Attempt) readOneBefore(ctx context.Context, c *testcase.Case, s testcase.Step) earlierRead {
	isCommon := s.Route.Name == "login" || (len(c.Given) == 0 && c.Risk != testcase.SpoilsServer && !s.Route.ShowsOthers)
	if !isCommon || !a.run.keepsAnswers() || !a.run.Deployment.IsStarted || a.pace == LongWaits {
		shown, _, marks := a.readOne(ctx, c, s, nil)
		return earlierRead{shown, marks}
	}

	request := s.Route.Request(c.ForAllSteps.And(c.ForRequestAndReads).And(s.With))
	key := fmt.Sprintln(c.Route.ID(), c.Class == testcase.ByCaller, c.State, len(c.Given), c.ForAllSteps, s.Route.ID(), request.Path, request.FieldsIn(""))
	if known, exists := a.run.earlierReads.Load(key); exists {
		return known.(earlierRead)
	}

	shown, _, marks := a.readOne(ctx, c, s, nil)
	read := earlierRead{shown, marks}
	if shown.Outcome != compare.Unanswered && a.serverErrors.Load() == 0 {
		a.run.earlierReads.Store(key, read)
	}
	return read
}
