package testcase

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
)

func TestEachSettingHasARow(t *testing.T) {
	for _, name := range fixtures.SettingNames() {
		if _, hasRow := affectedBy[name]; !hasRow && name != fixtures.FunctionMode {
			t.Errorf("expected a row for the setting %s in affectedBy", name)
		}
	}
}

func TestInputsInTheFixedPartOfARouteGetBadValuesToo(t *testing.T) {
	for _, r := range operations.Load().Routes {
		for _, key := range r.InTemplates() {
			isBlank := func(c *Case) bool { return c.ForRequest[key] == " " }
			if !slices.ContainsFunc(BadInputs(&Case{Route: r}), isBlank) {
				t.Errorf("%s: expected a case with a blank %s, found none", r.ID(), key)
			}
		}
	}

	list := operations.Find("list-configs.v1")[0]
	if fields := list.Request(operations.Variables{"namespace": operations.Absent}).FieldsIn(""); len(fields) > 0 || len(list.InTemplates()) != 1 {
		t.Errorf("expected a request without its one input, found %v", fields)
	}
}

// Each client can register an instance with the same address, and chance decides which of them a read shows.
func TestNoCaseGivesOneAddressTwoOwners(t *testing.T) {
	registrations := 0
	for _, r := range release.Simulated() {
		for _, c := range casesOfInstances(NewLine(r.Line)) {
			owners := map[string]string{}
			for _, s := range c.Requests() {
				if s.Route.Name != "register" {
					continue
				}
				registrations++

				with := c.ForAllSteps.And(s.With)
				address := fmt.Sprintf("%q", []string{with["namespace"], with["group"], with["service"], with["cluster"], with["ip"], with["port"]})
				owner := "HTTP"
				if s.Route.API == operations.GRPC {
					owner = "the connection " + with["connection"]
				}

				if first := cmp.Or(owners[address], owner); first != owner {
					t.Errorf("line %s, %s: expected one owner of an address, found %s and %s", r.Line, c.ID(), first, owner)
				}
				owners[address] = owner
			}
		}
	}

	if registrations == 0 {
		t.Error("expected cases that register an instance, found none")
	}
}

// casesOfInstances leaves out the reads about clients, which show each owner of an address.
func casesOfInstances(l *Line) (all []*Case) {
	for _, r := range operations.Load().Routes {
		if l.Serves(r) && r.Area.Name == operations.NamingArea && r.Given != "clients" {
			known := l.Cases(r)
			all = slices.Concat(all, known, l.ExtraCases(known))
		}
	}
	return all
}
