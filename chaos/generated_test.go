package chaos_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// defect is what a cluster does wrong, only while a fault is in place.
type defect struct {
	name string
	// requests matches the operation and the query of the requests that get the answer, without any effect.
	requests string
	answer   refserver.Failure
	// passesChecks makes all health checks succeed.
	passesChecks bool

	invariant, codes string
}

var (
	acknowledged = refserver.Failure{Status: http.StatusOK, Message: "true"}
	serverError  = refserver.Failure{Status: http.StatusInternalServerError, Message: "broken"}
	emptyList    = refserver.Failure{Status: http.StatusOK, Message: `{"hosts":[]}`}
)

// durableData has the requests that add and delete each kind of data.
var durableData = []struct {
	invariant, adds, deletes string
	call                     invariant.Call
}{
	{"configurations", `^POST \S+/cs/configs `, `^DELETE \S+/cs/configs `, invariant.DatabaseWrites},
	{"namespaces", `^POST \S+/namespaces `, `^DELETE \S+/namespaces `, invariant.DatabaseWrites},
	{"accounts", `^POST \S+/auth/roles `, `^DELETE \S+/auth/roles `, invariant.DatabaseWrites},
	{"persistent-instances", `^POST \S+/ns/instance .*-persistent`, `^DELETE \S+/ns/instance .*-persistent`, invariant.RaftWrites},
	{"metadata", `^PUT \S+/ns/instance .*weight=0.5`, `^PUT \S+/ns/instance .*weight=2.5`, invariant.RaftWrites},
}

// lossesOfData returns defects that every fault must show.
func lossesOfData() (all []defect) {
	for _, data := range durableData {
		all = append(all,
			defect{name: "loses " + data.invariant, requests: data.adds, answer: acknowledged, invariant: data.invariant, codes: invariant.Lost},
			defect{name: "resurrects " + data.invariant, requests: data.deletes, answer: acknowledged, invariant: data.invariant, codes: invariant.Resurrected},
		)
	}
	return all
}

// breaking returns the defects that break a call.
func breaking(call invariant.Call) (all []defect) {
	refuses := func(what, requests string) defect {
		return defect{name: "refuses " + what, requests: requests, answer: serverError, invariant: "availability", codes: "unavailable"}
	}
	empties := func(service string) []defect {
		requests := `^GET \S+/instance/list .*-` + service + `$`
		return []defect{{name: "empties " + service, requests: requests, answer: emptyList, invariant: "live-instances", codes: "missing stale"}}
	}

	for _, data := range durableData {
		if data.call == call {
			all = append(all, refuses(data.invariant, data.adds))
		}
	}
	return append(all, map[invariant.Call][]defect{
		invariant.Reads: {
			refuses("lists", `^GET \S+/instance/list `), refuses("contents", `^GET \S+/cs/configs `),
			{
				name: "hides contents", requests: `^GET \S+/cs/configs `, invariant: "configurations", codes: "missing",
				answer: refserver.Failure{Status: http.StatusNotFound, Message: "config data not exist"},
			},
		},
		invariant.GRPCRegistrations: {refuses("gRPC", `^InstanceRequest `)},
		invariant.HTTPRegistrations: {refuses("HTTP", `^POST \S+/ns/instance .*-(v1|registered)`)},
		invariant.GRPCLists:         empties("grpc"),
		invariant.HTTPLists:         empties("v1"),
		invariant.HealthChecks:      {{name: "passes all checks", passesChecks: true, invariant: "persistent-health", codes: "not-removed"}},
	}[call]...)
}

// defective is a reference cluster with a defect. It only pretends to have the faults that reference servers in one process lack.
type defective struct {
	cluster.Cluster
	defect       defect
	hidesMembers bool

	requests *regexp.Regexp
	isFaulty atomic.Bool
	dial     atomic.Pointer[fixtures.DialFunc]
}

func (c *defective) options() []refserver.Option {
	c.requests = regexp.MustCompile(c.defect.requests)
	return []refserver.Option{refserver.WithRequestFilter(c.filter), refserver.WithDialer(c.check)}
}

func (c *defective) filter(r refserver.IncomingRequest) *refserver.Failure {
	isAboutMembers := strings.HasPrefix(r.Operation, "GET ") && strings.Contains(r.Operation, "/core/cluster/")
	switch {
	case c.hidesMembers && isAboutMembers:
		return &refserver.Failure{Status: http.StatusNotFound, Message: "no route"}
	case c.isFaulty.Load() && c.defect.requests != "" && c.requests.MatchString(r.Operation+" "+r.Query):
		return &c.defect.answer
	}
	return nil
}

// check connects to a persistent instance.
func (c *defective) check(ctx context.Context, _, address string) (net.Conn, error) {
	if c.defect.passesChecks && c.isFaulty.Load() {
		conn, _ := net.Pipe()
		return conn, nil
	}
	return (*c.dial.Load())(ctx, address)
}

func (c *defective) CanInject(cluster.Fault) error { return nil }

func (c *defective) Inject(ctx context.Context, f cluster.Fault) (undo cluster.Undo, err error) {
	undo = func(context.Context) (cluster.Effect, error) { return "pretended", nil }
	if c.Cluster.CanInject(f) == nil {
		undo, err = c.Cluster.Inject(ctx, f)
	}
	return undo, err
}

// run makes the defect last from the start of the only step until the run watches the recovery.
func (c *defective) run(t *testing.T, s scenario.Scenario, changes ...func(*chaos.Options)) *reports.Run {
	servers := inprocess.Options{Nodes: 3, Line: "2.5", Servers: c.options}
	return simulate(t, servers, s, append(changes, func(o *chaos.Options) {
		c.Cluster = o.Cluster
		c.dial.Store(&o.Cluster.Nodes()[0].Dial)
		o.Cluster = c
		o.Notify = func(line string) { c.isFaulty.Store(strings.Contains(line, " of node")) }
	})...)
}

func scenarioWith(kind cluster.Kind) scenario.Scenario {
	step := scenario.Step{Fault: kind, Nodes: "1", For: "45s"}
	switch kind {
	case cluster.Loss:
		step.Share = 0.2
	case cluster.Delay:
		step.By = "400ms"
	}
	return scenario.Scenario{Name: string(kind), Steps: []scenario.Step{step}}
}

// TestEveryDefectDuringAFaultFails takes its cases from the table of promises. Every second cluster hides its members.
func TestEveryDefectDuringAFaultFails(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	type testCase struct {
		kind   cluster.Kind
		defect defect
	}
	var cases []testCase
	for _, class := range invariant.During {
		defects := lossesOfData()
		for _, p := range class.Promises {
			for _, call := range p.Calls {
				if len(breaking(call)) == 0 {
					t.Errorf("expected a defect that breaks %s", call)
				}
				defects = append(defects, breaking(call)...)
			}
		}

		for _, kind := range class.Kinds {
			for _, d := range defects {
				cases = append(cases, testCase{kind, d})
			}
		}
	}

	testenv.FixedSample().Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	if testing.Short() {
		cases = cases[:2]
	}

	for i, c := range cases {
		t.Run(fmt.Sprint(c.kind, " ", c.defect.name), func(t *testing.T) {
			t.Parallel()
			servers := &defective{defect: c.defect, hidesMembers: i%2 == 0}
			expectVerdict(t, servers.run(t, scenarioWith(c.kind)), c.defect.invariant, reports.Fail, c.defect.codes)
		})
	}
}

// TestALossOfTheLastWritesBeforeAKillFails has clusters that store their writes half a second late. The first step only marks that time.
func TestALossOfTheLastWritesBeforeAKillFails(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	s := scenario.Scenario{Name: "late", Steps: []scenario.Step{
		{Fault: cluster.Reset, Nodes: "1", Then: "500ms"},
		{Fault: cluster.Kill, Nodes: "all", For: "5s"},
	}}
	var adds []string
	for _, data := range durableData {
		adds = append(adds, data.adds)
	}
	servers := &defective{defect: defect{requests: strings.Join(adds, "|"), answer: acknowledged}}

	run := servers.run(t, s, func(o *chaos.Options) {
		o.Notify = func(line string) { servers.isFaulty.Store(strings.Contains(line, "reset of node")) }
	})

	for _, data := range durableData {
		expectVerdict(t, run, data.invariant, reports.Fail, invariant.Lost)
	}
}

func TestWithoutMembersEachNodeIsTheLeaderInTurn(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()

	run := (&defective{hidesMembers: true}).run(t, shipped(t, "partition-leader"))

	expectVerdict(t, run, "majority", reports.Pass, "")
	if faults := run.Timelines[0].Overview.Faults; run.Exit != reports.ExitExpected || len(faults) != 3 {
		t.Errorf("expected that three partitions pass:\n%s", console(run))
	}
}

func TestManyKillsAddNoMoreRolesThanOneReadShows(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()

	kills := slices.Repeat([]scenario.Step{{Fault: cluster.Kill, Nodes: "0", For: "1s"}}, 18)

	run := simulate(t, inprocess.Options{Nodes: 1, Line: "2.5"}, scenario.Scenario{Name: "kills", Steps: kills})

	expectVerdict(t, run, "accounts", reports.Pass, "")
}
