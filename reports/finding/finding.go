// Package finding has the findings of the commands that only read a deployment: doctor and upgrade check.
package finding

// Level is the importance of a finding.
type Level string

// A problem breaks clients or an upgrade. A note may do so.
const (
	Problem Level = "problem"
	Note    Level = "note"
)

// Finding is one cause of trouble.
type Finding struct {
	// ID names the cause: "grpc-port".
	ID    string `json:"id"`
	Level Level  `json:"level"`
	// Title says what is wrong, Evidence what the server answered, Next what to do.
	Title    string `json:"title"`
	Evidence string `json:"evidence"`
	Next     string `json:"next"`
}
