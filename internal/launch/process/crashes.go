package process

import (
	"bufio"
	"io"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Crashes returns the first panics and uncaught exceptions in the output since the last call, and the file with the output.
func (s *Server) Crashes() (lines []string, file string) {
	info, err := s.output.Stat()
	if err != nil {
		return nil, s.log.Name()
	}

	from := s.searched.Swap(info.Size())
	for _, line := range findCrashes(io.NewSectionReader(s.output, from, info.Size()-from)) {
		lines = append(lines, plaintext.Line(plaintext.Cut(s.secrets.Hide(line), 300)))
	}
	return lines, s.log.Name()
}

func findCrashes(output io.Reader) (found []string) {
	const most, longestLine = 3, 1 << 20

	lines := bufio.NewScanner(output)
	lines.Buffer(nil, longestLine)
	for len(found) < most && lines.Scan() {
		line := strings.TrimSpace(lines.Text())
		if !shell.ReportsCrash(line) {
			continue
		}

		if strings.HasSuffix(line, ":") { // the message is on the next line
			lines.Scan()
			line += " " + strings.TrimSpace(lines.Text())
		}
		if !slices.Contains(found, line) {
			found = append(found, line)
		}
	}
	return found
}
