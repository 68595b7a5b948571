package process

import "github.com/prometheus/procfs"

// Descendants returns all processes below one. It needs /proc.
func Descendants(parent int) []procfs.ProcStat {
	processes, _ := procfs.AllProcs()
	children := map[int][]procfs.ProcStat{}
	for _, p := range processes {
		if stat, err := p.Stat(); err == nil {
			children[stat.PPID] = append(children[stat.PPID], stat)
		}
	}

	all := children[parent]
	for i := 0; i < len(all); i++ {
		all = append(all, children[all[i].PID]...)
	}
	return all
}
