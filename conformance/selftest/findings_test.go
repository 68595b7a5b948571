package selftest

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// mostFindings is the number of findings that one cause may give.
const mostFindings = 3

// oneCause is a server that differs from the reference server in one text, property or route.
type oneCause struct {
	name, line string
	// when matches the requests: "POST /nacos/v1/ns/instance?…", or the payload type. Pushes have their own type.
	when string
	// old matches a part of the body of their responses.
	old, replacement string
	// lacksRoute replaces the whole response by that for an unknown route.
	lacksRoute bool
	// title is a part of the title of the first finding.
	title string
}

// versions have the line that serves each version of the API, and the start of its paths.
var versions = []struct{ name, line, root string }{
	{"v1", line, `/v1`}, {"v2", line, `/v2`}, {"v3", lineWithV3, `/v3/\w+`},
}

func wrongTexts() (all []oneCause) {
	for _, write := range []string{"POST /ns/instance", "DELETE /ns/instance", "PUT /ns/instance", "POST /ns/service", "PUT /ns/service",
		"DELETE /ns/service", "PUT /ns/cluster", "PATCH /ns/instance"} {
		text := []string{"done", "true"}[len(all)%2] // one that only its effect shows to be a success, and a usual one
		all = append(all, oneCause{name: write + " " + text, line: line, when: overHTTP(`/v1`, write), old: `^ok$`, replacement: text,
			title: "answer `" + text + "` in place of `ok`"})
	}
	for _, v := range versions[1:] {
		register := overHTTP(v.root, "POST /ns/instance")
		all = append(all,
			oneCause{name: v.name + " data", line: v.line, when: register, old: `"data":"ok"`, replacement: `"data":true`, title: "`true`"},
			oneCause{name: v.name + " message", line: v.line, when: v.root, old: `"success"`, replacement: `"fine"`, title: "`fine`"},
			oneCause{name: v.name + " code", line: v.line, when: register, old: `"code":0`, replacement: `"code":200`},
			oneCause{name: v.name + " errors", line: v.line, when: v.root, old: `("code":[1-9]\d*,.*"data":")`, replacement: `${1}Sorry: `})
	}
	return append(all,
		oneCause{name: "v1 errors", line: line, when: `/v1`, old: `(?i)(param|service) `, replacement: `${1}: `},
		oneCause{name: "v1 publications", line: line, when: overHTTP(`/v1`, "POST /cs/configs"), old: `^true$`,
			replacement: "done", title: "`done`"},
		oneCause{name: "v1 beats", line: line, when: `/v1/ns/instance/beat`, old: `10200`, replacement: `200`},
		oneCause{name: "default cluster", line: line, when: `.`, old: `"clusterName":"DEFAULT"`, replacement: `"clusterName":"default"`,
			title: `"clusterName":"default"`},
		oneCause{name: "grpc errors", line: line, when: `^\w+Request`, old: `"message":"`, replacement: `"message":"Sorry: `},
	)
}

func missingProperties() (all []oneCause) {
	lacking := func(where, on, when string, names ...string) {
		for _, name := range names {
			all = append(all, oneCause{name: where + " " + name, line: on, when: when, old: `"` + name + `":`, replacement: `"other":`})
		}
	}
	ofInstances := []string{"ip", "port", "healthy", "weight", "metadata", "clusterName", "enabled", "ephemeral", "serviceName"}
	for i, v := range versions {
		lacking(v.name+" list", v.line, overHTTP(v.root, "GET /ns/instance/list"), ofInstances[3*i:3*i+3]...) // all versions share their reader
		lacking(v.name+" service", v.line, overHTTP(v.root, "GET /ns/service"), "protectThreshold", "metadata")
	}
	for _, v := range versions[1:] {
		lacking(v.name, v.line, v.root, "code", "data")
	}
	lacking("v1 list", line, `/v1/ns/instance/list`, "hosts", "instanceId")
	lacking("v1 beat", line, `/v1/ns/instance/beat`, "code", "clientBeatInterval")
	lacking("v1 services", line, `/v1/ns/service/list`, "doms", "count")
	lacking("v1 statuses", line, `/v1/ns/instance/statuses`, "ips")
	lacking("v3 config", lineWithV3, `/v3/client/cs/config`, "content", "md5")
	lacking("grpc query", line, `^ServiceQueryRequest`, "serviceInfo", "ip", "weight")
	lacking("grpc push", line, `^NotifySubscriberRequest`, "hosts", "healthy", "metadata")
	lacking("grpc registration", line, `^InstanceRequest`, "resultCode", "type")
	lacking("grpc config", line, `^ConfigQueryRequest`, "content", "md5", "resultCode")
	lacking("grpc listen", line, `^ConfigBatchListenRequest`, "changedConfigs")
	lacking("grpc notification", line, `^ConfigChangeNotifyRequest`, "dataId")
	lacking("grpc services", line, `^ServiceListRequest`, "serviceNames")
	lacking("grpc", line, `^\w+Request`, "errorCode")
	return all
}

// missingReads are routes without which a recording has the same steps.
func missingReads() (all []oneCause) {
	lacking := func(name, on, when string) {
		all = append(all, oneCause{name: name, line: on, when: when, lacksRoute: true, title: "The server lacks"})
	}
	for _, v := range versions {
		for _, read := range []string{"GET /ns/instance/list", "GET /ns/instance", "GET /ns/service", "GET /ns/service/list",
			"GET /cs/configs?"} {
			lacking(v.name+" "+read, v.line, overHTTP(v.root, read))
		}
	}
	for _, payloadType := range []string{"ServiceQueryRequest", "ServiceListRequest", "ConfigQueryRequest"} {
		lacking(payloadType, line, "^"+payloadType)
	}
	return all
}

// overHTTP returns the pattern for a method and a path below the root of a version.
func overHTTP(root, route string) string {
	method, path, _ := strings.Cut(route, " ")
	return `^` + method + ` \S*` + root + path + `[? ]`
}

// TestOneCauseIsFewFindings changes the responses in a recording of the reference server, which costs much less than a run.
func TestOneCauseIsFewFindings(t *testing.T) {
	testenv.Long(t)
	for _, c := range testenv.Some(t, slices.Concat(wrongTexts(), missingProperties(), missingReads()), 3) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			checkFindings(t, c.evaluate(t, recordLine(t, c.line)), c.title)
		})
	}
}

func TestAClusterThatOnlyBatchesMisspellFails(t *testing.T) {
	misspell := behaviour.Rewrite{When: "^BatchInstanceRequest", Old: `"clusterName":"DEFAULT"`, New: `"clusterName":"default"`}
	checkFindings(t, runWith(t, line, "naming.lifecycle.batch-keeps-data", misspell), "An instance of a batch")
}

func TestTheClusterAfterAFullHeartbeatMustHaveItsExactName(t *testing.T) {
	misspell := behaviour.Rewrite{When: overHTTP(`/v1`, "GET /ns/instance/list"), InResponse: true, Old: `"clusterName":"DEFAULT"`,
		New: `"clusterName":"default"`}
	checkFindings(t, runWith(t, line, "naming.heartbeat.full-beat-changes-no-data.v1", misspell), `"clusterName":"default"`)
}

// A server that ignores show=all answers with the bare content. That says nothing about the case of letters.
func TestMissingDetailsAreNoFindingAboutLetterCase(t *testing.T) {
	ignore := behaviour.Rewrite{When: overHTTP("", "GET /cs/configs"), Old: `show=all`, New: "ignored=all"}
	run := runWith(t, line, "config.details,config.case-sensitive", ignore)
	var failed []string
	for _, finding := range run.Problems() {
		for _, check := range finding.Checks {
			failed = append(failed, check.ID)
		}
	}
	if !slices.Equal(failed, []string{"config.details.v1"}) {
		t.Errorf("expected only config.details.v1 to fail, found %v", failed)
	}
}

// TestMissingWriteIsFewFindings needs runs, because the later steps depend on a write.
func TestMissingWriteIsFewFindings(t *testing.T) {
	testenv.Long(t)
	writes := []struct{ line, route, area string }{
		{line, "POST /v1/ns/instance", "lifecycle,heartbeat,discovery,metadata"},
		{line, "PUT /v1/ns/instance/beat", "heartbeat,protection"},
		{line, "POST /v1/cs/configs/listener", "config"},
		{line, "POST /v2/ns/service", "service,protection,exclusivity"},
		{lineWithV3, "DELETE /v3/client/ns/instance", "lifecycle,service"},
		{line, "SubscribeServiceRequest", "push,selection,lifecycle"},
		{line, "ConfigPublishRequest", "config"},
	}
	for _, c := range testenv.Some(t, writes, 1) {
		t.Run(c.route, func(t *testing.T) {
			t.Parallel()
			hide := behaviour.Rewrite{When: `^` + c.route, Old: `^` + c.route, New: "NoSuchRequest"}
			if method, path, isHTTP := strings.Cut(c.route, " "); isHTTP {
				hide = behaviour.Rewrite{When: overHTTP("", c.route), Old: `^` + method + ` (\S*)` + path, New: method + ` ${1}` + path + "-gone"}
			}
			run := runWith(t, c.line, c.area, hide)
			checkFindings(t, run, "The server lacks "+c.route)
			for _, check := range run.Problems()[0].Checks {
				if !check.Blocked || check.Evidence[0].Name != check.Deviation.Step {
					t.Errorf("%s: expected a blocked check whose evidence begins with %q", check.ID, check.Deviation.Step)
				}
			}
		})
	}
}

// TestOnlyTheCheckOfTheAnswerFails: registrations that work do not keep other checks from their own verdicts.
func TestOnlyTheCheckOfTheAnswerFails(t *testing.T) {
	testenv.Long(t)
	c := oneCause{line: line, when: overHTTP(`/v1`, "POST /ns/instance"), old: `^ok$`, replacement: "true"}
	run := c.evaluate(t, recordLine(t, line))
	want := []reports.Finding{{Title: "Registrations answer `true` in place of `ok`",
		Checks: []string{"naming.lifecycle.registration-answer.v1"}}}
	if fmt.Sprint(run.Findings) != fmt.Sprint(want) {
		t.Errorf("expected the findings %v, found %v", want, run.Findings)
	}
}

// TestErrorWithStatus200IsNoSuccess: an unknown text is tolerated only if the write had its effect.
func TestErrorWithStatus200IsNoSuccess(t *testing.T) {
	const check = "naming.lifecycle.deregistration-of-unknown-service.v1"
	deregistration := overHTTP(`/v1`, "DELETE /ns/instance")
	run := runWith(t, line, check, behaviour.Rewrite{When: deregistration + `\S*serviceName=[^&]*unknown`,
		InResponse: true, Old: `ok$`, New: "failed"})
	checkFindings(t, run, "Deregistrations answer `failed` in place of `ok`")
}

// TestRefusedStepBeginsTheEvidence: the check reads only a list, which lacks the instance.
func TestRefusedStepBeginsTheEvidence(t *testing.T) {
	const check = "naming.lifecycle.registration-in-form.v3"
	run := runWith(t, lineWithV3, check, behaviour.Rewrite{When: `^POST \S*/ns/instance HTTP`, Old: `serviceName=`, New: `ignored=`})
	checkFindings(t, run, "Registrations are refused with")
	if c := run.Problems()[0].Checks[0]; c.Blocked || !strings.Contains(string(c.Evidence[0].Data), `"status":400`) {
		t.Errorf("expected a failure whose evidence begins with the status 400, found blocked = %t and %s", c.Blocked, c.Evidence[0].Data)
	}
}

// TestOtherListsLackNoInstances: the list of namespaces over v2 has the form of a list of instances over v3.
func TestOtherListsLackNoInstances(t *testing.T) {
	server := embedded.Options{Line: line, Mutant: "namespace.creation-lost"}
	run := decision.Assemble(recordChecks(t, server, engine.Options{Select: []string{"namespace.created.v2"}}))
	checkFindings(t, run, strings.TrimSuffix(checksByLine()[line]["namespace.created.v2"].Rule.Violation, "."))
}

func runWith(t *testing.T, on, selection string, rewrite behaviour.Rewrite) *reports.Run {
	b, err := behaviour.ForLine(behaviour.Line(on))
	if err != nil {
		t.Fatal(err)
	}
	b.Mutation.Rewrites = []behaviour.Rewrite{rewrite}
	server := embedded.Options{Line: on, Options: []refserver.Option{refserver.WithBehaviour(b)}}
	return decision.Assemble(recordChecks(t, server, engine.Options{Select: []string{selection}}))
}

func checkFindings(t *testing.T, run *reports.Run, title string) {
	t.Helper()
	var titles []string
	for _, f := range run.Findings {
		titles = append(titles, fmt.Sprintf("%s (%d: %s)", f.Title, len(f.Checks)+len(f.Blocks), slices.Concat(f.Checks, f.Blocks)[0]))
	}
	if len(titles) == 0 || len(titles) > mostFindings || !strings.Contains(titles[0], title) || run.Exit != reports.ExitFailed {
		t.Fatalf("expected exit code 1 and 1 to %d findings that begin with %q, found %d and:\n%s",
			mostFindings, title, run.Exit, strings.Join(titles, "\n"))
	}
}

// evaluate returns the report of the checks of single servers that have passed on the recording, and whose scenarios the cause changes.
func (c oneCause) evaluate(t *testing.T, recorded *reports.Log) *reports.Run {
	when := regexp.MustCompile(c.when)
	old := regexp.MustCompile(c.old)
	log := *recorded
	log.Expectations = nil
	log.Events = slices.Clone(recorded.Events)
	changed := map[string]bool{}
	for i, request := range requestsOf(recorded) {
		if e := &log.Events[i]; request != "" && when.MatchString(request) && c.change(t, e, old) {
			changed[e.Timeline] = true
		}
	}
	var checks []engine.Check
	for _, r := range recorded.Results {
		check := checksByLine()[c.line][r.Check]
		if changed[check.Scenarios[0]] && !strings.HasPrefix(check.ID, "naming.cluster.") { // they poll three nodes, which takes long to read
			check.Rule.Applies = r.Verdict == reports.Pass
			checks = append(checks, check)
		}
	}
	return decision.Assemble(engine.EvaluateLog(checks, &log, conformance.Trust()))
}

// change reports whether it has changed the response of the event.
func (c oneCause) change(t *testing.T, e *reports.Event, old *regexp.Regexp) bool {
	var data map[string]any
	if err := json.Unmarshal(e.Data, &data); err != nil {
		t.Fatal(err)
	}
	body, _ := data["body"].(string)
	switch {
	case c.lacksRoute && data["url"] != nil:
		data["status"] = 404
		data["body"] = "404 page not found"
	case c.lacksRoute:
		data["responseType"] = "ErrorResponse"
		data["body"] = `{"resultCode":500,"errorCode":302,"message":"RequestHandler Not Found"}`
	case old.MatchString(body):
		data["body"] = old.ReplaceAllString(body, c.replacement)
	default:
		return false
	}
	e.Data, _ = json.Marshal(data) // it was read from JSON
	return true
}

// requests holds the result of requestsOf for each recording.
var requests sync.Map

// requestsOf returns the text for oneCause.when of each event, empty if it is no exchange or message.
func requestsOf(log *reports.Log) []string {
	once, _ := requests.LoadOrStore(log, sync.OnceValue(func() []string {
		all := make([]string, len(log.Events))
		for i, e := range log.Events {
			var x struct{ Method, URL, Type string }
			if json.Unmarshal(e.Data, &x) == nil && x.URL+x.Type != "" {
				all[i] = strings.TrimSpace(x.Method+" "+x.URL+x.Type) + " "
			}
		}
		return all
	}))
	return once.(func() []string)()
}

// Over v3, the instances are the data itself.
func TestAWrappedListHidesNoOtherFailure(t *testing.T) {
	const check = "naming.lifecycle.default-ephemeral.v3"
	rewrite := func(old, replacement string) behaviour.Rewrite {
		return behaviour.Rewrite{When: overHTTP("", "GET /ns/instance/list"), InResponse: true, Old: old, New: replacement}
	}

	unreadable := rewrite(`"data":(\[.*\])`, `"data":{"other":$1}`)
	checkFindings(t, runWith(t, lineWithV3, check, unreadable), "without an array in `data`")

	persistent := rewrite(`"data":(\[.*)"ephemeral":true(.*\])`, `"data":{"list":${1}"ephemeral":false${2}}`)
	found := runWith(t, lineWithV3, check, persistent).Problems()[0].Checks[0].Deviation
	if found.Kind != reports.WrongContent || found.FormerKind != reports.MissingProperty {
		t.Errorf("expected wrong content that earlier excuses cover, found %+v", found)
	}
}

func TestTheEvidenceOfAWrongListBeginsWithTheWrite(t *testing.T) {
	run := runChanged(t, rewriting(`/v1/ns/instance/list`, `"weight":1`, `"weight":7`), "naming.lifecycle.default-weight.v1")

	var steps []string
	for _, e := range run.Problems()[0].Checks[0].Evidence {
		steps = append(steps, e.Name)
	}
	if want := []string{"register", "listed"}; !slices.Equal(steps, want) {
		t.Errorf("expected the evidence %q, found %q", want, steps)
	}
	checkFindings(t, run, "found `\"weight\":7`")
}

func TestEachChangeThatIsNotPushedIsAFinding(t *testing.T) {
	twoBugs := func(b *behaviour.Behaviour) {
		b.Push.OnDeregistration = false
		b.Push.OnDisconnect = false
	}

	const closed, removed = "naming.lifecycle.connection-close-pushed.grpc", "naming.lifecycle.deregistration-pushed.grpc"
	run := runChanged(t, twoBugs, closed, removed, "naming.push.change-pushed.deregistration-udp")

	want := []string{"Subscribers do not get the push after a deregistration over HTTP", checksByLine()[line][closed].Rule.Violation}
	if found := titlesOf(run); !slices.Equal(found, want) {
		t.Errorf("expected the findings %q, found %q", want, found)
	}
}

func TestTheEvidenceOfAClientBeginsWithTheChangeThatItMisses(t *testing.T) {
	run := runChanged(t, func(b *behaviour.Behaviour) { b.Push.OnDeregistration = false }, "naming.compat.official-clients.rust-subscribe")

	if first := run.Problems()[0].Checks[0].Evidence[0]; !strings.Contains(string(first.Data), "deregisterInstance") {
		t.Errorf("expected the deregistration, found %s %s", first.Name, first.Data)
	}
}

func TestWhichSelectedCellsAFaultBreaks(t *testing.T) {
	const cells = "naming.compat.official-clients."

	for name, c := range map[string]struct {
		change           func(*behaviour.Behaviour)
		selected, broken string
	}{
		"an acknowledgement that was not asked for": {
			func(b *behaviour.Behaviour) { b.Connections.AcksEverySetup = true },
			"csharp-listen csharp-register go-listen", "csharp-listen csharp-listen-early",
		},
		"a fault that only a further check meets": {mutated(t, "compat.missing-config-is-server-error"), "go-read-config", "go-read-config-early"},
	} {
		var selected, broken []string
		for cell := range strings.FieldsSeq(c.selected) {
			selected = append(selected, cells+cell)
		}
		for _, id := range notPassed(runChanged(t, c.change, selected...)) {
			broken = append(broken, strings.TrimPrefix(id, cells))
		}

		slices.Sort(broken)
		if found := strings.Join(broken, " "); found != c.broken {
			t.Errorf("%s: expected that %s fail, found %s", name, c.broken, found)
		}
	}
}
