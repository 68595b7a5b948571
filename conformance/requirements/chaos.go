package requirements

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// chaosRule has the form of an entry in an expectations file.
type chaosRule struct {
	// Checks are ids of invariants or of their checks: chaos.read-back, chaos.no-empty-list.large-snapshot.
	Checks   []string                `yaml:"checks"`
	Symptoms []fixtures.KnownSymptom `yaml:"symptoms"`
}

// Symptom is one way in which a defect violates an invariant of chaos runs.
type Symptom struct {
	Invariant string
	// Scenario is empty for all.
	Scenario string
	// Code is the reason code of the violations that Where covers. Where is empty for a code that the invariant itself gives.
	Code  string
	Where reports.Signature
}

// symptoms returns a symptom for each check and each symptom of the rules.
func (e defectEntry) symptoms(p *problems) (all []Symptom) {
	if len(e.Chaos) > 0 && e.Scenario == "" {
		p.add("defect %s: scenario: expected the name of a scenario that can show the defect, found none", e.ID)
	}

	for _, rule := range e.Chaos {
		if len(rule.Checks) == 0 || len(rule.Symptoms) == 0 {
			p.add("defect %s: chaos: expected checks and symptoms, found %+v", e.ID, rule)
		}

		for _, check := range rule.Checks {
			name, isOfChaos := strings.CutPrefix(check, "chaos.")
			if !isOfChaos {
				p.add("defect %s: chaos: expected a check such as chaos.read-back, found %q", e.ID, check)
			}

			invariant, scenario, _ := strings.Cut(name, ".")
			for _, s := range rule.Symptoms {
				all = append(all, Symptom{Invariant: invariant, Scenario: scenario, Code: s.Code, Where: e.signatureOf(s, p)})
			}
		}
	}
	return all
}

func (e defectEntry) signatureOf(s fixtures.KnownSymptom, p *problems) reports.Signature {
	if s.Code == "" || s.Cases != nil || s.Limit != nil || s.Percent != nil {
		p.add("defect %s: chaos: expected a symptom with a code and at most the key where, found %+v", e.ID, s)
	}
	if s.Where == nil {
		return reports.Signature{}
	}

	if s.Where.Wrong == "" {
		p.add("defect %s: chaos: where: expected how the answer is wrong, found nothing", e.ID)
	}
	if err := s.Where.Validate(); err != nil {
		p.add("defect %s: chaos: where: %v", e.ID, err)
	}
	return *s.Where
}
