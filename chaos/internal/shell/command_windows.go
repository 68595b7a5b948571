package shell

import (
	"context"
	"os/exec"
	"syscall"
)

// newCommand returns a command in a process group of its own, so that Ctrl-C does not interrupt one that undoes a fault.
func newCommand(ctx context.Context, command string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "sh", "-c", command)
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
	return cmd
}
