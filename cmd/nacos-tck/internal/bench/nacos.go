package bench

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func newNacos() *cobra.Command {
	var f benchFlags
	var n nacosBenchOptions
	c := &cobra.Command{
		Use:   "nacos-bench",
		Short: "Take the flags of nacos-bench, the load generator of the Nacos project",
		Long: `Send the load that nacos-bench, the load generator of the Nacos project, sends for the same flags, and print results.

Without --nacosServerAddr, the load goes to a reference server in a separate process.`,
		Example: `  nacos-tck bench nacos-bench --nacosServerAddr 127.0.0.1 --perfApi namingReg --perfTps 50 --perfTime 60`,
		// The flags of the original have one dash or two.
		DisableFlagParsing: true,
		RunE: func(c *cobra.Command, args []string) error {
			if err := parseNacosBench(c, args); err != nil {
				return err
			}
			s, err := n.Scenario()
			if err != nil {
				return err
			}
			if s.Rate < n.Rate-1 {
				cli.Notifier(c)(fmt.Sprintf("As in nacos-bench, a client sends two requests per second: the rate is %d.", s.Rate))
			}
			f.target.URL = cmp.Or(n.Server, f.target.URL)
			s.Nodes = f.target.Nodes
			if err := f.target.Complete(); err != nil {
				return err
			}
			f.again = f.target.Command(c.CommandPath())
			c.Flags().Visit(func(flag *pflag.Flag) {
				if flag.Name == "disposable" {
					f.again += " --disposable=" + flag.Value.String()
				} else if flag.Name != "out" && flag.Name != "yes" && !f.target.Has(flag) {
					f.again += " --" + flag.Name + " " + plaintext.ShellWord(flag.Value.String())
				}
			})
			return f.runScenario(c, s)
		},
	}
	help.AddFlags(c, "Flags of nacos-bench", func(flags *pflag.FlagSet) { registerNacosBench(flags, &n) })
	f.target.Register(c)
	c.Flags().StringVar(&f.out, "out", "", "write the results to a `directory`, as nacos-tck bench does")
	f.registerCommon(c.Flags())
	f.registerDisposable(c.Flags())
	return c
}

func parseNacosBench(c *cobra.Command, args []string) error {
	flags := c.Flags()
	if err := flags.Parse(nacosBenchArguments(args, func(name string) bool { return flags.Lookup(name) != nil })); err != nil {
		return c.FlagErrorFunc()(c, err)
	}
	if flags.Changed("help") {
		return pflag.ErrHelp
	}
	return help.NoArguments("use the flags of nacos-bench")(c, flags.Args())
}

// registerNacosBench defines the flags of nacos-bench, with its names and defaults.
func registerNacosBench(flags *pflag.FlagSet, n *nacosBenchOptions) {
	flags.StringVar(&n.Server, "nacosServerAddr", "", "`address` of the server, or those of the nodes of a cluster: a,b,c")
	flags.StringVar(&n.Mode, "perfMode", "naming", "naming or config; the same follows from --perfApi")
	flags.StringVar(&n.API, "perfApi", "namingReg", "`request` to send: "+strings.Join(NacosBenchAPIs, ", "))
	flags.IntVar(&n.Rate, "perfTps", 500, "`requests` per second")
	flags.IntVar(&n.Seconds, "perfTime", 600, "length of the test in `seconds`, 0 for one that Ctrl-C ends")
	flags.IntVar(&n.Clients, "nacosClientCount", 1000, "`number` of clients")
	flags.IntVar(&n.Services, "serviceCount", 15_000, "`number` of services from which the clients draw theirs")
	flags.IntVar(&n.Instances, "instanceCountPerService", 3, "`number` of instances of each client, despite the name")
	flags.IntVar(&n.Metadata, "namingMetadataLength", 128, "length of the metadata of an instance in `bytes`")
	flags.IntVar(&n.Configs, "configCount", 1000, "`number` of configurations")
	flags.IntVar(&n.Content, "configContentLength", 128, "length of a configuration in `bytes`")
}
