package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	containerlog "github.com/testcontainers/testcontainers-go/log"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/containers"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/existing"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/inprocess"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/process"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// deploymentFlags select the cluster of a chaos run.
type deploymentFlags struct {
	targetFlags
	image      string
	env        map[string]string
	size       int
	faults     []string
	disposable bool
	// upgraded is the command or image of the new version.
	upgraded string
}

func (f *deploymentFlags) registerTarget(flags *pflag.FlagSet) {
	flags.StringVar(&f.url, "target", "", "`URLs` of all nodes of a running deployment, separated by commas")
	f.registerAccess(flags)
	flags.StringVar(&f.line, "line", "", "Nacos `line` of the servers ("+strings.Join(fixtures.Lines(), ", ")+"); default: detected from their version")
	flags.DurationVar(&f.wait, "wait", 0, "longest `time` to wait for a node that starts; default: "+reports.Duration(chaos.DefaultWait))
}

func (f *deploymentFlags) registerStart(flags *pflag.FlagSet) {
	flags.IntVar(&f.size, "nodes", 3, "`number` of nodes to start")
	flags.StringToStringVar(&f.env, "env", nil, "environment variable of the containers: `NAME=value`; can be repeated")
}

func (f *deploymentFlags) register(flags *pflag.FlagSet) {
	f.registerTarget(flags)
	flags.StringArrayVar(&f.faults, "fault", nil, "how to cause or end a fault at a node of --target: `kind=command`, with {node}, {host} and {port} to be filled in; can be repeated")
	flags.BoolVar(&f.disposable, "disposable", false, "allow the commands of --fault: nobody needs these servers or their data")
	flags.StringVar(&f.process, "process", "", "shell `command` that runs one node, with {node}, {host}, {port}, {members} and {data} to be filled in")
	flags.StringVar(&f.image, "image", "", "container `image` of the nodes")
	f.registerStart(flags)
}

func (f *deploymentFlags) isEmbedded() bool { return f.url+f.process+f.image == "" }

// check returns an error for flags that do not fit together.
func (f *deploymentFlags) check() error {
	const mostNodes = 9
	switch {
	case f.url+f.process+f.image != cmp.Or(f.url, f.process, f.image):
		return exit.Usage("expected one of --target, --process and --image, found several")
	case f.url == "" && (f.size < 1 || f.size > mostNodes):
		return exit.Usage("--nodes: expected 1 to %d, found %d", mostNodes, f.size)
	case f.url == "" && len(f.faults) > 0:
		return exit.Usage("--fault: expected --target; servers that nacos-tck starts need no commands for faults")
	case f.image == "" && len(f.env) > 0:
		return exit.Usage("--env: expected containers that it belongs to")
	case f.grpc != "" && (f.url == "" || len(f.addresses()) > 1):
		return exit.Usage("--grpc: expected a --target with one node; in a cluster, each gRPC port is 1000 above the main port")
	case f.wait < 0:
		return exit.Usage("--wait: expected a time such as 2m, found %s", f.wait)
	case fixtures.CheckLine(f.lineOrDefault()) != nil:
		return exit.Usage("--line: %w", fixtures.CheckLine(f.line))
	case f.isEmbedded():
		return f.checkNoTarget()
	}
	return nil
}

// addresses returns the nodes of --target.
func (f *deploymentFlags) addresses() (nodes []fixtures.Address) {
	for url := range strings.SplitSeq(f.url, ",") {
		a := f.address()
		a.URL = strings.TrimSpace(url)
		nodes = append(nodes, a)
	}
	return nodes
}

// open connects to the cluster, or starts it.
func (f *deploymentFlags) open(c *cobra.Command, o chaos.Options, logs string, clockJumps bool) (cluster.Cluster, error) {
	ctx, notify := c.Context(), notifier(c)
	switch {
	case f.url != "":
		return checked(ctx, existing.Connect, existing.Options{
			Nodes: f.addresses(), Faults: f.faults, Disposable: f.disposable, Wait: f.wait, Unsupported: o.Unsupported, Notify: notify,
		}, func() {})
	case f.process != "":
		return checked(ctx, process.Start, process.Options{
			Command: f.process, Upgrade: f.upgraded, Nodes: f.size, Address: f.address(), Unsupported: o.Unsupported,
			Wait: cmp.Or(f.wait, chaos.DefaultWait), LogDir: logs, Seed: o.Seed, ClockJumps: clockJumps, Notify: notify,
		}, func() { notify("starting the nodes") })
	case f.image != "":
		containerlog.SetDefault(containerlog.NewNoopLogger())
		return checked(ctx, containers.Start, containers.Options{
			Image: f.image, Upgrade: f.upgraded, Nodes: f.size, Env: f.env, Address: f.address(), Unsupported: o.Unsupported,
			Wait: cmp.Or(f.wait, chaos.DefaultWait), LogDir: logs, Notify: notify,
		}, func() { notify("starting the containers") })
	}
	return f.startEmbedded(ctx)
}

// checked opens a cluster, with different exit codes for wrong options and for servers that do not work.
func checked[O interface{ Check() error }, C cluster.Cluster](ctx context.Context, open func(context.Context, O) (C, error), o O, announce func()) (cluster.Cluster, error) {
	if err := o.Check(); err != nil {
		return nil, exit.Usage("%w", err)
	}
	announce()
	return open(ctx, o)
}

func (f *deploymentFlags) startEmbedded(ctx context.Context) (cluster.Cluster, error) {
	return inprocess.Start(ctx, inprocess.Options{Nodes: f.size, Line: f.lineOrDefault()})
}

// notifier returns a function that prints a line of progress.
func notifier(c *cobra.Command) func(string) {
	return func(text string) { fmt.Fprintln(c.ErrOrStderr(), plaintext.Line(text)) }
}

// describe returns the servers as reports name them.
func (f *deploymentFlags) describe(nodes []*fixtures.Target) reports.Target {
	t := reports.Target{Name: cmp.Or(f.url, f.image, nodes[0].Name), Version: nodes[0].Version}
	if f.process != "" {
		t.Name = "cluster of processes"
	}
	if c := nodes[0].Cluster; c != nil && len(c.Members) > len(nodes) {
		t.Notes = []string{fmt.Sprintf("The cluster has %d nodes. To watch each of them, name all with --target: %s.", len(c.Members), strings.Join(c.Members, ","))}
	}
	return t
}
