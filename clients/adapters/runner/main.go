//go:build unix

// Command runner runs the scenarios of fixtures/clients/README.md with the real clients of Nacos: against the reference server on
// each line that a client supports, or against a server that a command starts. It installs the clients from their
// registries, drives the SDKs through their adapters, runs the applications, and prints a table. `make clients` starts it in
// the root of the repository.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// Exit codes.
const (
	exitAlike   = 0  // every scenario was completed
	exitDiffers = 1  // a scenario ended early, or a client could not be installed
	exitUsage   = 64 // wrong usage
)

// Authentication of the server.
const (
	off = "off"
	on  = "on"
)

// options select the clients and the servers.
type options struct {
	clients   []string      // kinds or their languages, empty for all
	lines     []string      // lines of Nacos
	auth      []string      // authentication of the server: on, off or both
	server    string        // command that runs a server, with {port} and so on; empty for the reference server
	reference bool          // server is the reference server
	root      string        // of the repository
	work      string        // the folder for what is installed, built and written
	deadline  time.Duration // of each wait
	jobs      int           // scenarios at once
	types     bool          // check the types of the adapters instead of running them
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := run(ctx, os.Args[1:], os.Stdout)
	stop()
	os.Exit(code)
}

func run(ctx context.Context, args []string, out io.Writer) int {
	o, err := parseOptions(args)
	if err != nil {
		fmt.Fprintf(out, "clients: %v\n", err)
		return exitUsage
	}
	if o.types {
		if err := checkTypes(ctx, o, out); err != nil {
			fmt.Fprintf(out, "clients: %v\n", err)
			return exitDiffers
		}
		return exitAlike
	}
	results, err := runAll(ctx, o, out)
	if err != nil {
		fmt.Fprintf(out, "clients: %v\n", err)
		return exitDiffers
	}
	printTable(out, results)
	if slices.ContainsFunc(results, func(r result) bool { return r.err != nil }) {
		return exitDiffers
	}
	return exitAlike
}

func parseOptions(args []string) (options, error) {
	var o options
	set := flag.NewFlagSet("clients", flag.ContinueOnError)
	set.SetOutput(io.Discard)
	clients := set.String("clients", "", "")
	lines := set.String("lines", "1.4,2.0,2.5,3.0,3.2", "")
	auth := set.String("auth", "", "")
	set.StringVar(&o.server, "server", "", "")
	set.StringVar(&o.root, "root", ".", "")
	set.StringVar(&o.work, "work", ".bin/clients", "")
	set.DurationVar(&o.deadline, "deadline", time.Minute, "")
	set.IntVar(&o.jobs, "jobs", 4, "")
	set.BoolVar(&o.types, "types", false, "")
	if err := set.Parse(args); err != nil {
		return o, err
	}
	o.clients = splitNames(*clients)
	o.lines = splitNames(*lines)
	o.auth = splitNames(*auth)
	for _, name := range o.clients {
		if !slices.ContainsFunc(kinds, func(k kind) bool { return k.is(name) }) {
			return o, fmt.Errorf("-clients: expected some of %s, or their languages; found %q", kindNames(), name)
		}
	}
	if o.server != "" && len(o.lines) != 1 {
		return o, fmt.Errorf("-server: expected -lines with the one line that the server speaks, found %v", o.lines)
	}
	if len(o.auth) == 0 && o.server == "" {
		o.auth = []string{off, on}
	} else if len(o.auth) == 0 {
		o.auth = []string{off}
	}
	if o.server != "" && len(o.auth) != 1 || slices.ContainsFunc(o.auth, func(a string) bool { return a != on && a != off }) {
		return o, fmt.Errorf("-auth: expected on or off, or both where no -server is given, found %v", o.auth)
	}
	if set.NArg() > 0 || o.jobs < 1 {
		return o, errors.New("expected flags only, and -jobs from 1")
	}
	for _, folder := range []*string{&o.root, &o.work} {
		absolute, err := filepath.Abs(*folder)
		if err != nil {
			return o, err
		}
		*folder = absolute
	}
	return o, os.MkdirAll(o.work, 0o755)
}

// splitNames splits a list at commas and spaces.
func splitNames(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' })
}
