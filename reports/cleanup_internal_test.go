package reports

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWhatACleanupSays(t *testing.T) {
	g := NewWithT(t)
	rows := Leftover{Description: "rows, which expire", ShortDescription: "rows", Count: 1}
	first := &Cleanup{Left: []Leftover{{Description: "delete a", Count: 1, Reason: "refused", Requests: []string{"curl a"}}}, Expiring: []Leftover{rows}}
	second := &Cleanup{Left: []Leftover{{Description: "delete b", Count: 2}}, Expiring: []Leftover{rows, {Description: "tokens", Count: 5}}}

	g.Expect(first.Join(nil)).To(Equal(first))
	g.Expect((*Cleanup)(nil).Join(first)).To(Equal(first))
	g.Expect(first.Join(second).shortNotes()[0]).To(Equal("Left on the server: up to 2 rows; 5 tokens."))
	g.Expect(first.Join(second).Failures()).To(HaveExactElements(
		"The clean-up could not delete a (1 time): refused. The next run tries again. By hand, the first: curl a",
		"The clean-up could not delete b (2 times). The next run tries again."))

	g.Expect((&Cleanup{Expiring: first.Expiring}).Failed()).To(BeFalse())
	g.Expect((&Cleanup{Left: first.Left, Damage: []string{"It no longer publishes."}}).Failed()).To(BeTrue())
}
