package snapshot

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// Command is what the commands have in common. Their errors have exit codes.
type Command struct {
	// Options need a Progress.
	Options capture.Options
	// Update, CatchUp, IsSameSource and HealthyInstances are as in restore.Options.
	Update, CatchUp, IsSameSource bool
	HealthyInstances              restore.Choice
	Out                           io.Writer
	// AcceptedLosses are for Cutover and Restore.
	AcceptedLosses []string
	// OldDatabase is only for Cutover, and may be nil.
	OldDatabase *mysql.Existing
	// WithTarget returns a command line with the flags that reach the same servers.
	WithTarget func(words ...string) string
	// Connect calls use with the servers at some URLs, without any write.
	Connect func(urls string, use func(*fixtures.Target) error) error

	// isUndo is true while Restore has the backup of an earlier restore.
	isUndo bool
}

func (c Command) withNodes(ctx context.Context, urls string, use func([]*fixtures.Target) error) error {
	if urls == "" {
		return exit.Usage("expected the servers: name them with --target or --kube")
	}
	return c.Connect(urls, func(t *fixtures.Target) error {
		if t.Cluster != nil && len(t.Cluster.Members) > len(t.All()) {
			c.Options.Progress("to compare the nodes of this cluster, name all of them: " + strings.Join(t.Cluster.Members, ","))
		}
		err := use(t.All())
		if ctx.Err() != nil && exit.Code(err) != reports.ExitInterrupted {
			return exit.With(reports.ExitInterrupted, ctx.Err())
		}
		return err
	})
}

func (c Command) take(ctx context.Context, urls string) (s snapshot.Snapshot, err error) {
	err = c.withNodes(ctx, urls, func(nodes []*fixtures.Target) (err error) {
		c.Options.Skip = redact.IsOfTests
		c.Options.NeedsAllGroups = true
		if s, err = capture.Take(ctx, nodes, c.Options); err != nil {
			return err
		}
		served.Read(ctx, s, nodes, served.Options{Options: c.Options})
		return ctx.Err()
	})
	c.mentionTestData(s, urls)
	return s, err
}

// mentionTestData gives no advice: only the journal knows whether "chaos undo" has anything to do, and Connect has looked there.
func (c Command) mentionTestData(s snapshot.Snapshot, source string) {
	const mostNames = 3

	names := slices.Compact(slices.Sorted(slices.Values(s.Skipped)))
	if len(names) == 0 {
		return
	}
	if len(names) > mostNames {
		names = append(names[:mostNames], "…")
	}

	c.Options.Progress(fmt.Sprintf("left out the test data of nacos-tck in %s (items: %d): %s",
		source, len(s.Skipped), plaintext.Line(strings.Join(names, ", "))))
}

// Save writes the snapshot of some servers to a new file.
func (c Command) Save(ctx context.Context, urls, file string) error {
	if file == "" {
		return exit.Usage("expected the servers and a file: --target 127.0.0.1:8848 --out before.yaml")
	}
	if info, err := os.Stat(file); err == nil && info.Size() > 0 { // it may be the only record of lost data
		return exit.Usage("--out: expected a file that does not exist, found %s: name another or remove it", file)
	}
	if err := atomicfile.Check(file); err != nil {
		return exit.Usage("--out: expected a file that can be written: %w: name another", err)
	}
	c.Options.Clients = true
	s, err := c.take(ctx, urls)
	if err != nil {
		return err
	}
	if err := s.Save(file); err != nil {
		return exit.Defect(err)
	}
	fmt.Fprintf(c.Out, "%s\nWritten: %s\n", s.Text(), file)
	if s.About().Storage == snapshot.ExternalStorage {
		fmt.Fprintln(c.Out, "Its first lines have the SQL that counts what was not saved.")
	}
	if !c.Options.Contents && len(s.Configs) > 0 {
		fmt.Fprintln(c.Out, "It has only hashes of the configurations. To restore or serve them, add --contents.")
	}
	if !s.IsComplete() {
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}

// Diff compares two files or servers.
func (c Command) Diff(ctx context.Context, first, second string, asJSON bool) error {
	before, err := c.load(ctx, first)
	if err != nil {
		return err
	}
	c.Options.Also = before.NamespaceIDs()
	c.Options.Expected = before.Services
	after, err := c.load(ctx, second)
	if err != nil {
		return err
	}
	d := compare.Snapshots(before, after)
	if asJSON {
		err = cli.WriteJSON(c.Out, d)
	} else {
		_, err = fmt.Fprint(c.Out, d.Text())
	}
	switch {
	case err != nil:
		return exit.Defect(err)
	case d.HasLoss() || len(d.DisagreedAfter) > 0:
		return exit.With(reports.ExitFailed, nil)
	case !d.IsComplete():
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}

// load reads a file, or else servers.
func (c Command) load(ctx context.Context, name string) (snapshot.Snapshot, error) {
	if !isFile(name) {
		return c.take(ctx, name)
	}

	s, err := snapshot.Read(name)
	if err != nil {
		return s, exit.With(reports.ExitUsage, err)
	}

	s = s.Within(c.Options.Only).Without(redact.IsOfTests) // as for servers: a dump of serve can have test data
	c.mentionTestData(s, name)

	return s, nil
}

// isFile reports whether an argument names a file, which may be missing, and not servers.
func isFile(name string) bool {
	info, err := os.Stat(name)
	exists := err == nil && !info.IsDir()
	isPath := filepath.IsAbs(name) || strings.HasPrefix(name, ".")

	return exists || isPath || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name))
}
