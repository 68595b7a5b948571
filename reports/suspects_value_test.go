package reports

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestTheRepetitionsCorrectTheValueOfAChange(t *testing.T) {
	confirmed := Suspect{Case: "a", Cause: "text", Decision: DecisionChanged, Value: "repeated"}
	wording := Difference{Case: "a", Cause: "text", Kind: NewWording, Value: "first"}
	behaviour := Difference{Case: "a", Cause: "text", Kind: ChangedBehaviour, Value: "first"}
	g := NewWithT(t)

	alone := BaselineComparison{Differences: []Difference{wording}}
	alone.decideDifference(confirmed)
	g.Expect(alone.Differences).To(HaveExactElements(HaveField("Value", "repeated")))

	both := BaselineComparison{Differences: []Difference{wording, behaviour}}
	both.decideDifference(confirmed)
	g.Expect(both.Differences).To(HaveExactElements(HaveField("Value", "first"), HaveField("Value", "repeated")))
}
