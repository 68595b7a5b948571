package api

import (
	"net/http"
	"slices"
	"strings"
)

// State is the state of an instance or a service in an answer.
type State string

const (
	Unknown   State = "unknown"   // the answer does not say
	Absent    State = "absent"    // the answer does not list it
	Listed    State = "listed"    // a service that is listed
	Healthy   State = "healthy"   // an instance that is listed as healthy
	Unhealthy State = "unhealthy" // an instance that is listed as unhealthy
)

// IsPresent reports whether the instance or service is listed.
func (s State) IsPresent() bool { return s == Listed || s == Healthy || s == Unhealthy }

func health(healthy bool) State {
	if healthy {
		return Healthy
	}
	return Unhealthy
}

// State returns the state of an instance, given as ip:port, or of a service, given by its name. The answer may be a list of
// instances, statuses or services, or the data of one instance.
func (a Answer) State(subject string) State {
	a = a.Parsed()
	if names, isList := a.ServiceNames(); isList {
		if slices.Contains(names, subject) {
			return Listed
		}
		return Absent
	}
	if hosts, isList := a.Hosts(); isList {
		if host, listed := hostAt(hosts, subject); listed {
			return health(host.Healthy)
		}
		return Absent
	}
	if statuses, isList := a.Content()["ips"].([]any); isList {
		return inStatuses(statuses, subject)
	}
	if a.Status == http.StatusNotFound {
		return Absent
	}
	return Unknown
}

// inStatuses reads entries such as "10.0.0.1:8080_true".
func inStatuses(statuses []any, subject string) State {
	for _, item := range statuses {
		text, _ := item.(string)
		if address, healthy, ok := strings.Cut(text, "_"); ok && address == subject {
			return health(healthy == "true")
		}
	}
	return Absent
}
