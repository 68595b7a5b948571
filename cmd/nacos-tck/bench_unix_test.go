//go:build unix

package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/report"
	benchresult "github.com/nacos-tck/nacos-tck/bench/result"
	benchcommand "github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// patient keeps a busy machine from failing requests.
const patient = "--timeout=5m"

// checkBench reads the result and expects all planned requests to be answered. The verdict depends on what else runs on the machine.
func checkBench(t *testing.T, out string, r result) *benchresult.Run {
	t.Helper()
	if r.code != reports.ExitExpected && r.code != reports.ExitInconclusive {
		t.Fatalf("exit code %d: %s", r.code, r.stderr)
	}
	run, err := benchresult.Read(filepath.Join(out, bench.ResultFile))
	if err != nil {
		t.Fatal(err)
	}
	if run.Total.OK != 100 || run.Total.Planned != 100 || len(run.Total.Errors) > 0 || run.Verdict.Value == "" {
		t.Errorf("expected 100 answers and a verdict, found %+v %+v", run.Total, run.Verdict)
	}
	if run.Generator.CPU > 0 && run.Generator.CPUShare == 0 {
		t.Errorf("expected the load generator to audit itself, found %+v", run.Generator)
	}
	if !strings.Contains(r.stdout, "Verdict: "+string(run.Verdict.Value)) {
		t.Errorf("expected the verdict beside the figures, found %s", r.stdout)
	}
	return run
}

// smallScenario writes a scenario with 100 requests that is prepared quickly, and returns its file.
func smallScenario(t *testing.T, operations ...string) string {
	t.Helper()
	text := "description: x\nrate: 200\nduration: 500ms\ntimeout: 5m\nservices: 8\ninstances: 2\noperations:\n"
	for _, o := range operations {
		text += "- {send: " + strings.Replace(o, "/", ", over: ", 1) + "}\n"
	}
	return writeFile(t, text)
}

// TestBench loads a reference server in a separate process.
func TestBench(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	run := checkBench(t, out, run(t, "bench", "--rate", "200", "--duration", "500ms", patient, "--out", out))
	if !run.Target.Own || run.Target.Addresses["grpc"] == "" {
		t.Errorf("expected a server that the tool started, found %+v", run.Target)
	}
	if page, err := os.ReadFile(filepath.Join(out, report.PageFile)); err != nil || !strings.Contains(string(page), run.Command) || run.Command == "" {
		t.Errorf("expected a page with the command %q, found %v", run.Command, err)
	}
	for _, file := range []string{report.SummaryFile, report.JUnitFile} {
		if text, err := os.ReadFile(filepath.Join(out, file)); !strings.Contains(string(text), "everyday") {
			t.Errorf("expected the scenario in %s, found %q, %v", file, text, err)
		}
	}
	if len(run.Operations) != 6 {
		t.Errorf("expected 6 operations, found %d", len(run.Operations))
	}
}

// TestBenchLeavesNothing: a server of the user has no services of the test when it has ended, for each release line.
func TestBenchLeavesNothing(t *testing.T) {
	t.Parallel()
	small := smallScenario(t, "register/http", "register/grpc", "churn/http", "register-batch/grpc")
	for _, line := range testenv.Some(t, []string{"2.5", "3.0", "3.2"}, 1) {
		t.Run(line, func(t *testing.T) {
			server, err := embedded.Start(embedded.Options{Line: line})
			if err != nil {
				t.Fatal(err)
			}
			defer server.Close()
			out := t.TempDir()
			checkBench(t, out, run(t, "bench", "run", small, "--target", server.Target().HTTP, "--grpc", server.Target().GRPC, "--rate", "200", "--out", out))
			if services := server.Server().Services(); len(services) > 0 {
				t.Errorf("expected no services, found %v", services)
			}
		})
	}
}

// TestBenchStartsNodes has one node, which cannot lose its majority on a busy machine. Package bench tests three in virtual time.
func TestBenchStartsNodes(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	r := checkBench(t, out, run(t, "bench", "run", smallScenario(t, "query/grpc"), "--nodes", "1", "--out", out))
	if r.Load.Nodes != 1 || !r.Target.Own || !strings.Contains(r.Command, "--nodes 1") {
		t.Errorf("expected a cluster that the tool started, found %+v %+v %s", r.Load, r.Target, r.Command)
	}
}

// TestBenchGate: the exit code shows whether the server has become worse.
func TestBenchGate(t *testing.T) {
	write := func(serverCPU float64, verdict benchresult.Value) string {
		r := &benchresult.Run{Schema: benchresult.Schema, Verdict: benchresult.Verdict{Value: verdict}}
		for i := range 40 {
			vary := 1 + float64(i%5)/100
			r.Seconds = append(r.Seconds, benchresult.Second{ServerCPU: serverCPU * vary, GeneratorCPU: 50})
		}
		var b strings.Builder
		if err := r.Write(&b); err != nil {
			t.Fatal(err)
		}
		return writeFile(t, b.String())
	}
	baseline := write(60, benchresult.Valid)
	for _, c := range []struct {
		result, says string
		code         int
	}{
		{write(60, benchresult.Valid), "Verdict: same", reports.ExitExpected},
		{write(50, benchresult.Valid), "Verdict: better", reports.ExitExpected},
		{write(62, benchresult.Valid), "Verdict: same", reports.ExitExpected},
		{write(70, benchresult.Valid), "Verdict: worse", reports.ExitFailed},
		{write(70, benchresult.Unstable), "the new result is unstable", reports.ExitInconclusive},
	} {
		out := t.TempDir()
		r := run(t, "bench", "gate", c.result, "--baseline", baseline, "--out", out)
		cases, _ := os.ReadFile(filepath.Join(out, report.JUnitFile))
		failed, open := strings.Contains(string(cases), "<failure"), strings.Contains(string(cases), "<error")
		if len(cases) == 0 || failed != (c.code == reports.ExitFailed) || open != (c.code == reports.ExitInconclusive) {
			t.Errorf("expected JUnit cases for exit code %d, found %s", c.code, cases)
		}
		if r.code != c.code || !strings.Contains(r.stdout, c.says) {
			t.Errorf("expected exit code %d and %q, found %d and %s%s", c.code, c.says, r.code, r.stdout, r.stderr)
		}
	}
}

// TestBenchGateRunsTheTest: without a result, the load of the baseline is sent again.
func TestBenchGateRunsTheTest(t *testing.T) {
	t.Parallel()
	baseline, out := t.TempDir(), t.TempDir()
	before := checkBench(t, baseline, run(t, "bench", "run", smallScenario(t, "query/http"), "--rate", "400", "--duration", "250ms", "--out", baseline))
	r := run(t, "bench", "gate", "--baseline", baseline, "--max", "5%", "--out", out)
	if after := checkBench(t, out, r); after.Load != before.Load || r.code != reports.ExitInconclusive || !strings.Contains(r.stdout, "a test was too short") {
		t.Errorf("expected %+v and a comparison, found %+v, exit code %d, %s", before.Load, after.Load, r.code, r.stdout)
	}
}

// TestBenchOfServerThatRefuses: the error says that the server is the cause.
func TestBenchOfServerThatRefuses(t *testing.T) {
	t.Parallel()
	server, err := embedded.Start(embedded.Options{Line: "2.5"})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	isWrite := func(r refserver.Request) bool { return strings.HasPrefix(r.Operation, "POST") }
	server.Server().FailNext(1_000, isWrite, refserver.Failure{Status: 403, Message: "read only"})
	r := run(t, "bench", "--target", server.Target().HTTP, "--grpc", server.Target().GRPC, "--rate", "200", patient)
	r.check(t, reports.ExitTarget, "prepare the load over http: register an instance with POST /v1/ns/instance: refused with code 403: read only")
}

// TestBenchParts: two load generators send one plan, and their joined result has all requests.
func TestBenchParts(t *testing.T) {
	t.Parallel()
	first, second, out := t.TempDir(), t.TempDir(), t.TempDir()
	small := smallScenario(t, "query/http")
	for part, dir := range map[string]string{"0/2": first, "1/2": second} {
		if r := run(t, "bench", "run", small, "--part", part, "--out", dir); r.code > reports.ExitInconclusive {
			t.Fatalf("exit code %d: %s", r.code, r.stderr)
		}
	}
	checkBench(t, out, run(t, "bench", "merge", second, first, "--out", out))
}

// TestNacosBench: each kind of request of the official load generator gives a result.
func TestNacosBench(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	for _, api := range benchcommand.NacosBenchAPIs {
		t.Run(api, func(t *testing.T) {
			out := t.TempDir()
			r := checkBench(t, out, run(t, "bench", "nacos-bench", "--perfApi="+api, "-perfTps", "100", "-perfTime=1", "--nacosClientCount=50",
				"--serviceCount=20", "--configCount=20", patient, "--out", out))
			if !strings.HasPrefix(r.Command, "nacos-tck bench nacos-bench ") || !strings.Contains(r.Command, "--perfApi "+api) {
				t.Errorf("expected a command that repeats the test, found %s", r.Command)
			}
		})
	}
}

// TestBenchPair: two equal servers get as many requests.
func TestBenchPair(t *testing.T) {
	t.Parallel()
	server := "exec " + os.Args[0] + " serve --port {port}"
	r := run(t, "bench", "pair", smallScenario(t, "query/http", "query/grpc"), "--a", server, "--b", server, "--turns", "10", "--duration", "2s", "--rate", "100")
	if r.code > reports.ExitInconclusive || !strings.Contains(r.stdout, "CPU time of the server per request") {
		t.Errorf("expected ratios, found exit code %d, %s%s", r.code, r.stdout, r.stderr)
	}
}

// TestAdviceForAPairWorks begins with a gRPC port and a login for both servers, and follows each error.
func TestAdviceForAPairWorks(t *testing.T) {
	t.Parallel()
	open := refserver.RunT(t)
	guarded := refserver.RunT(t, refserver.WithAuthentication(refserver.PasswordAuthentication("s3cret")))
	args := []string{
		"bench", "pair", smallScenario(t, "query/http"), "--turns=10", "--duration=1s", "--rate=50", patient,
		"--user=nacos", "--password=s3cret", "--b=http://" + guarded.Addr(),
	}

	for _, step := range []struct{ flag, says string }{
		{"--a=http://" + open.GRPCAddr(), "probably " + open.Addr()},
		{"--a=http://" + open.Addr(), "add --b-login"},
		{"--b-login", "Verdict: "},
		{"--a=http://" + guarded.Addr(), "leave out --b-login"},
		{"--b-login=false", "Verdict: "},
	} {
		args = append(args, step.flag)
		if r := run(t, args...); !strings.Contains(r.stdout+r.stderr, step.says) {
			t.Fatalf("%s: expected %q, found %s%s", step.flag, step.says, r.stdout, r.stderr)
		}
	}
}

func TestAPairMeasuresALoginOnlyWhereItIsRequired(t *testing.T) {
	t.Parallel()
	optional := refserver.PasswordAuthentication("s3cret")
	optional.Open = false
	lenient := refserver.RunT(t, refserver.WithLine("3.2"), refserver.WithAuthentication(optional))
	guarded := refserver.RunT(t, refserver.WithLine("3.2"), refserver.WithAuthentication(refserver.PasswordAuthentication("s3cret")))

	for b, says := range map[*refserver.Server]string{lenient: "expected --b to refuse", guarded: "Verdict: "} {
		r := run(t, "bench", "pair", smallScenario(t, "query/http"), "--turns=10", "--duration=1s", "--rate=50", patient,
			"--user=nacos", "--password=s3cret", "--b-login", "--a=3.2", "--b=http://"+b.Addr())
		if !strings.Contains(r.stdout+r.stderr, says) {
			t.Errorf("expected %q, found %s%s", says, r.stdout, r.stderr)
		}
	}
}

func TestAPairMeasuresALoginOnlyIfEachProtocolRequiresIt(t *testing.T) {
	t.Parallel()
	optional := refserver.PasswordAuthentication("s3cret")
	optional.Open = false

	for guarded, says := range map[string]string{
		refserver.HTTP: "it serves such a request over gRPC",
		refserver.GRPC: "it serves such a request over HTTP",
	} {
		refuseAnonymousClients := func(r refserver.IncomingRequest) *refserver.Failure {
			isRead := strings.Contains(r.Operation, "/client/") || strings.HasSuffix(r.Operation, "QueryRequest")
			hasToken := r.Value("accessToken") != "" || r.Value("Authorization") != ""
			if r.Protocol != guarded || !isRead || hasToken {
				return nil
			}
			return &refserver.Failure{Status: 403, Code: 403, Message: "user not found!"}
		}
		b := refserver.RunT(t, refserver.WithLine("3.2"), refserver.WithAuthentication(optional), refserver.WithRequestFilter(refuseAnonymousClients))

		r := run(t, "bench", "pair", smallScenario(t, "query/grpc"), "--rate=50",
			"--user=nacos", "--password=s3cret", "--b-login", "--a=3.2", "--b=http://"+b.Addr())
		if r.code != reports.ExitUsage || !strings.Contains(r.stderr, says) {
			t.Errorf("with logins only over %s: expected a usage error with %q, found exit code %d: %s", guarded, says, r.code, r.stderr)
		}
	}
}

func TestAScenarioWithAuthenticationWarnsOfAServerThatNeedsNoLogin(t *testing.T) {
	t.Parallel()
	small, err := os.ReadFile(smallScenario(t, "query/http"))
	if err != nil {
		t.Fatal(err)
	}
	load := writeFile(t, "authentication: true\n"+string(small))

	for _, isRequired := range []bool{true, false} {
		authentication := refserver.PasswordAuthentication("s3cret")
		authentication.Open = isRequired
		server := refserver.RunT(t, refserver.WithLine("3.2"), refserver.WithAuthentication(authentication))

		r := run(t, "bench", "run", load, "--rate=50", patient, "--user=nacos", "--password=s3cret", "--target="+server.Addr())
		warns := strings.Contains(r.stderr, "may not show the cost of authentication")
		if warns == isRequired || !strings.Contains(r.stdout, "Verdict: ") {
			t.Errorf("login required: %t: expected a result, and a warning only without a required login, found %s%s", isRequired, r.stdout, r.stderr)
		}
	}
}

func TestBenchReportNamesAFileThatItGetsInPlaceOfADirectory(t *testing.T) {
	t.Parallel()
	const directory = "../../bench/report/testdata/run"

	for path, says := range map[string]string{
		writeFile(t, "PK\x03\x04 a result"):        "expected the result of a load test",
		filepath.Join(directory, bench.ResultFile): ": name " + directory,
		directory: "",
	} {
		r := run(t, "bench", "report", "--markdown", path)
		if !strings.Contains(r.stderr, says) || (r.code == reports.ExitExpected) != (says == "") {
			t.Errorf("%s: expected %q, found exit code %d: %s", path, says, r.code, r.stderr)
		}
	}
}

// TestBenchWithOfficialClient: the Go client of Nacos sends the same registrations.
func TestBenchWithOfficialClient(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	file := smallScenario(t, "register/sdk")
	c := exec.CommandContext(t.Context(), os.Args[0], "bench", "run", file, "--out", out) // the client would log to the real output
	// The client replaces its connection without a lock.
	c.Env = append(os.Environ(), "GORACE=exitcode=0 atexit_sleep_ms=0")
	output, _ := c.CombinedOutput()
	checkBench(t, out, result{code: c.ProcessState.ExitCode(), stdout: string(output), stderr: string(output)})
	if strings.Contains(string(output), "INFO") {
		t.Errorf("expected no log of the client, found %s", output)
	}
}

// TestInterruptedBenchLeavesNothing: after Ctrl-C, the services of the test are removed too.
func TestInterruptedBenchLeavesNothing(t *testing.T) {
	t.Parallel()
	server, err := embedded.Start(embedded.Options{Line: "2.5"})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		for server.Server().RequestCount("PUT /nacos/v1/ns/instance/beat") < 10 && ctx.Err() == nil { // only the load sends these
			time.Sleep(time.Millisecond)
		}
		cancel()
	}()
	r := runIn(ctx, t, "bench", "run", smallScenario(t, "beat/http", "beat/grpc"),
		"--target", server.Target().HTTP, "--grpc", server.Target().GRPC, "--rate", "200", "--duration", "1h")
	if r.code != reports.ExitInterrupted || !strings.Contains(r.stdout, "Partial: interrupted by the user") {
		t.Errorf("expected a partial result, found exit code %d, %s%s", r.code, r.stdout, r.stderr)
	}
	if services := server.Server().Services(); len(services) > 0 {
		t.Errorf("expected no services, found %d", len(services))
	}
}

func TestBenchWrongUse(t *testing.T) {
	for _, c := range []struct{ args, says string }{
		{"bench evryday", `unknown command "evryday"`},
		{"bench everyday", "did you mean nacos-tck bench run everyday?"},
		{"bench --in-flight 0", "--in-flight: expected at least one request"},
		{"bench --part 2/2", "such as 0/2, with an index from 0 to 1"},
		{"bench nacos-bench -perfTps x", "perfTps"},
		{"bench pair --a 2.5 --b 2.5 --server-pid 1", "expected the ids of both servers"},
		{"bench pair all --a 2.5 --b 2.5 --workers 2", "--workers: expected a single scenario"},
		{"bench pair all --a 2.5 --b http://127.0.0.1:1", "--rate: expected the number of requests per second"},
		{"bench pair all --a 2.5 --b http://127.0.0.1:1 --rate 10 --leaks", "--leaks: expected the processes of the running servers"},
		{"bench pair --a 2.5 --b 2.5 --leaks", "--leaks: expected \"all\""},
		{"bench run all", "use nacos-tck bench pair all"},
		{"bench run", "expected the name of one scenario or its file, found 0 arguments"},
		{"bench run evryday", `found "evryday": did you mean everyday?`},
		{"bench run none.yaml", "expected the file of a scenario: open none.yaml: no such file"},
		{"bench --target http://127.0.0.1:1", "--rate: expected the number of requests per second with --target"},
		{"bench --rate -1", "expected at least one request per second"},
		{"bench --rate 1 --workers 1", "expected one of --rate and --workers, found both"},
		{"bench --rate 2000000", "expected at most 1000000 requests per second"},
		{"bench --ramp 100 --workers 1", "expected one of --ramp and --workers"},
		{"bench --workers 1000000000", "workers: expected at most 50000"},
		{"bench --api v4", `--api: expected v1, v2 or v3, found "v4"`},
		{"bench run reconnect-storm --find-limit", "expected a rate to begin with"},
		{"bench --nodes 10", "nodes: expected 1 to 9"},
		{"bench --nodes 3 --process x{port}", "expected a command with {members}"},
		{"bench run cluster-boot --nodes 2", "expected a cluster of at least 3 nodes that nacos-tck has started"},
		{"bench --timeout -1s", "--timeout: expected a time such as 30s"},
		{"bench worker", "--part: expected the part that this worker sends"},
		{"bench worker --part 0/2 --start 2001-01-01T00:00:00Z", "--start: expected a time after"},
		{"bench --server-pid -1", "--server-pid: expected a server that it belongs to"},
		{"bench --server-pid -1 --server-metrics x", "expected one of --server-pid and --server-metrics"},
		{"bench --process x{port} --server-metrics x", "--server-metrics: expected a URL such as"},
		{"bench gate x --baseline x --process x{port}", "expected a result or the flags of a new test"},
		{"bench --duration -1s", "expected a time such as 30s"},
		{"bench --find-limit --workers 1", "leave out --workers, --ramp and --part"},
		{"bench compare x", "expected the directories of an old and a new result (bench --out DIRECTORY), found 1 arguments"},
		{"bench compare none none", "expected the result of a load test (bench --out DIRECTORY): open none: no such file"},
		{"bench gate x", "--baseline: expected the directory of a result"},
		{"bench gate x --baseline x --max much", `--max: expected a percentage such as 5%, found "much"`},
		{"bench gate " + writeFile(t, "{}") + " --baseline " + writeFile(t, "{}"), "expected the result of a load test, found something else"},
		{"bench --part 4/4", `--part: expected a part such as 0/4, with an index from 0 to 3, found "4/4"`},
		{"bench merge x", "--out: expected a directory for the joined result"},
		{"bench merge none --out " + t.TempDir(), "expected the result of a part (bench --part 0/4 --out DIRECTORY): open none"},
		{"bench nacos-bench --perfApi x", `--perfApi: expected one of namingReg, namingQuery, namingSubscribe, configPub, configGet, found "x"`},
		{"bench nacos-bench --perfTps 0", "--perfTps: expected at least 1, found 0"},
		{"bench nacos-bench --perfMode x", "--perfMode: expected naming or config"},
		{"bench pair --a x", "name them with --a and --b"},
		{"bench pair --a x{port} --b y{port} --turns 1", "--turns: expected at least 10, found 1"},
		{"bench pair --a http://127.0.0.1:1 --b y{port}", "--rate: expected the number of requests per second with --target"},
		{"bench --user x", "--user: expected a server that it belongs to"},
		{"bench run " + writeFile(t, "description: x\nrate: 1\nduration: 1s\nservices: 1\ninstances: 1\noperations:\n- {send: regster, over: http}\n"), `:7: operations[0]: no operation has the name "regster/http": did you mean register/http?`},
		{"bench run " + writeFile(t, "description: x\nrates: 1\nrate: 1\nduration: 1s\nservices: 1\ninstances: 1\noperations: []\n"), `:2: expected one of the keys`},
	} {
		t.Run(c.args, func(t *testing.T) {
			run(t, strings.Fields(c.args)...).check(t, reports.ExitUsage, c.says)
		})
	}
}
