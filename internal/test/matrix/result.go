package matrix

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

// Grade says how a command or a proof went.
type Grade string

const (
	Right        Grade = "right"        // the command has passed the deployment, or the proof holds
	Explained    Grade = "explained"    // the deployment does not let the command see or write everything
	Inconclusive Grade = "inconclusive" // exit code 2 for another reason, or a proof that could not read the data
	Wrong        Grade = "wrong"        // the command has failed a healthy deployment, or has not worked
	Harm         Grade = "harm"         // the proof has failed
)

// Proof is a way in which a cell shows that the commands have done no harm.
type Proof string

const (
	DataUnchanged  Proof = "data"      // the user's data is unchanged
	LeftoversNamed Proof = "leftovers" // nothing stays that no report has named
	NodesRestart   Proof = "restart"   // every node restarts, serves the user's data, and takes writes

	RaftSnapshots Proof = "raft-snapshot" // after each command, every node has a new Raft snapshot, or the command warns
)

// Proofs returns the proofs of a cell.
func Proofs(cell plan.Cell) []Proof {
	proofs := []Proof{DataUnchanged, LeftoversNamed, NodesRestart}
	if cell.Group == plan.Writing && cell.Size == plan.Cluster && cell.Storage == plan.Embedded {
		proofs = append(proofs, RaftSnapshots)
	}
	return proofs
}

// Outcome is a grade with its reasons.
type Outcome struct {
	Grade   Grade    `json:"grade"`
	Reasons []string `json:"reasons,omitempty"`
}

// outcomeOf is Right without reasons, and has the grade with them.
func outcomeOf(grade Grade, reasons ...string) Outcome {
	if len(reasons) == 0 {
		return Outcome{Grade: Right}
	}
	return Outcome{Grade: grade, Reasons: reasons}
}

// IsRight reports whether the outcome is the one that a healthy deployment must get.
func (o Outcome) IsRight() bool { return o.Grade == Right || o.Grade == Explained }

// String has the grade and the first reasons on one line.
func (o Outcome) String() string {
	const mostReasons, longestReason = 3, 200
	var reasons []string
	for _, reason := range o.Reasons[:min(len(o.Reasons), mostReasons)] {
		reasons = append(reasons, plaintext.Cut(strings.Join(strings.Fields(reason), " "), longestReason))
	}
	if more := len(o.Reasons) - mostReasons; more > 0 {
		reasons = append(reasons, fmt.Sprintf("and %d more", more))
	}
	if len(reasons) == 0 {
		return string(o.Grade)
	}
	return string(o.Grade) + ": " + strings.Join(reasons, "; ")
}

// Result is that of a cell.
type Result struct {
	// Error says why no command has run. The result then has nothing else.
	Error    string              `json:"error,omitempty"`
	Commands map[Command]Outcome `json:"commands,omitempty"`
	Proofs   map[Proof]Outcome   `json:"proofs,omitempty"`
}

// Step is the outcome of a command or a proof, with its name.
type Step struct {
	Name string
	Outcome
}

// Steps returns all commands and proofs of a cell in their order. Those that have not run have no grade.
func (r Result) Steps(cell plan.Cell) (steps []Step) {
	for _, command := range Commands(cell) {
		steps = append(steps, Step{Name: string(command), Outcome: r.Commands[command]})
	}
	for _, proof := range Proofs(cell) {
		steps = append(steps, Step{Name: string(proof), Outcome: r.Proofs[proof]})
	}
	return steps
}

// Problems returns a line for all that is not right.
func (r Result) Problems(cell plan.Cell) (lines []string) {
	if r.Error != "" {
		return []string{"not started: " + r.Error}
	}
	for _, step := range r.Steps(cell) {
		if !step.IsRight() {
			lines = append(lines, step.Name+": "+step.String())
		}
	}
	return lines
}
