package supervisor

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/prometheus/procfs"
)

// signalJob signals all descendants, also those that have left the process group. It repeats SIGKILL and SIGSTOP until they have
// acted, because a process may fork meanwhile.
func signalJob(_ int, signal syscall.Signal) error {
	const rounds = 200 // a process that waits for a disk gets the signal afterwards
	for range rounds {
		all, err := descendants()
		all = slices.DeleteFunc(all, func(p procfs.ProcStat) bool { return signal == syscall.SIGSTOP && (p.State == "T" || p.State == "Z") })
		for _, p := range all {
			if failure := syscall.Kill(p.PID, signal); failure != nil && !errors.Is(failure, syscall.ESRCH) {
				err = fmt.Errorf("signal %s: %w", p.Comm, failure)
			}
		}
		alive := slices.ContainsFunc(all, func(p procfs.ProcStat) bool { return p.State != "Z" })
		if err != nil || !alive || signal != syscall.SIGKILL && signal != syscall.SIGSTOP {
			return err
		}
		time.Sleep(pollInterval)
	}
	return nil
}

// descendants returns parents before their children.
func descendants() ([]procfs.ProcStat, error) {
	processes, err := procfs.AllProcs()
	children := map[int][]procfs.ProcStat{}
	for _, p := range processes {
		if stat, err := p.Stat(); err == nil {
			children[stat.PPID] = append(children[stat.PPID], stat)
		}
	}
	all := children[os.Getpid()]
	for i := 0; i < len(all); i++ {
		all = append(all, children[all[i].PID]...)
	}
	return all, err
}

// awaitOrphans has nothing to do: orphans become children of the supervisor.
func awaitOrphans(int) {}
