package decision

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func in(shown, of int) reports.Frequency { return reports.Frequency{Shown: shown, Of: of} }

func TestWhatTheCountsProve(t *testing.T) {
	const failed, severe, known = reports.DecisionFailed, reports.DecisionSevere, reports.DecisionKnown
	const flaky, rare, undecided = reports.DecisionFlaky, reports.DecisionRare, reports.DecisionUndecided

	for name, row := range map[string]struct {
		evidence    Evidence
		first, last reports.Decision
	}{
		"only the new build, always":     {Evidence{New: in(8, 8), Control: in(0, 8)}, failed, failed},
		"always, against a file":         {Evidence{New: in(8, 8), Control: in(0, 1)}, failed, failed},
		"two slow attempts":              {Evidence{New: in(2, 2), Control: in(0, 1)}, Open, failed},
		"one of two slow attempts":       {Evidence{New: in(1, 2), Control: in(0, 1)}, Open, undecided},
		"only the new build, often":      {Evidence{New: in(12, 24), Control: in(0, 24)}, failed, failed},
		"only the new build, seldom":     {Evidence{New: in(2, 24), Control: in(0, 24)}, Open, flaky},
		"seldom in many attempts":        {Evidence{New: in(10, 248), Control: in(0, 248)}, failed, failed},
		"a race that a file has missed":  {Evidence{New: in(60, 248), Control: in(0, 1)}, Open, flaky},
		"half the time against a file":   {Evidence{New: in(60, 120), Control: in(0, 1)}, failed, failed},
		"far more often":                 {Evidence{New: in(24, 24), Control: in(3, 24)}, failed, failed},
		"a race that has grown":          {Evidence{New: in(24, 120), Control: in(10, 250)}, failed, failed},
		"probably more often":            {Evidence{New: in(9, 24), Control: in(2, 24)}, Open, undecided},
		"equally often in few attempts":  {Evidence{New: in(5, 8), Control: in(4, 8)}, Open, known},
		"equally often in many attempts": {Evidence{New: in(12, 120), Control: in(13, 120)}, known, known},
		"always in both":                 {Evidence{New: in(8, 8), Control: in(8, 8)}, known, known},
		"not again":                      {Evidence{New: in(0, 24), Control: in(0, 24)}, flaky, flaky},
		"not again in few attempts":      {Evidence{New: in(0, 8), Control: in(0, 8)}, Open, flaky},
		"no repetition":                  {Evidence{Control: in(0, 8)}, Open, undecided},
		"no control":                     {Evidence{New: in(8, 8)}, Open, undecided},

		"a loss that does not come again":  {Evidence{Severity: Loss, New: in(0, 248), Control: in(0, 248)}, Open, severe},
		"a loss that the control has":      {Evidence{Severity: Loss, IsHarmKnown: true, New: in(0, 24), Control: in(0, 24)}, rare, rare},
		"a known loss only on the new one": {Evidence{Severity: Loss, IsHarmKnown: true, New: in(2, 24), Control: in(0, 24)}, Open, severe},
		"open access once":                 {Evidence{Severity: OpenAccess, New: in(0, 248), Control: in(0, 248)}, Open, severe},

		"a stored race under another load":   {Evidence{IsStoredRace: true, New: in(24, 24), Control: in(84, 115)}, known, known},
		"the same counts with the old build": {Evidence{New: in(24, 24), Control: in(84, 115)}, failed, failed},
		"a stored race that has doubled":     {Evidence{IsStoredRace: true, New: in(50, 56), Control: in(46, 115)}, failed, failed},
		"a stored race that has not doubled": {Evidence{IsStoredRace: true, New: in(84, 120), Control: in(46, 115)}, Open, known},
		"a stored loss that has grown":       {Evidence{IsStoredRace: true, Severity: Loss, IsHarmKnown: true, New: in(24, 24), Control: in(84, 115)}, failed, failed},

		"an unsteady answer that varies":    {Evidence{MustBeSteady: true, New: in(7, 8), Control: in(0, 2)}, known, known},
		"an unsteady answer that is steady": {Evidence{MustBeSteady: true, New: in(8, 8), Control: in(0, 2)}, Open, failed},
	} {
		g := NewWithT(t)
		g.Expect(Decide(row.evidence)).To(Equal(row.first), name)

		row.evidence.IsLast = true
		g.Expect(Decide(row.evidence)).To(Equal(row.last), name)
	}
}

// For each count of up to 12 attempts, a further sighting on the new build must never turn a failure into a pass.
func TestMoreSightingsNeverClearAFinding(t *testing.T) {
	for _, severity := range []Severity{Ordinary, Loss, OpenAccess} {
		for attempts := 1; attempts <= 12; attempts++ {
			for onControl := range attempts + 1 {
				hasFailed := false
				for onNew := range attempts + 1 {
					e := Evidence{Severity: severity, New: in(onNew, attempts), Control: in(onControl, attempts), IsHarmKnown: onControl > 0, IsLast: true}
					if hasFailed && !Decide(e).Fails() {
						t.Errorf("%+v: expected a failure as with fewer sightings, found %s", e, Decide(e))
					}
					hasFailed = Decide(e).Fails()
				}
			}
		}
	}
}

func TestARenewalAddsCountsUnlessTheRateHasChanged(t *testing.T) {
	g := NewWithT(t)

	g.Expect(RenewedRate(in(10, 250), in(13, 250))).To(Equal(in(23, 500)))
	g.Expect(RenewedRate(in(10, 250), in(50, 250))).To(Equal(in(50, 250)))
	g.Expect(RenewedRate(in(50, 250), in(0, 250))).To(Equal(in(0, 250)))
	g.Expect(RenewedRate(in(0, 0), in(1, 3))).To(Equal(in(1, 3)))
}

func TestTheRoundsAddUpToTheMostAttempts(t *testing.T) {
	sum := 0
	for _, attempts := range Attempts {
		sum += attempts
	}
	NewWithT(t).Expect(sum).To(Equal(MostAttempts))
}
