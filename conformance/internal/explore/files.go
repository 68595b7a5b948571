package explore

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations"
)

// save writes the sequence of a finding, and its script if it has one. It returns the name of the first file.
func (e *explorer) save(f finding) (file string, err error) {
	if err := os.MkdirAll(e.Dir, 0o755); err != nil {
		return "", fmt.Errorf("save the findings: %w", err)
	}
	base := filepath.Join(e.Dir, strings.TrimPrefix(f.ids[0], prefix))
	if err := atomicfile.WriteFile(base+".yaml", f.sequence.Marshal(headline(f.attempt, f.ids[0])), 0o644); err != nil {
		return "", err
	}
	if text, isPossible := e.script(f); isPossible {
		err = atomicfile.WriteFile(base+".sh", []byte(text), 0o755)
	}
	return base + ".yaml", err
}

// script returns the requests of a finding as commands of curl, and then those that undo them. It returns false if curl cannot send one.
func (e *explorer) script(f finding) (text string, isPossible bool) {
	d := f.differences[f.ids[0]]
	steps := f.upTo(d.Step)
	lines := []string{
		"#!/bin/sh",
		"# " + plaintext.Line(headline(f.attempt, f.ids[0])),
		"# Found:    " + plaintext.Line(d.Found),
		"# Expected: " + plaintext.Line(d.Expected),
		`: "${NACOS:?set NACOS to the URL of a server, such as http://127.0.0.1:8848/nacos, and TOKEN if it needs a login}"`,
	}
	for i, step := range steps {
		r, hasRequest := sequence.Call{Step: step, Names: f.target.names}.Request()
		needsMoreThanCurl := r.Payload != nil || r.Body != "" || step.Operation().NeedsID || step.Operation().Area == sequence.Accounts
		if !hasRequest || needsMoreThanCurl || callerOf(step) != "" {
			return "", false
		}
		command := operations.Curl(r.HTTPRequest, "NACOS")
		if formatOf(step, steps) == view.Content { // type and checksum are headers
			command += " -i"
		}
		lines = append(lines, command)
		if step.Operation().IsWrite {
			lines = append(lines, fmt.Sprintf("sleep %.0f", math.Ceil((steps[:i+1].Delay()+client.VisibleWithin()).Seconds())))
		}
	}
	lines = append(lines, "# Clean up.")
	for _, r := range slices.Backward(undoRequests(steps, f.target.names, e.target.Target.API)) {
		lines = append(lines, operations.Curl(r.HTTPRequest, "NACOS")+" >/dev/null")
	}
	return strings.Join(lines, "\n") + "\n", true
}
