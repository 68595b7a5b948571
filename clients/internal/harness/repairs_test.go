package harness

import (
	"reflect"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

func TestRepairsNameDefectsOfTheCatalogue(t *testing.T) {
	areas, err := requirements.Load()
	if err != nil {
		t.Fatal(err)
	}

	defects := requirements.Defects(areas)
	for id, repair := range repairs {
		i := slices.IndexFunc(defects, func(d requirements.Defect) bool { return d.ID == id })
		if i < 0 {
			t.Errorf("the catalogue has no defect %s", id)
			continue
		}

		for _, line := range defects[i].SimulatedIn {
			original, _ := behaviour.ForLine(behaviour.Line(line))
			repaired := original
			repair(&repaired)
			if reflect.DeepEqual(original, repaired) {
				t.Errorf("line %s has the defect %s, but its repair changes nothing", line, id)
			}
		}
	}
}
