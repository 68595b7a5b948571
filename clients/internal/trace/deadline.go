package trace

import (
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Deadline is the limit of the requirement, counted from a moment.
type Deadline struct {
	// From is that moment, and Since its name in words that follow "after": "the cut".
	From  time.Duration
	Since string
	// Observed is the end of the time in which the client was watched and left alone.
	Observed time.Duration
	Limit    time.Duration
}

// After returns the deadline that counts from a moment.
func (t *Trace) After(from time.Duration, since string) Deadline {
	return Deadline{From: from, Since: since, Observed: t.End, Limit: t.Limit}
}

// AfterFault returns the deadline that counts from the end of a fault.
func (t *Trace) AfterFault(f *Fault) Deadline {
	return Deadline{From: f.Until(), Since: faultEnds[f.Kind], Observed: t.ObservedUntil(f), Limit: t.Limit}
}

var faultEnds = map[FaultKind]string{
	Cut:          "the cut",
	Flapping:     "the last fault",
	Outage:       "the end of the outage",
	Starting:     "the server had started",
	Stop:         "its server stopped",
	StreamEnd:    "the end of the stream",
	Silence:      "the connection fell silent",
	Forgotten:    "the server forgot the connection",
	Reset:        "the reset",
	Redirect:     "the reset",
	DeadRedirect: "the end of the old connection",
	Unlisted:     "the address server dropped its server",
	Refusal:      "the errors ended",
	Eviction:     "the server removed it",
}

// Met judges something that has happened at a time. What is a clause such as "the client reconnected".
func (d Deadline) Met(at time.Duration, what string) Result {
	took := max(0, at-d.From)
	if d.Limit > 0 && took > d.Limit {
		return Fail(TooLate, "%s only %s after %s", what, reports.Duration(took), d.Since)
	}
	return Pass("%s %s after %s", what, reports.Duration(took), d.Since).After(took)
}

// Missed judges something that has not happened. What is a clause such as "the client had not reconnected". That is a failure only
// if the client was observed for the whole limit.
func (d Deadline) Missed(what string) Result {
	waited := max(0, d.Observed-d.From)
	if d.Limit == 0 || waited < d.Limit {
		return NotExercised("%s when the observation ended, %s after %s", what, reports.Duration(waited), d.Since)
	}
	return Fail(Missing, "%s %s after %s", what, reports.Duration(waited), d.Since)
}
