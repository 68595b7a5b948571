package chaos

import "github.com/nacos-tck/nacos-tck/chaos/history"

// SetLateness lets a function give the result of each measurement of the lateness.
func (o *Options) SetLateness(result func() history.Lateness) {
	o.measureLateness = func() func() history.Lateness { return result }
}
