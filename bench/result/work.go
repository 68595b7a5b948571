package result

import (
	"fmt"
	"strings"
)

// Work has what the server did for each request, as far as that can be counted. Unlike times, counts depend little on the machine.
type Work map[WorkKind]Amount

// WorkKind says what is counted.
type WorkKind string

// Kinds of work.
const (
	Pushes         WorkKind = "pushes"         // messages over gRPC without a request
	SentBytes      WorkKind = "sentBytes"      // bodies of answers and pushes
	LogBytes       WorkKind = "logBytes"       // growth of the logs that the server keeps open
	FileBytes      WorkKind = "fileBytes"      // pages of any file that the server has changed
	AllocatedBytes WorkKind = "allocatedBytes" // on the heap of a JVM
	Statements     WorkKind = "statements"     // that read or change rows of the database
	Rows           WorkKind = "rows"           // that the database has read or changed
)

// WorkKinds returns all kinds, in the order in which they are shown.
func WorkKinds() []WorkKind {
	return []WorkKind{Pushes, SentBytes, LogBytes, FileBytes, AllocatedBytes, Statements, Rows}
}

var workNouns = map[WorkKind]string{
	Pushes:         "pushes",
	SentBytes:      "bytes sent to clients",
	LogBytes:       "bytes written to logs",
	FileBytes:      "bytes written to all files",
	AllocatedBytes: "allocated bytes",
	Statements:     "SQL statements",
	Rows:           "rows of the database",
}

// Noun names the kind within a sentence.
func (k WorkKind) Noun() string { return workNouns[k] }

// Amount is the work of one kind. It includes what the server did in the background meanwhile.
type Amount struct {
	// Total was counted within Seconds, in which Requests succeeded.
	Total    float64 `json:"total"`
	Requests int64   `json:"requests"`
	Seconds  float64 `json:"seconds"`
	// Uncertainty is the standard error of Total. It is absent from exact counts.
	Uncertainty float64 `json:"uncertainty,omitempty"`
	// Files divides the bytes of logs by the name of the file. A * stands for a date or a number.
	Files map[string]float64 `json:"files,omitempty"`
	// NotAppended is the part of the bytes of logs in files that were not opened for appending. Releases up to 0.8.0 did not count it.
	NotAppended float64 `json:"notAppended,omitempty"`
	// Unknown says why nothing was counted. The other properties are then 0.
	Unknown string `json:"unknown,omitempty"`
}

// IsKnown reports whether the amount has a value per request.
func (a Amount) IsKnown() bool { return a.Requests > 0 && a.Seconds > 0 }

// PerRequest returns the work for each successful request.
func (a Amount) PerRequest() float64 { return a.Total / float64(max(1, a.Requests)) }

// describe returns lines for people.
func (w Work) describe() (lines []string) {
	var counted []string
	for _, kind := range WorkKinds() {
		switch amount := w[kind]; {
		case amount.Unknown != "":
			lines = append(lines, fmt.Sprintf("not counted: %s: %s", kind.Noun(), amount.Unknown))
		case amount.IsKnown() && amount.Total > 0:
			counted = append(counted, Milliseconds(amount.PerRequest())+" "+kind.Noun())
		}
	}

	if len(counted) == 0 {
		return lines
	}
	return append([]string{"per request: " + strings.Join(counted, ", ")}, lines...)
}
