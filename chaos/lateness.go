package chaos

import (
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

// latenessWindow is the period for which a share of waiting is recorded. The share of a whole scenario would hide a short overload.
const latenessWindow = 10 * time.Second

// latenessMeter sums up how late timers have fired. Its times count from the start of the measurement.
type latenessMeter struct {
	total, worst time.Duration
	windows      []history.LatenessWindow
	// windowStart and inWindow belong to the window that has not ended yet.
	windowStart, inWindow time.Duration
}

func (m *latenessMeter) add(now, late time.Duration) {
	m.total += late
	m.inWindow += late
	m.worst = max(m.worst, late)

	if now-m.windowStart >= latenessWindow {
		m.endWindow(now)
	}
}

func (m *latenessMeter) endWindow(now time.Duration) {
	if m.inWindow > 0 {
		m.windows = append(m.windows, history.LatenessWindow{From: m.windowStart, To: now, Share: shareOf(m.inWindow, now-m.windowStart)})
	}
	m.windowStart = now
	m.inWindow = 0
}

func (m *latenessMeter) finish(now time.Duration) history.Lateness {
	m.endWindow(now)
	return history.Lateness{Share: shareOf(m.total, now), Worst: m.worst, Length: now, Windows: m.windows}
}

// shareOf takes a short period for a whole window, because a single delay says nothing about the machine.
func shareOf(late, period time.Duration) float64 {
	return late.Seconds() / max(period, latenessWindow).Seconds()
}

// measureLateness sleeps again and again, until the returned function is called.
func measureLateness() (stop func() history.Lateness) {
	const tick = 50 * time.Millisecond

	stopped := make(chan struct{})
	result := make(chan history.Lateness)
	go func() {
		var meter latenessMeter
		start := time.Now()
		for due := start.Add(tick); ; due = time.Now().Add(tick) {
			select {
			case <-time.After(tick):
				meter.add(time.Since(start), max(time.Since(due), 0))
			case <-stopped:
				result <- meter.finish(time.Since(start))
				return
			}
		}
	}()

	return func() history.Lateness {
		close(stopped)
		return <-result
	}
}
