package main

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// announceAndWait writes the ready file, prints the addresses and waits until ctx ends.
func (f *serveFlags) announceAndWait(ctx context.Context, c *cobra.Command, all []*fixtures.Target, line behaviour.Behaviour) error {
	if f.readyFile != "" {
		if err := atomicfile.WriteFile(f.readyFile, readyText(all), 0o644); err != nil {
			return exit.Usage("--ready-file: expected a file in a directory that can be written: %w: choose another", err)
		}
		defer os.Remove(f.readyFile)
	}
	if f.isOpen() {
		c.PrintErrf("Warning: anyone who can reach %s can change this server; --auth on requires a login.\n", f.host)
	}
	greeting := f.greeting(all[0], line)
	if len(all) > 1 {
		greeting = f.clusterGreeting(all, line)
	}
	if _, err := fmt.Fprint(c.OutOrStdout(), greeting); err != nil {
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
func (f *serveFlags) isOpen() bool {
	address, err := netip.ParseAddr(f.host)
	return err == nil && !address.IsLoopback() && f.auth.mode != "on"
}

func (f *serveFlags) greeting(t *fixtures.Target, line behaviour.Behaviour) string {
	base := "http://" + t.HTTP + t.ContextPath
	host, port, _ := net.SplitHostPort(t.HTTP)
	var b strings.Builder
	fmt.Fprintf(&b, "Nacos %s (line %s) is ready. %s; Ctrl-C ends it.\n\n  HTTP    %s\n", t.Version, t.Line, f.whereState(), base)
	if t.GRPC != "" {
		fmt.Fprintf(&b, "  gRPC    %s\n", t.GRPC)
	}
	if t.Console != "" {
		fmt.Fprintf(&b, "  console http://%s\n", t.Console)
	}
	fmt.Fprintf(&b, "  clients server address %s, port %s\n\n%s", host, port, f.suggestions(t, line))
	return b.String()
}

func (f *serveFlags) whereState() string {
	if f.data == "" {
		return "The state is in memory"
	}
	return "Durable state is kept in " + f.data
}

// suggestions returns commands to try.
func (f *serveFlags) suggestions(t *fixtures.Target, line behaviour.Behaviour) string {
	base := "http://" + t.HTTP + t.ContextPath
	var b strings.Builder
	if f.auth.mode == "on" && f.auth.identity == "" && line.Auth.ShippedIdentity == "" {
		b.WriteString("As a real server of this line, it refuses all guarded HTTP requests until it has an identity for servers:\n" +
			"add --auth-identity serverIdentity:security.\n")
		return b.String()
	}
	b.WriteString("Try:\n")
	credentials := ""
	if f.auth.mode == "on" {
		user, password := "nacos", "nacos"
		if f.auth.admin != "" {
			user, password, _ = strings.Cut(f.auth.admin, ":")
		} else if !line.Auth.SeedsAdministrator {
			b.WriteString(f.createAdministrator(base, password, line.API.V3))
		}
		credentials = "&" + url.Values{"username": {user}, "password": {password}}.Encode()
	}
	instances := base + embedded.InstancePath(f.line)
	fmt.Fprintf(&b, "  curl -X POST '%s?serviceName=demo&ip=10.0.0.1&port=8080%s'\n", instances, credentials)
	fmt.Fprintf(&b, "  curl '%s/list?serviceName=demo%s'\n", instances, credentials)
	return b.String()
}

// createAdministrator returns the commands that create the first administrator, for lines without a default one.
func (f *serveFlags) createAdministrator(base, password string, v3 bool) string {
	path := "/v1/auth/users/admin"
	if v3 {
		path = "/v3/auth/user/admin"
	}
	wait := ""
	if f.auth.cache {
		wait = "  sleep 15 # until the server has read its users again\n"
	}
	return fmt.Sprintf("  curl -X POST '%s%s?password=%s'\n%s", base, path, password, wait)
}
