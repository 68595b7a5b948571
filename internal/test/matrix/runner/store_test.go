//go:build linux

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

// resultWith returns a result in which all but doctor is right.
func resultWith(ofDoctor matrix.Outcome) matrix.Result {
	r := matrix.Result{Commands: map[matrix.Command]matrix.Outcome{}, Proofs: map[matrix.Proof]matrix.Outcome{}}
	for _, command := range matrix.Commands(plan.Cell{}) {
		r.Commands[command] = matrix.Outcome{Grade: matrix.Right}
	}
	for _, proof := range matrix.Proofs(plan.Cell{}) {
		r.Proofs[proof] = matrix.Outcome{Grade: matrix.Right}
	}
	r.Commands[matrix.Doctor] = ofDoctor
	return r
}

var (
	right = resultWith(matrix.Outcome{Grade: matrix.Right})
	wrong = resultWith(matrix.Outcome{Grade: matrix.Wrong, Reasons: []string{"the port is closed"}})
)

func add(g *WithT, s Store, cell plan.Cell, commit string, result matrix.Result) {
	dir, err := s.NewAttempt(cell)
	g.Expect(err).NotTo(HaveOccurred())
	start := time.Date(2030, 1, 2, 0, 0, 0, 0, time.UTC)
	g.Expect(Attempt{Cell: cell, Commit: commit, Start: start, Result: result}.Save(dir)).To(Succeed())
}

func TestAnInterruptedAttemptIsReplaced(t *testing.T) {
	g := NewWithT(t)
	s := Store{t.TempDir()}
	cell := plan.Official().Cells()[0]
	add(g, s, cell, "first", wrong)
	interrupted, err := s.NewAttempt(cell)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(os.Mkdir(filepath.Join(interrupted, "conformance"), 0o755)).To(Succeed())

	g.Expect(s.History(cell)).To(HaveExactElements(HaveField("Commit", "first")))
	g.Expect(s.NewAttempt(cell)).To(Equal(interrupted))
	g.Expect(os.ReadDir(interrupted)).To(BeEmpty())
	g.Expect(s.Releases()).To(ConsistOf(cell.Release))
}

func TestAResultWithoutAllStepsIsNotRight(t *testing.T) {
	g := NewWithT(t)
	g.Expect(History{}.IsRight()).To(BeFalse())
	g.Expect(History{{Result: matrix.Result{Commands: right.Commands}}}.IsRight()).To(BeFalse())
	g.Expect(History{{Result: right}, {Result: wrong}}.IsRight()).To(BeFalse())
	g.Expect(History{{Result: wrong}, {Result: right}}.IsRight()).To(BeTrue())
}

func TestThePageHasTheLatestResultOfEachCell(t *testing.T) {
	g := NewWithT(t)
	s := Store{t.TempDir()}
	cells := plan.Official().Cells()
	add(g, s, cells[0], "first", wrong)
	add(g, s, cells[0], "second", wrong)
	add(g, s, cells[0], "third", right)
	add(g, s, cells[1], "first", resultWith(matrix.Outcome{Grade: matrix.Explained, Reasons: []string{"no login"}}))
	add(g, s, cells[2], "first", matrix.Result{Error: "no Java"})

	file := filepath.Join(t.TempDir(), "matrix.md")
	g.Expect(s.WritePage(file, plan.Official())).To(Succeed())
	content, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	for _, text := range []string{
		"3 of 27 cells have run, and 2 are right in their latest run.",
		"| right (2030-01-02) |",
		"| right; explained: doctor (2030-01-02) |",
		"doctor: explained: no login",
		"not started: no Java",
	} {
		g.Expect(string(content)).To(ContainSubstring(text))
	}
	g.Expect(strings.Count(string(content), "| not run |")).To(Equal(len(cells) - 3 + len(plan.Official().WritingCells())))
}

func TestThePageKeepsTheGroupThatTheStoreLacks(t *testing.T) {
	g := NewWithT(t)
	m := plan.Official()
	file := filepath.Join(t.TempDir(), "matrix.md")
	everyday := Store{t.TempDir()}
	add(g, everyday, m.Cells()[0], "older", wrong)
	writing := Store{t.TempDir()}
	add(g, writing, m.WritingCells()[0], "newer", matrix.Result{Error: "no Java"})

	g.Expect(everyday.WritePage(file, m)).To(Succeed())
	g.Expect(writing.WritePage(file, m)).To(Succeed())
	both, err := os.ReadFile(file)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(both)).To(And(ContainSubstring("doctor: wrong: the port is closed"), ContainSubstring("not started: no Java")))
	g.Expect(string(both)).To(ContainSubstring("1 of 13 cells have run. In their latest run, the proofs of no harm hold in 0,"))

	g.Expect(everyday.WritePage(file, m)).To(Succeed())
	g.Expect(os.ReadFile(file)).To(Equal(both))
}
