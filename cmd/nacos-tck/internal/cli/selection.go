package cli

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// SelectionFlags choose tests.
type SelectionFlags struct {
	IDs              []string
	Labels           string
	Levels, Tiers    []string
	All, Destructive bool
	Defects          bool
	Budget           time.Duration
}

// Register adds the flags of conformance runs.
func (f *SelectionFlags) Register(flags *pflag.FlagSet) {
	flags.StringSliceVar(&f.IDs, "select", nil, "run only these areas, requirements or checks: `ids` or prefixes of them, separated by commas")
	flags.StringSliceVar(&f.Levels, "level", nil, "run only requirements of these `levels`: must, should, may; separated by commas")
	flags.StringSliceVar(&f.Tiers, "tier", nil, "run only requirements of these `tiers`, separated by commas: core (what clients depend on), complete (the other behaviour), strict (exact texts and formats); default: core,complete; with --select or --label, every tier")
	flags.StringVar(&f.Labels, "label", "", "run only checks whose labels match an `expression` of Ginkgo, such as 'transport:grpc && !time:slow'")
	flags.BoolVar(&f.All, "all", false, "also run scenarios over one minute")
	flags.BoolVar(&f.Destructive, "destructive", false,
		"also run scenarios that change the whole server, leave data there, or can keep some clusters from restarting; "+
			"read docs/safety.md first")
	flags.BoolVar(&f.Defects, "defects", false, "also run checks that Nacos itself fails on the tested release line; see: nacos-tck list defects")
	flags.DurationVar(&f.Budget, "budget", 0, "skip scenarios that do not fit into a `time` such as 60s")
}

// Options returns the selection with a random seed, or a usage error.
func (f *SelectionFlags) Options() (engine.Options, error) {
	o := engine.Options{
		Select: f.IDs, Labels: f.Labels, All: f.All, Destructive: f.Destructive, Budget: f.Budget,
		Defects: f.Defects, NamedDefects: true,
		Seed: uint64(rand.Uint32()), // JSON readers can lose precision above 53 bits
	}
	for _, text := range f.Levels {
		level := reports.Level(strings.ToUpper(strings.TrimSpace(text)))
		if !slices.Contains([]reports.Level{reports.Must, reports.Should, reports.May}, level) {
			return o, exit.Usage("--level: expected must, should or may, found %q", text)
		}
		o.Levels = append(o.Levels, level)
	}
	for _, text := range f.Tiers {
		tier := requirements.Tier(strings.ToLower(strings.TrimSpace(text)))
		if !slices.Contains(requirements.Tiers, tier) {
			return o, exit.Usage("--tier: expected core, complete or strict, found %q", text)
		}
		o.Tiers = append(o.Tiers, string(tier))
	}
	if len(f.Tiers)+len(f.IDs) == 0 && f.Labels == "" {
		o.Tiers = []string{string(requirements.Core), string(requirements.Complete)}
	}
	if f.Budget < 0 {
		return o, exit.Usage("--budget: expected a time such as 60s, found %s", f.Budget)
	}
	return o, nil
}

// GivenFlags returns the words of a shell that repeat some flags, if the user has set them.
func GivenFlags(c *cobra.Command, names ...string) (words []string) {
	for _, name := range names {
		flag := c.Flag(name)
		value := flag.Value.String()
		if list, isList := flag.Value.(pflag.SliceValue); isList {
			value = strings.Join(list.GetSlice(), ",")
		}

		switch {
		case !flag.Changed:
		case flag.Value.Type() != "bool":
			words = append(words, "--"+name, plaintext.ShellWord(value))
		case value == "true":
			words = append(words, "--"+name)
		}
	}
	return words
}
