package metrics

import (
	"slices"
	"sync"
	"time"
)

// timers has a timer for each combination of label values.
type timers struct {
	labels []string
	now    func() time.Time

	mu  sync.Mutex
	all map[string]*timer
}

// timer measures in seconds.
type timer struct {
	values []string
	count  uint64
	sum    float64
	// recent is the maximum since rotated, earlier the maximum of the window before.
	recent, earlier float64
	rotated         time.Time
}

// window is the minimum time for which a maximum is reported. After two windows it has expired.
const window = time.Minute

func newTimers(now func() time.Time, labels ...string) *timers {
	return &timers{labels: labels, now: now, all: map[string]*timer{}}
}

func (t *timers) observe(took time.Duration, values ...string) {
	var room [256]byte // so that known values allocate nothing
	key := appendKey(room[:0], values)
	now := t.now()
	t.mu.Lock()
	defer t.mu.Unlock()
	one := t.all[string(key)]
	if one == nil {
		one = &timer{values: slices.Clone(values), rotated: now}
		t.all[string(key)] = one
	}
	one.rotate(now)
	one.count++
	one.sum += took.Seconds()
	one.recent = max(one.recent, took.Seconds())
}

// appendKey appends the key of the timer for some values.
func appendKey(key []byte, values []string) []byte {
	for _, value := range values {
		key = append(append(key, value...), 0)
	}
	return key
}

// rotate expires old maxima.
func (t *timer) rotate(now time.Time) {
	switch age := now.Sub(t.rotated); {
	case age >= 2*window:
		t.recent = 0
		t.earlier = 0
		t.rotated = now
	case age >= window:
		t.earlier = t.recent
		t.recent = 0
		t.rotated = t.rotated.Add(window)
	}
}

type timerSnapshot struct {
	values   []string
	count    uint64
	sum, max float64
}

// snapshot returns all timers, ordered by the values of their labels.
func (t *timers) snapshot() []timerSnapshot {
	t.mu.Lock()
	defer t.mu.Unlock()
	var all []timerSnapshot
	for _, one := range t.all {
		one.rotate(t.now())
		all = append(all, timerSnapshot{one.values, one.count, one.sum, max(one.recent, one.earlier)})
	}
	slices.SortFunc(all, func(a, b timerSnapshot) int { return slices.Compare(a.values, b.values) })
	return all
}

func (t *timers) count(values ...string) uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	if one := t.all[string(appendKey(nil, values))]; one != nil {
		return one.count
	}
	return 0
}

func (t *timers) total() (n uint64) {
	for _, one := range t.snapshot() {
		n += one.count
	}
	return n
}
