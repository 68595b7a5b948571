package plan_test

import (
	"math"
	"testing"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/plan"
)

func create(t *testing.T, o plan.Options) *plan.Plan {
	t.Helper()
	p, err := plan.New(o)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestConstantRate(t *testing.T) {
	p := create(t, plan.Options{Rate: vegeta.Rate{Freq: 1000, Per: time.Second}, Duration: 2500 * time.Millisecond, Shares: []int{1}})
	if p.Len() != 2500 {
		t.Errorf("expected 2500 requests, found %d", p.Len())
	}
	for i := range p.Len() {
		if want := time.Duration(i) * time.Millisecond; (p.At(i).At - want).Abs() > time.Microsecond {
			t.Fatalf("request %d: expected it at %v, found %v", i, want, p.At(i).At)
		}
	}
}

// TestRisingRate: the time of a request is where the integral of the rate reaches its index.
func TestRisingRate(t *testing.T) {
	p := create(t, plan.Options{
		Rate: vegeta.LinearPacer{StartAt: vegeta.Rate{Freq: 100, Per: time.Second}, Slope: 100}, Duration: 10 * time.Second, Shares: []int{1},
	})
	if p.Len() != 6000 {
		t.Errorf("expected 6000 requests, found %d", p.Len())
	}
	for i := int64(0); i < p.Len(); i += 17 {
		s := p.At(i).At.Seconds()
		if got := 100*s + 50*s*s; math.Abs(got-float64(i)) > 0.01 {
			t.Fatalf("request %d: at %v the curve has reached %v", i, p.At(i).At, got)
		}
	}
}

// TestShortLastStep: nothing is planned after the end.
func TestShortLastStep(t *testing.T) {
	const d = 100*time.Millisecond + 300*time.Microsecond
	p := create(t, plan.Options{Rate: vegeta.Rate{Freq: 10_000, Per: time.Second}, Duration: d, Shares: []int{1}})
	if last := p.At(p.Len() - 1).At; p.Len() != 1003 || last >= d {
		t.Errorf("expected the last of 1003 requests before %v, found %d at %v", d, p.Len(), last)
	}
}

func TestOperations(t *testing.T) {
	o := plan.Options{Seed: 7, Rate: vegeta.Rate{Freq: 1000, Per: time.Second}, Duration: time.Second, Shares: []int{75, 0, 24, 1}}
	p, again := create(t, o), create(t, o)
	count := make([]int64, len(o.Shares))
	for i := range p.Len() {
		a := p.At(i)
		if a != again.At(i) {
			t.Fatalf("request %d differs in an equal plan: %+v, %+v", i, a, again.At(i))
		}
		if a.Ordinal != count[a.Operation] {
			t.Fatalf("request %d: expected %d before it, found %d", i, count[a.Operation], a.Ordinal)
		}
		count[a.Operation]++
	}
	if count[0] != 750 || count[1] != 0 || count[2] != 240 || count[3] != 10 {
		t.Errorf("expected the shares of the operations, found %d", count)
	}
	o.Seed++
	if other := create(t, o); other.At(0).Random == p.At(0).Random {
		t.Error("expected another seed to give another plan")
	}
}

// TestParts: the parts of a plan have each of its requests once, and each part has all operations.
func TestParts(t *testing.T) {
	o := plan.Options{
		Seed: 3, Rate: vegeta.LinearPacer{StartAt: vegeta.Rate{Freq: 100, Per: time.Second}, Slope: 100},
		Duration: time.Second, Shares: []int{1, 3},
	}
	request := func(a plan.Arrival) plan.Arrival {
		return plan.Arrival{At: a.At, Operation: a.Operation, Random: a.Random}
	}
	whole := create(t, o)
	left := map[plan.Arrival]bool{}
	things := 0
	for i := range whole.Len() {
		left[request(whole.At(i))] = true
	}
	for index := range 4 {
		o.Part = plan.Part{Index: index, Of: 4}
		p, count := create(t, o), [2]int64{}
		for i := range p.Len() {
			a := p.At(i)
			if !left[request(a)] || a.Ordinal != count[a.Operation] {
				t.Fatalf("part %d: expected a new request of the whole plan with the ordinal %d, found %+v", index, count[a.Operation], a)
			}
			delete(left, request(a))
			count[a.Operation]++
		}
		if count[0] == 0 || count[1] == 0 {
			t.Errorf("part %d: expected both operations, found %d", index, count)
		}
		things += o.Part.Share(10)
	}
	if len(left) > 0 || things != 10 {
		t.Errorf("expected all requests and 10 things in the parts, found %d missing and %d things", len(left), things)
	}
}

func TestWithoutRate(t *testing.T) {
	p := create(t, plan.Options{Shares: []int{1}})
	if p.Len() != math.MaxInt64 || p.At(1<<40).At != 0 {
		t.Errorf("expected requests without end or time, found %d, %v", p.Len(), p.At(1<<40))
	}
}

func TestNoOperation(t *testing.T) {
	for _, shares := range [][]int{nil, {0}, {2, -1}} {
		if _, err := plan.New(plan.Options{Shares: shares}); err == nil {
			t.Errorf("expected an error for the shares %v", shares)
		}
	}
}
