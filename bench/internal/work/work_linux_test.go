package work

import (
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// standIn sends a push and a statement in each step.
type standIn struct {
	fixtures.Source
	steps int64
}

func (s *standIn) Pushes() int64      { return s.steps }
func (s *standIn) PushedBytes() int64 { return 100 * s.steps }

func (s *standIn) DatabaseWork(context.Context) (statements, rows int64, err error) {
	return s.steps, 3 * s.steps, nil
}

func TestCountsOfTurns(t *testing.T) {
	g := NewWithT(t)
	create := func(name string, flag int) *os.File {
		file, err := os.OpenFile(filepath.Join(t.TempDir(), name), os.O_CREATE|os.O_WRONLY|flag, 0o600)
		g.Expect(err).To(Succeed())
		t.Cleanup(func() { file.Close() })
		return file
	}
	log := create("access.2027-01-02.log", os.O_APPEND)
	output := create("access.2027-01-02.log", 0)
	created := create("server.log", 0)
	data := create("000004.log", 0)

	process := exec.CommandContext(t.Context(), "sleep", "600")
	process.Stdout = output
	process.Stderr = output
	process.ExtraFiles = []*os.File{log, created, data}
	g.Expect(process.Start()).To(Succeed())
	t.Cleanup(func() { process.Wait() })

	server := &standIn{steps: 7}
	counter := Start(t.Context(), server, meter.Process(process.Process.Pid), server)
	turn := func() result.Work {
		server.steps += 2
		log.WriteString("12345678")
		output.WriteString("12")
		created.WriteString("1234")
		data.WriteString("no log")

		run := &result.Run{Total: result.Operation{Counts: result.Counts{OK: 2}, Received: 30}}
		counter.Take(t.Context(), run)
		counter.Finish(t.Context(), run)
		return run.Work
	}

	found := turn()
	for kind, expected := range map[result.WorkKind]float64{
		result.Pushes: 1, result.SentBytes: 130, result.LogBytes: 7, result.Statements: 1, result.Rows: 3,
	} {
		g.Expect(found[kind].PerRequest()).To(Equal(expected), string(kind))
	}
	g.Expect(found[result.LogBytes].Files).To(Equal(map[string]float64{"access.*.log": 10, "server.log": 4}))
	g.Expect(found[result.LogBytes].NotAppended).To(Equal(4.0))
	g.Expect(found).NotTo(HaveKey(result.AllocatedBytes))

	g.Expect(os.Rename(log.Name(), log.Name()+".1")).To(Succeed())
	g.Expect(turn()[result.LogBytes].Unknown).To(ContainSubstring("rotated"))
	g.Expect(turn()[result.LogBytes].Total).To(Equal(14.0))

	server.steps = 0
	g.Expect(turn()[result.Rows].Unknown).To(ContainSubstring("restart"))
}

func TestTheNamesOfLogs(t *testing.T) {
	for name, isLog := range map[string]bool{
		"server.log": true, "start.out": true, "server.log.2027-01-04": true, "server.log-20270104": true, "nacos.log.2027-01-04.0": true,
		"000004.log": false, "000004.log.1": false, "server.log.gz": false, "catalog": false,
	} {
		NewWithT(t).Expect(nameOfLog.MatchString(name)).To(Equal(isLog), name)
	}
}

func TestNoWorkIsZeroOnlyWhereItCanBeCounted(t *testing.T) {
	workOfSleep := func(directory string, output io.Writer) result.Work {
		process := exec.CommandContext(t.Context(), "sleep", "600")
		process.Dir = directory
		process.Stdout = output
		NewWithT(t).Expect(process.Start()).To(Succeed())
		t.Cleanup(func() { process.Wait() })

		server := &standIn{}
		run := &result.Run{Total: result.Operation{Counts: result.Counts{OK: 2}}}
		Start(t.Context(), server, meter.Process(process.Process.Pid), server).Take(t.Context(), run)
		return run.Work
	}
	g := NewWithT(t)

	silent := workOfSleep("/proc", nil)
	g.Expect(silent[result.LogBytes].IsKnown()).To(BeTrue())
	g.Expect(silent[result.FileBytes].IsKnown()).To(BeTrue())

	hidden := workOfSleep("/dev/shm", io.Discard)
	g.Expect(hidden).NotTo(HaveKey(result.LogBytes), "its output is a pipe")
	g.Expect(hidden).NotTo(HaveKey(result.FileBytes), "its directory is in memory")
}
