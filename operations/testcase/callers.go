package testcase

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

// Caller is somebody other than the administrator.
type Caller struct {
	Name, description string
	// Permitted are the values of Operation.Access that the caller has for the data of the cases.
	Permitted []string
	// HasAccount is true for the users that a shared state creates.
	HasAccount bool
	// Rights are only set for the Grantee.
	Rights []Right
}

const (
	Anybody      = "anybody"
	CallersState = "callers"
)

var nobody = Caller{Name: "nobody", description: "without a token"}

// Callers send the cases of the class ByCaller.
var Callers = []Caller{
	nobody,
	{Name: "forger", description: "with an invalid token"},
	{Name: "stranger", description: "from a user of another namespace", HasAccount: true},
	{Name: "reader", description: "from a user who may only read", Permitted: []string{"read"}, HasAccount: true},
	{Name: "writer", description: "from a user who may read and write", Permitted: []string{"read", "write"}, HasAccount: true},
}

// callerCases returns the ordinary request of a route from each caller. Permissions do not depend on data, so only a write that must be
// forbidden gets any.
func (l *Line) callerCases(r *operations.Route) (all []*Case) {
	if r.Access == Anybody || r.ChangesServer {
		return nil
	}

	for i, who := range Callers {
		c := &Case{Route: r, Name: who.description, Class: ByCaller, Caller: &Callers[i]}
		if r.IsWrite() && !slices.Contains(who.Permitted, r.Access) {
			c.WithEffect = l.inState(*c, r.Given)
			c.WithEffect.Reads = l.Parse(r.Reads)
			c.WithEffect.Origin = Known
		}
		all = append(all, c)
	}
	return all
}

// FormToSend returns the case as this server gets it: with the reads of its effect if the server may get those, and without a race
// against a health check.
func (d *Deployment) FormToSend(c *Case) *Case {
	if d.HasWays && c.mayRegisterProbedInstance() { // an earlier baseline is compared by its own requests
		return c.withUnhealthyInstance()
	}

	e := c.WithEffect
	if e == nil || !d.CanGet(e) {
		return c
	}

	// The data of such a case leaves rows of history. One caller without a token and one with too few rights are then enough.
	isCostly := !d.MayLeaveData && e.Route.Area.Name == operations.ConfigArea && len(e.Given) > 0
	if isCostly && c.Caller.Name != "nobody" && c.Caller.Name != "reader" {
		return c
	}
	return e
}
