package naming

// ResponseTimes are the response times of the instances of a cluster to health checks, in milliseconds.
type ResponseTimes struct {
	Cluster string
	// Best is the greatest number and Worst 0 before the first answer.
	Best, Worst int64
	// Interval is the time between two probes now.
	Interval int64
}

// ResponseTimes returns the response times of a service's clusters, in the order in which the clusters were created. On release
// lines without a health check task for each cluster it returns none.
func (r *Registry) ResponseTimes(key ServiceKey) []ResponseTimes {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.existing(key)
	if s == nil {
		return nil
	}
	var all []ResponseTimes
	for _, name := range s.clusters {
		if t := s.healthChecks[name]; t != nil {
			all = append(all, ResponseTimes{name, t.best, t.worst, t.interval})
		}
	}
	return all
}
