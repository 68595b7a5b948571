package shell

import (
	"regexp"
	"slices"
	"strings"
)

// crashReport matches the first line with which programs in Rust, Go, Java and Python report an error that nothing has handled.
var crashReport = regexp.MustCompile(`panicked at |has overflowed its stack|^memory allocation of \d+ bytes failed|` +
	`^panic: |^fatal error: |^SIG[A-Z]+: |http: panic serving|` +
	`^Exception in thread |OutOfMemoryError|^#\s+(SIG[A-Z]+ |Internal Error|There is insufficient memory)|` +
	`^Traceback \(most recent`)

// ReportsCrash reports whether a line of output begins the report of a panic or an uncaught exception.
func ReportsCrash(line string) bool { return crashReport.MatchString(line) }

var (
	// fatalInGo matches the reports after which a program in Go prints only stacks.
	fatalInGo = regexp.MustCompile(`^(panic|fatal error|SIG[A-Z]+): `)
	// frame matches a place in a stack of Go or Java.
	frame = regexp.MustCompile(`^\t(\S.*\.(go|s):\d+|at \S+)`)
	// frameOfGoRuntime matches the places at which Go handles a panic.
	frameOfGoRuntime = regexp.MustCompile(`^\t(.*/src/)?(internal/)?(runtime|sync)/`)
	// frameOfRust matches the lines of a backtrace.
	frameOfRust = regexp.MustCompile(`^(\s+\d+: |\s{8,}at |stack backtrace:|note: .*RUST_BACKTRACE)`)
)

// Ending returns how the output of a program ends, as one line. A stack can be long, so the line begins with the last panic or uncaught
// exception and its place, if there is any. The program may have survived that error, so the last lines follow.
func Ending(output string) string {
	lines := splitLines(output)

	start := len(lines) - 1
	for start >= 0 && !beginsReport(lines[start]) {
		start--
	}
	if start < 0 {
		return LastLines(output)
	}

	report := []string{lines[start]}
	rest := lines[start+1:]
	if strings.HasSuffix(strings.TrimSpace(lines[start]), ":") && len(rest) > 0 { // the message is on the next line
		report = append(report, rest[0])
		rest = rest[1:]
	}

	if fatalInGo.MatchString(lines[start]) {
		return joinLines(append(report, firstFrame(rest)...))
	}

	report = append(report, firstFrame(rest[:min(1, len(rest))])...)
	rest = slices.DeleteFunc(rest, func(line string) bool { return javaFrame.MatchString(line) || frameOfRust.MatchString(line) })

	const mostLaterLines = 3
	if len(rest) > mostLaterLines {
		report = append(report, "…")
		rest = rest[len(rest)-mostLaterLines:]
	}
	return joinLines(append(report, rest...))
}

// beginsReport is false for the indented lines of a stack, whose names can look like a report.
func beginsReport(line string) bool { return !strings.HasPrefix(line, "\t") && ReportsCrash(line) }

// firstFrame returns the first place in the lines that belongs to the program, or nothing.
func firstFrame(lines []string) []string {
	for _, line := range lines {
		if place := frame.FindString(line); place != "" && !frameOfGoRuntime.MatchString(line) {
			return []string{place}
		}
	}
	return nil
}
