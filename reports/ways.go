package reports

import "encoding/json"

// TopicWays is the topic of the note about the ways of a run.
const TopicWays = "ways"

// EventRefusedForms is the name of a fact with all RequestDifferences that a run knows by then. The header lacks those that only
// scenarios have met.
const EventRefusedForms = "refused-forms"

// Ways says how a run has registered, read and published where that was not the subject of a check.
type Ways struct {
	// Form is the base of the form of its HTTP requests: "client", or that of an earlier baseline: "full", or empty for bare requests.
	Form string `json:"form,omitempty"`
	// Differences are the requests that the server takes only in another form than Nacos.
	Differences []RequestDifference `json:"differences,omitempty"`
	// Tried is in the order of preference.
	Tried []Way `json:"tried,omitempty"`
}

// Way is one way to do a task, such as "register" over "v1".
type Way struct {
	Task string `json:"task"`
	Name string `json:"name"`
	// Problem is empty if the way works.
	Problem string `json:"problem,omitempty"`
}

// RequestDifference is the smallest difference between an HTTP request that a route refuses, and a request that it accepts.
type RequestDifference struct {
	// Title names the difference, and is the same for all routes that have it.
	Title       string   `json:"title"`
	Route       string   `json:"route"`
	Adjustments []string `json:"adjustments"`
	// Refused and Accepted are exchanges, as in the data of an event.
	Refused  json.RawMessage `json:"refused"`
	Accepted json.RawMessage `json:"accepted"`
}
