package main

import (
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// nacosBenchFlags are the flags of nacos-bench, the load generator of the Nacos project, with its names and defaults.
type nacosBenchFlags struct {
	server, mode, api                      string
	rate, seconds                          int
	clients, services, instances, metadata int
	configs, content                       int
}

func newBenchNacos() *cobra.Command {
	var f benchFlags
	var n nacosBenchFlags
	c := &cobra.Command{
		Use:   "nacos-bench",
		Short: "Take the flags of nacos-bench, the load generator of the Nacos project",
		Long: `Take the flags of nacos-bench, the load generator of the Nacos project, and print results.

Without --nacosServerAddr, the load goes to a reference server in a separate process.`,
		Example: `  nacos-tck bench nacos-bench --nacosServerAddr 127.0.0.1 --perfApi namingReg --perfTps 50 --perfTime 60`,
		Args:    noArguments("use the flags of nacos-bench"),
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := n.scenario()
			if err != nil {
				return err
			}
			f.target.url, f.target.takesNodes = n.server, true
			if err := f.target.check(); err != nil {
				return err
			}
			f.again = c.CommandPath()
			c.Flags().Visit(func(flag *pflag.Flag) {
				if flag.Name != "out" {
					f.again += " --" + flag.Name + " " + plaintext.ShellWord(flag.Value.String())
				}
			})
			return f.runScenario(c, s)
		},
	}
	addFlags(c, "Flags of nacos-bench", n.register)
	c.Flags().StringVar(&f.out, "out", "", "write the results to a `directory`, as nacos-tck bench does")
	f.registerTimeout(c.Flags())
	return c
}

func (n *nacosBenchFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&n.server, "nacosServerAddr", "", "`address` of the server, or those of the nodes of a cluster: a,b,c")
	flags.StringVar(&n.mode, "perfMode", "naming", "naming or config; the same follows from --perfApi")
	flags.StringVar(&n.api, "perfApi", "namingReg", "`request` to send: "+strings.Join(nacosBenchAPIs, ", "))
	flags.IntVar(&n.rate, "perfTps", 500, "`requests` per second")
	flags.IntVar(&n.seconds, "perfTime", 600, "length of the test in `seconds`")
	flags.IntVar(&n.clients, "nacosClientCount", 1000, "`number` of clients")
	flags.IntVar(&n.services, "serviceCount", 15_000, "`number` of services")
	flags.IntVar(&n.instances, "instanceCountPerService", 3, "`number` of instances in each service")
	flags.IntVar(&n.metadata, "namingMetadataLength", 128, "length of the metadata of an instance in `bytes`")
	flags.IntVar(&n.configs, "configCount", 1000, "`number` of configurations")
	flags.IntVar(&n.content, "configContentLength", 128, "length of a configuration in `bytes`")
}

var nacosBenchAPIs = []string{"namingReg", "namingQuery", "namingSubscribe", "configPub", "configGet"}

// scenario returns the scenario that the flags describe.
func (n *nacosBenchFlags) scenario() (*scenario.Scenario, error) {
	operation := map[string]string{
		"namingReg": "register", "namingQuery": "query", "namingSubscribe": "subscribe", "configPub": "publish-config", "configGet": "get-config",
	}[n.api]
	if operation == "" {
		return nil, exit.Usage("--perfApi: expected one of %s, found %q", strings.Join(nacosBenchAPIs, ", "), n.api)
	}
	if n.mode != "naming" && n.mode != "config" {
		return nil, exit.Usage("--perfMode: expected naming or config, found %q", n.mode)
	}
	for name, value := range map[string]int{
		"perfTps": n.rate, "perfTime": n.seconds, "nacosClientCount": n.clients, "serviceCount": n.services,
		"instanceCountPerService": n.instances, "configCount": n.configs, "configContentLength": n.content,
	} {
		if value < 1 {
			return nil, exit.Usage("--%s: expected at least 1, found %d", name, value)
		}
	}
	s := &scenario.Scenario{
		Name: "nacos-bench " + n.api, Description: "What nacos-bench sends",
		Rate: n.rate, Length: time.Duration(n.seconds) * time.Second, Services: n.services, Instances: n.instances,
		Connections: max(n.clients, n.instances), MetadataLength: max(n.metadata, 0), ConfigLength: n.content,
		Operations: []scenario.Operation{{Send: operation, Over: "grpc", Share: 1}},
	}
	if strings.HasPrefix(n.api, "config") {
		s.Services, s.Instances = n.configs, 1
	}
	if err := s.CheckSize(); err != nil {
		return nil, exit.Usage("%w", err)
	}
	return s, nil
}
