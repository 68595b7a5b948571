package main

import (
	"io"

	"github.com/nacos-tck/nacos-tck/internal/benchdiff"
	"github.com/nacos-tck/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/internal/listing"
	"github.com/nacos-tck/nacos-tck/internal/nacosbench"
)

// Temporary forwarders to code that has moved to internal packages.
var (
	addFlags        = help.AddFlags
	noArguments     = help.NoArguments
	onlyCommands    = help.OnlyCommands
	useHelp         = help.Use
	exitCodesHelp   = help.ExitCodes
	verdictsHelp    = help.Verdicts
	writeJSON       = listing.WriteJSON
	readBench       = benchdiff.Read
	writeComparison = benchdiff.Write
	nacosBenchAPIs  = nacosbench.APIs
)

type listFlags struct{ json bool }

func show[T any](f listFlags, out io.Writer, entries []T, columns func(T) []string) error {
	return listing.Show(listing.Options{JSON: f.json}, out, entries, columns)
}
