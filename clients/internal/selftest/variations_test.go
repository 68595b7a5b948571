package selftest

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/refclient"
	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

type capabilities = []adapter.Capability

// sample returns all cases, or with -short some that a fixed seed chooses.
func sample[T any](all []T, size int) []T {
	if !testing.Short() {
		return all
	}

	all = slices.Clone(all)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all[:size]
}

// allBut returns the operations that a library lacks which has only the given ones.
func allBut(kept ...adapter.Capability) (lacks capabilities) {
	for _, o := range adapter.Operations {
		if !slices.Contains(kept, o.Capability) {
			lacks = append(lacks, o.Capability)
		}
	}
	return lacks
}

// expectNoBlame runs a correct client, and returns the checks that it has passed.
func expectNoBlame(t *testing.T, client refclient.Adapter, line string) (passed []string) {
	t.Helper()
	log, _ := record(t, client.Serve, line, engine.Options{})
	expectCorrectServers(t, log)
	expectNoRepetition(t, log)

	for _, result := range log.Results {
		switch {
		case result.Verdict == reports.Pass:
			passed = append(passed, strings.TrimPrefix(result.Check, requirements.ClientPrefix))
		case result.Verdict == reports.Unsupported && !strings.Contains(result.Reason, "of this scenario"):
		case result.Verdict == reports.Inapplicable, result.Verdict == reports.NotRun:
		default:
			t.Errorf("%s is %s: %s", result.Check, result.Verdict, result.Reason)
		}
	}
	return passed
}

func expectNoRepetition(t *testing.T, log *reports.Log) {
	t.Helper()
	for _, end := range log.Ends {
		if strings.Contains(end.Timeline, "#") {
			t.Errorf("expected no second recording, found %s", end.Timeline)
		}
	}
}

func TestUnusualClientsFailNothing(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	var all refclient.Habits
	for _, habit := range reflect.ValueOf(&all).Elem().Fields() {
		habit.SetBool(true)
	}

	type variation struct {
		name   string
		over   transport
		habits refclient.Habits
		line   string
	}
	var others []variation
	for over, feature := range map[transport]string{overGRPC: "grpc", overHTTP: "http.v1"} {
		for _, line := range release.LinesWith(feature) {
			others = append(others, variation{"none", over, refclient.Habits{}, line})
		}
		for field := range reflect.TypeFor[refclient.Habits]().Fields() {
			var one refclient.Habits
			reflect.ValueOf(&one).Elem().FieldByIndex(field.Index).SetBool(true)
			others = append(others, variation{field.Name, over, one, ""})
		}
	}

	variations := []variation{{"all", overGRPC, all, "2.0"}, {"all", overHTTP, all, "1.4"}, {"all", overHTTP, all, "2.5"}}
	if !testing.Short() {
		variations = append(variations, others...)
	}
	for _, v := range testenv.Some(t, variations, 1) {
		t.Run(fmt.Sprintf("%s,%s,%s", v.name, v.over, v.line), func(t *testing.T) {
			t.Parallel()
			expectNoBlame(t, refclient.Adapter{HTTP: v.over == overHTTP, Habits: v.habits}, v.line)
		})
	}
}

func TestMissingOperationsFailNothing(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	sets := []capabilities{{adapter.Naming}, {adapter.Config}}
	for _, o := range adapter.Operations {
		sets = append(sets, capabilities{o.Capability})
	}
	random := rand.New(rand.NewPCG(2, 2))
	for range 16 {
		sets = append(sets, slices.DeleteFunc(allBut(), func(adapter.Capability) bool { return random.IntN(5) < 2 }))
	}

	var libraries []refclient.Adapter
	for _, lacks := range sets {
		libraries = append(libraries, refclient.Adapter{Lacks: lacks}, refclient.Adapter{Lacks: lacks, HTTP: true})
	}
	for _, library := range sample(libraries, 1) {
		t.Run(fmt.Sprintf("http=%t,%v", library.HTTP, library.Lacks), func(t *testing.T) {
			t.Parallel()
			expectNoBlame(t, library, "")
		})
	}
}

func TestLibraryWithOneOperationGetsItsChecks(t *testing.T) {
	t.Parallel()
	for operation, checks := range map[adapter.Capability][]string{
		adapter.CanRegister:  {"heartbeat.interval.http", "heartbeat.registers-again.http", "redo.instances.outage", "auth.token-renewed.naming"},
		adapter.CanSubscribe: {"discovery.changes.added", "redo.subscriptions.cut", "heartbeat.polls.http"},
		adapter.CanList:      {"discovery.reads-follow.instances", "discovery.unusual-data.ipv6", "lifecycle.clients-apart.naming"},
		adapter.CanGet:       {"config.content-intact.read", "cache.snapshot-read.new-process", "auth.token-renewed.config"},
		adapter.CanListen:    {"config.changes.deleted", "redo.listeners.outage", "heartbeat.long-poll.http"},
		adapter.CanPublish:   {"config.content-intact.published", "connection.late-server.config"},
	} {
		t.Run(string(operation), func(t *testing.T) {
			t.Parallel()
			passed := expectNoBlame(t, refclient.Adapter{HTTP: true, Lacks: allBut(operation)}, "")
			for _, check := range checks {
				if !slices.Contains(passed, check) {
					t.Errorf("%s has not passed", check)
				}
			}
		})
	}
}

// concerns has the operations that a defect is in, for the checks that can do with other operations too.
var concerns = map[string]capabilities{
	"DoesNotSubscribeAgain": {adapter.CanSubscribe},
	"DeletesFilesOnClose":   {adapter.CanGet},
	"SavesOnlyReads":        {adapter.CanListen},
	"IgnoresNotification":   {adapter.CanListen},
	"TellsFailoverFileOnce": {adapter.CanGet, adapter.CanListen},
	"IgnoresPushWithIPv6":   {adapter.CanSubscribe},
	"AcknowledgesWithoutID": {adapter.CanSubscribe},
	"IgnoresClose":          {adapter.CanRegister},
	"FloodsAfterError":      {adapter.CanListen},
	"ListensWithoutToken":   {adapter.CanListen},
	"PollsWithoutTenant":    {adapter.CanListen},
}

// TestMutantsNeedOnlyTheirOperations leaves each mutant the operations that its check names, and those that its defect is in.
func TestMutantsNeedOnlyTheirOperations(t *testing.T) {
	t.Parallel()
	needed := map[string]capabilities{}
	for _, scenario := range suite.Scenarios() {
		for _, check := range slices.Concat(scenario.Checks, scenario.Invariants()) {
			for _, need := range slices.Concat(scenario.Needs, check.Needs) {
				first, _, _ := strings.Cut(string(need), adapter.Or)
				needed[check.ID] = append(needed[check.ID], adapter.Capability(first))
			}
		}
	}

	for _, m := range sample(mutants, 20) {
		t.Run(m.check+","+m.defectNames()[0], func(t *testing.T) {
			t.Parallel()
			client := m.transport.client(m.defects)
			client.Lacks = allBut(slices.Concat(needed[m.check], concerns[m.defectNames()[0]])...)

			id := requirements.ClientPrefix + m.check
			for _, result := range run(t, client.Serve, "", id) {
				if result.Check == id && result.Verdict != m.verdict() {
					t.Errorf("expected %s, found %s: %s", m.verdict(), result.Verdict, result.Reason)
				}
			}
		})
	}
}
