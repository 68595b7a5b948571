package decision

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

func TestAnAcceptanceCoversNoOtherChange(t *testing.T) {
	header := reports.Replacement{Property: changes.ContentType, From: "old", To: "new"}
	other := reports.Replacement{Property: changes.ContentType, From: "old", To: "html"}
	lost := []reports.Replacement{{Property: "message", From: "{a text}", To: changes.Absent}}
	newName := reports.Acceptance{Everywhere: reports.Replacement{Property: "message", From: "{a text}", To: "renamed to msg"}}
	inapplicable := reports.Difference{Case: "a", Value: "setting", IsInapplicable: true}
	withHeaders := func(all ...reports.Replacement) reports.Difference {
		return reports.Difference{Case: "a", Replacements: all}
	}
	open := inapplicable
	open.IsOpenAccess = true

	for name, row := range map[string]struct {
		acceptance reports.Acceptance
		difference reports.Difference
		isAccepted bool
	}{
		"the header":               {reports.Acceptance{Everywhere: header}, withHeaders(header), true},
		"a further value":          {reports.Acceptance{Everywhere: header}, withHeaders(header, other), false},
		"a status":                 {reports.Acceptance{Everywhere: header}, reports.Difference{Case: "a", Cause: "The status 200 became 500", Value: "500"}, false},
		"the new name":             {newName, reports.Difference{Case: "a", Replacements: lost, RenamedTo: "msg"}, true},
		"a loss":                   {newName, reports.Difference{Case: "a", Replacements: lost}, false},
		"the setting":              {reports.Acceptance{Case: "a", Value: "setting"}, inapplicable, true},
		"an opened API":            {reports.Acceptance{Case: "a", Value: "setting"}, open, false},
		"an API opened on purpose": {reports.Acceptance{Case: "a", Value: open.ValueToAccept()}, open, true},
	} {
		NewWithT(t).Expect(len(Accepting(row.difference, []reports.Acceptance{row.acceptance})) > 0).To(Equal(row.isAccepted), name)
	}
}

func TestAnAcceptanceHasItsValueAndItsLimit(t *testing.T) {
	counted := reports.Difference{Case: "a", Cause: "errors", Value: "status 500", Count: 3}
	newName := reports.Difference{Case: "a", Value: "absent", RenamedTo: "b"}

	for name, row := range map[string]struct {
		acceptance reports.Acceptance
		difference reports.Difference
		isAccepted bool
	}{
		"any value and count":         {reports.Acceptance{Case: "a", Cause: "errors"}, counted, true},
		"another case":                {reports.Acceptance{Case: "b", Cause: "errors"}, counted, false},
		"another cause":               {reports.Acceptance{Case: "a", Cause: "losses"}, counted, false},
		"another value":               {reports.Acceptance{Case: "a", Cause: "errors", Value: "status 503"}, counted, false},
		"exactly the limit":           {reports.Acceptance{Case: "a", Cause: "errors", Limit: 3}, counted, true},
		"more than the limit":         {reports.Acceptance{Case: "a", Cause: "errors", Limit: 2}, counted, false},
		"a new name of release 0.7.0": {reports.Acceptance{Case: "a", Value: "absent"}, newName, true},
		"another new name":            {reports.Acceptance{Case: "a", Value: "absent; renamed to c"}, newName, false},
	} {
		NewWithT(t).Expect(len(Accepting(row.difference, []reports.Acceptance{row.acceptance})) > 0).To(Equal(row.isAccepted), name)
	}
}
