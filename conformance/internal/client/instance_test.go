package client

import "testing"

func TestPortsOfAScenarioDiffer(t *testing.T) {
	s, used := &Session{state: &state{}}, map[int]bool{}
	for range ports {
		port := s.nextPort()
		if used[port] || port < firstPort || port >= firstPort+ports {
			t.Fatalf("expected a new port in the range, found %d", port)
		}
		used[port] = true
	}
}
