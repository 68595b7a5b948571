package sweep

import (
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
)

// earlierRead is the result of a read before a write. It has no random names, so other cases can use it.
type earlierRead struct {
	shown view
	marks baseline.Marks
}

// readOneBefore is readOne before the write of a case. Two kinds of such reads show the same for many cases, and a gate sends them
// once: a read of names without data, and a login, for which the server hashes a password. A repetition sends all its reads.
func (a *attempt) readOneBefore(ctx context.Context, c *testCase, s step) earlierRead {
	isCommon := s.route.Name == "login" || (len(c.given) == 0 && !c.isHarmful && !s.route.ShowsOthers)
	if !isCommon || !a.keepsAnswers() || !a.IsStarted || a.waitsLong {
		shown, _, marks := a.readOne(ctx, c, s, nil)
		return earlierRead{shown, marks}
	}

	request := s.route.Request(c.subject.And(c.with).And(s.with))
	key := fmt.Sprintln(c.route.ID(), c.class == byCaller, c.state, len(c.given), c.subject, s.route.ID(), request.Path, request.FieldsIn(""))
	if known, exists := a.earlierReads.Load(key); exists {
		return known.(earlierRead)
	}

	shown, _, marks := a.readOne(ctx, c, s, nil)
	read := earlierRead{shown, marks}
	if shown.Outcome != unanswered && !a.hasServerError.Load() {
		a.earlierReads.Store(key, read)
	}
	return read
}
