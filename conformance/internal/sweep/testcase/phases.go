package testcase

// phase orders the cases that change the answers to other cases. A phase begins when all answers of the phase before are confirmed.
type phase int

const (
	// blankUsersPhase creates users with blank names. Nacos cannot delete them, so all later cases find them.
	blankUsersPhase phase = iota
	// blankRolesPhase gives permissions to blank roles. Later cases create such roles, which Nacos then knows for some seconds.
	blankRolesPhase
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

// InPhases returns the cases of each phase, in their order.
func InPhases(cases []*Case) (phases [phaseCount][]*Case) {
	for _, c := range cases {
		phases[c.phase()] = append(phases[c.phase()], c)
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
