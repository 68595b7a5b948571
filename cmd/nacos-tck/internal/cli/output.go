package cli

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"sync"
	"syscall"

	"golang.org/x/term"

	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// NewOutput returns stdout or stderr for commands. It calls stop when the reader is gone. All text passes a plaintext.Console, so that
// no command can hand an escape sequence of a server to a terminal, or a command to a CI system.
func NewOutput(w io.Writer, stop context.CancelFunc) io.Writer {
	return &output{Writer: w, stop: stop, console: plaintext.Console{IsTerminal: IsTerminal(w)}}
}

// output is stdout or stderr. When its reader is gone, for example a closed terminal or head(1), it stops the command like a
// signal and drops further output. Like a file, it can be used by several goroutines.
type output struct {
	io.Writer
	stop context.CancelFunc

	mu      sync.Mutex
	closed  bool
	console plaintext.Console
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.closed {
		return len(p), nil
	}

	_, err := o.Writer.Write([]byte(o.console.Clean(string(p))))
	if neterror.Is(err, syscall.EPIPE) || neterror.Is(err, syscall.EIO) {
		o.closed = true
		o.stop()
		return len(p), nil
	}
	if err != nil {
		return 0, err
	}
	return len(p), nil
}

// OutliveReader lets the command go on from now on when the reader of an output is gone. Further output is still dropped.
func OutliveReader(w io.Writer) {
	if o, ok := w.(*output); ok {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.stop = func() {}
	}
}

// IsTerminal reports whether an input or an output is a terminal.
func IsTerminal(w any) bool {
	if o, ok := w.(*output); ok {
		w = o.Writer
	}
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// colored reports whether to write colours to w; see no-color.org.
func colored(w io.Writer, noColor bool) bool {
	return !noColor && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" && IsTerminal(w)
}

// WriteJSON prints a value as indented JSON.
func WriteJSON(out io.Writer, value any) error {
	e := json.NewEncoder(out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(value)
}
