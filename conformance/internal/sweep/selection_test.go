package sweep

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
)

func TestEachSelectorOfACheckLoadsTheCases(t *testing.T) {
	options := Options{Subject: judge.Subject{Release: "2.5"}, IsUnselected: true, HasLog: true}
	for _, check := range New(options).Suite().Checks {
		for end := range len(check.ID) {
			if selector := check.ID[:end+1]; !MayBeSelected([]string{"lock, " + selector}) {
				t.Fatalf("expected %q to load the cases of %s", selector, check.ID)
			}
		}
	}

	if !MayBeSelected(nil) || !MayBeSelected([]string{Area}) {
		t.Error("expected a run without selectors, and a run of the area, to load the cases")
	}
	if MayBeSelected([]string{"heartbeat,config.id-within-namespace"}) {
		t.Error("expected other checks to need no cases")
	}
}
