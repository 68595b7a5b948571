package process

import (
	"context"
	"fmt"
	"io"
	"math"
	"os"
	"regexp"
	"strconv"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// IsDeadlocked reports whether a thread dump shows the deadlock that the program knows. The dump stays in the output, where it also
// helps with any other server that hangs. It needs /proc.
func (s *Server) IsDeadlocked(ctx context.Context) bool {
	const timeOfDump, pause = 2 * time.Second, 200 * time.Millisecond

	showsDeadlock := s.program.Load().ShowsDeadlock
	before, err := s.output.Stat()
	if showsDeadlock == nil || err != nil {
		return false
	}

	s.requestThreadDump()
	return poll.Until(ctx, timeOfDump, pause, func() bool {
		dump, err := io.ReadAll(io.NewSectionReader(s.output, before.Size(), math.MaxInt64))
		return err == nil && showsDeadlock(string(dump))
	})
}

// requestThreadDump sends SIGQUIT, which needs no tools of a JDK. That signal would end a script around Java, and a JVM with -Xrs.
func (s *Server) requestThreadDump() {
	for _, each := range Descendants(s.Supervisor.Pid()) {
		if each.Comm != "java" || !catchesQuit(each.PID) {
			continue
		}

		if jvm, err := os.FindProcess(each.PID); err == nil {
			_ = jvm.Signal(syscall.SIGQUIT) // a JVM that has just ended prints no dump
		}
	}
}

// caughtSignals is a line of /proc/PID/status. Its lowest bit is that of the signal 1.
var caughtSignals = regexp.MustCompile(`(?m)^SigCgt:\s*([0-9a-f]+)$`)

func catchesQuit(pid int) bool {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	match := caughtSignals.FindSubmatch(status)
	if match == nil {
		return false
	}

	caught, err := strconv.ParseUint(string(match[1]), 16, 64)
	return err == nil && caught&(1<<(syscall.SIGQUIT-1)) != 0
}
