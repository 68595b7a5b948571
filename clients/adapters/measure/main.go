// Command measure finds out what the official SDKs tolerate, and writes the data of package tolerated. `make client-tolerance` runs it.
//
//	measure FILE FOLDER...
//	measure -server ADDRESS REPORT FOLDER...
//
// Each FOLDER is one that clients/adapters/install has filled, such as .bin/adapters/java-2.5.1. The results replace those of the same
// version in FILE.
//
// A trial is an application with one task (tasks.go) and its own reference server, which changes one thing in one kind of message
// (messages.go). The changes follow from what the server sends in an unchanged trial. Many trials share one process of the SDK, so that
// their waits overlap (batch.go). A change breaks the SDK if the task fails twice while the unchanged task works (verdict.go).
//
// With -server, the SDKs do their tasks on a server on this machine, and nothing is changed. The program then compares what they could do
// with the table of clients in REPORT, the report.json of a conformance run on that server. It leaves its data there: use a test server.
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
	"strings"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, os.Args[1:], os.Stdout)
	stop()

	if err != nil {
		fmt.Fprintf(os.Stderr, "measure: %v\n", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, out io.Writer) error {
	set := flag.NewFlagSet("measure", flag.ContinueOnError)
	server := set.String("server", "", "compare the SDKs with the table of clients of the server at this `ip:port`")
	if err := set.Parse(args); err != nil {
		return err
	}
	if set.NArg() < 2 {
		return errors.New("expected a file and the folders of adapters, as in: measure wire/tolerated/measured.yaml .bin/adapters/java-2.5.1")
	}

	var sdks []*sdk
	for _, folder := range set.Args()[1:] {
		language, version, _ := strings.Cut(filepath.Base(folder), "-")
		sdks = append(sdks, &sdk{language: language, version: version, start: adapter.Program(filepath.Join(folder, "start")), log: out})
	}

	if *server != "" {
		return compare(ctx, *server, set.Arg(0), sdks, out)
	}

	for _, s := range sdks {
		begun := time.Now()
		results, err := s.measure(ctx, messages)
		if err != nil {
			return fmt.Errorf("%s: %w", s, err)
		}
		if err := store(set.Arg(0), results); err != nil {
			return err
		}
		fmt.Fprintf(out, "%s: measured in %v\n", s, time.Since(begun).Round(time.Second))
	}
	return nil
}
