package testcase

import (
	"net/http"
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

// The checks that compare all reads of the server's state.
const (
	StateAfterSwitchesCheck = "ops." + Area + ".state.after-switches"
	StateWhenDownCheck      = "ops." + Area + ".state.when-down"
	StateWithLimitsCheck    = "ops." + Area + ".state.with-limits"
)

// These steps wait until the server reports a status. Nacos applies the switch for its status every 5 s.
const (
	UntilDown = "DOWN"
	UntilUp   = "UP"
)

// AsServer returns a route whose requests Nacos serves with every status. Source: nacos 3.2.2 naming/web/TrafficReviseFilter.java
func AsServer(r *operations.Route) *operations.Route {
	return r.WithField(operations.Header+"User-Agent", "Nacos-Server")
}

// readsState reports whether a case is the ordinary read of something that belongs to the whole server.
func (c *Case) readsState() bool {
	r := c.Route
	isRead := r.Method() == http.MethodGet && !r.IsWrite() && !r.Lasts && !r.ChangesServer
	return c.Name == Ordinary && isRead && r.Shows != nil && r.Given == "" && !r.HasNamespace()
}

// StateCasesOn returns the cases that read the whole state of a further server: with its limits, or after each described change of the server.
func (d *Deployment) StateCasesOn(server *FurtherServer, described []*Case) (all []*Case) {
	var reads []Step
	var withLimits []*Case
	for _, c := range described {
		if c.readsState() && d.ObstacleTo(c) == "" {
			reads = append(reads, Step{Route: c.Route})
			withLimits = append(withLimits, c.copyFor(server, StateWithLimitsCheck))
		}
	}
	if server.Name == operations.LimitsServer { // the other server gets the ordinary request of each route
		return withLimits
	}

	// One route of each operation is enough, because its other routes change the same state.
	chosen := map[*operations.Operation]*operations.Route{}
	for _, c := range described {
		r := c.Route
		isOtherRoute := chosen[r.Operation] != nil && chosen[r.Operation] != r
		if !r.ChangesServer || !r.IsWrite() || c.Class != Exact || isOtherRoute || d.ObstacleTo(c) != "" {
			continue
		}
		chosen[r.Operation] = r

		copied := c.copyFor(server, StateAfterSwitchesCheck)
		copied.Name = c.Name + " before all reads of the state, " + server.String()
		copied.Form = Sequence
		copied.Reads = reads
		if r.Area.IsUnrecorded { // the reads of such an area are not marked as reads of the state
			copied.Reads = slices.Concat(c.Reads, reads)
		}
		all = append(all, copied)
	}
	return append(all, d.Line.downCase(server, reads))
}

// downCase takes the server out of service, and puts it back. It has its own undo, because the server then refuses other callers.
func (l *Line) downCase(server *FurtherServer, reads []Step) *Case {
	set := l.Steps["set-switch"]
	restore := Step{Route: AsServer(set), With: ParseVariables("entry=overriddenServerStatus value=null")}

	return &Case{
		Route: set, Name: "(overriddenServerStatus=DOWN) " + server.String(), OwnCheck: StateWhenDownCheck,
		Form: Sequence, Risk: SpoilsServer, Schedule: Alone, Cleanup: NoUndo,
		ForRequestAndReads: ParseVariables("entry=overriddenServerStatus value=DOWN"),
		Reads:              slices.Concat([]Step{{Wait: UntilDown}}, reads, []Step{restore, {Wait: UntilUp}}, reads),
	}
}
