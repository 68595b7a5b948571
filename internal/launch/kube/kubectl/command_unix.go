//go:build unix

package kubectl

import (
	"os/exec"
	"syscall"
)

func ignoreTerminal(c *exec.Cmd) { c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
