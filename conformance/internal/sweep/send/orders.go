package send

import (
	"context"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// maySample reports whether a case reads items, and can get the further attempts that show whether its lists have an order.
func (col *Collector) maySample(c *testcase.Case) bool {
	r := c.Route
	showsItems := c.Expects != testcase.SameWording && !r.IsWrite() && r.Given != "" && r.Access != testcase.Anybody
	return showsItems && (col.run.Deployment.MayLeaveData || !r.Area.InDatabase)
}

// sampleOtherLists samples the lists that the ordinary case of their route lacks, such as a list that only some parameter brings.
// With two entries, both attempts of a baseline would show the same order half the time, and an unchanged build would become a suspect.
func (col *Collector) sampleOtherLists(ctx context.Context, cases []*testcase.Case) {
	var samples []*testcase.Case
	isChosen := map[string]bool{} // by the name of a list

	for _, c := range cases {
		attempts := col.results.Attempts[c]
		isPlain := c.Form == testcase.OneRequest && c.Caller == nil && c.Schedule != testcase.Alone
		if len(attempts) == 0 || !isPlain || !col.maySample(c) || col.run.Oracle.IsCompared(c) {
			continue
		}

		lists := col.run.Answers.UnsampledLists(attempts[0].Whole.Answer)
		if slices.ContainsFunc(lists, func(list string) bool { return !isChosen[list] }) {
			samples = append(samples, c)
		}
		for _, list := range lists {
			isChosen[list] = true
		}
	}

	var rounds sync.WaitGroup
	for range baseline.OrderSamples {
		rounds.Go(func() { col.run.Round(ctx, samples, BriefWaits, col.keepAnd(col.count)) })
	}
	rounds.Wait()
	col.noteOrders(samples)
}
