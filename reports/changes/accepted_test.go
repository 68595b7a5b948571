package changes

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAnAcceptanceCoversNoOtherChange(t *testing.T) {
	header := Replacement{ContentType, "old", "new"}
	other := Replacement{ContentType, "old", "html"}
	lost := []Replacement{{"message", "{a text}", Absent}}
	newName := Acceptance{Everywhere: Replacement{"message", "{a text}", "renamed to msg"}}
	inapplicable := Difference{Case: "a", Value: "setting", IsInapplicable: true}
	open := inapplicable
	open.IsOpenAccess = true

	for name, row := range map[string]struct {
		acceptance Acceptance
		difference Difference
		isAccepted bool
	}{
		"the header":               {Acceptance{Everywhere: header}, Difference{Case: "a", Replacements: []Replacement{header}}, true},
		"a further value":          {Acceptance{Everywhere: header}, Difference{Case: "a", Replacements: []Replacement{header, other}}, false},
		"a status":                 {Acceptance{Everywhere: header}, status("Put", 200, 500), false},
		"the new name":             {newName, Difference{Case: "a", Replacements: lost, RenamedTo: "msg"}, true},
		"a loss":                   {newName, Difference{Case: "a", Replacements: lost}, false},
		"the setting":              {Acceptance{Case: "a", Value: "setting"}, inapplicable, true},
		"an opened API":            {Acceptance{Case: "a", Value: "setting"}, open, false},
		"an API opened on purpose": {Acceptance{Case: "a", Value: open.ValueToAccept()}, open, true},
	} {
		NewWithT(t).Expect(len(Accepting(row.difference, []Acceptance{row.acceptance})) > 0).To(Equal(row.isAccepted), name)
	}
}

func TestAnAcceptanceHasItsValueAndItsLimit(t *testing.T) {
	counted := Difference{Case: "a", Cause: "errors", Value: "status 500", Count: 3}
	newName := Difference{Case: "a", Value: "absent", RenamedTo: "b"}

	for name, row := range map[string]struct {
		acceptance Acceptance
		difference Difference
		isAccepted bool
	}{
		"any value and count":         {Acceptance{Case: "a", Cause: "errors"}, counted, true},
		"another case":                {Acceptance{Case: "b", Cause: "errors"}, counted, false},
		"another cause":               {Acceptance{Case: "a", Cause: "losses"}, counted, false},
		"another value":               {Acceptance{Case: "a", Cause: "errors", Value: "status 503"}, counted, false},
		"exactly the limit":           {Acceptance{Case: "a", Cause: "errors", Limit: 3}, counted, true},
		"more than the limit":         {Acceptance{Case: "a", Cause: "errors", Limit: 2}, counted, false},
		"a new name of release 0.7.0": {Acceptance{Case: "a", Value: "absent"}, newName, true},
		"another new name":            {Acceptance{Case: "a", Value: "absent; renamed to c"}, newName, false},
	} {
		NewWithT(t).Expect(len(Accepting(row.difference, []Acceptance{row.acceptance})) > 0).To(Equal(row.isAccepted), name)
	}
}
