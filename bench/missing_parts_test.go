package bench_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// refusal is what a server answers to an operation of the reference server, for a time after its start.
type refusal struct {
	operation string
	answer    refserver.Failure
	lasts     time.Duration
}

func (r refusal) start(t *testing.T) fixtures.Source {
	end := time.Now().Add(r.lasts)
	filter := func(request refserver.IncomingRequest) *refserver.Failure {
		if request.Operation == r.operation && time.Now().Before(end) {
			return &r.answer
		}
		return nil
	}

	source, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Options: []refserver.Option{refserver.WithRequestFilter(filter)}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { source.Close() })
	return source
}

func TestAPairComparesWhatBothServersCanDo(t *testing.T) {
	testenv.Long(t)
	const mix = `{description: x, rate: 40, duration: 10s, services: 2, instances: 2, configLength: 30,
		operations: [{send: beat, over: http}, {send: query, over: grpc}, {send: get-config, over: http}]}`

	var none refusal
	noBeats := refusal{"PUT /nacos/v1/ns/instance/beat", refserver.Failure{Status: http.StatusNotAcceptable}, time.Hour}
	noConfigs := refusal{"POST /nacos/v1/cs/configs", refserver.Failure{Status: http.StatusNotFound, Message: "no route"}, time.Hour}
	noBeatsAtFirst := refusal{noBeats.operation, refserver.Failure{Status: http.StatusServiceUnavailable}, 20 * time.Second}
	lostConfigs := "the new server cannot do get-config/http, which the old server can"

	for name, c := range map[string]struct {
		old, next refusal
		declared  []string
		outcome   compare.Outcome
		reason    string
	}{
		"both lack a preparation": {noConfigs, noConfigs, nil, compare.Unresolved, "declare configurations as unsupported"},
		"both lack a request":     {noBeats, noBeats, nil, compare.Unresolved, "beat/http, which neither server can do: refused with status 406 (Not Acceptable)"},
		"that is declared":        {noBeats, noBeats, []string{fixtures.Heartbeats}, compare.Same, "not compared: beat/http"},
		"another is declared":     {noBeats, noBeats, []string{fixtures.Configurations}, compare.Unresolved, "declare heartbeats"},
		"only the old lacks it":   {noBeats, none, nil, compare.Unresolved, "beat/http, which the old server cannot do"},
		"only the new lacks it":   {none, noConfigs, []string{fixtures.Configurations}, compare.Worse, lostConfigs},
		"each lacks another":      {noBeats, noConfigs, []string{fixtures.Heartbeats}, compare.Worse, lostConfigs},
		"only for a moment":       {noBeatsAtFirst, noBeatsAtFirst, nil, compare.Same, "is ruled out"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				o := bench.Options{Scenario: parse(t, mix), Unsupported: c.declared}

				pairs, err := bench.Pair(t.Context(), o, c.old.start(t), c.next.start(t), 10)

				g.Expect(err).To(Succeed())
				g.Expect(pairs.Comparison.Reasons()).To(ContainElement(ContainSubstring(c.reason)))
				g.Expect(pairs.Comparison.Outcome()).To(Equal(c.outcome), "%q", pairs.Comparison.Reasons())
				g.Expect(pairs.Comparison.Figures).NotTo(BeEmpty())
			})
		})
	}
}
