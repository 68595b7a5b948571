package process

import "github.com/prometheus/procfs"

// Descendants returns all processes below one. It needs /proc.
func Descendants(parent int) (all []procfs.ProcStat) {
	processes, _ := procfs.AllProcs()
	for _, p := range processes {
		if stat, err := p.Stat(); err == nil && stat.PPID == parent {
			all = append(append(all, stat), Descendants(p.PID)...)
		}
	}
	return all
}
