package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/reports"
)

// tasksOfCells are the tasks that the table of clients has for a server without authentication.
var tasksOfCells = []*task{
	registering, stayingAlive, discovering, querying, subscribing, subscribingEarly, losingLast, losingClosed,
	reading, readingEarly, listening, listeningEarly,
}

// cell is a row and a column of the table of clients.
type cell struct{ client, column string }

// row returns the id of the row that stands for the SDK.
func (s *sdk) row() string {
	isFirstMajor := strings.HasPrefix(s.version, "1.")

	switch {
	case s.language == "golang" && isFirstMajor:
		return "go1"
	case s.language == "golang":
		return "go"
	case s.language != "java":
		return s.language
	case isFirstMajor:
		return "java1"
	}
	return "java2"
}

// compare fails unless each cell of the SDKs says what they do on the server.
func compare(ctx context.Context, server, report string, sdks []*sdk, out io.Writer) error {
	address, err := netip.ParseAddrPort(server)
	if err != nil || !address.Addr().IsLoopback() {
		return fmt.Errorf("-server: expected a loopback address with a port, such as 127.0.0.1:8848, found %q", server)
	}

	table, err := readTable(report)
	if err != nil {
		return err
	}

	failed := make([]map[*task]error, len(sdks))
	var running errgroup.Group
	for i, s := range sdks {
		running.Go(func() (err error) {
			failed[i], err = s.failedTasks(ctx, address)
			return err
		})
	}
	if err := running.Wait(); err != nil {
		return err
	}

	failures := map[cell][]error{}
	for i, s := range sdks {
		s.enterFailures(failed[i], failures)
	}

	agreeing := 0
	for _, client := range table {
		for _, said := range client.Tasks {
			found, isTried := failures[cell{client.ID, said.Task}]
			if isTried && compareCell(out, client.Name, said, found) {
				agreeing++
			}
		}
	}

	fmt.Fprintf(out, "%d of %d cells agree\n", agreeing, len(failures))
	if agreeing < len(failures) {
		return errors.New("the table of clients differs from what the SDKs do")
	}
	return nil
}

func readTable(name string) ([]reports.ClientResult, error) {
	file, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}

	var report struct{ Clients []reports.ClientResult }
	if err := json.Unmarshal(file, &report); err != nil {
		return nil, fmt.Errorf("expected the report.json of a conformance run in %s: %w", name, err)
	}
	return report.Clients, nil
}

// compareCell prints the cell, unless it works and says so.
func compareCell(out io.Writer, client string, said reports.TaskResult, failures []error) (agrees bool) {
	found := reports.TaskWorks
	if len(failures) > 0 {
		found = reports.TaskBroken
	}
	if found == reports.TaskWorks && said.State == found {
		return true
	}

	verdict := "differs"
	if said.State == found {
		verdict = "agrees"
	}

	fmt.Fprintf(out, "%s, %s: %s\n  table: %s %s\n", client, said.Task, verdict, said.State, said.Reason)
	for _, err := range failures {
		fmt.Fprintf(out, "  %v\n", err)
	}
	return said.State == found
}

func (s *sdk) enterFailures(failed map[*task]error, failures map[cell][]error) {
	for _, t := range tasksOfCells {
		at := cell{s.row(), t.column}
		found := failures[at]
		if failed[t] != nil {
			found = append(found, fmt.Errorf("%s, %w", s, t.failure(failed[t])))
		}
		failures[at] = found
	}
}

// failedTasks returns the tasks that fail twice on a server, and work on the reference server: the table does not blame a server for a
// defect of an SDK. The second try has its own process, because another task may have ended the first.
func (s *sdk) failedTasks(ctx context.Context, server netip.AddrPort) (map[*task]error, error) {
	suspects, err := s.doOn(ctx, server, tasksOfCells)
	if err != nil {
		return nil, err
	}

	controls := newControls(slices.Collect(maps.Keys(suspects)))
	if err := s.try(ctx, slices.Collect(maps.Values(controls)), fullPatience); err != nil {
		return nil, err
	}

	var mu sync.Mutex
	failed := map[*task]error{}

	var running errgroup.Group
	for t, control := range controls {
		if control.last.failure != nil {
			fmt.Fprintf(s.log, "%s: not counted, because it fails on the reference server too: %v\n", s, t.failure(control.last.failure))
			continue
		}

		running.Go(func() error {
			again, err := s.doOn(ctx, server, []*task{t})

			mu.Lock()
			defer mu.Unlock()
			maps.Copy(failed, again)
			return err
		})
	}
	return failed, running.Wait()
}

// doOn does the tasks in one process, and returns those that fail.
func (s *sdk) doOn(ctx context.Context, server netip.AddrPort, tasks []*task) (map[*task]error, error) {
	p, err := s.open(ctx)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s, err)
	}
	defer p.close()

	failures := make([]error, len(tasks))
	var running sync.WaitGroup
	for i, t := range tasks {
		if t != losingClosed || p.conn.Hello.Has(adapter.GRPC) {
			running.Go(func() { failures[i] = doOnServer(p.newApplication(ctx, fullPatience), server, t) })
		}
	}
	running.Wait()

	failed := map[*task]error{}
	for i, t := range tasks {
		if failures[i] != nil {
			failed[t] = failures[i]
		}
	}
	return failed, ctx.Err()
}
