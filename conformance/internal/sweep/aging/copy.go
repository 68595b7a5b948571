package aging

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

const (
	// roundTime is the time between two rounds of reads and heartbeats.
	roundTime = 5 * time.Second
	// jobDelay is how late a job may be without any sign in the times of requests.
	jobDelay = 10 * time.Second
	// longestStall is how late a round may be. After 20 s without a request, Nacos begins to remove connections.
	longestStall = 15 * time.Second
	// longestSteps is how long the steps of a stage may take. They must be far quicker than the expiry of metadata.
	longestSteps = 30 * time.Second
	// longestCreation is how old data may be when its first stage or the restart begins, so that no cleaner has removed it for good.
	longestCreation = 110 * time.Second
)

// oldCopy is an item on the server, with its twins and their clients.
type oldCopy struct {
	item    *Item
	run     *send.Run
	attempt *send.Attempt
	clients *oldClients
	rec     *engine.Recorder
	twins   []twin
	reads   []oldRead

	// stages has the results so far, and commands the steps.
	stages   []judge.StageResult
	commands []string
	// doubt says why the further answers prove no change. It is empty as a rule.
	doubt string
	// wasSlow is true if the doubt is about a time, so that the copy may age well with less load.
	wasSlow bool
}

// origin is the interval from which the ages of a stage count.
type origin struct {
	began, ended time.Time
	// period is how much the schedule of the jobs can differ between two runs.
	period time.Duration
}

func newOldCopy(ctx context.Context, r *send.Run, item *Item, rec *engine.Recorder) *oldCopy {
	a := r.NewAttempt(send.BriefWaits)
	a.Variables["space"] = a.Variables["id"]
	a.Cleanup = testcase.NoUndo // the server ends with the run
	return &oldCopy{
		item: item, run: r, attempt: a, rec: rec, clients: newOldClients(ctx, r, a),
		twins: item.twins(), reads: readsOf(r.Deployment, item),
	}
}

func (c *oldCopy) noteDoubt(format string, args ...any) {
	c.doubt = cmp.Or(c.doubt, fmt.Sprintf(format, args...))
}

// noteSlowness notes a doubt that a run with less load may not have.
func (c *oldCopy) noteSlowness(format string, args ...any) {
	c.wasSlow = c.wasSlow || c.doubt == ""
	c.noteDoubt(format, args...)
}

// limit notes a doubt if something has taken too long.
func (c *oldCopy) limit(what string, took, longest time.Duration) {
	if took > longest {
		c.noteSlowness("%s took %s", what, took.Round(time.Second))
	}
}

func (c *oldCopy) twinsOn(side string) []twin {
	return slices.DeleteFunc(slices.Clone(c.twins), func(t twin) bool { return t.side != side })
}

func (c *oldCopy) create(ctx context.Context) {
	if slices.Contains(c.item.AllSteps(), openPort) {
		if err := c.clients.choosePorts(); err != nil {
			c.noteDoubt("no port for health checks: %v", err)
		}
	}

	c.perform(ctx, c.item.Given, c.twins)
	c.perform(ctx, c.item.Before, c.twinsOn(alikeSide))
}

// createWithRetries begins again with new names after a failed set-up. The database of a server that has just started can stall.
func (c *oldCopy) createWithRetries(ctx context.Context) {
	const retries = 3
	c.create(ctx)

	for i := 0; i < retries && c.doubt != "" && ctx.Err() == nil; i++ {
		c.countRequests()
		c.clients.close()
		poll.Sleep(ctx, roundTime)

		*c = *newOldCopy(ctx, c.run, c.item, c.rec)
		c.create(ctx)
	}
}

// perform takes each step for each twin. The item comes last, so that the variables have what its steps yield.
func (c *oldCopy) perform(ctx context.Context, steps []string, twins []twin) {
	for _, text := range steps {
		if text == testcase.Pause {
			c.attempt.Wait(ctx, testcase.Pause)
			c.commands = append(c.commands, "sleep 2")
			continue
		}

		for _, t := range slices.Backward(twins) {
			c.takeStep(ctx, text, t)
		}
	}
}

// takeStep retries, because a server that has just started refuses some writes. The cases of a route report a lasting refusal.
func (c *oldCopy) takeStep(ctx context.Context, text string, t twin) {
	name, variables, _ := strings.Cut(text, " ")
	if act := clientActions[name]; act != nil {
		if err := act(c.clients, t); err != nil {
			c.noteDoubt("%s has failed: %v", name, err)
		}
		c.commands = append(c.commands, fmt.Sprintf("# the client of %s: %s", cmp.Or(t.name, "the item"), name))
		return
	}

	route := routeOf(c.run.Line, name)
	with := t.with.And(testcase.ParseVariables(variables))
	c.commands = append(c.commands, c.command(route, with))

	isAccepted := poll.Until(ctx, longestStall, time.Second, func() bool {
		answer, _ := c.send(ctx, route, with)
		if answer.IsMissing() { // the server may still carry it out
			c.noteSlowness("%s got no answer", route)
		}

		route.TakeYields(answer.Body, c.attempt.Variables)
		return c.doubt != "" || view.OutcomeOf(route, answer.Answer) == compare.Accepted
	})
	if !isAccepted {
		c.noteDoubt("%s was refused", route)
	}
}

func (c *oldCopy) command(route *operations.Route, with operations.Variables) string {
	line, _ := c.attempt.ScriptLine(route.Request(c.attempt.Variables.And(with)))
	return line
}

// send returns the answer, and when the request has got its turn.
func (c *oldCopy) send(ctx context.Context, route *operations.Route, with operations.Variables) (_ send.Response, sent time.Time) {
	a := c.attempt
	if route.API == operations.GRPC {
		if err := c.clients.connect(with["connection"], route.Area.Name); err != nil {
			return send.Failed(err), time.Now()
		}
	}

	transmit := a.Prepare(ctx, route, with, nil)
	defer c.run.TakeTurn()()
	sent = time.Now()
	return transmit(), sent
}

// countRequests records the load since its last call, and forgets those requests. The timelines are the evidence.
func (c *oldCopy) countRequests() {
	c.attempt.WriteCount(c.rec)
	c.attempt.ForgetRequests()
}

// age goes through the stages. restart is nil unless the server has just restarted.
func (c *oldCopy) age(ctx context.Context, restart *origin) {
	for i, stage := range c.item.Stages {
		poll.Sleep(ctx, stage.After)

		from := origin{began: time.Now(), period: cmp.Or(stage.Period, c.item.Period)}
		c.perform(ctx, stage.All, c.twins)
		c.perform(ctx, stage.Steps, c.twinsOn(alikeSide))
		c.perform(ctx, stage.Others, c.twinsOn(otherSide))
		from.ended = time.Now()
		c.limit("the steps", from.ended.Sub(from.began), longestSteps)

		// The cleaner of empty services counts from some moment of the restart.
		if restart != nil && i == 0 && from.period == cleaningPeriod {
			from = *restart
		}

		timelines := c.watch(ctx, stage, from)
		c.stages = append(c.stages, judge.StageResult{Timelines: timelines, Commands: slices.Clone(c.commands), Doubt: c.doubt})
		c.commands = append(c.commands, testcase.SleepCommand(stage.Lasts))
	}
}

// watch reads until the end of a stage. The longest delay of a round adds to the tolerance.
func (c *oldCopy) watch(ctx context.Context, stage Stage, from origin) []baseline.Timeline {
	timelines := make([]baseline.Timeline, len(c.reads))
	due := time.Now()
	end := due.Add(stage.Lasts)
	var stall time.Duration

	for round := 0; ctx.Err() == nil; round++ {
		isLast := !due.Before(end)
		c.repeat(ctx, c.item.Repeats, c.twins[:1])
		c.repeat(ctx, stage.OthersRepeat, c.twinsOn(otherSide))

		for i, read := range c.reads {
			if (round+i)%read.every == 0 || (isLast && read.isWatched()) {
				c.sample(ctx, read, from, &timelines[i])
			}
		}

		c.countRequests()

		took := time.Since(due)
		stall = max(stall, took)
		if isLast {
			break
		}

		due = due.Add(max(took, min(roundTime, end.Sub(due))))
		poll.Sleep(ctx, time.Until(due))
	}

	if !c.item.isConnection() {
		c.limit("a round of reads", stall, longestStall)
	}
	for i := range timelines {
		timelines[i].Tolerance = from.period + jobDelay + stall
		if stage.Lasts == 0 && len(timelines[i].Spans) > 0 {
			timelines[i].Spans[0].Until = time.Hour // the answer is final
		}
	}
	return timelines
}

// repeat sends heartbeats. The reads show whether the server has taken them.
func (c *oldCopy) repeat(ctx context.Context, steps []string, twins []twin) {
	for _, text := range steps {
		name, variables, _ := strings.Cut(text, " ")
		for _, t := range twins {
			c.send(ctx, routeOf(c.run.Line, name), t.with.And(testcase.ParseVariables(variables)))
		}
	}
}

// sample adds an answer to a timeline. It leaves out a slow answer, which can be the result of a timeout within the server.
func (c *oldCopy) sample(ctx context.Context, read oldRead, from origin, timeline *baseline.Timeline) {
	var answer send.Response
	var reader baseline.Reader
	sent := time.Now()
	if read.route == nil {
		answer = c.clients.observation(read.observed, read.with["connection"])
		reader = baseline.Reader{Route: read.observed, Names: c.attempt.Names()}
	} else {
		answer, sent = c.send(ctx, read.route, read.with)
		reader = c.attempt.WholeReader(read.route, read.with)
	}

	took := time.Since(sent)
	if answer.IsMissing() || took > send.SlowAnswer || (took > send.QuickAnswer && !read.isWatched()) {
		return
	}

	answer.Body = c.clients.withoutPorts(answer.Body)
	span := baseline.Span{From: time.Since(from.began), Until: sent.Sub(from.ended)}
	span.Answer, _ = c.attempt.ReadWhole(reader, answer)
	c.run.Answers.Extend(timeline, span)
}
