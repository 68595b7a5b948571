package conformance

import (
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
)

// baselinesOf returns the file for the answers of a run, and the file that they are compared with. Both have the same rules, and can be nil.
func baselinesOf(o Options, d deployment) (answers, old *baseline.File) {
	rules := baseline.CurrentRules(o.Source.Target().TestedAs(), d.shown.EmbeddedStorage == harm.Yes)
	if o.Baseline != nil {
		old = o.Baseline.file.ForRun(rules, varyingOf(o), o.Accepted...)
		rules = old.Rules
	}

	answers = o.Keep.answers()
	if answers == nil && old != nil {
		answers = baseline.New()
	}
	if answers != nil {
		answers.Rules = rules
	}
	return answers, old
}

func varyingOf(o Options) (all []baseline.Varying) {
	for _, v := range o.Varying {
		all = append(all, baseline.Varying(v))
	}
	return all
}
