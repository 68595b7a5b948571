package api

import "slices"

// Task is something that a test needs for its set-up, its observations or its clean-up.
type Task string

// The tasks.
const (
	Register        Task = "register" // and deregister
	ListInstances   Task = "list-instances"
	Publish         Task = "publish"
	ReadConfig      Task = "read-configuration"
	CreateService   Task = "create-service"
	CreateNamespace Task = "create-namespace"
)

// Implicit is the way to create a service or a namespace by writing data into it. The other ways are the names of versions.
const Implicit = "implicit"

// Way is one way to do a task, which a run has tried.
type Way struct {
	Task Task `json:"task"`
	// Name is the name of a Version, or Implicit.
	Name string `json:"name"`
	// Problem is empty if the way works. Otherwise it says what the server did: "POST /v1/ns/service answered 404".
	Problem string `json:"problem,omitempty"`
}

// Ways says how a server lets a run do its tasks. The zero value stands for bare requests, and for the usual way of each task.
type Ways struct {
	Form Form `json:"form,omitzero"`
	// Differences are the reasons for the adjustments of the form, as far as the tested server has shown them in this run.
	Differences []Difference `json:"-"`
	// Tried is in the order of preference. It lacks the ways that the run did not need, and those that the server did not answer.
	Tried []Way `json:"tried,omitempty"`
}

// Problem returns why a way does not work. It is empty for a way that works, or that was not tried.
func (w Ways) Problem(task Task, name string) string {
	at := slices.IndexFunc(w.Tried, func(way Way) bool { return way.Task == task && way.Name == name })
	if at < 0 {
		return ""
	}
	return w.Tried[at].Problem
}

// Works reports whether a way was tried, and has worked.
func (w Ways) Works(task Task, name string) bool {
	return slices.Contains(w.Tried, Way{Task: task, Name: name})
}

// Choose returns the usual way unless that has a problem and another way works.
func (w Ways) Choose(task Task, usual string) string {
	if w.Problem(task, usual) == "" {
		return usual
	}

	for _, way := range w.Tried {
		if way.Task == task && way.Problem == "" {
			return way.Name
		}
	}
	return usual
}

// Version is Choose for ways that are versions of the API. It returns nil for Implicit.
func (w Ways) Version(task Task, usual *Version) *Version {
	name := w.Choose(task, usual.Name)
	for _, v := range append(Versions(), usual) {
		if v.Name == name {
			return v
		}
	}
	return nil
}
