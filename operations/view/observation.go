package view

import "slices"

// Avoided is a route that the server lacks, so that the state of a case was made in another way.
type Avoided struct {
	Route string `json:"route"`
	// KeepsInstances is true if only the services of the state can differ from the usual ones.
	KeepsInstances bool `json:"keepsInstances,omitempty"`
}

// Observation is what a server has done in one attempt at a case.
type Observation struct {
	// Blocked is the route of a step that has failed to create the state. Answer is then the view of that step.
	Blocked string `json:"blocked,omitempty"`
	// Avoided is nil if the state was made as for the recordings.
	Avoided *Avoided `json:"avoided,omitempty"`
	Answer  Answer   `json:"answer"`
	Wording Wording  `json:"wording,omitzero"`
	Reads   []Answer `json:"reads,omitempty"`
	// Before has what the reads show without the write. Recordings lack it.
	Before []Answer `json:"before,omitempty"`
	// IsAsInOrder is true if a race has the effect that its two requests have on the same server when one follows the other.
	IsAsInOrder bool `json:"asInOrder,omitempty"`
}

// IsUnchanged reports whether the reads show the same as without the write.
func (o Observation) IsUnchanged() bool {
	return len(o.Before) > 0 && slices.EqualFunc(o.Before, o.Reads, Answer.ShowsSameData)
}
