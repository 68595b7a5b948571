package config

import (
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// SetJobFault gives a background job the defect of a mutant.
func (c *Store) SetJobFault(fault behaviour.JobFault) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.jobs.Fault = fault
}

// skipsInJob reports whether the job of a mutant leaves a configuration alone.
func (c *Store) skipsInJob(job behaviour.Job, key Key) bool {
	return c.jobs.Skips(job, clock.JobKey{Namespace: key.Namespace, Group: key.Group, Name: key.DataID})
}
