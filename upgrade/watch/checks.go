package watch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// Check is a requirement for an upgrade.
type Check struct {
	Name, Description string
	// Violation is the headline of a failure.
	Violation string
	// examine returns the result for one step. A check has either that or examineEnd, which is about the state after the last step.
	examine    func(*Record, Stop) invariant.Result
	examineEnd func(*Record) invariant.Result
	// symptoms lists all that is wrong at a step that has failed. It is nil if the reason code says everything.
	symptoms func(*Record, Stop) []reports.Symptom
	// needsRecovery is true if the check may fail until the end of the observation, so that an earlier failure says nothing.
	needsRecovery bool
}

// Checks returns the checks.
func Checks() []Check {
	isSwitch := func(k snapshot.Kind) bool { return k == snapshot.Switch }
	return []Check{
		{
			Name: "upgraded", examine: examineVersions,
			Description: "Every node must run the new version.",
			Violation:   "A node does not run the new version",
		},
		{
			Name: "upgrade-mode", examine: examineMode, symptoms: symptomsOfMode, needsRecovery: true,
			Description: "Every node must leave the mode of Nacos 1.x with all its data.",
			Violation:   "A node stays in the mode of Nacos 1.x, or leaves it without all its data",
		},
		{
			Name: "raft-groups", examine: examineGroups, symptoms: symptomsOfGroups, needsRecovery: true,
			Description: "Every Raft group must have a leader and no error, also after the clean-up.",
			Violation:   "A Raft group has no leader, or an error",
		},
		{
			Name: "own-data", examine: examineData, symptoms: symptomsOfData,
			Description: "Every node must keep the data that the servers had before.",
			Violation:   "A node has lost or changed data that the servers had before",
		},
		{
			Name: "switches", examine: keeps(isSwitch), symptoms: symptomsOfKind(snapshot.Switch),
			Description: "The switches must keep their values.",
			Violation:   "A switch has lost its value",
		},
		{
			Name: "authentication", examine: examineAccess, symptoms: symptomsOfKind(snapshot.Access),
			Description: "Requests without a login must get the same access as before.",
			Violation:   "Requests without a login get other access than before",
		},
		{
			Name: "tokens", examine: examineTokens,
			Description: "Every node must accept the tokens that running clients got before the upgrade.",
			Violation:   "A node refuses the tokens of running clients",
		},
		{
			Name: "client-apis", examine: examineClientAPIs, symptoms: symptomsOfClientAPIs,
			Description: "Every node must still serve the requests of clients, over each API that did before.",
			Violation:   "An API for clients no longer works",
		},
		{
			Name: "monitoring", examine: examineMonitoring, symptoms: symptomsOfMonitoring,
			Description: "Every node must still answer the probes and the requests of Prometheus that it answered before.",
			Violation:   "A route for monitors or load balancers no longer works",
		},
		{
			Name: "conformance", examineEnd: examineConformance,
			Description: "The conformance checks that passed before the upgrade must pass after it.",
			Violation:   "The servers no longer behave like Nacos",
		},
	}
}

var passed = invariant.Result{Verdict: reports.Pass}

func result(verdict reports.Verdict, code, format string, args ...any) invariant.Result {
	return invariant.Result{Verdict: verdict, Code: code, Reason: fmt.Sprintf(format, args...)}
}

// unreadBecause is the result of a check that could not read what it needs.
func unreadBecause(obstacle reports.Obstacle, reason string) invariant.Result {
	return invariant.Result{Verdict: reports.Inconclusive, Code: "unread", Reason: reason, Obstacle: obstacle}
}

func obstacleOf(u seed.Unread) reports.Obstacle {
	switch {
	case u.Cause == snapshot.Forbidden:
		return reports.ObstacleNoAdministrator
	case u.Answer == capture.UnreadableBetas:
		return reports.ObstacleUnreadableBetas
	}
	return ""
}

// failure has the first of the lines as its reason.
func failure(code string, lines []string) invariant.Result {
	return result(reports.Fail, code, "%s", strings.Join(first(lines), "\n"))
}

// Evaluate returns the worst result of all steps, and the reasons of all that failed. Nothing passes unless the upgrade was
// carried out.
func (c Check) Evaluate(r *Record) invariant.Result {
	if r.Start == nil || len(r.Stops) == 0 {
		return result(reports.Inconclusive, "not-exercised", "the run ended before the upgrade was complete")
	}
	if c.examineEnd != nil {
		return c.examineEnd(r)
	}
	order := []reports.Verdict{reports.Fail, reports.Inconclusive, reports.Pass, reports.Inapplicable}
	var results []invariant.Result
	for _, s := range r.comparisons() {
		results = append(results, c.examineStep(r, s))
	}
	worst := slices.MinFunc(results, func(a, b invariant.Result) int {
		return slices.Index(order, a.Verdict) - slices.Index(order, b.Verdict)
	})
	if why := r.failure(); why != "" && worst.Verdict == reports.Pass {
		return result(reports.Inconclusive, "not-exercised", "the upgrade did not work: %s", why)
	}
	if worst.Verdict == reports.Fail && len(results) > 1 {
		worst.Reason = r.describeFailures(results)
		worst.Symptoms = symptomsOfSteps(results)
	}
	return worst
}

// describeFailures has each line of the failures at the first step that shows it, because data that one step loses is also missing
// after the later ones.
func (r *Record) describeFailures(ofStops []invariant.Result) string {
	var steps []string
	named := map[string]bool{}
	stops := r.comparisons()
	for i, found := range ofStops {
		if found.Verdict != reports.Fail {
			continue
		}
		lines := slices.DeleteFunc(strings.Split(found.Reason, "\n"), func(line string) bool { return named[line] })
		for _, line := range lines {
			named[line] = true
		}
		if len(lines) > 0 {
			steps = append(steps, r.describeStep(stops[i])+": "+strings.Join(lines, "\n"))
		}
	}
	return strings.Join(steps, "\n")
}

// failure returns why the command of the user, or the replacement of a node, has failed, or "".
func (r *Record) failure() string {
	for _, f := range r.History.Faults {
		if f.Err != "" {
			return f.Err
		}
	}
	return ""
}

func (r *Record) describeStep(s Stop) string {
	switch {
	case s.Restarted:
		return "after the restarts of " + s.label()
	case s.Rollback:
		return "after the rollback to " + s.label()
	}
	return "on " + s.label()
}

func examineMode(r *Record, s Stop) invariant.Result {
	var waiting, onlyV1, onlyV2 []string
	var hidden []string
	shown := false
	for _, n := range s.Nodes {
		if n.HidesMode {
			hidden = append(hidden, n.Name)
		}
		if n.Mode == nil {
			continue
		}
		shown = true
		if !n.Mode.Upgraded {
			waiting = append(waiting, n.Name)
			onlyV1 = append(onlyV1, n.Mode.OnlyV1...)
			onlyV2 = append(onlyV2, n.Mode.OnlyV2...)
		}
	}
	switch {
	case len(waiting) > 0:
		reason := fmt.Sprintf("still in 1.x mode, which refuses naming over gRPC: %s (%d of %d nodes)", some(waiting), len(waiting), len(s.Nodes))
		if len(onlyV1) > 0 {
			reason += "\nOnly in the model of 1.x (service.V1.not.in.V2); delete those that are empty: " + some(onlyV1)
		}
		if len(onlyV2) > 0 {
			reason += "\nOnly in the model of 2.0 (service.V2.not.in.V1); stop their gRPC clients: " + some(onlyV2)
		}
		return result(reports.Fail, "1x-mode", "%s", reason)
	case len(s.Stranded) > 0:
		return result(reports.Fail, "one-model", "persistent instances are only in the model of 1.x, where no client sees them: %s",
			some(s.Stranded))
	case len(hidden) > 0 && r.Start.In1x():
		return unreadBecause("", "these nodes do not show whether they have left 1.x mode: "+some(hidden))
	case !shown || !r.Start.In1x():
		return result(reports.Inapplicable, "no-data", "only an upgrade from 1.x to 2.0 or 2.1 has modes")
	}
	return passed
}

func isData(k snapshot.Kind) bool { return k != snapshot.Switch && k != snapshot.Access }

func examineData(r *Record, s Stop) invariant.Result {
	found := keeps(isData)(r, s)
	if found.Verdict != reports.Fail && s.hasLostEdits() { // a loss of the user's own data says more
		code, lines := describeLosses(s.Edited)
		return failure(code, append([]string{"changes that the rehearsal has made as an operator are lost"}, lines...))
	}
	if found.Verdict == reports.Fail || !s.ManyRepublished {
		return found
	}
	// Export and import is a common way to migrate, and the history cannot tell it from the work of people.
	lines := []string{s.Republished + " were published again with other contents or attributes, as by a script that imports them"}
	return failure("republished", append(lines, republished(s.Data)...))
}

func republished(d compare.Diff) (lines []string) {
	for _, c := range d.Changes {
		if c.Republished {
			lines = append(lines, c.String())
		}
	}
	return lines
}

// examineClientAPIs does not ask whether an API is in use, because clients that only read over HTTP leave no trace on a server.
func examineClientAPIs(_ *Record, s Stop) invariant.Result {
	closed := s.closedAPIs()
	switch {
	case len(s.ClientAPIs) == 0:
		return result(reports.Inconclusive, "unread", "no request of clients was answered before the upgrade")
	case len(s.down()) == len(s.Nodes):
		return result(reports.Inconclusive, "unread", "no node has come back")
	case len(closed) == 0:
		return passed
	}
	var lines []string
	for _, a := range closed {
		lines = append(lines, fmt.Sprintf("%s at %s: %s", served.DescribeAPI(a), a.Node, a.Problem))
	}
	return failure("closed", lines)
}

// keeps returns the check that items of some kinds are the same at all nodes.
func keeps(chosen func(snapshot.Kind) bool) func(*Record, Stop) invariant.Result {
	return func(_ *Record, s Stop) invariant.Result {
		d := s.Data.Of(chosen)
		code, lines := describeLosses(d)
		for _, u := range d.NewlyUnread() {
			// An account that may list an item, and could read it before, does not lack a permission.
			isBlocked := u.Name != "" && (u.Cause == snapshot.Forbidden || u.Cause == snapshot.Unsupported || u.Cause == snapshot.Hidden)
			if isBlocked {
				u.Cause = snapshot.Failed
			}
			if u.Cause == snapshot.Failed && len(s.down()) < len(s.Nodes) {
				lines = append(lines, "the servers no longer show "+snapshot.DescribeUnread(u))
				code = cmp.Or(code, "unreadable")
			}
		}
		if len(lines) > 0 {
			return failure(code, lines)
		}
		switch unread := d.NotCompared(); {
		case len(unread) > 0:
			return unreadBecause(obstacleOf(unread[0]), "not compared: "+snapshot.DescribeUnread(unread[0]))
		case len(d.UnreadBefore) > 0 && len(d.Compared) == 0:
			return result(reports.Inapplicable, "no-data", "%s", snapshot.DescribeUnread(d.UnreadBefore[0]))
		}
		return passed
	}
}

func examineAccess(_ *Record, s Stop) invariant.Result {
	d := s.Data.Of(func(k snapshot.Kind) bool { return k == snapshot.Access })
	if code, lines := describeLosses(d); len(lines) > 0 {
		return failure(code, lines)
	}
	if d.Compared[snapshot.Access] == 0 {
		return result(reports.Inconclusive, "unread", "no request without a login was answered both before and after")
	}
	if unread := d.NewlyUnread(); len(unread) > 0 {
		return unreadBecause(obstacleOf(unread[0]), "not compared: "+snapshot.DescribeUnread(unread[0]))
	}
	if len(s.UnansweredReads) > 0 {
		return result(reports.Inconclusive, "unread", "it is not known whether these reads need a login: %s", some(s.UnansweredReads))
	}
	return passed
}

// describeLosses returns a line for each item that is missing or changed, at all nodes or at some, and the code of that failure.
func describeLosses(d compare.Diff) (code string, lines []string) {
	for _, c := range d.Changes {
		if !c.IsLoss() {
			continue
		}
		lines = append(lines, string(c.How)+": "+c.String())
		if c.How == snapshot.Missing {
			code = "lost"
		}
		code = cmp.Or(code, "changed")
	}
	for _, each := range d.DisagreedAfter {
		lines = append(lines, snapshot.DescribeDisagreement(each))
		code = cmp.Or(code, "disagree")
	}
	return code, lines
}

// first shortens a list for a report.
func first(lines []string) []string {
	const most = 15
	if len(lines) <= most {
		return lines
	}
	return append(lines[:most:most], "and more; nacos-tck snapshot diff lists all")
}

// some lists the first of the different names.
func some(names []string) string {
	const most = 5
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	return plaintext.List(names, ", ", most)
}
