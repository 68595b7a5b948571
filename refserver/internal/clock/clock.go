// Package clock is the reference server's only source of time: a wall clock that can be moved forward, and scheduled
// tasks. It is based on package time, so that it also runs inside a testing/synctest bubble.
package clock

import (
	"container/heap"
	"math"
	"sync"
	"time"
)

// Clock returns the time and runs tasks when they are due, one at a time.
type Clock struct {
	source func() time.Time

	// running is held while a task runs, so that Advance and the driver never run two at once.
	running sync.Mutex

	mu     sync.Mutex
	offset time.Duration
	tasks  taskHeap
	nextID uint64
	closed bool
	// paused is true while no tasks run.
	paused bool
	// sleepsUntil is when the driver wakes up by itself.
	sleepsUntil time.Time

	wake chan struct{}
	done chan struct{}
}

// Task is a scheduled function.
type Task struct {
	due   time.Time
	id    uint64
	run   func()
	index int // position in the heap, -1 if it is not there
	clock *Clock
}

// New starts a clock on source, or on time.Now when source is nil. Close ends it.
func New(source func() time.Time) *Clock {
	if source == nil {
		source = time.Now
	}
	c := &Clock{source: source, wake: make(chan struct{}, 1), done: make(chan struct{})}
	go c.drive()
	return c
}

// Now returns the time of the source plus what Advance added.
func (c *Clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now()
}

func (c *Clock) now() time.Time { return c.source().Add(c.offset) }

// After runs f once, d from now. Tasks that are due at the same time run in the order of these calls.
func (c *Clock) After(d time.Duration, f func()) *Task {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nextID++
	t := &Task{due: c.now().Add(d), id: c.nextID, run: f, index: -1, clock: c}
	if c.closed {
		return t
	}
	heap.Push(&c.tasks, t)
	if t.due.Before(c.sleepsUntil) {
		c.signal()
	}
	return t
}

// Stop cancels the task. It returns false if the task has already started or was cancelled before.
func (t *Task) Stop() bool {
	c := t.clock
	c.mu.Lock()
	defer c.mu.Unlock()
	if t.index < 0 {
		return false
	}
	heap.Remove(&c.tasks, t.index)
	return true
}

// Every runs f repeatedly, first after initial, then d after the end of each run, until stop is called.
func (c *Clock) Every(initial, d time.Duration, f func()) (stop func()) {
	var mu sync.Mutex
	var task *Task
	stopped := false
	var tick func()
	arm := func(d time.Duration) {
		mu.Lock()
		defer mu.Unlock()
		if !stopped {
			task = c.After(d, tick)
		}
	}
	tick = func() {
		f()
		arm(d)
	}
	arm(initial)
	return func() {
		mu.Lock()
		defer mu.Unlock()
		stopped = true
		task.Stop()
	}
}

// Advance moves the clock forward by d and runs every task that becomes due, each at its own time.
func (c *Clock) Advance(d time.Duration) { Advance(d, c) }

// Advance moves several clocks forward together by d and runs every task that becomes due, each at its own time. Calls for
// overlapping sets must name the clocks in the same order.
func Advance(d time.Duration, clocks ...*Clock) {
	for _, c := range clocks {
		c.running.Lock()
		defer c.running.Unlock()
	}
	target := clocks[0].Now().Add(d)
	for {
		left := target.Sub(clocks[0].Now())
		next, wait := clocks[0], left+1
		for _, c := range clocks {
			if w := c.untilNext(); w < wait {
				next = c
				wait = w
			}
		}
		due := wait <= left
		for _, c := range clocks {
			c.forward(min(wait, left))
		}
		if !due {
			break
		}
		next.runNext()
	}
	for _, c := range clocks {
		c.signal()
	}
}

// untilNext returns the time until the next task.
func (c *Clock) untilNext() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.tasks) == 0 || c.paused {
		return math.MaxInt64
	}
	return c.tasks[0].due.Sub(c.now())
}

// forward moves the clock without running tasks.
func (c *Clock) forward(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.offset += max(0, d)
}

// runNext runs the next task, unless it was cancelled since it was found to be due.
func (c *Clock) runNext() {
	c.mu.Lock()
	if len(c.tasks) == 0 || c.tasks[0].due.After(c.now()) {
		c.mu.Unlock()
		return
	}
	t := heap.Pop(&c.tasks).(*Task)
	c.mu.Unlock()
	t.run()
}

// Pause runs no tasks until Resume, like a process that gets no processor. The time goes on.
func (c *Clock) Pause() { c.setPaused(true) }

// Resume ends Pause and runs what has become due.
func (c *Clock) Resume() { c.setPaused(false) }

func (c *Clock) setPaused(paused bool) {
	c.mu.Lock()
	c.paused = paused
	c.mu.Unlock()
	c.signal()
}

// Close stops the clock, drops all waiting tasks and returns when no task runs. A task must not call it.
func (c *Clock) Close() {
	c.mu.Lock()
	c.closed = true
	for _, t := range c.tasks {
		t.index = -1
	}
	c.tasks = nil
	c.mu.Unlock()
	c.signal()
	<-c.done
}

func (c *Clock) signal() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

func (c *Clock) drive() {
	defer close(c.done)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		c.running.Lock()
		wait, open := c.runDue()
		c.running.Unlock()
		if !open {
			return
		}
		timer.Reset(wait)
		select {
		case <-timer.C:
		case <-c.wake:
		}
	}
}

// idle is how long the driver sleeps if no task waits; After wakes it.
const idle = time.Hour

// runDue runs the tasks that are due and returns the time until the next one.
func (c *Clock) runDue() (wait time.Duration, open bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for !c.closed {
		now := c.now()
		c.sleepsUntil = now.Add(idle)
		if len(c.tasks) > 0 && !c.paused {
			c.sleepsUntil = c.tasks[0].due
		}
		if wait := c.sleepsUntil.Sub(now); wait > 0 {
			return wait, true
		}
		t := heap.Pop(&c.tasks).(*Task)
		c.mu.Unlock()
		t.run()
		c.mu.Lock()
	}
	return 0, false
}

type taskHeap []*Task

func (h taskHeap) Len() int { return len(h) }

func (h taskHeap) Less(i, j int) bool {
	if !h[i].due.Equal(h[j].due) {
		return h[i].due.Before(h[j].due)
	}
	return h[i].id < h[j].id
}

func (h taskHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index, h[j].index = i, j
}

func (h *taskHeap) Push(x any) {
	t := x.(*Task)
	t.index = len(*h)
	*h = append(*h, t)
}

func (h *taskHeap) Pop() any {
	old := *h
	t := old[len(old)-1]
	old[len(old)-1] = nil
	*h = old[:len(old)-1]
	t.index = -1
	return t
}
