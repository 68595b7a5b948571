package dist

import (
	"bufio"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

var (
	entryStart = regexp.MustCompile(`^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d`)
	// sqlException matches the exceptions of Spring and of drivers for a statement that the database refuses.
	sqlException = regexp.MustCompile(`\b(BadSqlGrammar|DataIntegrityViolation|UncategorizedSQL|\w*SQL\w*|DataTruncation)Exception: .*`)
	// expectedError matches what healthy servers log too: Nacos tries an insert before an update, and a busy database has timeouts.
	expectedError = regexp.MustCompile(`(?i)duplicate|Transient|Timeout|Rollback|deadlock|lock could not|CannotGetJdbcConnection|` +
		`SQLNonTransientConnection|has been closed|shut ?down`)
	requestFrame = regexp.MustCompile(`\.servlet\.|org\.apache\.catalina|RequestHandler|GrpcRequestAcceptor`)
)

// SQLErrors returns the errors of SQL in the logs of the node with a home directory.
func SQLErrors(home string) (all []fixtures.SQLError) {
	logs, _ := filepath.Glob(filepath.Join(home, "logs", "*.log")) // the pattern is valid
	for _, log := range logs {
		all = append(all, sqlErrorsIn(log)...)
	}
	return all
}

// logEntry is a line with a time, and the lines of its exception.
type logEntry struct {
	line      int
	exception string
	// hasStack is false for an entry that only quotes an exception. Nothing then tells whether a request has caused it.
	isExpected, isOfRequest, hasStack bool
}

// sqlErrorsIn returns what it can read of a file.
func sqlErrorsIn(path string) (all []fixtures.SQLError) {
	const longestLine, longestText = 4 << 20, 500
	file, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer file.Close()

	var entry logEntry
	endEntry := func() {
		if entry.exception != "" && !entry.isExpected {
			text := plaintext.Cut(redact.Command(entry.exception), longestText)
			all = append(all, fixtures.SQLError{File: filepath.Base(path), Line: entry.line, Text: text, IsOfRequest: entry.isOfRequest || !entry.hasStack})
		}
	}

	lines := bufio.NewScanner(file)
	lines.Buffer(nil, longestLine)
	for number := 1; lines.Scan(); number++ {
		if entryStart.MatchString(lines.Text()) {
			endEntry()
			entry = logEntry{line: number}
		}
		entry.add(lines.Text())
	}

	endEntry()
	return all
}

func (e *logEntry) add(line string) {
	switch {
	case strings.HasPrefix(line, "\tat "):
		e.hasStack = true
		e.isOfRequest = e.isOfRequest || requestFrame.MatchString(line) // the stack of a cause lacks the frames that it shares
	case strings.Contains(line, "Exception"):
		e.isExpected = e.isExpected || expectedError.MatchString(line)
		if e.exception == "" {
			e.exception = sqlException.FindString(line)
		}
	}
}
