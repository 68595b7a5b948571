package bench

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/shell"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
)

// workerArgs make nacos-tck carry a part of a fleet.
var workerArgs = []string{"bench", "capacity", "--as-worker", "--disposable"}

// serve is the command of a worker. Without --target, the first line of its input has the address and the login, which so pass no
// remote shell and appear in no list of processes.
func (f *capacityFlags) serve(c *cobra.Command) error {
	orders := bufio.NewReader(c.InOrStdin())
	if f.target.URL == "" {
		line, _ := orders.ReadBytes('\n')
		if err := json.Unmarshal(line, &f.target.Address); err != nil {
			return exit.Usage("--as-worker: expected the address of a server in the input: %w", err)
		}
	}
	if err := checkOverload(&f.target); err != nil {
		return err
	}

	return f.target.Use(c, target.Options{Use: target.Load}, func(servers *target.Servers) error {
		return bench.ServeFleet(c.Context(), servers.Source, orders, c.OutOrStdout())
	})
}

func (f *capacityFlags) searchFromWorkers(c *cobra.Command) error {
	for _, command := range f.workers {
		worker, err := shell.StartPiped(command+" "+strings.Join(workerArgs, " "), c.ErrOrStderr())
		if err != nil {
			return exit.Usage("--worker: %w", err)
		}
		defer worker.Close()

		_ = json.NewEncoder(worker).Encode(f.target.Address) // the search notices a worker that has ended
		f.options.Workers = append(f.options.Workers, worker)
	}
	return f.searchAndJudge(c)
}

// podWorker is the input and the output of a worker in a pod.
type podWorker struct {
	io.Reader
	run *cli.PodRun
}

func (w podWorker) Write(line []byte) (int, error) {
	w.run.Write(string(line))
	return len(line), nil
}

func (f *capacityFlags) searchFromPods(c *cobra.Command, runners *cli.Runners) error {
	// A worker needs only the flags that lead to the server.
	command := cli.PodCommand{Args: workerArgs, Without: []string{"pods"}}
	c.Flags().Visit(func(flag *pflag.Flag) {
		if !f.target.Has(flag) {
			command.Without = append(command.Without, flag.Name)
		}
	})

	var pods errgroup.Group
	for i := range max(1, f.pods.count) {
		replies, output := io.Pipe()
		command.Stdout = output
		run, err := runners.Start(i, command)
		if err != nil {
			return err
		}

		f.options.Workers = append(f.options.Workers, podWorker{replies, run})
		pods.Go(func() error {
			defer output.Close()
			return run.Finish(context.WithoutCancel(c.Context())) // the search ends its workers, also after Ctrl-C
		})
	}

	verdict := f.searchAndJudge(c)
	return cmp.Or(pods.Wait(), verdict)
}
