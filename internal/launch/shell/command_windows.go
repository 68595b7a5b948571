package shell

import (
	"context"
	"errors"
	"os/exec"
	"syscall"
)

// newCommand returns a command in a process group of its own, so that Ctrl-C does not interrupt one that undoes a fault.
func newCommand(ctx context.Context, command string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "sh", "-c", command)
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
	return cmd
}

// Args returns the program and arguments that run a command.
func Args(command string) ([]string, error) {
	sh, err := exec.LookPath("sh")
	if err != nil {
		return nil, errors.New("a command needs sh on the PATH, such as that of Git for Windows; --dist and --image need no shell")
	}
	return []string{sh, "-c", command}, nil
}
