package agent

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
)

const (
	// shutDownTime is how long a server may take to end after a signal.
	shutDownTime = 2 * time.Minute
	processPause = 50 * time.Millisecond
)

// containerID is that of containerd, CRI-O and Docker. A shorter text could be part of the cgroups of other containers.
var containerID = regexp.MustCompile(`^[0-9a-f]{64}$`)

// signal needs the process namespace of the node, because the first process of a container ignores SIGKILL and SIGSTOP from its own.
// It reports whether a paused container ends.
func signal(ctx context.Context, s Signal, inPlace func()) (ends bool, err error) {
	if !containerID.MatchString(s.Container) {
		return false, fmt.Errorf("expected the id of a container, found %q", s.Container)
	}
	processes := processesOf(s.Container)
	if len(processes) == 0 {
		return false, fmt.Errorf("expected a process of the container %.12s on this node, found none", s.Container)
	}
	switch s.Action {
	case Kill:
		return true, end(ctx, processes, syscall.SIGKILL)
	case Terminate:
		return true, end(ctx, processes, syscall.SIGTERM)
	case Pause:
		return pause(ctx, processes, inPlace)
	}
	return false, fmt.Errorf("the agent does not know the action %q", s.Action)
}

func end(ctx context.Context, processes []*os.Process, signal syscall.Signal) error {
	if err := signalAll(processes, signal); err != nil {
		return err
	}
	if !poll.Until(ctx, shutDownTime, processPause, func() bool { return !slices.ContainsFunc(processes, runs) }) {
		return fmt.Errorf("expected the container to end after the signal %q, it still runs", signal)
	}
	return nil
}

func pause(ctx context.Context, processes []*os.Process, inPlace func()) (ends bool, err error) {
	if err = signalAll(processes, syscall.SIGSTOP); err == nil {
		inPlace()
		<-ctx.Done()
	}
	// After a failed liveness probe, the kubelet sends SIGTERM, and later SIGKILL.
	ends = !slices.ContainsFunc(processes, runs) || slices.ContainsFunc(processes, isToldToEnd)
	return ends, errors.Join(err, signalAll(processes, syscall.SIGCONT))
}

func signalAll(processes []*os.Process, signal syscall.Signal) (failures error) {
	for _, p := range processes {
		if err := p.Signal(signal); err != nil && !errors.Is(err, os.ErrProcessDone) {
			failures = errors.Join(failures, fmt.Errorf("send the signal %q to process %d: %w", signal, p.Pid, err))
		}
	}
	return failures
}

// processesOf returns those whose cgroup has the id in its name.
func processesOf(container string) (processes []*os.Process) {
	files, _ := filepath.Glob("/proc/[0-9]*/cgroup") // the pattern is valid
	for _, file := range files {
		cgroups, _ := os.ReadFile(file) // the process may have ended
		// CRI-O puts the id also into the cgroup of the process that watches the container.
		if !strings.Contains(strings.ReplaceAll(string(cgroups), "conmon-"+container, ""), container) {
			continue
		}
		pid, _ := strconv.Atoi(filepath.Base(filepath.Dir(file)))
		if p, err := os.FindProcess(pid); err == nil {
			processes = append(processes, p)
		}
	}
	return processes
}

func runs(p *os.Process) bool {
	state := statusOf(p, "State")
	return state != "" && !strings.HasPrefix(state, "Z")
}

func isToldToEnd(p *os.Process) bool {
	pending, _ := strconv.ParseUint(statusOf(p, "ShdPnd"), 16, 64)
	return pending&(1<<(syscall.SIGTERM-1)) != 0
}

// statusOf returns a field of proc_pid_status(5), "" for a process that has ended.
func statusOf(p *os.Process, field string) string {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.Pid))
	for line := range strings.Lines(string(status)) {
		if value, found := strings.CutPrefix(line, field+":"); found {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
