//go:build linux

package operator

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// Variables are the values that an operator gives to variables of the shell. They are exported.
type Variables map[string]string

// Options describe the shells of an operator.
type Options struct {
	// Shell is the path of dash or bash.
	Shell       string
	Environment []string
	// Variables has the values for each node. Blocks that run once get the values of the first node.
	Variables []Variables
	// Log receives the blocks and their output, a line at a time, from several goroutines.
	Log func(string)
	// IsAnnounced reports whether the output of a failed comparison has only losses that the runbook has announced. The operator
	// then restores them. It may be nil.
	IsAnnounced func(output string) bool
	// PastesAgain reports whether Follow repeats a block that has failed so many times. It may be nil.
	PastesAgain func(f *Failure, times int) bool
}

// Operator has a shell for each node, and a second shell for the run that watches.
type Operator struct {
	Options
	Blocks Blocks
	// Watched has the result of each run that has watched an upgrade.
	Watched []Result
	// LastComparison is the output of the latest block that has compared the nodes with a backup.
	LastComparison string

	// shells ends with the second shell.
	shells     []*Shell
	isWatching bool
}

// Failure is a block whose exit code is not 0.
type Failure struct {
	Block
	Node int
	Result
}

func (f *Failure) Error() string {
	return fmt.Sprintf("a block of %q has ended with %d at node %d:\n%s\n%s", f.Section, f.Exit, f.Node, f.Text, f.Output)
}

// New opens the shells, and pastes the first block of a runbook, whose functions must be in the folder WORK.
func New(ctx context.Context, markdown string, options Options) (*Operator, error) {
	o := &Operator{Options: options, Blocks: Parse(markdown)}
	for _, values := range append(slices.Clone(o.Variables), o.Variables[0]) {
		if err := o.open(ctx, values); err != nil {
			o.Close()
			return nil, err
		}
	}
	return o, nil
}

func (o *Operator) open(ctx context.Context, values Variables) error {
	shell, err := startShell(o.Shell, o.Environment, o.Log)
	if err != nil {
		return err
	}
	o.shells = append(o.shells, shell)

	// Root has these aliases on Red Hat and its relatives. Their questions would read the lines that follow.
	texts := []string{"alias cp='cp -i' mv='mv -i' rm='rm -i'", "cd " + plaintext.ShellWord(values["WORK"])}
	for _, b := range o.Blocks {
		if b.Where == runbook.EachShell {
			texts = append(texts, b.Text)
		}
	}
	for _, text := range texts {
		result, err := shell.Paste(ctx, text)
		if err != nil || result.Exit != 0 {
			return fmt.Errorf("expected the shell to accept the first blocks, found %v: %s", result.Exit, fmt.Sprint(result.Output, err))
		}
	}
	return o.Set(ctx, len(o.shells)-1, values)
}

// Set changes variables in the shell of a node.
func (o *Operator) Set(ctx context.Context, node int, values Variables) error {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(values)) {
		lines = append(lines, "export "+name+"="+plaintext.ShellWord(values[name]))
	}
	_, err := o.shells[node].Paste(ctx, strings.Join(lines, "\n"))
	return err
}

// Paste pastes a block into the shell of a node. It returns a *Failure unless the exit code is 0.
func (o *Operator) Paste(ctx context.Context, node int, b Block) (Result, error) {
	o.Log(fmt.Sprintf("\n## %s (node %d)\n%s", b.Section, node, b.Text))
	result, err := o.shells[node].Paste(ctx, b.Text)
	if b.isComparison() {
		o.LastComparison = result.Output
	}
	if err == nil && result.Exit != 0 {
		err = &Failure{Block: b, Node: node, Result: result}
	}
	return result, err
}

// pasteUntilDone is Paste for an operator who repeats a block.
func (o *Operator) pasteUntilDone(ctx context.Context, node int, b Block) error {
	_, err := o.Paste(ctx, node, b)
	return o.repeatAfter(ctx, err)
}

// repeatAfter pastes the block of a failure again, as often as the operator wants to.
func (o *Operator) repeatAfter(ctx context.Context, err error) error {
	for times := 1; ; times++ {
		failure, hasFailed := errors.AsType[*Failure](err)
		if !hasFailed || o.PastesAgain == nil || !o.PastesAgain(failure, times) {
			return err
		}
		_, err = o.Paste(ctx, failure.Node, failure.Block)
	}
}

// Follow pastes blocks where they belong, up to the first failure.
func (o *Operator) Follow(ctx context.Context, blocks Blocks) error {
	for len(blocks) > 0 {
		var err error
		count := 1
		switch blocks[0].Where {
		case runbook.EachNode, runbook.AfterAllNodes:
			count = countForOneNode(blocks)
			err = o.onEachNode(ctx, blocks[:count])
		case runbook.Once:
			err = o.once(ctx, blocks[0], blocks[1:])
		case runbook.SecondShell:
			err = o.startWatching(ctx, blocks[0])
		}
		if err != nil {
			return err
		}
		blocks = blocks[count:]
	}
	return nil
}

// countForOneNode returns how many of the first blocks are pasted on one node before the next node.
func countForOneNode(blocks Blocks) int {
	for i, b := range blocks {
		if b.Where != blocks[0].Where || b.Section != blocks[0].Section {
			return i
		}
	}
	return len(blocks)
}

func (o *Operator) onEachNode(ctx context.Context, blocks Blocks) error {
	for node := range o.Variables {
		for _, b := range blocks {
			if err := o.pasteUntilDone(ctx, node, b); err != nil {
				return err
			}
		}
	}
	return nil
}

func (o *Operator) once(ctx context.Context, b Block, later Blocks) error {
	if b.isComparison() {
		if err := o.stopWatching(ctx); err != nil {
			return err
		}
	}

	result, err := o.Paste(ctx, 0, b)
	hasFindings := result.Exit == 1
	offersRestore := len(later) > 0 && later[0].Where == runbook.AfterLoss
	if hasFindings && offersRestore && o.IsAnnounced != nil && o.IsAnnounced(result.Output) {
		applied := later[0]
		applied.Text += " --apply"
		return o.pasteAll(ctx, later[0], applied, b)
	}
	return o.repeatAfter(ctx, err)
}

func (o *Operator) pasteAll(ctx context.Context, blocks ...Block) error {
	for _, b := range blocks {
		if err := o.pasteUntilDone(ctx, 0, b); err != nil {
			return err
		}
	}
	return nil
}

func (o *Operator) secondShell() *Shell { return o.shells[len(o.shells)-1] }

func (o *Operator) startWatching(ctx context.Context, b Block) error {
	const signal = "Upgrade the servers now"
	o.Log(fmt.Sprintf("\n## %s\n%s", b.Section, b.Text))
	if err := o.secondShell().enter(b.Text + "; " + printExit); err != nil { // the run would take another line for Enter
		return err
	}

	result, err := o.secondShell().await(ctx, signal)
	if err == nil && !strings.Contains(result.Output, signal) {
		err = &Failure{Block: b, Result: result}
	}
	o.isWatching = err == nil
	return err
}

func (o *Operator) stopWatching(ctx context.Context) error {
	if !o.isWatching {
		return nil
	}
	o.isWatching = false
	if err := o.secondShell().enter(""); err != nil {
		return err
	}

	result, err := o.secondShell().await(ctx, exitMark)
	o.Watched = append(o.Watched, result)
	return err
}

// PrepareRetry pastes the block that makes room for another attempt at a step.
func (o *Operator) PrepareRetry(ctx context.Context, step int) error {
	isOther := func(b Block) bool { return b.Where != runbook.BeforeRetry }
	return o.pasteAll(ctx, slices.DeleteFunc(o.Blocks.BackFromBackups(step), isOther)...)
}

// Close ends the shells.
func (o *Operator) Close() {
	for _, shell := range o.shells {
		shell.Close()
	}
}
