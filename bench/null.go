package bench

import (
	"context"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// tryNullTarget sends the highest rate of the test to a target that answers at once. What is late or dropped there is not the
// fault of the server.
func (t *test) tryNullTarget(ctx context.Context) error {
	if !t.isPlanned() {
		return nil
	}
	length := min(time.Second, t.Scenario.Length/10)
	rate := max(t.Scenario.Rate, t.Scenario.RampTo)
	p, err := plan.New(plan.Options{Duration: length, Shares: []int{1}, Rate: vegeta.Rate{Freq: rate, Per: time.Second}, Part: t.Part})
	if err != nil {
		return err
	}
	recorder := record.New("null")
	stats := load.Run(ctx, load.Options{
		Plan: p, Planned: true, Workers: t.workers(), Timeout: t.Timeout, Sleep: t.sleep, Record: recorder.Add,
		Send: operation.SendNothing,
	})
	all := recorder.EndInterval(stats.Length, record.Usage{})
	t.null = &result.Null{Counts: all.Counts, Response: all.Response}
	return nil
}
