package meter

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

// Quota counts the periods of the scheduler in which a control group of Linux has run, and in which it has used up its CPU quota.
type Quota struct {
	Group              string
	Periods, Throttled int64
}

// QuotaOf returns the counts for the group of a process. They are 0 without a quota, and on other systems.
func QuotaOf(process int) Quota {
	groups, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cgroup", process))
	q := Quota{Group: cpuGroup(string(groups))}
	if q.Group == "" {
		return q
	}

	counts, _ := os.ReadFile(q.Group + "/cpu.stat")
	for line := range strings.Lines(string(counts)) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch name {
		case "nr_periods":
			q.Periods, _ = strconv.ParseInt(value, 10, 64)
		case "nr_throttled":
			q.Throttled, _ = strconv.ParseInt(value, 10, 64)
		}
	}
	return q
}

// cpuGroup returns the directory of the group with the CPU controller, in version 1 or 2 of control groups.
func cpuGroup(groups string) (directory string) {
	for line := range strings.Lines(groups) {
		_, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		controllers, path, _ := strings.Cut(rest, ":")
		if slices.Contains(strings.Split(controllers, ","), "cpu") {
			return "/sys/fs/cgroup/cpu" + path
		}
		if controllers == "" {
			directory = "/sys/fs/cgroup" + path
		}
	}
	return directory
}

// ThrottledSince returns the fraction of the periods since an earlier reading in which the quota was used up.
func (q Quota) ThrottledSince(before Quota) float64 {
	return float64(q.Throttled-before.Throttled) / float64(max(1, q.Periods-before.Periods))
}
