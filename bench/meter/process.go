package meter

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// MachineTime returns the CPU time of all visible processes and their ended children, 0 on systems without /proc. The totals in
// /proc/stat are of no use: they are samples at timer ticks, which a steady rate of requests hits or misses for seconds.
func MachineTime() (sum time.Duration) {
	const user, system, childUser, childSystem = 11, 12, 13, 14
	for _, id := range allProcesses() {
		sum += ticks(statistics(id), user, system, childUser, childSystem)
	}
	return sum
}

func allProcesses() (ids []int) {
	entries, _ := os.ReadDir("/proc")
	for _, entry := range entries {
		if id, err := strconv.Atoi(entry.Name()); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// Process measures a process of this machine. It needs Linux.
func Process(id int) *Meter { return processes(id, []int{id}) }

// ProcessGroup measures the processes that are in a group now. It needs Linux.
func ProcessGroup(group int) *Meter {
	const groupField = 2
	var members []int
	for _, id := range allProcesses() {
		if fields := statistics(id); len(fields) > groupField && fields[groupField] == strconv.Itoa(group) {
			members = append(members, id)
		}
	}
	return processes(group, members)
}

func processes(leader int, ids []int) *Meter {
	const user, system, pages = 11, 12, 21
	return &Meter{Source: "process", Read: func(context.Context) (u Usage, err error) {
		for _, id := range ids {
			if fields := statistics(id); len(fields) > pages {
				resident, _ := strconv.ParseInt(fields[pages], 10, 64)
				u.CPU += max(ticks(fields, user, system), exactTime(id))
				u.Memory += resident * int64(os.Getpagesize())
			}
		}
		if u.Memory == 0 {
			err = fmt.Errorf("expected a running process of Linux, found none in /proc/%d", leader)
		}
		return u, err
	}}
}

// statistics returns the fields after the name of the program, which may contain spaces. It returns none for a process that has ended.
func statistics(id int) []string {
	b, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", id))
	return strings.Fields(string(b[bytes.LastIndexByte(b, ')')+1:]))
}

// ticks adds up times in the unit of /proc.
func ticks(fields []string, indexes ...int) (sum time.Duration) {
	const tick = 10 * time.Millisecond
	for _, i := range indexes {
		if i < len(fields) {
			n, _ := strconv.ParseInt(fields[i], 10, 64)
			sum += time.Duration(n) * tick
		}
	}
	return sum
}
