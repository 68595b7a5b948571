package adapter

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"sync"

	"github.com/nacos-tck/nacos-tck/fixtures/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// maxLine is the size of the longest line of an adapter. It is above that of the largest configuration.
const maxLine = 16 << 20

// readMessages passes on the messages of an output, and writes all other text to log. It returns nil at the end of the output.
func readMessages(output io.Reader, log io.Writer, secrets redact.Secrets, use func(Message) error) error {
	lines := bufio.NewScanner(output)
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		// A library may have printed a part of a line before the message.
		other, text, isMessage := bytes.Cut(lines.Bytes(), []byte(Marker))
		if len(other) > 0 {
			fmt.Fprintf(log, "%s\n", other)
		}
		if !isMessage {
			continue
		}
		var m Message
		err := json.Unmarshal(text, &m)
		if err == nil {
			err = use(m)
		}
		if err != nil {
			return fmt.Errorf("%w, in the line: %s", err, plaintext.Line(plaintext.Cut(secrets.Hide(string(text)), 200)))
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("expected lines of at most %d MiB, found a longer one", maxLine>>20)
	}
	return nil
}

// Tail keeps the end of what a program prints.
type Tail struct {
	secrets redact.Secrets

	mu   sync.Mutex
	text []byte
}

const tailSize = 64 << 10

func (t *Tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, p...)
	if len(t.text) > 2*tailSize {
		t.text = bytes.Clone(t.text[len(t.text)-tailSize:])
	}
	return len(p), nil
}

// panicLine matches the cause of a crash in Go or Rust. It comes before the stack, so the last lines do not have it.
var panicLine = regexp.MustCompile(`(?m)^(panic: |fatal error: |thread '.*' panicked).*$`)

// String returns the part that explains a crash best, as one line.
func (t *Tail) String() string {
	text := t.visible()
	if cause := panicLine.FindString(text); cause != "" {
		return shell.LastLines(cause)
	}
	return shell.LastLines(text)
}

// visible returns the text without the secrets.
func (t *Tail) visible() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.secrets.Hide(string(t.text))
}
