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

// Indexes into the result of statistics.
const (
	parentField = 1
	groupField  = 2
	user        = 11
	system      = 12
	childUser   = 13
	childSystem = 14
	pages       = 21
)

// MachineTime returns the CPU time of all visible processes and their ended children, 0 on systems without /proc. The totals in
// /proc/stat are of no use: they are samples at timer ticks, which a steady rate of requests hits or misses for seconds.
func MachineTime() (sum time.Duration) {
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
	var members []int
	for _, id := range allProcesses() {
		if fields := statistics(id); len(fields) > groupField && fields[groupField] == strconv.Itoa(group) {
			members = append(members, id)
		}
	}
	return processes(group, members)
}

func processes(leader int, ids []int) *Meter {
	return &Meter{Source: "process", Processes: func() []int { return ids }, Read: func(context.Context) (u Usage, err error) {
		for _, id := range ids {
			if fields := statistics(id); len(fields) > pages {
				u.CPU += max(ticks(fields, user, system), exactTime(id))
				u.Memory += resident(fields)
			}
		}
		u.Quota = QuotaOf(leader)
		if u.Memory == 0 {
			err = fmt.Errorf("expected a running process of Linux, found none in /proc/%d", leader)
		}
		return u, err
	}}
}

// Below measures all processes below some supervisors. The CPU time of those that have ended still counts. It needs Linux.
func Below(supervisors ...int) *Meter {
	return &Meter{
		Source: "process",
		Read: func(context.Context) (Usage, error) {
			u, _ := readBelow(supervisors)
			return u, nil
		},
		Processes: func() []int {
			_, ids := readBelow(supervisors)
			return ids
		},
	}
}

func readBelow(supervisors []int) (u Usage, ids []int) {
	all := map[int][]string{}
	children := map[int][]int{}
	for _, id := range allProcesses() {
		if fields := statistics(id); len(fields) > pages {
			parent, _ := strconv.Atoi(fields[parentField])
			all[id] = fields
			children[parent] = append(children[parent], id)
		}
	}

	var waiting []int
	for _, supervisor := range supervisors {
		u.CPU += ticks(all[supervisor], childUser, childSystem)
		waiting = append(waiting, children[supervisor]...)
	}

	for ; len(waiting) > 0; waiting = waiting[1:] {
		id := waiting[0]
		u.CPU += max(ticks(all[id], user, system), exactTime(id)) + ticks(all[id], childUser, childSystem)
		u.Memory += resident(all[id])
		ids = append(ids, id)
		waiting = append(waiting, children[id]...)
	}
	return u, ids
}

func resident(fields []string) int64 {
	count, _ := strconv.ParseInt(fields[pages], 10, 64)
	return count * int64(os.Getpagesize())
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
