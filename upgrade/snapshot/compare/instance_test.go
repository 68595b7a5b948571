package compare

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

func TestADifferenceSaysHowAnInstanceHasChanged(t *testing.T) {
	type changes struct{ health, values bool }

	for attribute, want := range map[string]changes{
		snapshot.HealthyAttribute:           {health: true},
		"weight":                            {values: true},
		"enabled":                           {values: true},
		snapshot.MetadataPrefix + "healthy": {values: true},
		"other":                             {},
	} {
		was := snapshot.Item{Count: 1, Attributes: snapshot.Attributes{attribute: "x"}}
		d, _ := compareItem(snapshot.Key{Kind: snapshot.Instance}, was, snapshot.Item{Count: 1})

		if found := (changes{d.hasOtherHealth(), d.hasOtherValues()}); found != want {
			t.Errorf("%s: expected %+v, found %+v", attribute, want, found)
		}
	}
}
