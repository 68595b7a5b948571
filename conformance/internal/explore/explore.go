// Package explore sends the same generated sequences to two servers, and reports the differences that repeat. Package sequence makes
// and shortens the sequences, and package compare finds the differences. docs/testing-a-server.md describes a run.
//
// A run compares the outcome of each request, the entries of lists in any order, the properties that clients read, and what each
// subscriber and listener was told last. Times, ids, the number of pushes and the data of others never count. No sequence has
// switches, restarts, pushes over UDP, health checks, releases for a tag, malformed messages, or two writes at the same moment.
package explore

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Options say what to compare.
type Options struct {
	Target, Other Server
	// OtherName is what reports call the second server: "the reference server".
	OtherName string
	Seed      uint64
	// Budget is how long the search takes. The differences are examined after it.
	Budget time.Duration
	// Areas is empty for all.
	Areas []sequence.Area
	// IsStrict also compares statuses, codes and texts.
	IsStrict bool
	// FailFast ends the run with the first finding.
	FailFast bool
	// Lanes is the number of sequences at a time.
	Lanes int
	// HistoryRows limits the rows that the run leaves in the history of a server that is not disposable.
	HistoryRows int
	// Replay are sequences to try in place of generated ones.
	Replay []sequence.Sequence
	// Known and Expectations are differences that are no findings.
	Known        []Known
	Expectations []reports.Expectation
	// Doubt says why a difference does not prove a fault of the target, "" if it does.
	Doubt string
	// Obstacle is that doubt for programs. It may be empty.
	Obstacle reports.Obstacle
	// Dir gets the files of findings.
	Dir string
	// Notify gets lines about the progress.
	Notify func(string)
}

// explore prepares both servers, searches and examines. The explorer has the results.
func explore(ctx context.Context, o Options) (e *explorer, err error) {
	e = &explorer{
		Options: o, lanes: make(chan struct{}, o.Lanes),
		suspects: map[string][]suspect{}, unexamined: map[string]bool{},
		tally: tally{steps: map[string]int{}, pairs: map[[2]string]bool{}, excused: map[string]bool{}, expected: map[string]bool{}},
	}
	withCallers := ChecksLogins(ctx, o.Target.Target) && ChecksLogins(ctx, o.Other.Target)
	if withCallers {
		o.Notify("creating users, and waiting until the servers know their permissions")
	}
	var closeTarget, closeOther func()
	var both sync.WaitGroup
	both.Go(func() { e.target, closeTarget = o.Target.open(ctx, withCallers) })
	both.Go(func() { e.other, closeOther = o.Other.open(ctx, withCallers) })
	both.Wait()
	defer closeTarget()
	defer closeOther()
	if e.target.isRestricted || e.other.isRestricted {
		e.Doubt = "the user of --user is no administrator"
		e.Obstacle = reports.ObstacleNoAdministrator
	}
	defer e.showProgress()()
	if len(o.Replay) > 0 {
		return e, e.replay(ctx)
	}
	e.generate(ctx)
	return e, nil
}

// generate searches for the time of the budget. With FailFast, it interrupts the search for each difference.
func (e *explorer) generate(ctx context.Context) {
	g := sequence.NewGenerator(e.Seed, e.permits)
	if g == nil {
		return
	}
	var number atomic.Uint64
	for left := e.Budget; ; {
		deadline := time.Now().Add(left)
		e.search(ctx, g, &number, deadline)
		left = time.Until(deadline)
		wasInterrupted := e.FailFast && e.hasSuspects()
		e.examine(ctx, shorteningTime)
		if !wasInterrupted || e.hasSuspects() || len(e.findings) > 0 {
			return
		}
	}
}

// replay tries the sequences of files. They stay as they are.
func (e *explorer) replay(ctx context.Context) error {
	for _, q := range e.Replay {
		for _, step := range q {
			if o := e.obstacleTo(step); o.reason != "" {
				return fmt.Errorf("the step %s cannot be sent: %s", step, o.reason)
			}
		}
		if !e.reserveHistory(q, 1+firstRound, 1) {
			return errors.New("the sequences would leave more rows of history than --history-rows allows")
		}
	}
	var all sync.WaitGroup
	for _, q := range e.Replay {
		all.Go(func() { e.note(e.try(ctx, q, calm)) })
	}
	all.Wait()
	e.examine(ctx, 0)
	return nil
}

// showProgress notifies every ten seconds until stop is called.
func (e *explorer) showProgress() (stop func()) {
	start := time.Now()
	ticker := time.NewTicker(10 * time.Second)
	stopped := make(chan struct{})
	var showing sync.WaitGroup
	showing.Go(func() {
		for {
			select {
			case <-ticker.C:
				e.Notify(fmt.Sprintf("%3.0fs  %s", time.Since(start).Seconds(), e.progress()))
			case <-stopped:
				return
			}
		}
	})
	return func() {
		ticker.Stop()
		close(stopped)
		showing.Wait()
	}
}

func (e *explorer) progress() string {
	e.mu.Lock()
	defer e.mu.Unlock()
	return fmt.Sprintf("sequences compared: %d, differences to examine: %d, repeated: %d", e.sequences, len(e.suspects), len(e.findings))
}
