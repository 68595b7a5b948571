//go:build linux

// Package operator follows a runbook as an operator does: it pastes the unchanged blocks into interactive shells, one for each node.
// The tests of package runbook use it with stand-ins, and "make runbook" with official distributions.
package operator

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// Block is a block of commands.
type Block struct {
	// Section is the heading above the block.
	Section string
	// Where is the first line of Text, such as runbook.EachNode.
	Where, Text string
}

var comparison = regexp.MustCompile(`\b(compare_|finish_)`)

func (b Block) isComparison() bool {
	return b.Where == runbook.Once && comparison.MatchString(b.Text)
}

// Blocks are in the order of the runbook.
type Blocks []Block

var headingOrBlock = regexp.MustCompile("(?ms)^##+ ([^\n]*)$|^```sh\n(.*?)\n```$")

// Parse returns the blocks of a runbook.
func Parse(markdown string) (all Blocks) {
	section := ""
	for _, found := range headingOrBlock.FindAllStringSubmatch(markdown, -1) {
		if found[1] != "" {
			section = found[1]
			continue
		}
		where, _, _ := strings.Cut(found[2], "\n")
		all = append(all, Block{Section: section, Where: where, Text: found[2]})
	}
	return all
}

// In returns the blocks whose heading matches a regular expression.
func (all Blocks) In(format string, args ...any) (chosen Blocks) {
	heading := regexp.MustCompile(fmt.Sprintf(format, args...))
	for _, b := range all {
		if heading.MatchString(b.Section) {
			chosen = append(chosen, b)
		}
	}
	return chosen
}

// Before divides the blocks before the first one that has a text in its heading. Without such a block, the rest is empty.
func (all Blocks) Before(title string) (first, rest Blocks) {
	for i, b := range all {
		if strings.Contains(b.Section, title) {
			return all[:i:i], all[i:]
		}
	}
	return all, nil
}

// Forward returns the blocks that take a step, which counts from 1.
func (all Blocks) Forward(step int) Blocks { return all.In(`^%d\.\d+ `, step) }

// BackWithCurrentData returns the first way back, with its comparison.
func (all Blocks) BackWithCurrentData(step int) Blocks {
	return all.In(`[Rr]ollback of step %d(, with the current data)?$`, step)
}

// BackFromBackups returns the second way back, with its comparison.
func (all Blocks) BackFromBackups(step int) Blocks {
	return all.In(`[Rr]ollback of step %d(, from the backups)?$`, step)
}
