package testcase

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

// Area is the area of all checks of the sweep. Their ids begin with the kind of data: "config.sweep.publish.v2".
const Area = "sweep"

// Requirement is the same for all APIs of an operation, and for all callers, because the checks of a requirement are one finding.
func (c *Case) Requirement() string {
	if c.Class == ByCaller {
		return operations.AuthArea + "." + Area + ".callers"
	}
	if c.Expects == SameWording {
		return c.Route.Area.Name + "." + Area + ".wording"
	}
	if c.Risk == SpoilsServer {
		return c.Route.Area.Name + "." + Area + "." + Harmful
	}
	return c.Route.Area.Name + "." + Area + "." + c.Route.Name
}

// Check returns the id of the check that the case belongs to.
func (c *Case) Check() string {
	if c.OwnCheck != "" {
		return c.OwnCheck
	}
	if c.Class == ByCaller || c.Expects == SameWording || c.Risk == SpoilsServer {
		return c.Requirement() + "." + c.Route.Name + "-" + c.Route.Variant
	}
	return c.Requirement() + "." + c.Route.Variant
}

// Harmful is in the ids of the scenarios and checks with the cases that can spoil a server.
const Harmful = "harmful"

// ExamplesOf returns a case without data for each check of a route.
func ExamplesOf(r *operations.Route) []*Case {
	if r.ChangesServer {
		return []*Case{{Route: r, Risk: SpoilsServer}}
	}

	examples := []*Case{{Route: r}}
	if r.Area.IsUnrecorded {
		return examples
	}

	if r.Shows == nil {
		examples = append(examples, &Case{Route: r, Expects: SameWording})
	}
	if r.Access != Anybody {
		examples = append(examples, &Case{Route: r, Class: ByCaller})
	}

	namesItem := func(key string) bool { return r.Area.Parameters[key].NamesItem() }
	if r.IsWrite() && slices.ContainsFunc(r.Parameters, namesItem) {
		examples = append(examples, &Case{Route: r, Risk: SpoilsServer})
	}
	return examples
}
