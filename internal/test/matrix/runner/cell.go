//go:build linux

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/matrix"
	"github.com/nacos-tck/nacos-tck/internal/test/matrix/official"
)

// cellArgument makes this program run one cell. The next argument has its options as JSON, and the output has its result.
const cellArgument = "-isolated-cell"

// runIsolated runs a cell in a second process of this program. When ctx ends, that process is killed with all that it has started.
func runIsolated(ctx context.Context, o official.Options) (result matrix.Result, err error) {
	if err := os.Mkdir(o.Work, 0o700); err != nil {
		return result, err
	}
	encoded, err := json.Marshal(o)
	if err != nil {
		return result, err
	}
	command := exec.CommandContext(ctx, "/proc/self/exe", cellArgument, string(encoded))
	command.SysProcAttr = official.Isolation()
	command.Stderr = os.Stderr
	output, err := command.Output()
	_, hasCrashed := errors.AsType[*exec.ExitError](err)
	switch {
	case ctx.Err() != nil:
		return result, ctx.Err()
	case hasCrashed: // the other cells can still run
		return matrix.Result{Error: "the process of the cell has ended with " + err.Error()}, nil
	case err != nil:
		return result, fmt.Errorf("run it in namespaces of its own, which needs root or user namespaces: %w", err)
	}
	err = json.Unmarshal(output, &result)
	return result, err
}

// runCell is the second process.
func runCell(encoded string) error {
	var o official.Options
	if err := json.Unmarshal([]byte(encoded), &o); err != nil {
		return err
	}
	o.Notify = func(text string) {
		fmt.Fprintf(os.Stderr, "%s %s: %s\n", time.Now().Format(time.TimeOnly), o.Cell.Name(), text)
	}
	return json.NewEncoder(os.Stdout).Encode(official.Run(context.Background(), o))
}
