package send

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// RecordSettings sends the cases of a further server. The whole lists come first, because the other cases leave data.
func (r *Run) RecordSettings(ctx context.Context, server *testcase.FurtherServer, planned testcase.ServerCases, rec *engine.Recorder) {
	defer r.CloseClients()

	r.hasOtherSettings = true
	r.expectCases = rec.ExpectCases
	count := func(_ *testcase.Case, a *Attempt) { a.WriteCount(rec) }
	col := r.NewCollector(count, count)

	onNewServer := r.sendable(planned.OnNewServer)
	withData := r.sendable(planned.WithData)
	cases := r.sendable(planned.Others)

	writes := operations.LoadSettings().FirstWrites
	if server.Name == operations.FeaturesServer {
		writes = slices.Concat(writes, operations.LoadSettings().Lists.Data)
	}

	spec := SpecOf(server)
	setup := fmt.Sprint(spec.Properties, spec.Files, writes)
	script := settingsInScript(spec)
	for _, c := range slices.Concat(onNewServer, withData, cases) {
		c.Setup = setup
		c.SetupScript = script
	}

	// This step must follow the set-up, because it makes the oracle keep the checksums of the cases.
	cases = r.withoutAbsentAreas(ctx, cases, rec)

	col.SendAll(ctx, onNewServer)
	commands, refusal := r.writeFirst(ctx, r.Line.Parse(writes))
	rec.Fact(judge.FirstWritesEvent, refusal)
	for _, c := range withData {
		c.SetupScript = slices.Concat(script, commands)
	}

	if refusal == "" {
		col.SendAll(ctx, withData)
	} else {
		col.decide(withData) // they count as undecided
	}

	for _, together := range inStages(cases) {
		col.SendAll(ctx, together)
	}
	col.writeComparisons(slices.Concat(onNewServer, withData, cases), rec)
}

// inStages puts the cases that change the whole server last. Cases with accounts to create, and the status DOWN, get a stage each.
func inStages(cases []*testcase.Case) [][]*testcase.Case {
	var harmless, ofUsers, changing, down []*testcase.Case
	for _, c := range cases {
		switch {
		case c.Risk != testcase.SpoilsServer:
			harmless = append(harmless, c)
		case c.Check() == testcase.ServerRightsCheck:
			ofUsers = append(ofUsers, c)
		case c.Check() == testcase.StateWhenDownCheck:
			down = append(down, c)
		default:
			changing = append(changing, c)
		}
	}
	return [][]*testcase.Case{harmless, ofUsers, changing, down}
}

// sendable returns the cases that the server can get. Cases that run alone come last, so that no case waits
// for them.
func (r *Run) sendable(cases []*testcase.Case) []*testcase.Case {
	var beside, alone []*testcase.Case
	for _, c := range cases {
		lacksGRPC := c.OpensConnection() && r.Deployment.Feature(fixtures.GRPC) != fixtures.Answered
		lacksConsole := r.Target.Console == "" && c.Sends(func(r *operations.Route) bool { return r.API == operations.Console })

		switch {
		case lacksGRPC || lacksConsole || r.Deployment.ObstacleTo(c) != "":
		case c.Schedule == testcase.Alone:
			alone = append(alone, c)
		default:
			beside = append(beside, c)
		}
	}
	return slices.Concat(beside, alone)
}

// writeFirst sends each step until the server accepts it, and leaves the data there. It returns the steps as a script, or the
// refusal at which it has given up.
func (r *Run) writeFirst(ctx context.Context, steps []testcase.Step) (commands []string, refusal string) {
	a := r.NewAttempt(BriefWaits)
	maps.Copy(a.Variables, testcase.FixedNames)

	for _, s := range steps {
		if r.Deployment.ObstacleTo(&testcase.Case{Route: s.Route, ForRequestAndReads: s.With}) != "" {
			continue
		}

		var answer Response
		isWritten := false
		poll.Until(ctx, client.LoadTime, time.Second, func() bool {
			answer = a.Send(ctx, s.Route, s.With)
			isWritten = view.OutcomeOf(s.Route, answer.Answer) == compare.Accepted
			return isWritten
		})
		if !isWritten {
			return nil, fmt.Sprintf("%s is %s: %.200s", s.Route, view.OutcomeOf(s.Route, answer.Answer), a.printable(answer.Body))
		}

		line, _ := a.ScriptLine(a.sent[len(a.sent)-1])
		commands = append(commands, line+"; sleep 1")
	}

	poll.Sleep(ctx, lateEffect) // the marker of visibility would be an entry of the lists
	return commands, ""
}

// SpecOf returns a further server for the scheduler.
func SpecOf(server *testcase.FurtherServer) *engine.Server {
	properties, files := server.Setup()
	return &engine.Server{Name: server.Name, Properties: properties, Files: files}
}
