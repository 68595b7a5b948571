package matrix

import (
	"fmt"
	"slices"

	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

// judge decides whether the commands are right about a healthy deployment.
type judge struct {
	cell plan.Cell
	// logsIn is true if the commands have the login of the administrator.
	logsIn bool
	// userData is what the nodes showed to an administrator before the first command.
	userData snapshot.Snapshot
}

func (j judge) outcome(o Output) Outcome {
	outcome := j.ofReport(o)
	if o.Exit != nil && outcome.Grade != Wrong && *o.Exit != exitCodes[outcome.Grade] {
		return outcomeOf(Wrong, fmt.Sprintf("the exit code is %d, but the report is %s", *o.Exit, outcome))
	}
	return outcome
}

var exitCodes = map[Grade]int{Right: reports.ExitExpected, Explained: reports.ExitInconclusive, Inconclusive: reports.ExitInconclusive}

func (j judge) ofReport(o Output) Outcome {
	switch {
	case o.Err != nil:
		return outcomeOf(Wrong, o.Err.Error())
	case o.cleanup().Failed():
		return outcomeOf(Wrong, o.cleanup().Failures()...)
	case o.Report != nil:
		return j.ofChecks(o.Report)
	case o.Load != nil:
		return ofLoad(o.Load)
	case o.Doctor != nil:
		return ofDoctor(o.Doctor)
	case o.Snapshot != nil:
		return j.ofSnapshot(*o.Snapshot)
	}
	return outcomeOf(Wrong, "there is no report")
}

const onlyForAdministrators = "the release shows its data only to an administrator"

// singleReference is the reason for which the differences that explore finds on a cluster prove nothing.
const singleReference = "the reference server simulates a single server"

// hiddenMembers is the reason for which failures prove nothing on a cluster without a list of members.
var hiddenMembers = (&fixtures.Target{Cluster: &fixtures.Cluster{}}).Doubt()

// explain returns why the deployment makes a check inconclusive, or "" if it does not.
func (j judge) explain(check reports.CheckResult, target reports.Target) string {
	hasHiddenMembers := check.Obstacle == reports.ObstacleDoubtfulTarget && target.Doubt == hiddenMembers

	switch {
	case j.cell.Access == plan.Tunnel && check.Code == reports.CodeUnreachable:
		return "the server cannot reach nacos-tck through the tunnel"
	case check.Obstacle == reports.ObstacleUnreadableBetas:
		return capture.UnreadableBetas
	case j.lacksAdministrator() && check.Code == "unread":
		return onlyForAdministrators
	case j.lacksAdministrator() && j.cell.Size == plan.Cluster && hasHiddenMembers:
		return "the release shows the members of a cluster only to an administrator"
	case j.cell.Size == plan.Cluster && check.Obstacle == reports.ObstacleSingleReference:
		return singleReference
	}
	return ""
}

// lacksAdministrator reports whether the commands do not log in, although the API for administrators needs that.
func (j judge) lacksAdministrator() bool { return j.cell.Authentication == plan.Shipped && !j.logsIn }

func (j judge) ofChecks(run *reports.Run) Outcome {
	reasons := map[Grade][]string{}
	for _, check := range run.Checks {
		description := fmt.Sprintf("%s (%s): %s", check.ID, check.Verdict, check.Reason)
		explanation := j.explain(check, run.Target)
		switch {
		case check.Verdict == reports.Inconclusive && explanation != "":
			reasons[Explained] = append(reasons[Explained], explanation)
		case check.Verdict == reports.Inconclusive:
			reasons[Inconclusive] = append(reasons[Inconclusive], description)
		case check.Expectation.Status != reports.Expected:
			reasons[Wrong] = append(reasons[Wrong], description)
		}
	}
	switch {
	case run.Exit == reports.ExitExpected:
		return Outcome{Grade: Right}
	case run.Stop != nil:
		return outcomeOf(Wrong, "the run has stopped: "+run.Stop.Reason)
	case run.Exit == reports.ExitInconclusive && len(reasons[Inconclusive]) > 0:
		return outcomeOf(Inconclusive, reasons[Inconclusive]...)
	case run.Exit == reports.ExitInconclusive && len(reasons[Explained]) > 0:
		return outcomeOf(Explained, slices.Compact(slices.Sorted(slices.Values(reasons[Explained])))...)
	case len(reasons[Wrong]) > 0:
		return outcomeOf(Wrong, reasons[Wrong]...)
	}
	return outcomeOf(Wrong, fmt.Sprintf("the exit code is %d", run.Exit))
}

func ofLoad(run *benchresult.Run) Outcome {
	reasons := append([]string{string(run.Verdict.Value)}, run.Verdict.Reasons...)
	switch value := run.Verdict.Value; {
	case run.Stop != nil:
		return outcomeOf(Wrong, run.Stop.Message)
	case value == benchresult.NotExercised:
		return outcomeOf(Wrong, reasons...)
	case value == benchresult.Valid || value == benchresult.TargetLimit:
		return Outcome{Grade: Right}
	}
	return outcomeOf(Inconclusive, reasons...)
}

func ofDoctor(report *doctor.Report) Outcome {
	var problems []string
	for _, finding := range report.Findings {
		if finding.Level == doctor.Problem {
			problems = append(problems, finding.ID+": "+finding.Title)
		}
	}
	return outcomeOf(Wrong, problems...)
}

// ofSnapshot also compares the snapshot with the user's data: what the snapshot lacks, it must name as not read.
func (j judge) ofSnapshot(taken snapshot.Snapshot) Outcome {
	if lacking := losses(j.userData, taken); len(lacking) > 0 {
		return outcomeOf(Wrong, lacking...)
	}
	var explained, unexplained []string
	for _, u := range hidden(taken) {
		switch {
		case u.Cause == snapshot.Forbidden && j.lacksAdministrator():
			explained = append(explained, onlyForAdministrators)
		case isUnreadableBeta(u):
			explained = append(explained, capture.UnreadableBetas)
		default:
			unexplained = append(unexplained, snapshot.DescribeUnread(u))
		}
	}
	if len(unexplained) > 0 {
		return outcomeOf(Inconclusive, unexplained...)
	}
	return outcomeOf(Explained, slices.Compact(explained)...)
}

func isUnreadableBeta(u seed.Unread) bool { return u.Answer == capture.UnreadableBetas }

// hidden returns the parts that a snapshot lacks, and that may have data.
func hidden(s snapshot.Snapshot) []seed.Unread {
	return slices.DeleteFunc(s.Unread(), func(u seed.Unread) bool { return !snapshot.Hides(u) })
}
