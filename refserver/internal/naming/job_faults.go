package naming

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// skipsInJob reports whether the job of a mutant leaves a service or one of its clusters alone.
func (r *Registry) skipsInJob(job behaviour.Job, s *service, cluster string) bool {
	return r.jobs.Skips(job, clock.JobKey{Namespace: s.key.Namespace, Group: s.key.Group, Name: s.key.Name, Cluster: cluster})
}

// expiresWithRestart reports whether the cleaner of a mutant takes a service for expired, because it was loaded at the start.
func (r *Registry) expiresWithRestart(job behaviour.Job, s *service) bool {
	return r.jobs.Fault == behaviour.JobFault{Job: job, Defect: behaviour.RunsAfterRestart} && s.created.Sub(r.epoch) < time.Second
}
