package conformance

import (
	"fmt"
	"reflect"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// unconfirmedValues returns expectations for the checks whose values on a line or a release no run has confirmed. They excuse any
// server with any flags, because the value itself may be wrong. A SNAPSHOT may also still have the values of the release before it.
func unconfirmedValues(testedAs, version string) (excused []reports.Expectation) {
	areas, _ := requirements.Load() // the plan has returned the error
	before, isPreview := release.Before(version)
	nearest, _ := release.Find(version)
	isPreview = isPreview && nearest.Version == testedAs

	for _, area := range areas {
		for _, r := range area.Requirements {
			value := r.On(testedAs)
			isNotReleased := isPreview && !reflect.DeepEqual(value, r.On(before.Version))
			if !value.Unconfirmed && !isNotReleased {
				continue
			}
			reason := fmt.Sprintf("%s. %s expects %s.", r.Violation, r.ID, value.Qualified(value.Expected))
			for _, check := range r.Checks {
				excused = append(excused, reports.Expectation{Check: check, Verdict: reports.Fail, Reason: reason, MayPass: true, Unconfirmed: true})
			}
		}
	}
	return excused
}
