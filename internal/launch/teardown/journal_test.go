package teardown

import (
	"os"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/atomicfile/journal"
)

func setUp(t *testing.T) *WithT {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Chdir(t.TempDir())
	return NewWithT(t)
}

func TestRecoverFinishesOnlyRunsThatEnded(t *testing.T) {
	g := setUp(t)
	t.Setenv("KUBECONFIG", "staging")
	home, _ := os.Getwd()
	j := New("a")
	dir, err := j.TempDir()
	g.Expect(err).To(Succeed())
	j.Add(Command("first", "echo first $KUBECONFIG >> log"))
	take, _ := j.Add(Command("second", "echo second >> log"))
	j.Add(Command("third", "echo third >> log"))
	g.Expect(take(t.Context())).To(Succeed())
	g.Expect(take(t.Context())).To(Succeed())
	g.Expect(Recover(t.Context())).To(Equal(Report{Running: 1}))
	g.Expect(dir).To(BeADirectory())

	j.steps.Close() // as when the run is killed
	t.Setenv("KUBECONFIG", "production")
	t.Chdir(t.TempDir())
	g.Expect(RecoverOf(t.Context(), "b")).To(BeZero())
	g.Expect(Recover(t.Context())).To(Equal(Report{Done: []string{"third", "first", "remove the directory " + dir}}))
	g.Expect(os.ReadFile(home + "/log")).To(BeEquivalentTo("second\nthird\nfirst staging\n"))
	g.Expect(dir).NotTo(BeADirectory())
	files, _ := journal.Dir(fileKind)
	g.Expect(os.ReadDir(files)).To(BeEmpty())
}

func TestFailedStepsStay(t *testing.T) {
	g := setUp(t)
	j := New("a")
	j.Add(Command("first", "touch ready"))
	j.Add(Command("second", "test -f ready"))
	g.Expect(j.Close()).To(MatchError(MatchRegexp("^second: .*chaos undo")))
	g.Expect(RecoverOf(t.Context(), "a")).To(Equal(Report{Done: []string{"second"}}))
}

func TestDamagedStepsAreRefused(t *testing.T) {
	g := setUp(t)
	j, dir := New("a"), t.TempDir()
	j.Add(Step{Action: removeAction, Object: dir})
	j.Add(Step{Action: "new"})
	g.Expect(j.Close()).To(MatchError(MatchRegexp(`(?s)the action "new".*that nacos-tck made`)))
	g.Expect(dir).To(BeADirectory())
}
