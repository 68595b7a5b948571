// Package scenario has the load tests that are built in, and reads those that users write. A scenario is a YAML file.
//
// Each built-in test is a file in the folder scenarios.
package scenario

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/internal/threshold"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// Scenario is a load test.
type Scenario struct {
	// Name is the name of a built-in scenario, or the path of a file.
	Name        string
	Description string `yaml:"description"`
	// Published are figures of others for a similar load, with their source.
	Published []string `yaml:"published,omitempty"`
	// Rate is the number of requests per second. With RampTo, it changes evenly to that rate until the end.
	Rate   int `yaml:"rate,omitempty"`
	RampTo int `yaml:"rampTo,omitempty"`
	// Workers replaces the rate: each worker sends one request after the other.
	Workers int `yaml:"workers,omitempty"`
	// InFlight is the largest number of requests that wait for an answer at a rate, by default 64.
	InFlight int `yaml:"inFlight,omitempty"`
	// API is the version of the HTTP API: v1, v2 or v3. The default depends on the server.
	API string `yaml:"api,omitempty"`
	// Duration is the length of the test.
	Duration string `yaml:"duration"`
	// Timeout is how long a request may take, by default 10s.
	Timeout string `yaml:"timeout,omitempty"`
	// Nodes is the size of the cluster if the tool starts the servers, 0 for a single server.
	Nodes int `yaml:"nodes,omitempty"`
	// OneNode connects all clients to the first node.
	OneNode bool `yaml:"oneNode,omitempty"`
	// Services is the number of services with instances, Instances their number in each service.
	Services  int `yaml:"services"`
	Instances int `yaml:"instances"`
	// Connections is the number of gRPC connections, by default one for each instance of a service.
	Connections int `yaml:"connections,omitempty"`
	// Subscriptions is the number of changing services that each connection subscribes to, by default all.
	Subscriptions int `yaml:"subscriptions,omitempty"`
	// MetadataLength is the length of the metadata of instances over gRPC in bytes, ConfigLength that of configurations, by default
	// DefaultConfigLength.
	MetadataLength int `yaml:"metadataLength,omitempty"`
	ConfigLength   int `yaml:"configLength,omitempty"`
	// Authentication needs a server on which clients log in.
	Authentication bool `yaml:"authentication,omitempty"`
	// Operations are the requests of the load.
	Operations []Operation `yaml:"operations"`
	// Thresholds are limits that decide the exit code, such as query:p99<20ms.
	Thresholds []string `yaml:"thresholds,omitempty"`

	// Length is the parsed duration, RequestTimeout the parsed timeout or 0.
	Length, RequestTimeout time.Duration
}

// KillsNode reports whether an operation kills a node of the cluster.
func (s *Scenario) KillsNode() bool {
	return slices.ContainsFunc(s.Operations, func(o Operation) bool { return operation.KillsNode(o.Name()) })
}

// HasClients reports whether instances and subscriptions are counted for each client; see operation.NacosBench.
func (s *Scenario) HasClients() bool {
	return slices.ContainsFunc(s.Operations, func(o Operation) bool { return o.Over == operation.NacosBench })
}

// CheckThresholds returns an error for the first threshold that is malformed or names no operation of the scenario.
func (s *Scenario) CheckThresholds() error {
	var names []string
	for _, o := range s.Operations {
		names = append(names, o.Name())
	}
	for _, text := range s.Thresholds {
		if err := threshold.Check(text, names); err != nil {
			return err
		}
	}
	return nil
}

// Operation is a kind of request.
type Operation struct {
	// Send is register, deregister, query, beat …, Over the API: http or grpc.
	Send string `yaml:"send"`
	Over string `yaml:"over"`
	// Share is its relative frequency, by default 1.
	Share int `yaml:"share,omitempty"`
}

// Name returns the name of the operation in results.
func (o Operation) Name() string { return o.Send + "/" + o.Over }

// DefaultConfigLength is that of the published tests.
const DefaultConfigLength = 5000

// Default is the name of the scenario that runs when none is named.
const Default = "everyday"

//go:embed scenarios
var files embed.FS

const (
	folder = "scenarios"
	ending = ".yaml"
)

// Names returns the built-in scenarios in alphabetical order.
func Names() []string {
	var names []string
	_ = fs.WalkDir(files, folder, func(file string, d fs.DirEntry, _ error) error { // embedded files can be read
		if !d.IsDir() {
			names = append(names, strings.TrimSuffix(strings.TrimPrefix(file, folder+"/"), ending))
		}
		return nil
	})
	slices.Sort(names) // a file name with its ending sorts differently
	return names
}

// Load reads a built-in scenario, or a file: its name ends with .yaml or .yml, or it contains a path separator and is no scenario.
func Load(name string) (*Scenario, error) {
	if b, err := files.ReadFile(path.Join(folder, name+ending)); err == nil {
		return Parse(name, b)
	}
	if b, err := inputfile.Read(name, yamlfile.MaxSize); err == nil {
		return Parse(name, b)
	} else if isFile(name) || !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("expected the file of a scenario: %w", err)
	}
	if name == SetName {
		return nil, fmt.Errorf("expected one scenario, found %q, which compares two servers: use nacos-tck bench pair %[1]s", name)
	}

	hint := "see nacos-tck bench list"
	if near := suggest.Nearest(name, Names(), 1); len(near) > 0 {
		hint = "did you mean " + near[0] + "?"
	}
	return nil, fmt.Errorf("expected a scenario or a file, found %q: %s", name, hint)
}

func isFile(name string) bool {
	return strings.HasSuffix(name, ending) || strings.HasSuffix(name, ".yml")
}

// Parse reads a scenario. The name is part of its errors.
func Parse(name string, content []byte) (*Scenario, error) {
	s := &Scenario{Name: name}
	positions, err := yamlfile.Decode(name, content, s)
	if err != nil {
		return nil, err
	}
	problem := func(key, format string, args ...any) {
		err = errors.Join(err, fmt.Errorf("%s: %s: "+format, append([]any{name, key}, args...)...))
	}
	var durationErr error
	if s.Length, durationErr = time.ParseDuration(s.Duration); durationErr != nil || s.Length <= 0 {
		problem("duration", "expected a time such as 30s, found %q", s.Duration)
	}
	if s.RequestTimeout, _ = time.ParseDuration(s.Timeout); s.Timeout != "" && (s.RequestTimeout <= 0 || s.RequestTimeout > time.Hour) {
		problem("timeout", "expected a time such as 30s, at most 1h, found %q", s.Timeout)
	}
	// Instances would end with the node of their clients.
	s.OneNode = s.OneNode || slices.ContainsFunc(s.Operations, func(o Operation) bool { return operation.BootsNode(o.Name()) })
	if (s.Rate > 0) == (s.Workers > 0) {
		problem("rate", "expected a rate or a number of workers above 0")
	}
	if s.RampTo < 0 || s.Workers > 0 && s.RampTo > 0 {
		problem("rampTo", "expected it together with a rate")
	}
	err = errors.Join(err, s.CheckSize())
	if apiErr := operation.CheckAPI(s.API); apiErr != nil {
		problem("api", "%w", apiErr)
	}
	if subscribed := s.Subscriptions * max(s.Connections, s.Instances); subscribed > 0 && subscribed < s.Services && !s.HasClients() {
		problem("subscriptions", "expected a subscriber for each of the %d services, found %d", s.Services, subscribed)
	}
	if s.Connections != 0 && s.Connections < s.Instances && !s.HasClients() {
		problem("connections", "expected at least one for each of the %d instances of a service, found %d", s.Instances, s.Connections)
	}
	if len(s.Operations) == 0 {
		problem("operations", "expected an operation, found none")
	}
	var mistakes []error
	seen := map[string]bool{}
	for i := range s.Operations {
		o := &s.Operations[i]
		if o.Share == 0 {
			o.Share = 1
		}
		operationErr := operation.Check(o.Name())
		if o.Share < 0 || o.Share > maxShare {
			operationErr = errors.Join(operationErr, fmt.Errorf("expected a share from 1 to %d, found %d", maxShare, o.Share))
		}
		if s.HasClients() && o.Over != operation.NacosBench {
			operationErr = errors.Join(operationErr, fmt.Errorf("expected all operations over %s or none, found %s", operation.NacosBench, o.Name()))
		}
		if seen[o.Name()] {
			operationErr = errors.Join(operationErr, fmt.Errorf("expected %s once, found it again: give it a larger share", o.Name()))
		}
		seen[o.Name()] = true
		if operationErr != nil {
			mistakes = append(mistakes, fmt.Errorf("%s: %w", positions.Of(fmt.Sprintf("operations[%d]", i)), operationErr))
		}
		if len(mistakes) > inputfile.MaxMistakes {
			break
		}
	}
	if thresholdErr := s.CheckThresholds(); thresholdErr != nil && len(mistakes) == 0 {
		problem("thresholds", "%w", thresholdErr)
	}
	return s, errors.Join(err, inputfile.Join(mistakes))
}
