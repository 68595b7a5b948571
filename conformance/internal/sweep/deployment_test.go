package sweep

import (
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
)

func TestDeploymentLeavesOutOnlyWhatItAffects(t *testing.T) {
	const (
		overHTTP   = "register.v2 in its ordinary form"
		overGRPC   = "register.grpc in its ordinary form"
		service    = "create-service.v1 in its ordinary form"
		config     = "publish.v2 in its ordinary form"
		variation  = "publish.v2 with type=yaml"
		badContent = "publish.v2 without content"
	)
	changed := func(name string) Options {
		return Options{Settings: fixtures.Settings{Changed: map[string]string{name: "false"}}}
	}

	cases := standardOf("2.5").CasesByID()

	for name, test := range map[string]struct {
		options       Options
		sent, leftOut string
	}{
		"a switch without an effect": {changed("lightBeatEnabled"), overHTTP, ""},
		"no pushes":                  {changed("pushEnabled"), service, overGRPC},
		"no checks of parameters":    {changed("nacos.core.param.check.enabled"), variation, badContent},
		"only configurations":        {Options{Settings: fixtures.Settings{FunctionMode: "config"}}, config, service},
		"instances in a cluster":     {Options{IsCluster: true}, overGRPC, overHTTP},
		"a running cluster":          {Options{IsCluster: true}, config, variation},
		"with --destructive":         {Options{IsCluster: true, MayLeaveData: true}, config, variation},
		"a cluster of the run":       {Options{IsCluster: true, MayLeaveData: true, IsStarted: true}, config, overHTTP},
		"a risk of many services":    {Options{Forbidden: map[string]string{string(harm.ManyServices): "risk"}}, config, service},
	} {
		test.options.Subject.Release = "2.5"
		s := New(test.options)

		if reason := s.deployment.ObstacleTo(cases[test.sent]); reason != "" {
			t.Errorf("%s: %s is left out: %s", name, test.sent, reason)
		}
		if test.leftOut != "" && s.deployment.ObstacleTo(cases[test.leftOut]) == "" {
			t.Errorf("%s: %s is sent", name, test.leftOut)
		}
	}
}

// Such a request has timed out on a healthy Nacos 3.0.3, which first works through all its groups.
func TestNoQuotaIsSetWithoutAGroup(t *testing.T) {
	for line, variant := range map[string]string{"2.5": "v1", "3.0": "v3"} {
		s := fullSweep(line)
		s.options.Answers = baseline.New()

		cases := slices.Concat(s.casesOf("config.sweep.set-group-capacity."+variant), s.casesOf("config.sweep.harmful.set-group-capacity-"+variant))
		if len(cases) == 0 {
			t.Errorf("expected cases on line %s", line)
		}

		for _, c := range cases {
			fields := c.Route.Request(c.ForAllSteps.And(c.ForRequestAndReads).And(c.ForRequest)).FieldsIn("")
			if strings.TrimSpace(fields[c.Route.NameOf("group")]) == "" {
				t.Errorf("line %s has the case %s", line, c.ID())
			}
		}
	}
}
