package watch

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/procfs"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
)

// listeningPorts returns the TCP ports on which the processes below one listen. It reports false on systems without /proc. It
// connects to nothing, because a registered address can be that of another machine.
func listeningPorts(parent int) (ports []int, isKnown bool) {
	const listening = 0x0A

	processes := process.Descendants(parent)
	var files []string
	for _, stat := range processes {
		if p, err := procfs.NewProc(stat.PID); err == nil {
			targets, _ := p.FileDescriptorTargets() // the process may have ended
			files = append(files, targets...)
		}
	}

	system, err := procfs.NewDefaultFS()
	if err != nil || len(files) == 0 {
		return nil, false
	}
	v4, err := system.NetTCP() //nolint:staticcheck // netlink is faster, but a watch reads the table once
	v6, _ := system.NetTCP6()  //nolint:staticcheck // as above; not each machine has IPv6

	for _, socket := range slices.Concat(v4, v6) {
		if socket.St == listening && slices.Contains(files, fmt.Sprintf("socket:[%d]", socket.Inode)) {
			ports = append(ports, int(socket.LocalPort))
		}
	}
	slices.Sort(ports)
	return slices.Compact(ports), err == nil
}

func (r *run) notePorts() {
	if r.app.Ports == nil {
		return
	}

	if ports, isKnown := r.app.Ports(); isKnown {
		r.note(portsMark, strings.Trim(fmt.Sprint(ports), "[]"))
	}
}

// closedPorts returns a line for each instance on whose port the application does not listen. Port 0 is how Dubbo lists consumers.
func closedPorts(t *trace.Trace) (lines []string) {
	mark := t.Mark(portsMark)
	if mark == nil {
		return nil
	}

	open := strings.Fields(mark.Value)
	instead := "it listens on no port"
	if len(open) > 0 {
		instead = "it listens on " + strings.Join(open, ", ")
	}

	instances, _ := listingAt(t, beforeShutdown)
	for _, l := range instances {
		if l.Instance.Port != 0 && !slices.Contains(open, strconv.Itoa(l.Instance.Port)) {
			lines = append(lines, fmt.Sprintf("%s: %s", l.Item, instead))
		}
	}
	return lines
}
