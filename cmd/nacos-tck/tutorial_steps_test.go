package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

// These lines enclose the tutorial of a guide. Its other commands need a real server.
const (
	startOfSteps = "<!-- TestTutorials runs the commands below this line. -->"
	endOfSteps   = "<!-- TestTutorials runs the commands above this line. -->"
)

var (
	fencedBlock  = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)\n```$")
	exitCodeLine = regexp.MustCompile(`^\(exit code (\d+|‹\d+›)\)$`)
	notCompared  = regexp.MustCompile(`‹[^›]*›|…`)
)

// tutorialStep is a block "sh" of a tutorial, with the block "text" after it.
type tutorialStep struct {
	command string
	shown   []string // lines of the output
	codes   []int    // the exit codes that agree with the page
}

func tutorialSteps(page string) (steps []tutorialStep, err error) {
	tested, _, found := strings.Cut(page, endOfSteps)
	if !found {
		return nil, fmt.Errorf("expected the line %s", endOfSteps)
	}
	previous := ""
	for _, block := range fencedBlock.FindAllStringSubmatch(tested, -1) {
		switch language := block[1]; {
		case language == "sh":
			steps = append(steps, tutorialStep{command: block[2], codes: []int{reports.ExitExpected}})
		case language == "text" && previous == "sh":
			steps[len(steps)-1].expect(block[2])
		default:
			return nil, fmt.Errorf("expected a command, or the output of the command before it, found:\n%s", block[0])
		}
		previous = block[1]
	}
	if len(steps) == 0 {
		return nil, errors.New("expected commands, found none")
	}
	return steps, nil
}

func (s *tutorialStep) expect(output string) {
	for line := range strings.SplitSeq(output, "\n") {
		if code := exitCodeLine.FindStringSubmatch(line); code != nil {
			s.codes = exitCodes(code[1])
		} else if text := strings.TrimSpace(line); text != "" && text != "…" {
			s.shown = append(s.shown, line)
		}
	}
}

func exitCodes(shown string) []int {
	if code, err := strconv.Atoi(shown); err == nil {
		return []int{code}
	}
	// The code depends on the machine: any verdict will do, but no error.
	return []int{reports.ExitExpected, reports.ExitFailed, reports.ExitInconclusive}
}

// compare looks for the shown lines in their order. The output may have more lines.
func (s *tutorialStep) compare(code int, output string) error {
	if !slices.Contains(s.codes, code) {
		return fmt.Errorf("expected an exit code of %v, found %d", s.codes, code)
	}
	rest := strings.Split(withSingleSpaces(output), "\n")
	for _, line := range s.shown {
		i := slices.IndexFunc(rest, linePattern(line).MatchString)
		if i < 0 {
			return fmt.Errorf("expected this line after those that the page shows before it: %s", line)
		}
		rest = rest[i+1:]
	}
	return nil
}

// linePattern matches a whole line, with any text in place of "…" and of "‹a value›".
func linePattern(shown string) *regexp.Regexp {
	parts := notCompared.Split(withSingleSpaces(shown), -1)
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return regexp.MustCompile("^" + strings.Join(parts, ".*") + "$")
}

// withSingleSpaces removes the alignment of columns, which depends on their values.
func withSingleSpaces(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = strings.Join(strings.Fields(lines[i]), " ")
	}
	return strings.Join(lines, "\n")
}

func TestOutputOfATutorialIsCompared(t *testing.T) {
	const output = "FAILED\n2 of 4 checks   passed\nFailed after 3.5 s\n"
	for _, c := range []struct {
		shown  string
		code   int
		agrees bool
	}{
		{"FAILED\n…\nFailed after ‹2.1› s\n(exit code 1)", 1, true},
		{"  2 of 4 checks passed\nFailed …", 0, true},
		{"(exit code ‹1›)", 2, true},
		{"(exit code ‹1›)", 64, false},
		{"(exit code 1)", 0, false},
		{"FAILED", 1, false},
		{"2 of 4 checks", 0, false},
		{"3 of ‹4› checks passed", 0, false},
		{"Failed after 3.5 s\nFAILED", 0, false},
		{"FAILED\nFAILED", 0, false},
	} {
		steps, err := tutorialSteps("```sh\ncommand\n```\n\n```text\n" + c.shown + "\n```\n" + endOfSteps)
		if err != nil {
			t.Fatal(err)
		}
		if err := steps[0].compare(c.code, output); (err == nil) != c.agrees {
			t.Errorf("%q with exit code %d: expected agreement to be %t, found the error %v", c.shown, c.code, c.agrees, err)
		}
	}
}
