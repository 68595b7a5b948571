package serve

import (
	"errors"
	"io"
	"io/fs"
	"net/netip"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Options are the flags of the command serve, as given. Errors name these flags.
type Options struct {
	Line, Host string
	// Port is for HTTP, 0 for free ports.
	Port int
	// Console is the port of the console: 0 for a free one, -1 for none. Without ConsoleGiven it is only a default, and the
	// server also starts if it is taken.
	Console      int
	ConsoleGiven bool
	// Compat is nil for the default of the line.
	Compat []string
	// Properties are those of configuration management, as name=value.
	Properties []string

	// Nodes is the number of servers in this process. Members are the addresses of a cluster of processes.
	Nodes   int
	Members []string

	Data  string
	State State
	Auth  Auth
	TLS   TLS
	Logs  Logs

	ReadyFile      string
	StartupDelay   time.Duration
	Stdout, Stderr io.Writer

	// imageStart is when the server began to start in our image. It is zero elsewhere.
	imageStart time.Time
}

func (o *Options) check() error {
	if err := fixtures.CheckLine(o.Line); err != nil {
		return exit.Usage("--line: %w", err)
	}
	if _, err := netip.ParseAddr(o.Host); err != nil && o.Host != "localhost" {
		return exit.Usage("--host: expected an address of this machine, or 0.0.0.0 for all of them; found %q", o.Host)
	}
	if o.Port < 0 || o.Port > refserver.MaxPort {
		return exit.Usage("--port: expected a port from 1 to %d, so that the gRPC ports fit above it, or 0; found %d", refserver.MaxPort, o.Port)
	}
	if err := o.checkCluster(); err != nil {
		return err
	}
	if o.Console < noConsole || o.Console > 65535 {
		return exit.Usage("--console-port: expected a port from 1 to 65535, 0 or -1; found %d", o.Console)
	}
	if o.StartupDelay < 0 {
		return exit.Usage("--startup-delay: expected a time such as 10s, found %s", o.StartupDelay)
	}
	if o.ReadyFile == "" {
		return nil
	}
	// With the file of an earlier run, a waiting script would assume that this server is ready.
	if err := os.Remove(o.ReadyFile); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return exit.Usage("--ready-file: expected a file that can be replaced: %w", err)
	}
	return nil
}

// serverOptions returns the options for the server from the flags.
func (o *Options) serverOptions() (embedded.Options, error) {
	e := embedded.Options{Line: o.Line, Port: o.Port, Data: o.Data}
	if err := o.check(); err != nil {
		return e, err
	}
	// The state comes before the authentication, which a copy turns on.
	for _, options := range []func() ([]refserver.Option, error){
		o.tlsOptions, o.stateOptions, o.Auth.options, o.propertyOptions, o.memberOptions,
	} {
		more, err := options()
		if err != nil {
			return e, err
		}
		e.Options = append(e.Options, more...)
	}
	chosen := o.ConsoleGiven
	switch hasConsole := embedded.HasConsole(o.Line); {
	case chosen && o.Console != noConsole && !hasConsole:
		return e, exit.Usage("--console-port: expected a line whose console has a separate port; "+
			"line %s has it under --port: leave --console-port out", o.Line)
	case hasConsole && o.Console != noConsole:
		if !chosen && o.Port == 0 {
			o.Console = 0 // like the other ports
		}
		if err := o.checkConsole(chosen); err != nil {
			return e, err
		}
		e.Console = &o.Console
	}
	if o.Compat != nil {
		if slices.Contains(o.Compat, "none") && len(o.Compat) > 1 {
			return e, exit.Usage("--compat: expected client, admin and console, or none alone; found %s: leave out what is not meant",
				strings.Join(o.Compat, ","))
		}
		e.Compat = slices.DeleteFunc(slices.Clone(o.Compat), func(kind string) bool { return kind == "none" })
		if err := e.CheckCompat(); err != nil {
			return e, exit.Usage("--compat: %w", err)
		}
	}
	return e, nil
}

// checkConsole rejects a console port that the server itself needs.
func (o *Options) checkConsole(chosen bool) error {
	if !chosen || o.Console <= 0 || o.Port == 0 {
		return nil
	}
	if slices.Contains([]int{o.Port, o.Port + wire.GRPCOffset, o.Port + wire.ClusterOffset}, o.Console) {
		return exit.Usage("--console-port: expected a port beside those that --port %d takes (%[1]d, %d and %d), found %d: "+
			"choose another, or 0 for any",
			o.Port, o.Port+wire.GRPCOffset, o.Port+wire.ClusterOffset, o.Console)
	}
	return nil
}

func (o *Options) propertyOptions() ([]refserver.Option, error) {
	settings := refserver.DefaultConfigSettings()
	for _, property := range o.Properties {
		name, value, ok := strings.Cut(property, "=")
		if !ok {
			return nil, exit.Usage("--property: expected name=value, found %q", property)
		}
		if err := settings.Set(name, value); err != nil {
			return nil, exit.Usage("--property: %w", err)
		}
	}
	return []refserver.Option{refserver.WithConfigSettings(settings)}, nil
}
