//go:build linux

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/official"
	"github.com/nacos-tck/nacos-tck/internal/test/operator"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// besideRunbook is the heading in the log for commands that are no blocks of the runbook.
const besideRunbook = "Beside the runbook"

var shellWord = plaintext.ShellWord

// round takes one cluster through all versions.
type round struct {
	options
	server   *mysql.Server
	schema   *mysql.Schema
	markdown string
	operator *operator.Operator
	// log gets all that the shells print.
	log *log.Logger
}

func (r *round) note(format string, args ...any) {
	say(fmt.Sprintf(format, args...))
	r.log.Printf("== "+format, args...)
}

func (r *round) run(ctx context.Context) error {
	file, err := os.Create(filepath.Join(r.Out, "shells.log"))
	if err != nil {
		return err
	}
	defer file.Close()
	r.log = log.New(file, "", log.Ltime)

	if err := r.setUp(ctx); err != nil {
		return err
	}
	if err := r.startFirstVersion(ctx); err != nil {
		return err
	}
	for step := 1; step < len(r.Path); step++ {
		if slices.Contains(r.Back, step) {
			if err := r.goForwardAndBack(ctx, step); err != nil {
				return err
			}
		}
		if err := r.goForward(ctx, step); err != nil {
			return err
		}
	}
	return r.restartLastVersion(ctx)
}

func (r *round) setUp(ctx context.Context) (err error) {
	if err := official.SetUpNamespaces(r.Work, 0); err != nil {
		return err
	}
	if err := r.startDatabase(ctx); err != nil {
		return err
	}
	if err := cmp.Or(r.install(), r.writeRunbook(), answerHealthChecks()); err != nil {
		return err
	}

	// The clients of the database are beside its server, unless they are on the PATH.
	path := strings.Join([]string{filepath.Dir(r.Program), filepath.Dir(r.Database), os.Getenv("PATH")}, ":")
	r.operator, err = operator.New(ctx, r.markdown, operator.Options{
		Shell: "bash", Environment: append(os.Environ(), "PATH="+path, "HOME="+r.Work, "XDG_CACHE_HOME="+r.Work),
		Variables: r.variables(), Log: func(line string) { r.log.Print(line) }, IsAnnounced: r.isAnnounced, PastesAgain: r.pastesAgain,
	})
	if err != nil {
		return err
	}

	about, err := r.enter(ctx, `mysqldump --version && with_db mysql -N -e "SELECT VERSION(); SHOW VARIABLES LIKE 'gtid_mode'; SHOW GRANTS"`)
	r.note("the database:\n%s", about)
	return err
}

// pastesAgain gives a block a few more attempts, because a busy machine makes queries time out. The output names each repetition.
func (r *round) pastesAgain(f *operator.Failure, times int) bool {
	const attempts, pause = 3, 15 * time.Second
	if times == attempts {
		return false
	}
	_, reason, _ := strings.Cut(f.Output, "STOP: ")
	r.note("REPEATING a block of %q at node %d: %s", f.Section, f.Node, plaintext.Cut(plaintext.Line(reason), 200))
	time.Sleep(pause)
	return true
}

// writeRunbook writes the files that a rehearsal of this path on MySQL would write.
func (r *round) writeRunbook() error {
	book := runbook.Runbook{RanOnMySQL: true, Deployment: runbook.Deployment{
		Addresses: addresses(), ContextPath: "/nacos", IsCluster: true, HasDatabase: true, NeedsLogin: true,
	}}
	for i, d := range r.Path[1:] {
		hop := runbook.Hop{From: r.Path[i].Version, To: d.Version, Schema: r.schema.Changes(i)}
		from, fromErr := plan.ParseRelease(hop.From)
		to, toErr := plan.ParseRelease(hop.To)
		if err := errors.Join(fromErr, toErr); err != nil {
			return err
		}
		hop.Findings = plan.NewPlan(plan.Deployment{}, from, to).Findings
		book.Hops = append(book.Hops, hop)
	}

	const result = "This runbook was written for a test, without a rehearsal."
	r.markdown = book.Markdown(result)

	return book.Save(r.Out, result)
}

// enter runs a command that is no block of the runbook, and returns its output.
func (r *round) enter(ctx context.Context, command string) (string, error) {
	result, err := r.operator.Paste(ctx, 0, operator.Block{Section: besideRunbook, Text: command})
	return result.Output, err
}

// once is enter for a command that may be repeated.
func (r *round) once(ctx context.Context, command string) error {
	return r.operator.Follow(ctx, operator.Blocks{{Section: besideRunbook, Where: runbook.Once, Text: command}})
}

// onAllNodes runs each command on all nodes before the next command.
func (r *round) onAllNodes(ctx context.Context, commands ...string) error {
	for _, command := range commands {
		if err := r.operator.Follow(ctx, operator.Blocks{{Section: besideRunbook, Where: runbook.EachNode, Text: command}}); err != nil {
			return err
		}
	}
	return nil
}

// restartAll stops all nodes in a folder at once, and starts them again.
func (r *round) restartAll(ctx context.Context, folder string) error {
	return r.onAllNodes(ctx, "kill $(the_process "+folder+")", "wait_for is_stopped", "start_node "+folder, `wait_for is_healthy_member "$URL"`)
}

// beginStep unpacks the new release of a step, and sets OLD and NEW.
func (r *round) beginStep(ctx context.Context, step int) error {
	if err := r.unpack(step); err != nil {
		return err
	}
	for node := range nodeCount {
		if err := r.operator.Set(ctx, node, operator.Variables{"OLD": r.folder(node, step-1) + "/", "NEW": r.folder(node, step) + "/"}); err != nil {
			return err
		}
	}
	return nil
}

// startFirstVersion ends with a restart, because servers in use have files that new servers lack.
func (r *round) startFirstVersion(ctx context.Context) error {
	r.note("starting %s", r.Path[0].Version)
	err := inOrder(
		func() error { return r.beginStep(ctx, 1) },
		func() error { return r.useJavaFor(ctx, 0) },
		func() error { return r.onAllNodes(ctx, `start_node "$OLD"`) },
		func() error { return r.awaitFirstStart(ctx) },
		func() error { return r.write(ctx, "seed.yaml", seed()) },
		func() error {
			return r.restartAll(ctx, `"$OLD"`)
		},
		// These tables of RocksDB are what 2.0 cannot read.
		func() error { return r.onAllNodes(ctx, `ls "$OLD"/data/protocol/raft/*/log/*.sst`) },
	)
	if err != nil {
		return err
	}
	if err := r.once(ctx, "save_snapshot original.yaml"); err != nil {
		return err
	}
	r.note("%s has its data, and all nodes have been restarted", r.Path[0].Version)
	return nil
}

// inOrder runs some steps, up to the first error.
func inOrder(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// follow takes some blocks of a step forward, in a new folder.
func (r *round) follow(ctx context.Context, step int, blocks operator.Blocks) error {
	err := inOrder(
		func() error { return r.beginStep(ctx, step) },
		func() error { return r.useJavaFor(ctx, step) },
		func() error { return r.operator.Follow(ctx, blocks) },
	)
	if err != nil {
		return err
	}
	watched := r.operator.Watched[len(r.operator.Watched)-1]
	r.note("%s → %s: the comparison has passed; the watching run has ended with %d", r.Path[step-1].Version, r.Path[step].Version, watched.Exit)
	return nil
}

func (r *round) goForward(ctx context.Context, step int) error {
	if err := r.follow(ctx, step, r.operator.Blocks.Forward(step)); err != nil {
		return err
	}
	if err := r.awaitWrites(ctx); err != nil {
		return err
	}
	r.note("%s has survived a restart node by node, and takes writes at every node", r.Path[step].Version)
	return nil
}

// goForwardAndBack takes a step up to its first comparison, publishes a configuration, and takes one way back after the other.
// The first way must keep that configuration, and the second way must drop it.
func (r *round) goForwardAndBack(ctx context.Context, step int) error {
	forward, _ := r.operator.Blocks.Forward(step).Before("Restart")
	toComparison, fromComparison := forward.Before("Check the result")
	return inOrder(
		func() error {
			return r.follow(ctx, step, slices.Concat(toComparison, fromComparison.In("Check the result")))
		},
		func() error {
			return r.write(ctx, "later.yaml", "configs: [{namespace: dev, dataId: "+laterConfig+", content: new}]")
		},
		func() error { return r.useJavaFor(ctx, step-1) },
		func() error { return r.goBack(ctx, r.operator.Blocks.BackWithCurrentData(step), true) },
		func() error { return r.goBack(ctx, r.operator.Blocks.BackFromBackups(step), false) },
		func() error { return r.operator.PrepareRetry(ctx, step) },
	)
}

const laterConfig = "published-after-the-upgrade"

func (r *round) goBack(ctx context.Context, blocks operator.Blocks, keepsChanges bool) error {
	if err := r.operator.Follow(ctx, blocks); err != nil {
		return err
	}
	differences := r.operator.LastComparison
	if strings.Contains(differences, laterConfig) != keepsChanges {
		return fmt.Errorf("expected that only the way with the current data keeps %s, found after %q:\n%s", laterConfig, blocks[0].Section, differences)
	}
	if err := r.awaitWrites(ctx); err != nil {
		return err
	}
	r.note("%s: the comparison has passed, and every node takes writes", blocks[0].Section)
	return nil
}

// restartLastVersion stops all nodes at once, starts them, and compares them with the data of the first version.
func (r *round) restartLastVersion(ctx context.Context) error {
	if err := r.restartAll(ctx, `"$NEW"`); err != nil {
		return err
	}
	if err := r.once(ctx, "compare_with original.yaml original"); err != nil {
		return err
	}
	if err := r.awaitWrites(ctx); err != nil {
		return err
	}
	r.note("PASSED: after a restart of all nodes, %s has all data of %s, and takes writes at every node",
		r.Path[len(r.Path)-1].Version, r.Path[0].Version)
	return nil
}
