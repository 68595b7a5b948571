package reports

import (
	"fmt"
)

// withoutSymptoms returns the warning about a baseline that does not say how its checks have failed, or none.
func (b *Baseline) withoutSymptoms() []Statement {
	checks := 0
	for id, verdict := range b.Verdicts {
		if failed(verdict) && len(b.Symptoms[id]) == 0 {
			checks++
		}
	}
	if checks == 0 {
		return nil
	}

	text := fmt.Sprintf("The baseline is from nacos-tck 0.6.0, so any failure of %s counts as a known failure, also a worse one. "+
		"To renew it, test the last good build again: nacos-tck conformance --out DIRECTORY", Number(checks, "failed check"))
	return []Statement{{Topic: TopicBroadExcuses, Kind: StatementWarning, Text: text}}
}
