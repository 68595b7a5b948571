package testcase

import (
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

func TestEachSettingHasARow(t *testing.T) {
	for _, name := range fixtures.SettingNames() {
		if _, hasRow := affectedBy[name]; !hasRow && name != fixtures.FunctionMode {
			t.Errorf("expected a row for the setting %s in affectedBy", name)
		}
	}
}

func TestInputsInTheFixedPartOfARouteGetBadValuesToo(t *testing.T) {
	for _, r := range description.Load().Routes {
		for _, key := range r.InTemplates() {
			isBlank := func(c *Case) bool { return c.ForRequest[key] == " " }
			if !slices.ContainsFunc(BadInputs(&Case{Route: r}), isBlank) {
				t.Errorf("%s: expected a case with a blank %s, found none", r.ID(), key)
			}
		}
	}

	list := description.Find("list-configs.v1")[0]
	if fields := list.Request(description.Variables{"namespace": description.Absent}).FieldsIn(""); len(fields) > 0 || len(list.InTemplates()) != 1 {
		t.Errorf("expected a request without its one input, found %v", fields)
	}
}

func TestNoCombinationGivesOneAddressTwoOwners(t *testing.T) {
	l := NewLine("2.5")
	states := map[string]bool{}
	for _, c := range l.combinations(l.Cases(l.Steps["register.grpc"])[0]) {
		states[c.State] = true
	}

	if !states["batch"] || states["updated"] || states["instances"] {
		t.Errorf("expected only states without an instance of HTTP at the same address, found %v", states)
	}
}
