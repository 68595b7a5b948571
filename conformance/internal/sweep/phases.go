package sweep

// phase orders the cases that change the answers to other cases. A phase begins when all answers of the phase before are confirmed.
type phase int

const (
	// blankUsersPhase creates users with blank names. Nacos cannot delete them, so all later cases find them.
	blankUsersPhase phase = iota
	// blankRolesPhase gives permissions to blank roles. Later cases create such roles, which Nacos then knows for some seconds.
	blankRolesPhase
	mainPhase
	// spoiledListsPhase has the cases for which spoilsLists is true.
	spoiledListsPhase

	phaseCount
)

func (c *testCase) phase() phase {
	switch {
	case c.breaks("create-user", "username"):
		return blankUsersPhase
	case c.breaks("create-permission", "heldRole"):
		return blankRolesPhase
	case c.spoilsLists():
		return spoiledListsPhase
	}
	return mainPhase
}

// breaks reports whether a case is harmful because it sends a bad value for a parameter of an operation.
func (c *testCase) breaks(operation, parameter string) bool {
	_, isBroken := c.broken[parameter]
	return c.isHarmful && isBroken && c.route.Name == operation
}

// inPhases returns the cases of each phase, in their order.
func inPhases(cases []*testCase) (phases [phaseCount][]*testCase) {
	for _, c := range cases {
		phases[c.phase()] = append(phases[c.phase()], c)
	}
	return phases
}
