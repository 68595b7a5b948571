package work

import "golang.org/x/sys/unix"

func isInMemory(path string) bool {
	var system unix.Statfs_t
	err := unix.Statfs(path, &system)
	return err == nil && system.Type == unix.TMPFS_MAGIC
}
