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

// MachineTime returns the CPU time of all processes of this machine, 0 on systems without /proc.
func MachineTime() time.Duration {
	b, _ := os.ReadFile("/proc/stat")
	line, _, _ := strings.Cut(string(b), "\n")
	const user, nice, system, irq, softirq = 1, 2, 3, 6, 7 // the others are times of waiting, or part of these
	return ticks(strings.Fields(line), user, nice, system, irq, softirq)
}

// Process measures a process of this machine. It needs Linux.
func Process(id int) *Meter { return processes(id, []int{id}) }

// ProcessGroup measures the processes that are in a group now. It needs Linux.
func ProcessGroup(group int) *Meter {
	const groupField = 2
	var members []int
	entries, _ := os.ReadDir("/proc")
	for _, entry := range entries {
		if id, err := strconv.Atoi(entry.Name()); err == nil {
			if fields := statistics(id); len(fields) > groupField && fields[groupField] == strconv.Itoa(group) {
				members = append(members, id)
			}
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
