package leak

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/bench/internal/inspect"
)

// gauge reads the figures that both servers have.
type gauge struct {
	servers  [2]Server
	commands []javaCommand
	memory   figure
}

// newGauge tries each way to read the servers, and returns notes about those that do not work.
func newGauge(ctx context.Context, servers [2]Server) (g *gauge, notes []string, err error) {
	g = &gauge{servers: servers, memory: resident}
	for _, s := range servers {
		if !slices.ContainsFunc(s.processes(), mayBeServer) {
			return nil, nil, errors.New("it needs the processes of both servers on Linux, outside containers; name running servers with --server-pid")
		}
		for _, id := range s.processes() {
			if inspect.IsJVM(id) {
				g.memory = residentOfJVM
			}
		}
	}
	if _, err := g.read(ctx); err != nil || g.memory == resident {
		return g, nil, err
	}

	for _, command := range javaCommands {
		errs := onBoth(func(side int) error { return reading{}.addJVMs(ctx, servers[side].Source, command) })
		if err := errs.first(); err != nil {
			notes = append(notes, notCompared("leaks of "+command.subject, err.Error()))
		} else {
			g.commands = append(g.commands, command)
		}
	}
	return g, notes, nil
}

// mayBeServer is false for a process that listens at no TCP port, such as "docker run".
func mayBeServer(id int) bool {
	addresses, isKnown := inspect.Listeners(id)
	return len(addresses) > 0 || !isKnown // the first reading explains a missing permission
}

func (s Server) processes() []int {
	if s.PID != 0 {
		return []int{s.PID}
	}
	return inspect.Processes(s.Source)
}

func (g *gauge) read(ctx context.Context) (readings, error) {
	both := readings{{}, {}}
	errs := onBoth(func(side int) error {
		for _, command := range g.commands {
			if err := both[side].addJVMs(ctx, g.servers[side].Source, command); err != nil {
				return err
			}
		}

		for _, id := range g.servers[side].processes() {
			if err := both[side].addProcess(id, g.memory); err != nil && !errors.Is(err, fs.ErrNotExist) { // a child may have ended
				return err
			}
		}
		if both[side][g.memory] == 0 {
			return errors.New("its process has ended")
		}
		return nil
	})
	return both, errs.first()
}

// Indexes of the servers.
const (
	oldSide = 0
	newSide = 1
)

// failures has the error of each server.
type failures [2]error

func (f failures) first() error { return cmp.Or(f[oldSide], f[newSide]) }

// onBoth treats both servers at the same time, so that their timers see the same.
func onBoth(do func(side int) error) (errs failures) {
	var both sync.WaitGroup
	for side, name := range []string{"old", "new"} {
		both.Go(func() {
			if err := do(side); err != nil {
				errs[side] = fmt.Errorf("the %s server: %w", name, err)
			}
		})
	}

	both.Wait()
	return errs
}
