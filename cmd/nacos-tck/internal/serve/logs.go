package serve

import (
	"io"
	"log/slog"
	"os"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// Logs configures the logs of the server.
type Logs struct {
	Level, Access string
}

// options returns the options for the server. Call closeLogs when the server has ended.
func (o *Logs) options(stdout, stderr io.Writer) (options []refserver.Option, closeLogs func() error, err error) {
	closeLogs = func() error { return nil }
	if o.Level != "off" {
		var level slog.Level
		if err := level.UnmarshalText([]byte(o.Level)); err != nil {
			return nil, nil, exit.Usage("--log-level: expected debug, info, warn, error or off, found %q", o.Level)
		}
		log := slog.New(slog.NewTextHandler(stderr, &slog.HandlerOptions{Level: level}))
		options = append(options, refserver.WithLogger(log))
	}
	var out io.Writer
	switch o.Access {
	case "":
		return options, closeLogs, nil
	case "-":
		out = stdout
	default:
		// The queries of requests have tokens, passwords and metadata.
		file, err := os.OpenFile(o.Access, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			return nil, nil, exit.Usage("--access-log: expected a file that can be appended to: %w: choose another, or - for standard output", err)
		}
		out = file
		closeLogs = file.Close
	}
	return append(options, refserver.WithAccessLog(out)), closeLogs, nil
}
