//go:build linux

// Command runner runs the matrix of deployments on official distributions, and generates the page of its results. See "make matrix".
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

// options are the flags.
type options struct {
	dists, program, out, page, commit, cells string
	jobs                                     int
	repeat, destructive                      bool
}

func main() {
	if len(os.Args) == 3 && os.Args[1] == cellArgument {
		exitAfter(runCell(os.Args[2]))
	}
	var o options
	flag.StringVar(&o.dists, "dists", "", "`folder` with distributions: folders, .zip or .tar.gz")
	flag.StringVar(&o.program, "program", "bin/nacos-tck", "`path` of nacos-tck")
	flag.StringVar(&o.commit, "commit", "unknown", "`id` of the commit that the program was built from")
	flag.StringVar(&o.out, "out", "results/matrix", "`folder` for the results; cells that have one there do not run again")
	flag.StringVar(&o.page, "page", "", "`file` for the page of all results")
	flag.StringVar(&o.cells, "cells", "", "run only the cells whose names match a regular `expression`")
	flag.IntVar(&o.jobs, "jobs", 1, "`number` of cells that run at the same time")
	flag.BoolVar(&o.repeat, "repeat", false, "also run the cells whose latest result is not right")
	flag.BoolVar(&o.destructive, "destructive", false, "add --destructive to conformance, to see the proofs fail; writes no page")
	flag.Parse()
	if o.dists == "" || o.jobs < 1 || flag.NArg() > 0 {
		exitAfter(errors.New("expected a folder with distributions and at least one job, as in: make matrix DISTS=folder JOBS=2"))
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, o)
	stop()
	exitAfter(err)
}

func exitAfter(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "matrix:", err)
		os.Exit(1)
	}
	os.Exit(0)
}
