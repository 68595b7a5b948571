//go:build linux

package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/official"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/plan"
)

// runner is one call of the program.
type runner struct {
	options
	store         Store
	matrix        plan.Matrix
	distributions map[string]official.Distribution
	// temp has the unpacked archives, and the files of the cells that run.
	temp string
	// reporting is held while the page is written.
	reporting sync.Mutex
}

// run returns an error unless the latest result of each chosen cell is right.
func run(ctx context.Context, o options) error {
	wanted, err := regexp.Compile(o.cells)
	if err != nil {
		return fmt.Errorf("-cells: %w", err)
	}
	temp, err := launch.NewTempDir(ctx)
	if err != nil {
		return err
	}
	defer temp.Close()
	r := &runner{options: o, temp: temp.Path}
	if err := r.prepare(ctx); err != nil {
		return err
	}
	chosen := slices.DeleteFunc(slices.Concat(r.matrix.Cells(), r.matrix.WritingCells()), func(c plan.Cell) bool {
		_, isAvailable := r.distributions[c.Release]
		return !isAvailable || !wanted.MatchString(c.Name())
	})
	if len(chosen) == 0 {
		return fmt.Errorf("expected a distribution in %s that has a cell with %q in its name, found none", o.dists, o.cells)
	}
	if err := cmp.Or(r.runAll(ctx, chosen), r.writePage(), ctx.Err()); err != nil {
		return err
	}
	return r.conclude(chosen)
}

func (r *runner) prepare(ctx context.Context) (err error) {
	if r.destructive { // these results say nothing about a default run
		r.out = filepath.Join(r.out, "destructive")
		r.page = ""
	}
	if r.store, err = OpenStore(r.out); err != nil {
		return err
	}
	if r.program, err = copyProgram(r.program, r.temp); err != nil {
		return err
	}
	if r.distributions, err = official.Find(ctx, r.dists, filepath.Join(r.temp, "dists"), say); err != nil {
		return err
	}
	stored, err := r.store.Releases()
	r.matrix = plan.Official(slices.Concat(slices.Sorted(maps.Keys(r.distributions)), stored)...)
	return err
}

// copyProgram keeps all cells on the build that their results name, also if the program is built again meanwhile.
func copyProgram(program, dir string) (string, error) {
	content, err := os.ReadFile(program)
	if err != nil {
		return "", err
	}
	copied := filepath.Join(dir, "nacos-tck")
	return copied, os.WriteFile(copied, content, 0o755)
}

func (r *runner) runAll(ctx context.Context, cells []plan.Cell) error {
	var due []plan.Cell
	for _, cell := range cells {
		history, err := r.store.History(cell)
		if err != nil {
			return err
		}
		if len(history) == 0 || r.repeat && !history.IsRight() {
			due = append(due, cell)
		}
	}
	say(fmt.Sprintf("%d of %d cells are to run; their output goes to %s", len(due), len(cells), r.out))
	jobs, ctx := errgroup.WithContext(ctx)
	jobs.SetLimit(r.jobs)
	for _, cell := range due {
		jobs.Go(func() error {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err := r.runOne(ctx, cell); err != nil {
				return err
			}
			return r.writePage()
		})
	}
	return jobs.Wait()
}

// runOne stores the result of a cell, unless the run is interrupted.
func (r *runner) runOne(ctx context.Context, cell plan.Cell) error {
	out, err := r.store.NewAttempt(cell)
	if err != nil {
		return err
	}
	work := filepath.Join(r.temp, cell.Name())
	defer os.RemoveAll(work)
	attempt := Attempt{Cell: cell, Commit: r.commit, Start: time.Now().UTC()}
	attempt.Result, err = runIsolated(ctx, official.Options{
		Cell: cell, Distribution: r.distributions[cell.Release], Program: r.program, Destructive: r.destructive, Out: out, Work: work,
	})
	if err != nil {
		return fmt.Errorf("%s: %w", cell.Name(), err)
	}
	attempt.Seconds = int(time.Since(attempt.Start).Seconds())
	problems := attempt.Problems()
	if len(problems) == 0 {
		say(fmt.Sprintf("%s: right after %d s", cell.Name(), attempt.Seconds))
	} else {
		say(fmt.Sprintf("%s: NOT RIGHT after %d s; see %s\n  %s", cell.Name(), attempt.Seconds, out, strings.Join(problems, "\n  ")))
		keepLogs(work, out)
	}
	return attempt.Save(out)
}

// keepLogs copies the log files of the nodes, as far as they can be read.
func keepLogs(work, out string) {
	folders, _ := filepath.Glob(filepath.Join(work, "node-*", "logs"))
	for _, logs := range folders {
		_ = os.CopyFS(filepath.Join(out, filepath.Base(filepath.Dir(logs))), os.DirFS(logs))
	}
}

func (r *runner) writePage() error {
	if r.page == "" {
		return nil
	}
	r.reporting.Lock()
	defer r.reporting.Unlock()
	return r.store.WritePage(r.page, r.matrix)
}

func (r *runner) conclude(cells []plan.Cell) error {
	var notRight []string
	for _, cell := range cells {
		history, err := r.store.History(cell)
		if err != nil {
			return err
		}
		if !history.IsRight() {
			notRight = append(notRight, cell.Name())
		}
	}
	if len(notRight) > 0 {
		return fmt.Errorf("%d of %d cells are not right; REPEAT=1 runs them again: %s", len(notRight), len(cells), strings.Join(notRight, ", "))
	}
	say(fmt.Sprintf("all %d cells are right", len(cells)))
	return nil
}

func say(text string) { fmt.Println(time.Now().Format(time.TimeOnly), text) }
