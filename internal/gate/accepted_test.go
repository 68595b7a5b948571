package gate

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
