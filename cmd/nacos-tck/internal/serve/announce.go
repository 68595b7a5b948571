package serve

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// announceAndWait writes the ready file, prints the addresses and waits until ctx ends.
func (o *Options) announceAndWait(ctx context.Context, all []*fixtures.Target, line behaviour.Behaviour) error {
	if o.ReadyFile != "" {
		if err := atomicfile.WriteFile(o.ReadyFile, readyText(all), 0o644); err != nil {
			return exit.Usage("--ready-file: expected a file in a directory that can be written: %w: choose another", err)
		}
		defer os.Remove(o.ReadyFile)
	}
	if o.isOpen() {
		fmt.Fprintf(o.Stderr, "Warning: anyone who can reach %s can read and change the data of this server; --auth on requires a login.\n", o.Host)
	}
	greeting := o.greeting(all[0], line)
	if len(all) > 1 {
		greeting = o.clusterGreeting(all, line)
	}
	if _, err := fmt.Fprint(o.Stdout, greeting+o.startedLines(all[0])); err != nil {
		return exit.With(reports.ExitDefect, fmt.Errorf("print the addresses: %w", err))
	}
	<-ctx.Done()
	return nil
}

// readyText is the content of the ready file: an address per line. The names of further servers have a number: http2.
func readyText(all []*fixtures.Target) []byte {
	var b strings.Builder
	for i, t := range all {
		number := ""
		if i > 0 {
			number = strconv.Itoa(i + 1)
		}
		for _, port := range [][2]string{{"http", t.HTTP}, {"grpc", t.GRPC}, {"console", t.Console}} {
			if port[1] != "" {
				fmt.Fprintf(&b, "%s%s=%s\n", port[0], number, port[1])
			}
		}
	}
	if len(all) > 1 {
		fmt.Fprintf(&b, "cluster=%s\n", addresses(all))
	}
	return []byte(b.String())
}

// isOpen reports whether other machines can use the server without a login.
func (o *Options) isOpen() bool {
	address, err := netip.ParseAddr(o.Host)
	return err == nil && !address.IsLoopback() && o.Auth.Mode != "on"
}

func (o *Options) greeting(t *fixtures.Target, line behaviour.Behaviour) string {
	base := o.url(t.HTTP) + t.ContextPath
	host, port, _ := net.SplitHostPort(t.HTTP)
	if o.TLS.HTTPS {
		port += ", scheme https"
	}
	var b strings.Builder
	fmt.Fprintf(&b, "Nacos %s (line %s) is ready. %s; Ctrl-C ends it.\n\n  HTTP    %s\n", t.Version, t.Line, o.whereState(), base)
	fmt.Fprintf(&b, "  status  %s\n", o.url(t.HTTP)+refserver.StatusPath)
	if t.GRPC != "" {
		fmt.Fprintf(&b, "  gRPC    %s\n", t.GRPC)
	}
	if t.Console != "" {
		fmt.Fprintf(&b, "  console %s\n", o.url(t.Console))
	}
	fmt.Fprintf(&b, "  clients server address %s, port %s\n\n%s", host, port, o.suggestions(t, line))
	return b.String()
}

func (o *Options) whereState() string {
	if o.Data == "" {
		return "The state is in memory"
	}
	return "Durable state is kept in " + o.Data
}

// addresses returns the HTTP addresses of servers, as Nacos clients take them.
func addresses(targets []*fixtures.Target) string {
	all := make([]string, len(targets))
	for i, t := range targets {
		all[i] = t.HTTP
	}
	return strings.Join(all, ",")
}

// serverAddresses is addresses with the scheme that clients need for HTTPS.
func (o *Options) serverAddresses(targets []*fixtures.Target) string {
	if !o.TLS.HTTPS {
		return addresses(targets)
	}
	return "https://" + strings.ReplaceAll(addresses(targets), ",", ",https://")
}

// clusterGreeting names all servers of a cluster.
func (o *Options) clusterGreeting(targets []*fixtures.Target, line behaviour.Behaviour) string {
	var b strings.Builder
	t := targets[0]
	fmt.Fprintf(&b, "A cluster of %d Nacos %s servers (line %s) is ready. %s; Ctrl-C ends it.\n\n",
		len(targets), t.Version, t.Line, o.whereState())
	for i, t := range targets {
		fmt.Fprintf(&b, "  server %d  %s%s", i+1, o.url(t.HTTP), t.ContextPath)
		if t.GRPC != "" {
			fmt.Fprintf(&b, ", gRPC %s", t.GRPC)
		}
		if t.Console != "" {
			fmt.Fprintf(&b, ", console %s", o.url(t.Console))
		}
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "  status    %s\n", o.url(t.HTTP)+refserver.StatusPath)
	fmt.Fprintf(&b, "  clients   server addresses %s\n\n%s", o.serverAddresses(targets), o.suggestions(t, line))
	return b.String()
}
