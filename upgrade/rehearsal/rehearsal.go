// Package rehearsal prepares the rehearsal of an upgrade: servers that are like those of the user, their data, and the runbook.
// Package chaos runs the upgrade itself.
//
// Like the runbook, a cluster of distributions or images starts a new release without the Raft logs that the release cannot read.
// Servers from a command of the user keep their logs.
package rehearsal

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// Options say what to rehearse.
type Options struct {
	// Versions are the first version, the stops on the way, and the last version, named as for target.Spec.With.
	Versions []string
	// Rollback adds a step back by one version at the end.
	Rollback bool
	// Snapshot is the file with the data of the user, or "" for a sample.
	Snapshot string
	// Home is what plan.ReadHome takes, or "".
	Home string
	// Notify gets each line of progress.
	Notify func(string)
}

// Rehearsal is a rehearsal whose options have been checked.
type Rehearsal struct {
	// Spec describes the servers to start.
	Spec target.Spec
	// Steps is the number of times that the cluster changes its version.
	Steps int

	notify   func(string)
	began    time.Time
	data     Data
	original original
	// differences say how the rehearsal is unlike the original deployment.
	differences []string

	// Prepare sets these fields.
	unwritten unwritten
	hasLogin  bool
	runbook   runbook.Runbook
}

// New reads the files of the user, and starts nothing. Its errors are mistakes in the options.
func New(s target.Spec, o Options) (*Rehearsal, error) {
	s, err := withVersions(s, o.Versions)
	if err != nil {
		return nil, err
	}
	steps := len(o.Versions) - 1
	if o.Rollback {
		s.Rollback = true
		steps++
	}

	data, err := ReadData(o.Snapshot)
	if err != nil {
		return nil, fmt.Errorf("--snapshot: %w", err)
	}
	data.isSimulated = s.IsReference()

	var home *plan.Home
	if o.Home != "" {
		home, err = plan.ReadHome(o.Home)
		if err != nil {
			return nil, fmt.Errorf("--home: %w", err)
		}
	}

	like := imitate(newOriginal(data.snapshot, home, versionInName.FindString(filepath.Base(o.Versions[0]))), s)
	return &Rehearsal{
		Spec: like.spec, Steps: steps, notify: o.Notify, began: time.Now(),
		data: data, original: like.original, differences: slices.Concat(like.differences, data.Notes),
	}, nil
}

var versionInName = regexp.MustCompile(`\d\.\d+(\.\d+)*`)

// NeedsLogin reports whether the deployment of the user has authentication on.
func (r *Rehearsal) NeedsLogin() bool { return r.original.needsLogin() }

// SayDifferences comes before the servers start, so that the user can end a rehearsal that would say little.
func (r *Rehearsal) SayDifferences() {
	for _, difference := range r.differences {
		r.notify("unlike your deployment: " + difference)
	}
}

// Prepare gives the old servers their data, and plans the runbook.
func (r *Rehearsal) Prepare(ctx context.Context, servers *target.Servers) error {
	nodes := servers.Cluster.Nodes()
	r.hasLogin = nodes[0].User != ""
	if difference := r.original.otherVersion(nodes[0].Version); difference != "" {
		r.notify("unlike your deployment: " + difference)
		r.differences = append(r.differences, difference)
	}

	r.warnOfSettings(nodes[0].Version, servers.Path)

	left, err := r.data.prepare(ctx, servers.Cluster, r.Spec.Wait, r.notify)
	if err != nil {
		return err
	}
	r.unwritten = left
	r.differences = append(r.differences, left.lines...)

	r.runbook = r.newRunbook(ctx, nodes, servers.Path)
	return nil
}

// warnOfSettings says what the servers have and the user lacks, for each version of the path.
func (r *Rehearsal) warnOfSettings(from string, path []cluster.UpgradeStep) {
	if r.original.lacksPlatform {
		r.notify("like your deployment, the servers name no platform of the database, without which Nacos 2.2 and later do not start")
	}

	for _, step := range path {
		for _, line := range r.original.hiddenProblems(from, step.Version) {
			if !slices.Contains(r.differences, line) {
				r.notify("unlike your deployment: " + line)
				r.differences = append(r.differences, line)
			}
		}
	}
}

// Unwritten counts the items of the snapshot that the old servers lack. It is "" if they have all items.
func (r *Rehearsal) Unwritten() string { return r.unwritten.counts }

// Written returns the data that the old servers have acknowledged.
func (r *Rehearsal) Written() *restore.Acknowledged { return &r.data.written }

// Describe adds the preparation, the runbook and the differences to the header of the run. writesFiles says whether SaveRunbook will be called.
func (r *Rehearsal) Describe(h *reports.Header, writesFiles bool) {
	if r.NeedsLogin() && r.hasLogin {
		h.Target.Notes = append(h.Target.Notes, "Authentication was on, as in your deployment.")
	}
	h.Preparation = time.Since(r.began)

	h.Statements = append(h.Statements, runbookStatement(r.runbook, writesFiles))
	if len(r.differences) > 0 {
		h.Statements = append(h.Statements, reports.Statement{
			Topic: "upgrade-differences", Kind: reports.StatementWarning,
			Text: "The rehearsal differs from your deployment.", Details: r.differences,
		})
	}
}
