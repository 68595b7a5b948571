package mutants

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

func TestMutantsAreComplete(t *testing.T) {
	var ids []string
	for _, m := range All() {
		if m.ID == "" || m.Description == "" || m.Change == nil || len(m.Kills) == 0 || m.Reason == "" {
			t.Errorf("mutant %q has an empty field: %+v", m.ID, m)
		}
		changed, err := m.Behaviour()
		right, errLine := behaviour.ForLine(m.Line)
		if err != nil || errLine != nil || reflect.DeepEqual(changed, right) {
			t.Errorf("mutant %s changes nothing: %v %v", m.ID, err, errLine)
		}
		if slices.Contains(ids, m.ID) {
			t.Errorf("mutant %s exists twice", m.ID)
		}
		ids = append(ids, m.ID)
	}
}

func TestFindNamesSimilarIDs(t *testing.T) {
	if _, err := Find("lifecycle.late-veiw"); err == nil || !strings.Contains(err.Error(), "lifecycle.late-view") {
		t.Errorf("expected an error that names lifecycle.late-view, found %v", err)
	}
}
