package conformance

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// suitesFor returns the suites with the rules for the release and the settings of a target.
func suitesFor(target *fixtures.Target) ([]Suite, error) { return Suites(target.Line) }

// describe returns the header of the log with what is known about the target before the scenarios run.
func describe(o Options, warm warmth) reports.Header {
	h := o.Header
	h.Target.Notes = slices.Concat(h.Target.Notes, []string{basisOf(o.Source.Target().Line)}, warm.notes())
	return h
}

// watchVisibility returns the context for the scenarios, and a function to call after the last one.
func watchVisibility(ctx context.Context, _ environment) (_ context.Context, stop func()) { return ctx, func() {} }
