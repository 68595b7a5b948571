package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/nacos-tck/nacos-tck/reports"
)

// withSignals returns a context that ends with the first SIGINT, SIGTERM or SIGHUP, so that commands return and their
// deferred functions clean up. A second Ctrl-C ends the process at once. A second signal of another kind does not: a closed
// terminal and timeout(1) send signals both to the process and to its group.
func withSignals(parent context.Context) context.Context {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		signals = append(signals, syscall.SIGHUP)
	}
	received := make(chan os.Signal, len(signals))
	signal.Notify(received, signals...)
	// Without this, Go ends the process when it writes to a closed stdout or stderr. Now the write fails; see output.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)

	ctx, stop := context.WithCancel(parent)
	go func() {
		<-received
		stop()
		for s := range received {
			if s == os.Interrupt {
				os.Exit(reports.ExitInterrupted)
			}
		}
	}()
	return ctx
}
