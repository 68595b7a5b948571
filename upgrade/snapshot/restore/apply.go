package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Unfinished is the error of a restore that went through all its steps, but after which some items are not as in the snapshot.
type Unfinished struct{ Problems []Problem }

// Problem is an item that is not as in the snapshot.
type Problem struct {
	snapshot.Key
	// Err is a sentence that begins with the item.
	Err error
	// Detail is that sentence without the item.
	Detail string
	// Refusal is the answer of the server if that has refused the write, otherwise "".
	Refusal string
}

func (u *Unfinished) Error() string {
	const most = 100
	var lines []string
	for _, p := range u.Problems[:min(len(u.Problems), most)] {
		lines = append(lines, plaintext.Line(p.Err.Error()))
	}
	if len(u.Problems) > most {
		lines = append(lines, fmt.Sprintf("and %d more, which nacos-tck snapshot diff lists", len(u.Problems)-most))
	}
	return strings.Join(lines, "\n")
}

// writer carries out a restoration in rounds.
type writer struct {
	// written has the items whose writes the server has acknowledged. failed has those for which it has not.
	written map[snapshot.Key]bool
	failed  map[snapshot.Key]error
	// kept has the items that somebody else has written since the first plan. The restore leaves them alone from then on.
	kept map[snapshot.Key]bool
	// troubled has the services and other items of which a write has failed.
	troubled map[snapshot.Key]bool
	// last is the item that was written last.
	last snapshot.Key
	// rolesChanged is the time of the last write of a role. An earlier run may have written one just before the start.
	rolesChanged time.Time
}

// Apply makes the writes, and reads the server again. The error is an *Unfinished if only single items have failed. Every other error
// after the first write says how far the restore has come.
func (r *Plan) Apply(ctx context.Context) error {
	if err := r.CheckSource(); err != nil {
		return err
	}
	if risk := r.riskOf(ctx, harm.PersistentNaming); risk != nil {
		return risk
	}
	if risk := r.riskOfConfigs(ctx); risk != nil {
		return risk
	}
	if len(r.replaced) > 0 {
		if err := r.options.SaveBackup(r.backup); err != nil {
			return fmt.Errorf("%w: %w: make room for it, or make that directory writable", ErrNoBackup, err)
		}
	}

	w := writer{
		written: map[snapshot.Key]bool{}, failed: map[snapshot.Key]error{}, kept: map[snapshot.Key]bool{},
		troubled: map[snapshot.Key]bool{}, rolesChanged: time.Now(),
	}
	left, err := w.writeInRounds(ctx, r)
	if err != nil {
		return w.stopped(ctx, r, err)
	}

	r.left = left
	r.written = w.written
	r.kept = w.kept
	r.attempted = maps.Clone(w.written)
	for key := range w.failed {
		r.attempted[key] = true
	}

	if problems := w.problems(left); len(problems) > 0 {
		return &Unfinished{Problems: problems}
	}
	return nil
}

// writeInRounds returns the plan for what is left. A cluster of 1.x can lose an acknowledged write to the next one for the same service,
// if that arrives before it is replicated.
func (w *writer) writeInRounds(ctx context.Context, r *Plan) (left *Plan, err error) {
	const rounds = 3
	left = r
	for round := 0; round < rounds && len(w.openSteps(left)) > 0; round++ {
		if err := w.write(ctx, left); err != nil {
			return nil, err
		}
		poll.Until(ctx, 3*client.ReplicationTime, time.Second, func() bool {
			left, err = newPlan(ctx, r.wanted, r.nodes, r.options, w.written)
			if err != nil {
				return true
			}

			w.keepUnplanned(r, left)
			return len(w.openSteps(left)) == 0 && !w.awaitsContent(left)
		})
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
	}
	return left, nil
}

// keepUnplanned keeps a later round from undoing a deletion or a change of an item for which the first plan had no step, and from
// overwriting an item that the backup lacks.
func (w *writer) keepUnplanned(first, later *Plan) {
	isPlanned := map[snapshot.Key]bool{}
	for _, s := range first.Steps {
		isPlanned[s.Key] = true
	}

	for _, s := range later.Steps {
		isUnplanned := !isPlanned[s.Key] && first.present[s.Key].Count > 0
		isUnsaved := first.options.SaveBackup != nil && s.overwrites() && !first.replaced.has(s.Key) && !w.written[s.Key]

		// The health of an instance counts only once the restore has turned off the check of its cluster.
		if (isUnplanned || isUnsaved) && !s.isOfHealth() && w.failed[s.Key] == nil {
			w.kept[s.Key] = true
		}
	}
}

// awaitsContent reports whether the server lists a written configuration that it does not show yet. A server without the API for
// details answers from its cache for clients, which can lag.
func (w *writer) awaitsContent(left *Plan) bool {
	return slices.ContainsFunc(left.Diff.UnreadAfter, func(u seed.Unread) bool {
		key := snapshot.Key{Kind: snapshot.Config, Namespace: u.Namespace, Name: u.Name}
		return u.Part == snapshot.PartConfigs && u.Cause == snapshot.Failed && w.written[key]
	})
}

func (w *writer) stopped(ctx context.Context, r *Plan, cause error) error {
	progress := fmt.Sprintf("%d of %d items are written", len(w.written), r.Writes())
	if len(w.written) > 0 {
		progress += ", in the order of the plan up to " + w.last.String()
	}
	if ctx.Err() != nil {
		return fmt.Errorf("interrupted: %s; it is safe to repeat this command", progress)
	}
	return fmt.Errorf("stopped: %w; %s; it is safe to repeat this command", cause, progress)
}

func (w *writer) problems(left *Plan) (problems []Problem) {
	named := map[snapshot.Key]bool{}
	add := func(key snapshot.Key, format string, args ...any) *Problem {
		named[key] = true
		detail := fmt.Errorf(format, args...)
		problems = append(problems, Problem{Key: key, Err: fmt.Errorf("%s %w", key, detail), Detail: detail.Error()})
		return &problems[len(problems)-1]
	}
	for _, s := range left.Steps {
		switch cause := w.failed[s.Key]; {
		case w.kept[s.Key]:
		case cause != nil:
			add(s.Key, "was not %sd: %w", s.verb(), cause).Refusal = cause.Error()
		case s.Obstacle == "" && s.deletes:
			add(s.Key, "was deleted, but the server still shows it")
		case s.Obstacle == "" && s.Fields != nil:
			add(s.Key, "was written, but the server shows another value for %s", strings.Join(s.Fields, ", "))
		case s.Obstacle == "":
			add(s.Key, "was written, but the server does not show it")
		case w.written[s.Key]:
			add(s.Key, "was written, but %s", s.Obstacle)
		}
	}
	for _, c := range left.Diff.Changes {
		wasInPlan := c.Kind == snapshot.User || c.Kind == snapshot.Permission // a random password, and rights that a release cannot express
		if w.written[c.Key] && !named[c.Key] && c.How == snapshot.Changed && c.IsLoss() && !wasInPlan {
			add(c.Key, "was written, but the server has changed it: %s", c.Detail)
		}
	}
	for _, n := range left.fieldsNotShown() {
		if w.written[n.Key] {
			add(n.Key, "was written, but the server does not show its %s", strings.Join(n.Fields, ", "))
		}
	}
	return problems
}

// openSteps returns the steps that can be taken and have not failed.
func (w *writer) openSteps(r *Plan) []Step {
	return slices.DeleteFunc(slices.Clone(r.Steps), func(s Step) bool { return s.Obstacle != "" || w.failed[s.Key] != nil || w.kept[s.Key] })
}

// write goes on after an item that the server refuses. It stops if the server seems to take no write at all.
func (w *writer) write(ctx context.Context, r *Plan) error {
	const progressPeriod = 2 * time.Second
	// Servers also answer with status 500 to a value that they do not like, so that needs more failures in a row.
	const mostUnanswered, mostErrors = 10, 100
	c := r.connect(r.nodes[0])
	defer c.close()

	var unanswered, serverErrors int
	reported := time.Now()
	steps := w.openSteps(r)
	for i, s := range steps {
		if r.options.Progress != nil && time.Since(reported) >= progressPeriod {
			reported = time.Now()
			r.options.Progress(fmt.Sprintf("writing: %d of %d", i, len(steps)))
		}
		if cause := w.blockerOf(s); cause != nil {
			w.failed[s.Key] = cause
			continue
		}
		err := w.takeOnceRoleIsKnown(ctx, c, s, r.items[s.Key])
		if err == nil && r.isShownOnlyAtOneNode(s) {
			err = r.repeatAtOtherNodes(ctx, s)
		}
		if errors.Is(err, errWrittenMeanwhile) {
			// An item of an earlier round is the restore's own, and has only taken long to show.
			w.kept[s.Key] = !w.written[s.Key]
			continue
		}
		if err == nil {
			if s.Kind == snapshot.Role {
				w.rolesChanged = time.Now()
			}
			w.written[s.Key] = true
			w.last = s.Key
			unanswered = 0
			serverErrors = 0
			continue
		}
		w.failed[s.Key] = err
		w.troubled[s.Whole()] = true
		switch a := client.AnswerIn(err); {
		case a.IsMissing() || a.IsForbidden() || a.Status > http.StatusNotImplemented:
			unanswered++
		case a.Status == http.StatusInternalServerError && !isRefusal(a.Answer):
			serverErrors++
		}
		if unanswered == mostUnanswered || serverErrors == mostErrors || ctx.Err() != nil {
			return fmt.Errorf("write %s: %w", s.Key, err)
		}
	}
	return nil
}

// blockerOf returns an error if a step needs an earlier step that was not taken.
func (w *writer) blockerOf(s Step) error {
	if s.Kind == snapshot.Beta { // no list of the server would show a beta without its configuration
		return w.failed[s.Owner()]
	}

	for _, key := range s.dependents {
		if !w.written[key] {
			return fmt.Errorf("%s stays, and needs it", key)
		}
	}

	return nil
}

// unknownRole matches the refusal of a permission whose role is not in the cache of the node.
var unknownRole = regexp.MustCompile(`role .* not found`)

// takeOnceRoleIsKnown repeats a permission until the node must have loaded its roles again, which Nacos does every 15 s. A load that
// began before the write of a role drops that role from the cache, and other nodes learn of the role only by a load.
func (w *writer) takeOnceRoleIsKnown(ctx context.Context, c connection, s Step, wanted snapshot.Item) (err error) {
	const cacheTime = 15 * time.Second

	remaining := max(time.Until(w.rolesChanged.Add(cacheTime+client.ReplicationTime)), 0)
	poll.Until(ctx, remaining, client.RetryPause, func() bool {
		err = c.take(ctx, s, wanted, w.patienceFor(s))
		return s.Kind != snapshot.Permission || !unknownRole.MatchString(client.AnswerIn(err).Body)
	})

	return err
}

// patienceFor returns how long the writes of a step are repeated. A server answers for a service whose name it has refused as if
// that service were only late, and would cost that time for each of its clusters.
func (w *writer) patienceFor(s Step) time.Duration {
	if s.Kind == snapshot.Cluster && w.troubled[s.Whole()] {
		return 0
	}
	return client.ReplicationTime
}

// refusedValue matches the answers with status 500 in which Nacos 1.x or MySQL refuses a value.
var refusedValue = regexp.MustCompile(`caused: (invalid|too long) |Data too long for column|Incorrect string value`)

// isRefusal reports whether a write would get the same answer again.
func isRefusal(a api.Answer) bool {
	if a.Status == http.StatusInternalServerError {
		return refusedValue.MatchString(a.Body) || client.HidesFailedInsert(a)
	}
	return a.Status >= http.StatusBadRequest && a.Status < http.StatusInternalServerError && !a.IsNotFound()
}
