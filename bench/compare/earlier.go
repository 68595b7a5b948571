package compare

// The names of the figures for the latency of all requests.
const (
	p50Name = "p50 latency in ms"
	p99Name = "p99 latency in ms"
)

// earlierNames has the names that expectations files and result histories up to release 0.9.0 have for some figures.
var earlierNames = map[string]string{
	p50Name: "Latency of half of the requests in ms",
	p99Name: "Latency of 99 % of the requests in ms",
}

// CurrentName returns today's name of a stored figure.
func CurrentName(stored string) string {
	for name, earlier := range earlierNames {
		if stored == earlier {
			return name
		}
	}
	return stored
}
