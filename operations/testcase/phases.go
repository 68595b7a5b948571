package testcase

import "strings"

// phase orders the cases that change the answers to other cases. A phase begins when all answers of the phase before are confirmed.
type phase int

const (
	// blankUsersPhase creates users with blank names. Nacos cannot delete them, so all later cases find them.
	blankUsersPhase phase = iota
	// blankRolesPhase gives permissions to blank roles. Later cases create such roles, which Nacos then knows for some seconds.
	blankRolesPhase
	// allServicesPhase searches the services of all namespaces. Later cases leave a service with a blank name, on which that search
	// fails until Nacos has removed it.
	allServicesPhase
	mainPhase
	// spoiledListsPhase has the cases for which SpoilsLists is true.
	spoiledListsPhase
	// renamedDefaultPhase renames the default namespace. Some servers allow that, and no undo gives the old name back.
	renamedDefaultPhase

	phaseCount
)

func (c *Case) phase() phase {
	switch {
	case c.breaks("create-user", "username"):
		return blankUsersPhase
	case c.breaks("create-permission", "heldRole"):
		return blankRolesPhase
	case c.searchesAllServices():
		return allServicesPhase
	case c.SpoilsLists():
		return spoiledListsPhase
	case c.Route.Name == "rename-namespace" && c.Schedule == Alone && c.Input == Described:
		return renamedDefaultPhase
	}
	return mainPhase
}

// breaks reports whether a case is harmful because it sends a bad value for a parameter of an operation.
func (c *Case) breaks(operation, parameter string) bool {
	_, isBroken := c.ForRequest[parameter]
	return c.Risk == SpoilsServer && isBroken && c.Route.Name == operation
}

func (c *Case) searchesAllServices() bool {
	return c.Route.Name == "search-services" && c.Class != ByCaller && c.sendsBlank("searchedNamespace")
}

// CreatesBlankUser reports whether all attempts at a case meet at one user.
func (c *Case) CreatesBlankUser() bool {
	return c.phase() == blankUsersPhase && c.sendsBlank("username")
}

// sendsBlank is also true for an input that is absent.
func (c *Case) sendsBlank(key string) bool {
	variables := c.ForAllSteps.And(c.ForRequestAndReads).And(c.ForRequest)
	return strings.TrimSpace(c.Route.Area.Expand("{"+key+"}", variables)) == ""
}

// InPhases returns the cases of each phase, in their order. hasEarlierOrder is for a baseline of the releases up to 0.8.0.
func InPhases(cases []*Case, hasEarlierOrder bool) (phases [phaseCount][]*Case) {
	for _, c := range cases {
		p := c.phase()
		if p == allServicesPhase && hasEarlierOrder {
			p = mainPhase
		}
		phases[p] = append(phases[p], c)
	}
	return phases
}

// Rank is smaller for the cases that matter more.
func (c *Case) Rank() int {
	switch {
	case c.Name == Ordinary:
		return 0
	case c.Origin == Known:
		return 1
	}
	return 2
}
