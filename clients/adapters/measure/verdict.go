package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// The first try of a change is short, because most callbacks that are late never come. Later tries wait as long as the table of clients.
const (
	firstPatience = 3 * time.Second
	fullPatience  = 10 * time.Second
)

const (
	mostTries = 5
	// batchSize limits the trials of a process, because SDKs keep some memory, threads and sockets of closed clients.
	batchSize = 130
	// batchesAtOnce lets one batch begin while another waits for its last trials.
	batchesAtOnce = 2
)

// measure tries all changes of the messages.
func (s *sdk) measure(ctx context.Context, messages []*message) (tolerated.SDK, error) {
	results := tolerated.SDK{Language: s.language, Versions: []string{s.version}, Messages: map[tolerated.Message]tolerated.Properties{}}

	var tasks []*task
	for _, m := range messages {
		tasks = append(tasks, m.task)
	}
	controls, err := s.workingControls(ctx, tasks)
	if err != nil {
		return results, err
	}

	var trials []*trial
	for _, m := range messages {
		control, works := controls[m.task]
		if !works {
			continue
		}

		properties := m.properties(control.last.events)
		for _, path := range slices.Sorted(maps.Keys(properties)) {
			results.Messages[m.name] = properties
			for _, form := range m.changes(path, properties[path]) {
				trials = append(trials, &trial{task: m.task, message: m, path: path, form: form})
			}
		}
	}

	if err := s.decide(ctx, trials); err != nil {
		return results, err
	}
	for _, t := range trials {
		s.enter(t, results.Messages[t.message.name])
	}
	return results, nil
}

func (s *sdk) enter(t *trial, properties tolerated.Properties) {
	p := properties[t.path]

	switch {
	case t.isTolerated():
	case t.isBreaking():
		p.Breaks = append(p.Breaks, t.form)
	default:
		p.Undecided = append(p.Undecided, t.form)
		fmt.Fprintf(s.log, "%s: undecided: %s, %s %s: worked %d times, failed %d times\n", s, t.message.name, t.path, t.form, t.works, t.breaks)
	}
	properties[t.path] = p
}

// A busy machine can make a task fail, but cannot make it work. So one success is enough, and a failure must be repeated.
func (t *trial) isTolerated() bool { return t.works > t.breaks }
func (t *trial) isBreaking() bool  { return t.breaks >= t.works+2 }
func (t *trial) isDecided() bool   { return t.isTolerated() || t.isBreaking() }

func newControls(tasks []*task) map[*task]*trial {
	controls := map[*task]*trial{}
	for _, t := range tasks {
		controls[t] = &trial{task: t}
	}
	return controls
}

// workingControls runs the tasks without a change. It leaves out the optional tasks that the SDK cannot do, and fails for any other.
func (s *sdk) workingControls(ctx context.Context, tasks []*task) (map[*task]*trial, error) {
	controls := newControls(tasks)
	failed := slices.Collect(maps.Values(controls))

	for range 2 {
		if err := s.try(ctx, failed, fullPatience); err != nil {
			return nil, err
		}
		failed = slices.DeleteFunc(failed, func(t *trial) bool { return t.last.failure == nil })
	}

	for _, t := range failed {
		if !t.task.isOptional {
			return nil, fmt.Errorf("expected that each task works on the unchanged reference server: %w", t.task.failure(t.last.failure))
		}
		delete(controls, t.task)
	}
	return controls, nil
}

// decide repeats the trials until their tries agree.
func (s *sdk) decide(ctx context.Context, trials []*trial) error {
	patience := firstPatience

	for try := range mostTries {
		trials = slices.DeleteFunc(slices.Clone(trials), (*trial).isDecided)
		if len(trials) == 0 {
			break
		}
		fmt.Fprintf(s.log, "%s: try %d of %d changes\n", s, try+1, len(trials))

		var batches errgroup.Group
		batches.SetLimit(batchesAtOnce)
		for batch := range slices.Chunk(trials, batchSize) {
			batches.Go(func() error { return s.count(ctx, batch, patience) })
		}
		if err := batches.Wait(); err != nil {
			return err
		}
		patience = fullPatience
	}
	return nil
}

// count tries the changes beside their controls. A try shows nothing if the SDK has not got the change, or if the control has failed too.
func (s *sdk) count(ctx context.Context, changes []*trial, patience time.Duration) error {
	controls := map[*task]*trial{}

	var trials []*trial
	for _, t := range changes {
		trials = append(trials, t)
		if controls[t.task] == nil {
			controls[t.task] = &trial{task: t.task}
			trials = append(trials, controls[t.task])
		}
	}

	if err := s.try(ctx, trials, patience); err != nil {
		return err
	}

	for _, t := range changes {
		switch {
		case !t.last.isChanged:
		case t.last.failure == nil:
			t.works++
		case controls[t.task].last.failure == nil:
			t.breaks++
		}
	}

	for _, control := range controls {
		if control.last.failure != nil {
			fmt.Fprintf(s.log, "%s: a control has failed: %v\n", s, control.task.failure(control.last.failure))
		}
	}
	return nil
}
