package processes

import (
	"errors"

	"golang.org/x/sys/unix"

	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// limitFiles lets the processes of a node open no more files or connections. Those that are open stay.
func (n *node) limitFiles() (undo func() error, err error) {
	before := map[int]unix.Rlimit{}
	for _, p := range process.Descendants(n.Supervisor.Pid()) {
		var limit unix.Rlimit
		if unix.Prlimit(p.PID, unix.RLIMIT_NOFILE, nil, &limit) == nil { // otherwise it has ended
			before[p.PID] = limit
			const standardStreams = 3
			err = errors.Join(err, unix.Prlimit(p.PID, unix.RLIMIT_NOFILE, &unix.Rlimit{Cur: standardStreams, Max: limit.Max}, nil))
		}
	}
	return func() (err error) {
		for _, p := range process.Descendants(n.Supervisor.Pid()) {
			if limit, limited := before[p.PID]; limited {
				err = errors.Join(err, unix.Prlimit(p.PID, unix.RLIMIT_NOFILE, &limit, nil))
			}
		}
		return errors.Join(err, n.startIfEnded())
	}, err
}
