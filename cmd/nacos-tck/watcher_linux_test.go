package main

import (
	"maps"
	"os"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/sys/unix"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestAnUpgradeCommandIsWatchedWithoutHarm is one test, so that all its runs wait at the same time.
func TestAnUpgradeCommandIsWatchedWithoutHarm(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	cases := testenv.SomeNamed(t, troubles(), 3)
	maps.Copy(cases, testenv.SomeNamed(t, endsOfTheCommand(), 1))
	maps.Copy(cases, testenv.SomeNamed(t, questions(), 1))
	runAtOnce(t, cases)
}

// upgradeScript stops at the first error, and prints more than a pipe holds. So does the server that it leaves running.
const upgradeScript = `: >started; await go-on; printf '%100000s\n' upgrading
	{ await alone; printf '%100000s\n' serving; : >server-runs; } &
	: >finished`

func (w *watcher) expectUpgradeToFinish() {
	w.t.Helper()
	w.create("go-on")
	w.await("finished")
}

func (w *watcher) expectServerToOutliveUs() {
	w.t.Helper()
	w.exitCode()
	w.create("alone")
	w.await("server-runs")
}

// hasVerdict allows for a busy machine, on which a run is inconclusive.
var hasVerdict = BeElementOf(reports.ExitExpected, reports.ExitInconclusive)

// troubles happen while the command runs, and must not end it.
func troubles() map[string]func(*testing.T) {
	dies := func(start func(*watcher), s syscall.Signal) func(*testing.T) {
		return func(t *testing.T) {
			w := newWatcher(t, upgradeScript, "--read-only")
			start(w)
			w.await("started")
			w.signal(s)
			w.Expect(w.exitCode()).NotTo(BeZero())
			w.expectUpgradeToFinish()
			w.expectServerToOutliveUs()
		}
	}
	// The command sees no difference between these signals and any other reason for which the engine stops a run.
	isStopped := func(s syscall.Signal) func(*testing.T) {
		return func(t *testing.T) {
			w := newWatcher(t, upgradeScript, "--read-only")
			w.startOnPipe()
			w.await("started")
			w.signal(s)
			w.says(`stopped watching. It waits for your command \(process \d+\)`)
			w.expectUpgradeToFinish()
			w.says("Your command sh has finished")
			w.Expect(w.exitCode()).To(Equal(reports.ExitInterrupted))
			w.expectServerToOutliveUs()
		}
	}
	return map[string]func(*testing.T){
		"a crash":                             dies((*watcher).startOnPipe, syscall.SIGABRT),
		"kill -9":                             dies((*watcher).startOnPipe, syscall.SIGKILL),
		"kill -9 of the leader of a terminal": dies((*watcher).startOnTerminal, syscall.SIGKILL),
		"SIGTERM":                             isStopped(syscall.SIGTERM),
		"SIGHUP":                              isStopped(syscall.SIGHUP),

		"no room for log, journal and temporary files": func(t *testing.T) {
			w := newWatcher(t, upgradeScript, "--no-conformance", "--out=out")
			w.startOnPipe()
			w.await("started")
			w.Expect(unix.Prlimit(w.process.Process.Pid, unix.RLIMIT_FSIZE, &unix.Rlimit{}, nil)).To(Succeed())
			w.says("the log ends here, but the upgrade and the run go on")
			w.expectUpgradeToFinish()
			w.says(`events.ndjson\s+is\s+incomplete`)
			w.says("not all files were written")
			w.Expect(w.exitCode()).To(hasVerdict)
			w.Expect(string(w.output.Contents())).To(ContainSubstring("2.5.1 → 2.5.1"))
			w.Expect(w.server.Users()).To(BeEmpty())
		},
		"no room for the output": func(t *testing.T) {
			w := newWatcher(t, upgradeScript, "--read-only")
			full, err := os.OpenFile("/dev/full", os.O_WRONLY, 0)
			w.Expect(err).To(Succeed())
			w.start(full)
			w.expectUpgradeToFinish()
			w.Expect(w.exitCode()).To(hasVerdict)
			w.expectServerToOutliveUs()
		},
		"a closed output": func(t *testing.T) {
			w := newWatcher(t, upgradeScript, "--read-only", "--out=out")
			w.startOnPipe()
			w.await("started")
			w.reader.Close()
			w.expectUpgradeToFinish()
			w.Expect(w.exitCode()).To(hasVerdict)
			w.Expect(w.path("out/" + reports.HTMLFile)).To(BeAnExistingFile())
			w.expectServerToOutliveUs()
		},
		"a closed output after kill -9": func(t *testing.T) {
			w := newWatcher(t, upgradeScript, "--read-only")
			w.startOnPipe()
			w.await("started")
			w.signal(syscall.SIGKILL)
			w.exitCode()
			w.reader.Close()
			w.expectUpgradeToFinish()
			w.expectServerToOutliveUs()
		},
	}
}

func endsOfTheCommand() map[string]func(*testing.T) {
	return map[string]func(*testing.T){
		"Ctrl-C lets the command go back": func(t *testing.T) {
			w := newWatcher(t, `trap 'await go-on; exit 7' INT; : >started; await never`, "--read-only")
			w.startOnTerminal()
			w.await("started")
			w.enter("\x03")
			w.says("stopped watching")
			w.create("go-on")
			w.says("Your command sh has failed: exit status 7")
			w.Expect(w.exitCode()).To(Equal(reports.ExitInterrupted))
		},
		"SIGINT without a terminal ends the command": func(t *testing.T) {
			w := newWatcher(t, `: >started; await never`, "--read-only")
			w.startOnPipe()
			w.await("started")
			w.signal(os.Interrupt)
			w.says("Your command sh has failed: signal: terminated")
			w.Expect(w.exitCode()).To(Equal(reports.ExitInterrupted))
		},
		"a failure is named before the run goes on": func(t *testing.T) {
			w := newWatcher(t, `echo "no such host" >&2; exit 3`, "--read-only")
			w.startOnPipe()
			w.says("no such host")
			w.says("Your command sh has failed: exit status 3")
			w.says("watching for")
		},
	}
}

func questions() map[string]func(*testing.T) {
	const question = `\[y/N\]`
	return map[string]func(*testing.T){
		"only yes lets a run write": func(t *testing.T) {
			w := newWatcher(t, `: >started; await never`, "--no-conformance", "--yes")
			w.startOnTerminal()
			w.says("--read-only")
			w.Eventually(w.server.Permissions).ShouldNot(BeEmpty())
			w.signal(syscall.SIGKILL)
			w.exitCode()
			left := w.server.Users()

			for _, keys := range []string{"no\n", "\x04", "\x03"} {
				w.prepare(`: >second`)
				w.startOnTerminal()
				w.says("an earlier run")
				w.says(question)
				w.enter(keys)
				w.says("Your command was not started")
				w.Expect(w.exitCode()).To(Equal(reports.ExitInterrupted))
				w.Expect(w.server.Users()).To(Equal(left))
				w.Expect(w.path("second")).NotTo(BeAnExistingFile())
			}
		},
		"the command has the terminal, and the input after the answer": func(t *testing.T) {
			w := newWatcher(t, `test -t 1; read -r word </dev/tty; echo "the command got $word"`, "--no-conformance")
			w.startOnTerminal()
			w.says(question)
			w.enter("y\nhunter2\n")
			w.says("the command got hunter2")
		},
		"a script is told, and not asked": func(t *testing.T) {
			w := newWatcher(t, `read -r word; echo "the command got $word"`, "--no-conformance")
			input, err := os.Open(writeFile(t, "no\n"))
			w.Expect(err).To(Succeed())
			defer input.Close()
			w.process.Stdin = input
			w.startOnPipe()
			w.says("--read-only")
			w.says("users, roles")
			w.says("writing data")
			w.says("the command got no")
		},
	}
}
