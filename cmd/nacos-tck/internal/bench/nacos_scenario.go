package bench

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

// nacosBenchOptions are the values of the flags of nacos-bench.
type nacosBenchOptions struct {
	Server, Mode, API string
	// Rate is in requests per second. Without Seconds above 0, the test has no end.
	Rate, Seconds                         int
	Clients, Services, Instances, Configs int
	// Metadata and Content are lengths in bytes.
	Metadata, Content int
}

// NacosBenchAPIs are the values of nacosBenchOptions.API.
var NacosBenchAPIs = []string{"namingReg", "namingQuery", "namingSubscribe", "configPub", "configGet"}

// nacosBenchOperations are the requests of each value of nacosBenchOptions.API, in equal shares.
var nacosBenchOperations = map[string][]string{
	"namingReg":       {"deregister", "reregister"},
	"namingSubscribe": {"deregister", "reregister"},
	"namingQuery":     {"query"},
	"configPub":       {"publish-config"},
	"configGet":       {"get-config"},
}

// endless is the length of a test with 0 seconds, which the original never ends.
const endless = 365 * 24 * time.Hour

// Scenario returns the scenario that the flags describe.
func (o *nacosBenchOptions) Scenario() (*scenario.Scenario, error) {
	if err := o.check(); err != nil {
		return nil, err
	}
	s := &scenario.Scenario{
		Name: "nacos-bench " + o.API, Description: "What nacos-bench sends",
		Rate: o.Rate, Length: endless, Services: o.Services, Instances: o.Instances,
		Connections: o.Clients, InFlight: min(o.Clients, mostInFlight), MetadataLength: max(o.Metadata, 0), ConfigLength: o.Content,
	}
	if o.Seconds > 0 {
		s.Length = time.Duration(min(o.Seconds, int(endless.Seconds()))) * time.Second
	}
	for _, send := range nacosBenchOperations[o.API] {
		s.Operations = append(s.Operations, scenario.Operation{Send: send, Over: operation.NacosBench, Share: 1})
	}
	switch o.API {
	case "namingSubscribe":
		s.Subscriptions = subscriptionsPerInstance * o.Instances
		fallthrough
	case "namingReg":
		// A client waits a second between its two requests, and has one instance away at a time.
		s.Rate = 2 * min(max(1, o.Rate/2), o.Clients)
	case "configPub", "configGet":
		s.Services = o.Configs
		s.Instances = 1
	}
	if err := s.CheckSize(); err != nil {
		return nil, exit.Usage("%w", err)
	}
	return s, nil
}

const (
	subscriptionsPerInstance = 3
	mostInFlight             = 1000
)

func (o *nacosBenchOptions) check() error {
	if nacosBenchOperations[o.API] == nil {
		return exit.Usage("--perfApi: expected one of %s, found %q", strings.Join(NacosBenchAPIs, ", "), o.API)
	}
	if o.Mode != "naming" && o.Mode != "config" {
		return exit.Usage("--perfMode: expected naming or config, found %q", o.Mode)
	}
	for _, flag := range []struct {
		name  string
		value int
	}{
		{"perfTps", o.Rate}, {"nacosClientCount", o.Clients}, {"serviceCount", o.Services},
		{"instanceCountPerService", o.Instances}, {"configCount", o.Configs}, {"configContentLength", o.Content},
	} {
		if flag.value < 1 {
			return exit.Usage("--%s: expected at least 1, found %d", flag.name, flag.value)
		}
	}
	return nil
}

// nacosBenchArguments returns a command line with two dashes before the names of flags. The original also takes them with one.
func nacosBenchArguments(args []string, isFlag func(name string) bool) []string {
	args = slices.Clone(args)
	for i, arg := range args {
		word, hasDash := strings.CutPrefix(arg, "-")
		if name, _, _ := strings.Cut(word, "="); hasDash && isFlag(name) {
			args[i] = "-" + arg
		}
	}
	return args
}
