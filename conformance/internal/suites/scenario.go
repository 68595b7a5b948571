package suites

import (
	"cmp"
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Scenario acts on a server and records what happens. Its checks read the recording. Its duration and the features
// that it needs are found by a rehearsal.
type Scenario struct {
	// ID begins with the area. A scenario over several versions of the API gets the name of each as the last part.
	ID string
	// FormerArea is the area that the scenario has moved from, if any. Its id and its requirements stay in that area.
	FormerArea string
	// Repeatable allows a second recording of a destructive scenario, whose first one leaves data but breaks nothing.
	Repeatable bool
	// Description is one sentence for readers of plans and reports.
	Description string
	// APIs are the versions of the API over which the scenario runs, V1 when empty.
	APIs []*api.Version
	// Class is Shared when empty.
	Class engine.Class
	// Group names the slow group that the scenario belongs to, empty for none.
	Group string
	// Need is engine.NeedsTime when empty in a slow group.
	Need engine.Need
	// Server is nil unless the scenario needs a separate server.
	Server *engine.Server
	// Run acts on the server.
	Run func(s *client.Session)
	// Checks read only this scenario.
	Checks []Check
}

// LabelSDK is the label of checks that need a client library.
const LabelSDK = "client:sdk"

// Versions of the API that scenarios run over, named as in the catalogue.
var (
	Legacy = []*api.Version{api.V1, api.V2}
	HTTP   = []*api.Version{api.V1, api.V2, api.V3}
	GRPC   = []*api.Version{api.GRPC}
	// AnyHTTP is for scenarios that run once, over the version that the server has.
	AnyHTTP = []*api.Version{api.AnyHTTP}
)

// NewSuite returns the suite of an area.
func NewSuite(area string, scenarios []Scenario) engine.Suite[*fixtures.Target] {
	suite := engine.Suite[*fixtures.Target]{Area: area}
	for _, s := range scenarios {
		if s.Class == "" {
			s.Class = engine.Shared
		}
		if s.Group != "" && s.Group != engine.Optional {
			s.Need = cmp.Or(s.Need, engine.NeedsTime)
		}
		if len(s.APIs) == 0 {
			s.APIs = []*api.Version{api.V1}
		}
		for _, version := range s.APIs {
			planned, plan := s.over(version)
			checks := s.checksOver(version, cmp.Or(s.FormerArea, area), plan)
			for i := range checks {
				checks[i].Scenarios = []string{planned.ID}
				checks[i].Labels = []string{"transport:" + transport(version, planned.Features)}
				if plan.UsesSDK {
					checks[i].Labels = append(checks[i].Labels, LabelSDK)
				}
				checks[i] = needingReach(checks[i], plan)
			}
			planned.Features = append(planned.Features, neededByAll(checks)...)
			suite.Scenarios = append(suite.Scenarios, planned)
			suite.Checks = append(suite.Checks, checks...)
		}
	}
	return suite
}

// over returns the scenario for one version of the API.
func (s Scenario) over(version *api.Version) (engine.Scenario[*fixtures.Target], client.Plan) {
	id := s.ID
	if len(s.APIs) > 1 {
		id += "." + version.Name
	}
	if version == api.GRPC {
		version = api.AnyHTTP // scenarios on gRPC connections read and clean up over HTTP
	}
	plan := client.Rehearse(version, s.Run)
	return engine.Scenario[*fixtures.Target]{
		ID: id, Description: s.Description, Class: s.Class, Group: s.Group, Duration: plan.Duration, Features: plan.Features,
		Writes: plan.Writes, FormerArea: s.FormerArea, Repeatable: s.Class != engine.Destructive || s.Repeatable,
		RestartsAfter: plan.RestartsAfter, Need: s.Need, Server: s.Server,
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			if s.Class.ChangesWholeTarget() {
				ctx = client.WithoutVisibility(ctx)
			}
			return recordUnreachable(rec, client.Run(ctx, target, rec, version, s.Run))
		},
	}, plan
}

// checksOver returns the checks for one version of the API.
func (s Scenario) checksOver(version *api.Version, area string, plan client.Plan) []engine.Check {
	var checks []engine.Check
	history := engine.NewHistory(engine.Window{}, plan.Events...)
	for _, c := range s.Checks {
		if check, exists := c.over(version, area, len(s.APIs) > 1); exists {
			check.Features = optionalFeatures(plan, check, history)
			if c.needsHTTP {
				check.Features = append(check.Features, fixtures.HTTP)
			}
			checks = append(checks, check)
		}
	}
	return checks
}

// neededByAll returns the features that all checks need. Without them the scenario need not run.
func neededByAll(checks []engine.Check) []string {
	if len(checks) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(checks[0].Features), func(feature string) bool {
		return slices.ContainsFunc(checks, func(c engine.Check) bool { return !slices.Contains(c.Features, feature) })
	})
}

// transport returns "grpc" for a scenario with a gRPC connection, otherwise the version of the API.
func transport(version *api.Version, features []string) string {
	if slices.Contains(features, api.GRPC.Client) {
		return api.GRPC.Name
	}
	return version.Name
}

// optionalFeatures returns the optional features of the steps that a check reads.
func optionalFeatures(plan client.Plan, check engine.Check, rehearsed engine.History) []string {
	if len(plan.Optional) == 0 {
		return nil // saves a run of the check
	}

	var features []string
	for _, name := range check.Reads(rehearsed) {
		if feature := plan.Optional[name]; feature != "" && !slices.Contains(features, feature) {
			features = append(features, feature)
		}
	}
	return features
}
