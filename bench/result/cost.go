package result

import "fmt"

// GeneratorCost describes what the load generator needed, and what it adds to latencies.
func (r *Run) GeneratorCost() []string {
	if r.Capacity != nil { // each step has its own cost
		return nil
	}

	g := r.Generator
	lines := []string{
		fmt.Sprintf("%.0f µs of CPU time per request, %.0f %% of the machine; other programs %.0f %%", g.CPU, 100*g.CPUShare, 100*g.OthersShare),
		fmt.Sprintf("99 %% of its waits for a processor within %.2f ms, longest pause for garbage collection %.2f ms", g.Scheduling, g.Pause),
	}
	if n := g.Null; n != nil && n.Response.P50 > 0 {
		lines = append(lines, fmt.Sprintf("latency of a null target, which answers at once: p50 %s, longest %s ms",
			Milliseconds(n.Response.P50), Milliseconds(n.Response.Max)))
	}
	if r.Drift != nil {
		lines = append(lines, memoryDrift(r.Drift.GeneratorMemory))
	}
	return lines
}

// ServerCost describes what the server needed, as far as that is known.
func (r *Run) ServerCost() (lines []string) {
	if s := r.Server; s != nil {
		line := fmt.Sprintf("%.0f µs of CPU time per request", s.CPU)
		if !s.Remote {
			line += fmt.Sprintf(", %.0f %% of the machine", 100*s.CPUShare)
		}
		if s.Memory > 0 {
			line += fmt.Sprintf(", %d MiB of memory", s.Memory>>20)
		}
		lines = append(lines, line)
		if s.MemoryPerConnection > 0 {
			lines = append(lines, fmt.Sprintf("%d KiB for each of %d connections, with its instances and subscriptions",
				s.MemoryPerConnection>>10, s.Connections))
		}
		if r.Drift != nil && s.Memory > 0 {
			lines = append(lines, memoryDrift(r.Drift.ServerMemory))
		}
	}
	if r.Drift != nil {
		lines = append(lines, fmt.Sprintf("its median latency changes by %+.2f ms per hour", r.Drift.Latency))
	}
	return append(lines, r.Work.describe()...)
}

func memoryDrift(bytes float64) string {
	return fmt.Sprintf("its memory changes by %+.1f MiB per hour", bytes/(1<<20))
}
