package naming

import "time"

// pushLatency measures pushes from the first change that they contain to their acknowledgement.
type pushLatency struct {
	sum   time.Duration
	count int
	// most is the longest duration in sum, average the last computed mean; both are negative if there are none.
	most, average time.Duration
}

// Source: nacos 2.5.1 naming/src/main/java/com/alibaba/nacos/naming/monitor/PerformanceLoggerThread.java:50-128.
const (
	// averagePeriod is the time between two computations of the average, at multiples of it on the clock.
	averagePeriod = 15 * time.Second
	// costInitial and costPeriod time the resets of sum and longest.
	costInitial, costPeriod = 30 * time.Second, time.Minute
)

func noCosts() pushLatency { return pushLatency{most: -1, average: -1} }

func (c *pushLatency) add(d time.Duration) {
	c.sum += d
	c.count++
	c.most = max(c.most, d)
}

// countCosts makes the averages from now on.
func (r *Registry) countCosts() (stops []func()) {
	untilFull := averagePeriod - time.Duration(r.epoch.UnixNano())%averagePeriod
	average := func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.costs.average = -1
		if r.costs.count > 0 {
			r.costs.average = r.costs.sum / time.Duration(r.costs.count)
		}
	}
	restart := func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.costs.sum = 0
		r.costs.count = 0
		r.costs.most = -1
	}
	return []func(){r.clock.Every(untilFull, averagePeriod, average), r.clock.Every(costInitial, costPeriod, restart)}
}
