// Package plan says when each request of a load test is sent and what it does. A plan is a pure function of a seed and an index,
// so that repeated runs send the same requests, and several generators can share one plan without talking to each other.
package plan

import (
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"sort"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"
)

// Options describe a plan.
type Options struct {
	Seed uint64
	// Rate is the curve of the request rate. Nil is for workers that send one request after the other, without a plan in time.
	Rate vegeta.Pacer
	// Duration is the time in which requests are sent.
	Duration time.Duration
	// Shares are the relative frequencies of the operations.
	Shares []int
	// Part is the part of the plan that this load generator sends.
	Part Part
}

// Part is one of several equal parts of a plan, which together have exactly its requests. The zero value is the whole plan.
type Part struct {
	// Index is from 0 to Of - 1.
	Index, Of int
}

// Share returns how many of n things belong to the part.
func (p Part) Share(n int) int {
	of := max(p.Of, 1)
	return (n - p.Index + of - 1) / of
}

// Arrival is one planned request.
type Arrival struct {
	Index int64
	// At is the planned time since the start.
	At time.Duration
	// Operation is an index into the shares.
	Operation int
	// Ordinal is the number of earlier requests of the same operation in this part.
	Ordinal int64
	// Random is a random number that depends on the seed and the index alone.
	Random uint64
}

// Plan is safe for concurrent use.
type Plan struct {
	seed   uint64
	expect []float64 // number of requests before each step
	step   time.Duration
	end    time.Duration
	count  int64
	part   Part
	block  []slot // the operations of successive requests, repeated without end
	shares []int  // how often the block has each operation
	cycle  int64  // the sum of the shares of the whole plan
}

// slot is a position in the block: an operation, and how often the block has it before.
type slot struct{ operation, before int }

// maxSteps limits the memory of a plan. Within a step the rate is constant.
const maxSteps = 10_000

// New returns the plan.
func New(o Options) (*Plan, error) {
	if o.Part.Of == 0 {
		o.Part.Of = 1
	}
	var cycle []int
	for operation, share := range o.Shares {
		if share < 0 {
			return nil, errors.New("expected shares of at least 0")
		}
		cycle = append(cycle, slices.Repeat([]int{operation}, share)...)
	}
	if len(cycle) == 0 {
		return nil, errors.New("expected an operation with a share above 0")
	}
	rand.New(rand.NewPCG(o.Seed, 0)).Shuffle(len(cycle), func(i, j int) { cycle[i], cycle[j] = cycle[j], cycle[i] })
	p := &Plan{seed: o.Seed, count: math.MaxInt64, part: o.Part, shares: make([]int, len(o.Shares)), cycle: int64(len(cycle))}
	for index := range p.cycle * int64(o.Part.Of) {
		operation := cycle[p.inWhole(index)%p.cycle]
		p.block = append(p.block, slot{operation, p.shares[operation]})
		p.shares[operation]++
	}
	if o.Rate != nil {
		p.schedule(o.Rate, o.Duration)
	}
	return p, nil
}

// inWhole returns the index that a request of this part has in the whole plan. The parts take requests in turns. Their order
// rotates, or else one of two parts would get all requests of one of two operations.
func (p *Plan) inWhole(index int64) int64 {
	of := int64(p.part.Of)
	return index*of + (int64(p.part.Index)+index/p.cycle)%of
}

// schedule adds up the rate with Simpson's rule, which is exact for constant and linear rates.
func (p *Plan) schedule(rate vegeta.Pacer, d time.Duration) {
	p.step = max(d/maxSteps, time.Millisecond)
	p.end = d
	p.expect = []float64{0}
	sum := 0.0
	for t := time.Duration(0); t < d; t += p.step {
		length := min(p.step, d-t)
		sum += (rate.Rate(t) + 4*rate.Rate(t+length/2) + rate.Rate(t+length)) / 6 * length.Seconds()
		p.expect = append(p.expect, sum)
	}
	const rounding = 1e-6
	whole := int64(math.Ceil(sum - rounding))
	if p.count = whole / int64(p.part.Of); p.inWhole(p.count) < whole {
		p.count++
	}
}

// Len returns the number of requests. It is the largest number for a plan without a rate.
func (p *Plan) Len() int64 { return p.count }

// At returns the request with the index, which is at least 0 and less than Len.
func (p *Plan) At(index int64) Arrival {
	size := int64(len(p.block))
	s := p.block[index%size]
	return Arrival{
		Index: index, At: p.time(index), Operation: s.operation,
		Ordinal: index/size*int64(p.shares[s.operation]) + int64(s.before),
		Random:  mix(p.seed + uint64(p.inWhole(index))),
	}
}

func (p *Plan) time(index int64) time.Duration {
	if p.expect == nil {
		return 0
	}
	n := float64(p.inWhole(index))
	after := sort.Search(len(p.expect)-1, func(i int) bool { return p.expect[i] > n })
	before := after - 1
	part := (n - p.expect[before]) / (p.expect[after] - p.expect[before])
	start := time.Duration(before) * p.step
	return start + time.Duration(part*float64(min(p.step, p.end-start)))
}

// mix is the output function of SplitMix64.
func mix(x uint64) uint64 {
	x *= 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
