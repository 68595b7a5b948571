package reports

// TopicWays is the topic of the note about the ways of a run.
const TopicWays = "ways"

// Ways says how a run has registered, read and published where that was not the subject of a check.
type Ways struct {
	// Form is the form of its HTTP requests: "client", "full", or empty for bare requests.
	Form string `json:"form,omitempty"`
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
