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
type RaceError struct{ stacks []stack }

// stack is one part of the detector's report. The first two stacks are the accesses, and the others say where their goroutines began.
type stack struct {
	heading string
	// frames begin with the innermost call.
	frames []frame
}

type frame struct{ function, place string }

func (f frame) String() string { return f.function + " at " + f.place }

func (e *RaceError) Unwrap() error { return ErrEnded }

func (e *RaceError) Error() string {
	var places []string
	for _, access := range e.accesses() {
		places = append(places, access.String())
	}
	return fmt.Sprintf("%v with a DATA RACE in %s", ErrEnded, strings.Join(places, " and "))
}

// Title names the race by its two functions. It is the same in each run, whichever access has come first.
func (e *RaceError) Title() string {
	var functions []string
	for _, access := range e.accesses() {
		functions = append(functions, access.function)
	}

	slices.Sort(functions)
	return "DATA RACE in " + strings.Join(slices.Compact(functions), " and ")
}

// Stacks returns the report, with one line for each frame.
func (e *RaceError) Stacks() string {
	var lines []string
	for _, s := range e.stacks {
		lines = append(lines, s.heading)
		for _, f := range s.frames {
			lines = append(lines, "  "+f.String())
		}
	}
	return strings.Join(lines, "\n")
}

// accesses returns the innermost frames of both accesses. It skips the frames by which Go itself reaches a map or a slice.
func (e *RaceError) accesses() (frames []frame) {
	for _, s := range e.stacks[:min(2, len(e.stacks))] {
		at := slices.IndexFunc(s.frames, func(f frame) bool { return !functionOfRuntime.MatchString(f.function) })
		if at >= 0 {
			frames = append(frames, s.frames[at])
		}
	}
	return frames
}

var (
	raceReport = regexp.MustCompile(`(?s)WARNING: DATA RACE\n(.*?)\n={18}`)
	// stackOfReport matches a heading with its indented lines.
	stackOfReport = regexp.MustCompile(`(?m)^\S.*(\n  .*)*`)
	// frameOfReport matches a function and, in the next line, its file. The first group leaves out the import path.
	frameOfReport     = regexp.MustCompile(`(?m)^  (?:[^\s(\[]*/)?(.+)\(\)\n +(.+:\d+).*$`)
	functionOfRuntime = regexp.MustCompile(`^(runtime|maps|atomic|race)\.`)
)

// race returns the first data race in the output, or nil.
func (t *Tail) race() *RaceError {
	report := raceReport.FindStringSubmatch(strings.ReplaceAll(t.visible(), "\r\n", "\n"))
	if report == nil {
		return nil
	}

	var race RaceError
	for _, text := range stackOfReport.FindAllString(plaintext.Escape(report[1]), -1) {
		race.stacks = append(race.stacks, parseStack(text))
	}
	return &race
}

// parseStack keeps each frame once. After a loop of reconnections, the detector can print the same frames dozens of times.
func parseStack(text string) stack {
	heading, _, _ := strings.Cut(text, "\n")
	s := stack{heading: heading}

	for _, parts := range frameOfReport.FindAllStringSubmatch(text, -1) {
		f := frame{function: parts[1], place: path.Base(parts[2])}
		if !slices.Contains(s.frames, f) {
			s.frames = append(s.frames, f)
		}
	}
	return s
}
