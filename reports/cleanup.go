package reports

import (
	"cmp"
	"fmt"
	"strings"
)

// Cleanup is what a run has left on a server that it did not start.
type Cleanup struct {
	// Left are the changes that could not be undone. The next run on the server tries again.
	Left []Leftover `json:"left,omitempty"`
	// Damage says what worked before the run, and does not after its clean-up.
	Damage []string `json:"damage,omitempty"`
	// Expiring is data that no request removes. It does not change the exit code.
	Expiring []Leftover `json:"expiring,omitempty"`
	// RaftSnapshot is a sentence about the Raft snapshot that a cluster has written after the clean-up. It is empty for none.
	RaftSnapshot string `json:"raftSnapshot,omitempty"`
}

// Leftover is a number of similar things on a server.
type Leftover struct {
	Description string `json:"description"`
	Count       int    `json:"count"`
	// ShortDescription lacks the reason why expiring data stays. It may be empty.
	ShortDescription string `json:"shortDescription,omitempty"`
	// Reason is why the first one could not be undone.
	Reason string `json:"reason,omitempty"`
	// Requests undo the first hundred.
	Requests []string `json:"requests,omitempty"`
}

// Failed reports whether the server needs attention. A nil Cleanup has not failed.
func (c *Cleanup) Failed() bool { return c != nil && len(c.Left)+len(c.Damage) > 0 }

// Failures returns a sentence for each kind of change that is left, and for each damage.
func (c *Cleanup) Failures() (sentences []string) {
	if c == nil {
		return nil
	}
	for _, l := range c.Left {
		text := fmt.Sprintf("The clean-up could not %s (%s)", l.Description, Number(l.Count, "time"))
		if l.Reason != "" {
			text += ": " + l.Reason
		}
		text += ". The next run tries again."
		if len(l.Requests) > 0 {
			text += " By hand, the first: " + l.Requests[0]
		}
		sentences = append(sentences, text)
	}
	return append(sentences, c.Damage...)
}

// Notes returns a sentence for each kind of data that expires, and for the Raft snapshot. The counts are upper limits: a run counts
// its requests, and a server does not add a row for each of them.
func (c *Cleanup) Notes() []string { return c.notes("Left on the server: ") }

// notes begins each sentence about data with a label.
func (c *Cleanup) notes(label string) (sentences []string) {
	if c == nil {
		return nil
	}
	for _, l := range c.Expiring {
		sentences = append(sentences, fmt.Sprintf("%sup to %d %s.", label, l.Count, l.Description))
	}
	if c.RaftSnapshot != "" {
		sentences = append(sentences, c.RaftSnapshot)
	}
	return sentences
}

// shortNotes is Notes with one sentence for all data, and without the reasons why it stays.
func (c *Cleanup) shortNotes() []string {
	if c == nil || len(c.Expiring) == 0 {
		return c.Notes()
	}

	var kinds []string
	for _, l := range c.Expiring {
		what := cmp.Or(l.ShortDescription, l.Description)
		kinds = append(kinds, fmt.Sprintf("%d %s", l.Count, what))
	}
	return []string{"Left on the server: up to " + strings.Join(kinds, "; ") + ".", c.RaftSnapshot}
}
