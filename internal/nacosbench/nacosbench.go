// Package nacosbench turns the flags of nacos-bench, the load generator of the Nacos project, into a scenario.
package nacosbench

import (
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/internal/exit"
)

// Options are the values of the flags of nacos-bench.
type Options struct {
	Server, Mode, API string
	// Rate is in requests per second.
	Rate, Seconds                         int
	Clients, Services, Instances, Configs int
	// Metadata and Content are lengths in bytes.
	Metadata, Content int
}

// APIs are the values of Options.API.
var APIs = []string{"namingReg", "namingQuery", "namingSubscribe", "configPub", "configGet"}

// Scenario returns the scenario that the flags describe.
func (o *Options) Scenario() (*scenario.Scenario, error) {
	operation := map[string]string{
		"namingReg": "register", "namingQuery": "query", "namingSubscribe": "subscribe",
		"configPub": "publish-config", "configGet": "get-config",
	}[o.API]
	if operation == "" {
		return nil, exit.Usage("--perfApi: expected one of %s, found %q", strings.Join(APIs, ", "), o.API)
	}
	if o.Mode != "naming" && o.Mode != "config" {
		return nil, exit.Usage("--perfMode: expected naming or config, found %q", o.Mode)
	}
	for name, value := range map[string]int{
		"perfTps": o.Rate, "perfTime": o.Seconds, "nacosClientCount": o.Clients, "serviceCount": o.Services,
		"instanceCountPerService": o.Instances, "configCount": o.Configs, "configContentLength": o.Content,
	} {
		if value < 1 {
			return nil, exit.Usage("--%s: expected at least 1, found %d", name, value)
		}
	}
	s := &scenario.Scenario{
		Name: "nacos-bench " + o.API, Description: "What nacos-bench sends",
		Rate: o.Rate, Length: time.Duration(o.Seconds) * time.Second, Services: o.Services, Instances: o.Instances,
		Connections: max(o.Clients, o.Instances), MetadataLength: max(o.Metadata, 0), ConfigLength: o.Content,
		Operations: []scenario.Operation{{Send: operation, Over: "grpc", Share: 1}},
	}
	if strings.HasPrefix(o.API, "config") {
		s.Services, s.Instances = o.Configs, 1
	}
	if err := s.CheckSize(); err != nil {
		return nil, exit.Usage("%w", err)
	}
	return s, nil
}
