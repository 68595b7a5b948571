package bench

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// optionalAPIs are the APIs that some lines of Nacos do not have: gRPC came with 2.0, and HTTP v1 ended with 3.2.
var optionalAPIs = []struct {
	name, requests string
	isNeededBy     func(scenario.Operation) bool
	isMissingAt    func(fixtures.Source) bool
}{
	{
		name: "gRPC port", requests: "requests over gRPC",
		isNeededBy:  func(o scenario.Operation) bool { return o.Over != "http" },
		isMissingAt: func(s fixtures.Source) bool { return s.Target().GRPC == "" },
	},
	{
		name: "HTTP API v1", requests: "long polls",
		isNeededBy: func(o scenario.Operation) bool { return o.Name() == "change-config/http" },
		isMissingAt: func(s fixtures.Source) bool {
			return fixtures.HTTPAPI(s) == api.V3 && s.Feature(api.V1.Client) != fixtures.Answered
		},
	},
}

// omission has the operations of a scenario that need a missing API.
type omission struct {
	api, requests string
	operations    []string
}

func (o omission) noteOfRun() string {
	return fmt.Sprintf("left out, because the server has no %s: %s", o.api, strings.Join(o.operations, ", "))
}

func (o omission) noteOfPair() string {
	return fmt.Sprintf("not compared: %s: a server has no %s", o.requests, o.api)
}

// servedBy returns the scenario with the operations that all servers have, which may be none.
func servedBy(s *scenario.Scenario, sources ...fixtures.Source) (*scenario.Scenario, []omission) {
	served := *s
	var omissions []omission

	for _, optional := range optionalAPIs {
		o := omission{api: optional.name, requests: optional.requests}
		for _, operation := range s.Operations {
			if optional.isNeededBy(operation) {
				o.operations = append(o.operations, operation.Name())
			}
		}

		if len(o.operations) > 0 && slices.ContainsFunc(sources, optional.isMissingAt) {
			omissions = append(omissions, o)
			served.Operations = slices.DeleteFunc(slices.Clone(served.Operations), optional.isNeededBy)
		}
	}
	return &served, omissions
}

// leaveOut removes the operations that a server lacks. If that is all of them, they stay, and their preparation explains the failure.
func (o *Options) leaveOut(sources ...fixtures.Source) []omission {
	served, omissions := servedBy(o.Scenario, sources...)
	if len(omissions) == 0 || len(served.Operations) == 0 {
		return nil
	}

	o.Scenario = served
	return omissions
}

// notesOfPair say in which ways two servers do not get the same requests, or not all requests of a scenario.
func notesOfPair(s *scenario.Scenario, a, b fixtures.Source) (notes []string) {
	served, omissions := servedBy(s, a, b)
	for _, o := range omissions {
		notes = append(notes, o.noteOfPair())
	}

	first := fixtures.HTTPAPI(a)
	second := fixtures.HTTPAPI(b)
	if httpLoadOf(served).exists && s.API == "" && first != second {
		notes = append(notes, fmt.Sprintf("requests over HTTP differ: the old server got %s, and the new server %s", first.Name, second.Name))
	}
	return notes
}
