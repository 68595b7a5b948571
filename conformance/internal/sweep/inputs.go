package sweep

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// InputsScenario sends the generated values, and needs a server with a data directory.
const InputsScenario = Area + ".inputs"

// inputsScenario has its own server, or else comes last, because a stored name can spoil lists, or keep a server from starting.
func (s *Sweep) inputsScenario() engine.Scenario[*fixtures.Target] {
	return engine.Scenario[*fixtures.Target]{
		ID: InputsScenario, Class: engine.Destructive, Last: true, Need: engine.NeedsCPU, Server: &engine.Server{Name: "inputs"},
		Duration: time.Minute, Waiting: s.timeLimit(),
		Cases:       func() int { return s.newRun(nil).CountAttempts(s.selected[InputsScenario]) },
		Description: "Writes get generated names, texts and archives. What they have stored is read before and after a restart.",
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			return s.newRun(target).RecordInputs(ctx, s.selected[InputsScenario], rec)
		},
	}
}

// newInputCases returns the cases of the release by check.
func (s *Sweep) newInputCases() map[string][]*testcase.Case {
	byCheck := map[string][]*testcase.Case{}
	for _, c := range s.line.InputCases() {
		byCheck[c.Check()] = append(byCheck[c.Check()], c)
	}
	return byCheck
}

// inputChecks returns the same checks for all releases. The newest line has cases for each of them.
func (s *Sweep) inputChecks() (all []engine.Check) {
	lines := release.Lines()
	var operations []*operations.Operation

	for _, c := range testcase.NewLine(lines[len(lines)-1]).InputCases() {
		if !slices.Contains(operations, c.Route.Operation) {
			operations = append(operations, c.Route.Operation)
			all = append(all, s.inputCheck(c.Route.Operation))
		}
	}
	return all
}

func (s *Sweep) inputCheck(op *operations.Operation) engine.Check {
	check := s.comparingCheck(InputsScenario, testcase.InputsCheck(op), "store the same for "+op.Name+" as in the baseline, also after a restart")
	s.limitToCases(&check, op.Area, s.inputs()[check.ID], "the operation")
	return check
}
