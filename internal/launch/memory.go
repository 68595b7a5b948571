package launch

import (
	"io/fs"
	"regexp"
	"strconv"
)

// FreeMemory returns how many bytes further servers can use. Only Linux reports that. root is the root of the file system, and inUse
// is the memory of the servers that already run, which counts against the limit of a container.
func FreeMemory(root fs.FS, inUse int64) (_ int64, isKnown bool) {
	kilobytes, isKnown := numberIn(root, "proc/meminfo", `MemAvailable:\s+(\d+)`)
	free := kilobytes << 10

	for _, path := range []string{"sys/fs/cgroup/memory.max", "sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		if limit, isLimited := numberIn(root, path, `^(\d+)`); isLimited {
			free = min(free, limit-inUse)
		}
	}
	return free, isKnown
}

// numberIn returns the number that the group of a pattern matches in a file.
func numberIn(root fs.FS, path, pattern string) (_ int64, exists bool) {
	content, _ := fs.ReadFile(root, path) // only Linux has these files
	found := regexp.MustCompile(pattern).FindSubmatch(content)
	if found == nil {
		return 0, false
	}

	number, err := strconv.ParseInt(string(found[1]), 10, 64)
	return number, err == nil
}
