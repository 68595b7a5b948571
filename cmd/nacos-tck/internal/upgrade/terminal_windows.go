package upgrade

import "syscall"

// Windows has no sessions and no jobs in the background: every process of a console can read from it, and gets its Ctrl-C.

func isInForeground() bool { return true }

func isInBackground() bool { return false }

func ownSession() *syscall.SysProcAttr { return nil }

func outliveSession(words []string) []string { return words }
