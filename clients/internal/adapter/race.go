package adapter

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// statusOfRace is how the race detector of Go ends a program.
const statusOfRace = "exit status 66"

// RaceError says that the race detector of Go has ended an adapter. It wraps ErrEnded.
type RaceError struct {
	// Stacks is the report of the detector, with one line for each frame.
	Stacks string
}

func (e *RaceError) Unwrap() error { return ErrEnded }

func (e *RaceError) Error() string {
	places := strings.Join(e.accesses(), " and ")
	return fmt.Sprintf("%v with a DATA RACE in %s", ErrEnded, places)
}

// Title names the race by its two functions. It is the same in each run, whichever access has come first.
func (e *RaceError) Title() string {
	var functions []string
	for _, frame := range e.accesses() {
		function, _, _ := strings.Cut(frame, frameSeparator)
		functions = append(functions, function)
	}

	slices.Sort(functions)
	return "DATA RACE in " + strings.Join(slices.Compact(functions), " and ")
}

// accesses returns the innermost frames of the first two stacks. It skips the frames by which Go itself reaches a map or a slice.
func (e *RaceError) accesses() (frames []string) {
	isFound := false
	for line := range strings.Lines(e.Stacks) {
		frame, isFrame := strings.CutPrefix(strings.TrimSuffix(line, "\n"), frameIndent)

		switch {
		case !isFrame:
			isFound = false
		case !isFound && len(frames) < 2 && !frameOfRuntime.MatchString(frame):
			frames = append(frames, frame)
			isFound = true
		}
	}
	return frames
}

const (
	frameIndent    = "  "
	frameSeparator = " at "
)

var (
	raceReport = regexp.MustCompile(`(?s)WARNING: DATA RACE\n(.*?)\n={18}`)
	// frameOfReport matches a function and, in the next line, its file. The first group leaves out the import path.
	frameOfReport  = regexp.MustCompile(`(?m)^  (?:[^\s(\[]*/)?(.+)\(\)\n +(.+:\d+).*$`)
	frameOfRuntime = regexp.MustCompile(`^(runtime|maps|atomic|race)\.`)
)

// race returns the first data race in the output, or nil.
func (t *Tail) race() *RaceError {
	report := raceReport.FindStringSubmatch(strings.ReplaceAll(t.visible(), "\r\n", "\n"))
	if report == nil {
		return nil
	}

	stacks := frameOfReport.ReplaceAllStringFunc(report[1], func(frame string) string {
		parts := frameOfReport.FindStringSubmatch(frame)
		return frameIndent + parts[1] + frameSeparator + path.Base(parts[2])
	})
	return &RaceError{Stacks: plaintext.Escape(withoutRepetitions(stacks))}
}

// withoutRepetitions keeps each frame once in each stack. After a loop of reconnections, the detector can print the same frames dozens
// of times.
func withoutRepetitions(stacks string) string {
	var all []string
	for stack := range strings.SplitSeq(stacks, "\n\n") {
		var lines []string
		for line := range strings.SplitSeq(stack, "\n") {
			if !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
		all = append(all, lines...)
	}
	return strings.Join(all, "\n")
}
