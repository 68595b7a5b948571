package testcase

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

// This file says which cases over gRPC need no HTTP. Their recordings were made with set-ups and reads over HTTP, so a case qualifies
// only if gRPC can make the same data, and can show the effect.

// OverGRPC returns the route of the same operation over gRPC, or nil.
func OverGRPC(r *operations.Route) *operations.Route {
	for _, other := range operations.Find(r.Name) {
		if other.API == operations.GRPC {
			return other
		}
	}
	return nil
}

// FeaturesOf returns the features without which the server cannot get a case.
func (d *Deployment) FeaturesOf(c *Case) []string {
	if !d.MayAvoidHTTP(c) {
		return c.Features()
	}

	isOverHTTP := func(s Step) bool { return s.Route.API != operations.GRPC }
	rest := Case{Route: c.Route, Given: slices.DeleteFunc(c.Requests(), isOverHTTP)}
	return rest.Features()
}

// MayAvoidHTTP reports whether a case can do without the parts of the HTTP API that the server lacks. The server must end
// with the run, because the journal of a run can delete only over HTTP.
func (d *Deployment) MayAvoidHTTP(c *Case) bool {
	isPlain := c.Class != Racing && c.Class != ByCaller && c.Form != Sequence && !c.Route.Area.IsUnrecorded
	if !d.HasWays || !d.IsStarted || d.IsCluster || c.Route.API != operations.GRPC || !isPlain {
		return false
	}

	return !slices.ContainsFunc(c.Given, c.needsHTTP) && c.showsEffectOverGRPC()
}

// detailsOf has the reads that gRPC has too, each with the read for administrators that only adds details of the same item.
var detailsOf = map[string]string{"list-instances": "get-instance", "get-config": "get-config-details"}

func (c *Case) showsEffectOverGRPC() bool {
	var names []string
	for _, s := range c.Reads {
		if s.Route != nil {
			names = append(names, s.Route.Name)
		}
	}
	if len(names) == 0 {
		return true
	}

	details, isOverGRPC := detailsOf[names[0]]
	return isOverGRPC && !slices.ContainsFunc(names[1:], func(name string) bool { return name != details })
}

// needsHTTP reports whether a step of a state can neither be sent over gRPC nor be left out.
func (c *Case) needsHTTP(s Step) bool {
	if s.Route == nil || s.Route.API == operations.GRPC {
		return false
	}

	switch s.Route.Name {
	case "publish", "get-config-details": // only routes of HTTP take the id that the details yield
		return false
	case "register": // a write over gRPC that meets an instance of HTTP is about both
		return c.Route.IsWrite() || s.With["ephemeral"] == "false"
	case "create-service", "update-service":
		return !c.Route.OfInstances
	}
	return true
}
