package scenario

import (
	"errors"
	"fmt"
	"time"
)

// Limits that keep a wrong number from filling the memory, or the plan from taking longer than the test.
const (
	MaxRate        = 1_000_000
	maxWorkers     = 50_000
	maxConnections = 65_000 // the ports of one address
	maxInstances   = 5_000_000
	maxLength      = 10 << 20
	maxMetadata    = 1 << 30 // of all instances
	maxDuration    = 366 * 24 * time.Hour
	maxNodes       = 9
	maxShare       = 10_000
)

// CheckSize returns an error for each number that is too small, or too large for a load generator.
func (s *Scenario) CheckSize() (err error) {
	owners := max(s.Services, 1) // of Instances each
	if s.HasClients() {
		owners = max(s.Connections, 1)
	}
	for _, n := range []struct {
		key                string
		value, least, most int
	}{
		{"rate", s.Rate, 0, MaxRate}, {"rampTo", s.RampTo, 0, MaxRate},
		{"workers", s.Workers, 0, maxWorkers}, {"inFlight", s.InFlight, 0, maxWorkers},
		{"services", s.Services, 1, maxInstances}, {"instances", s.Instances, 1, min(maxConnections, max(1, maxInstances/owners))},
		{"connections", s.Connections, 0, maxConnections}, {"subscriptions", s.Subscriptions, 0, maxInstances},
		{"metadataLength", s.MetadataLength, 0, min(maxLength, maxMetadata/owners/max(s.Instances, 1))},
		{"configLength", s.ConfigLength, 0, maxLength}, {"nodes", s.Nodes, 0, maxNodes},
	} {
		switch {
		case n.value < n.least:
			err = errors.Join(err, fmt.Errorf("%s: %s: expected at least %d, found %d", s.Name, n.key, n.least, n.value))
		case n.value > n.most:
			err = errors.Join(err, fmt.Errorf("%s: %s: expected at most %d, found %d", s.Name, n.key, n.most, n.value))
		}
	}
	if s.Length > maxDuration {
		err = errors.Join(err, fmt.Errorf("%s: duration: expected at most a year, found %v", s.Name, s.Length))
	}
	return err
}
