package processes

import (
	"context"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"github.com/prometheus/procfs"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// Ended implements cluster.Monitor.
func (c *processes) Ended(ctx context.Context, node int) string {
	if status := c.nodes[node].Ended(ctx); status != "" {
		return fmt.Sprintf("it ended (%s); its output ends with: %s", status, c.nodes[node].LastOutput(ctx))
	}
	return ""
}

// LastOutput returns the end of the output of a node, as one line.
func (c *processes) LastOutput(node int) string { return c.nodes[node].Tail() }

// Crashes implements cluster.Logger.
func (c *processes) Crashes(node int) (lines []string, file string) { return c.nodes[node].Crashes() }

// IsDeadlocked implements cluster.DeadlockObserver.
func (c *processes) IsDeadlocked(ctx context.Context, node int) bool {
	return c.nodes[node].IsDeadlocked(ctx)
}

// LoadedSnapshots implements cluster.SnapshotObserver.
func (c *processes) LoadedSnapshots(node int) (all []cluster.LoadedSnapshot, isKnown bool) {
	read := c.options.Program.LoadedSnapshots
	if read == nil {
		return nil, false
	}

	loaded, isKnown := read(c.nodes[node].Place)
	for _, snapshot := range loaded {
		all = append(all, cluster.LoadedSnapshot(snapshot))
	}
	return all, isKnown
}

// Usage implements cluster.Monitor. It needs /proc, and leaves out processes and files that disappear meanwhile.
func (c *processes) Usage(_ context.Context, node int) (u cluster.Usage) {
	pid := c.nodes[node].Supervisor.Pid()
	for _, stat := range process.Descendants(pid) {
		p, _ := procfs.NewProc(stat.PID)
		files, _ := p.FileDescriptorsLen()
		u.Memory += int64(stat.ResidentMemory())
		u.Threads += int64(stat.NumThreads)
		u.CPU += time.Duration(stat.CPUTime() * float64(time.Second))
		u.Files += int64(files)
	}
	_ = filepath.Walk(fmt.Sprintf("/proc/%d/root%s", pid, c.nodes[node].Place.Data()), func(_ string, file fs.FileInfo, err error) error {
		if err == nil && !file.IsDir() {
			u.Disk += file.Size()
		}
		return nil
	})
	return u
}
