package docs

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// stub stands for nacos-tck. It prints its arguments, writes reports, and ends with the code in EXIT_<second argument>.
const stub = `#!/bin/bash
(IFS='|'; echo "ran $*")
code=EXIT_${2//-/}
mkdir -p "$RESULTS"
echo "{\"value\": \"${VERDICT:-valid}\"}" > "$RESULTS/result.json"
(cd "$RESULTS"; touch latency.hlog; echo "### $1 $2" > summary.md; echo '::error::a' > annotations.txt)
if [ -n "$BASE_ANSWERS" ]; then mkdir "$RESULTS/base"; echo "$BASE_ANSWERS" > "$RESULTS/base/baseline.json.gz"; fi
exit "${!code:-0}"
`

type actionStep struct {
	ID, Run, Uses string
	Env, With     map[string]any
}

// job runs steps of action.yml as a runner does, in one directory.
type job struct {
	t         *testing.T
	directory string
	action    struct {
		Inputs map[string]struct{ Default string }
		Runs   struct{ Steps []actionStep }
	}
}

func newJob(t *testing.T) *job {
	t.Helper()
	if runtime.GOOS == "windows" {
		testenv.Missing(t, "a Unix shell")
	}
	j := &job{t: t, directory: t.TempDir()}
	if err := yaml.Unmarshal([]byte(j.read(filepath.Join(root, "action.yml"))), &j.action); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(j.directory, "nacos-tck"), []byte(stub), 0o700); err != nil {
		t.Fatal(err)
	}
	return j
}

func (j *job) read(path string) string {
	text, _ := os.ReadFile(path) // a missing file fails the expectation of its content
	return string(text)
}

func (j *job) file(name string) string { return j.read(filepath.Join(j.directory, name)) }

// output returns the last value that a step has given an output.
func (j *job) output(name string) (value string) {
	for line := range strings.Lines(j.file("output")) {
		if rest, found := strings.CutPrefix(line, name+"="); found {
			value = strings.TrimSpace(rest)
		}
	}
	return value
}

func (j *job) write(name, text string) {
	path := filepath.Join(j.directory, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
		j.t.Fatal(err)
	}
}

// keys begins a use of the action with a source of nacos-tck, and returns the keys of its caches.
func (j *job) keys(source string, inputs map[string]any) (program, baseline string) {
	j.write("action/cmd/main.go", source)
	j.write("output", "")

	if code, out := j.run("keys", inputs, "GITHUB_ACTION_PATH="+filepath.Join(j.directory, "action")); code != 0 {
		j.t.Fatal(out)
	}
	return j.output("program"), j.output("baseline")
}

// run runs the step with an id, and returns its exit code and output.
func (j *job) run(id string, inputs map[string]any, env ...string) (int, string) {
	j.t.Helper()
	for name := range inputs {
		if _, known := j.action.Inputs[name]; !known {
			j.t.Errorf("the action has no input %q", name)
		}
	}
	step := j.action.Runs.Steps[slices.IndexFunc(j.action.Runs.Steps, func(s actionStep) bool { return s.ID == id })]
	for variable, expression := range step.Env {
		name := strings.TrimSuffix(strings.TrimPrefix(expression.(string), "${{ inputs."), " }}")
		value, given := inputs[name].(string)
		if !given {
			value = j.action.Inputs[name].Default
		}
		if output, isOutput := strings.CutPrefix(name, "${{ steps.keys.outputs."); isOutput {
			value = j.output(output)
		}
		env = append(env, variable+"="+value)
	}
	bash := exec.CommandContext(j.t.Context(), testenv.Program(j.t, "bash"), "--noprofile", "--norc", "-e", "-o", "pipefail", "-c", step.Run)
	bash.Dir = j.directory
	bash.Env = slices.Concat(os.Environ(), env, []string{"RUNNER_TEMP=" + j.directory, "GITHUB_STEP_SUMMARY=summary", "GITHUB_OUTPUT=output"})
	out, _ := bash.CombinedOutput()
	return bash.ProcessState.ExitCode(), string(out)
}

// expect runs the main step, and compares its exit code and parts of its output.
func (j *job) expect(inputs map[string]any, env string, code int, texts ...string) {
	j.t.Helper()
	found, out := j.run("test", inputs, strings.Fields(env)...)
	if found != code || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(out, text) }) {
		j.t.Errorf("%v with %q: expected exit code %d and %q, found %d and\n%s", inputs, env, code, texts, found, out)
	}
}

// recipe returns the inputs of the action in the workflow of ci.md that has certain ones.
func (j *job) recipe(inputs ...string) map[string]any {
	j.t.Helper()
	steps := j.workflow(inputs...)
	return steps[len(steps)-1].With
}

// workflow returns the steps of that workflow, up to the action.
func (j *job) workflow(inputs ...string) []actionStep {
	j.t.Helper()
	for _, block := range regexp.MustCompile("(?ms)^```yaml\n((?:on|name):.*?)^```$").FindAllStringSubmatch(j.read("ci.md"), -1) {
		var workflow struct {
			Jobs map[string]struct{ Steps []actionStep }
		}
		if err := yaml.Unmarshal([]byte(block[1]), &workflow); err != nil {
			j.t.Fatal(err)
		}
		for _, steps := range workflow.Jobs {
			for i, step := range steps.Steps {
				isMissing := func(input string) bool { return step.With[input] == nil }
				isAction := strings.HasPrefix(step.Uses, "nacos-tck/") || step.Uses == "./tck"
				if isAction && !slices.ContainsFunc(inputs, isMissing) {
					return steps.Steps[:i+1]
				}
			}
		}
	}
	j.t.Fatalf("expected a workflow with %s in ci.md, found none", inputs)
	return nil
}

func TestActionShowsTheResults(t *testing.T) {
	j := newJob(t)
	inputs := j.recipe("target")
	inputs["flags"] = `--level must --select 'a b' $(false) *`
	j.expect(inputs, "EXIT_target=1", 1,
		"ran conformance|--target|http://127.0.0.1:8848|--wait|2m|--out|nacos-tck-results|--level|must|--select|a b|$(false)|*\n",
		"::\n::error::a\n")
	if summary := j.file("summary"); summary != "### conformance --target\n" {
		t.Errorf("expected the summary of the job, found %q", summary)
	}
	j.expect(map[string]any{"command": "doctor"}, "", 64, "expected conformance, bench, chaos or client")
}

func TestActionRunsChaos(t *testing.T) {
	j := newJob(t)
	inputs := j.recipe("command", "process", "flags")
	inputs["baseline"] = "main"
	j.expect(inputs, "EXIT_process=1", 1,
		"ran chaos|--process|./start.sh {host} {port} {members} {data}|--baseline|main|--out|nacos-tck-results|--expectations|chaos-known.yaml\n")

	j.write("base/nacos-2.5.1.zip", "")
	inputs = map[string]any{"command": "chaos", "dist": "head.zip", "base": "base/nacos-*.zip"}
	j.expect(inputs, "", 0, "ran chaos|--dist|head.zip|--base|base/nacos-2.5.1.zip|--out|nacos-tck-results\n")
}

func TestActionNeverMakesARunItsOwnBaselineOfConformance(t *testing.T) {
	j := newJob(t)
	inputs := map[string]any{"process": "head/my-server --port {port}", "baseline": "base-results"}
	j.expect(inputs, "", 0, "ran conformance|--process|head/my-server --port {port}|--baseline|base-results|--out|nacos-tck-results\n")
	j.expect(inputs, "EXIT_process=64", 64)
	if kept := j.file("base-results/result.json"); kept != "" {
		t.Errorf("expected no new baseline, found %s", kept)
	}
}

func TestActionCachesOnlyACompleteBaselineOfTheBase(t *testing.T) {
	const builds = "ran conformance|--process|head/my-server --port {port} --data {data}|--base|base/my-server --port {port} --data {data}|"
	j := newJob(t)
	inputs := j.recipe("base-key")
	_, key := j.keys("source", inputs)
	cached := filepath.Join(j.directory, key, "baseline.json.gz")

	// The uses share the cache, so their order matters.
	for _, use := range []struct {
		results, env, flags, saves string
		code                       int
	}{
		{results: "incomplete", env: "EXIT_process=2", code: 2},
		{results: "changed", env: "EXIT_process=1 BASE_ANSWERS=old", code: 1, saves: "true"},
		{results: "repaired", flags: "--baseline|" + cached + "|"},
	} {
		inputs["results"] = use.results
		j.keys("source", inputs)
		j.expect(inputs, use.env, use.code, builds+use.flags+"--out|"+use.results+"|--expectations|head/accepted.yaml\n")

		if saves := j.output("has-new-baseline"); saves != use.saves {
			t.Errorf("%s: expected has-new-baseline=%s, found %q", use.results, use.saves, saves)
		}
	}
	if found := j.read(cached); found != "old\n" {
		t.Errorf("expected the answers of the base in the cache, found %q", found)
	}

	inputs["results"] = "changed"
	j.expect(inputs, "", 64, "without an earlier run")
}

func TestActionKeysItsCachesByWhatTheyDependOn(t *testing.T) {
	j := newJob(t)
	program, baseline := j.keys("source", j.recipe("base-key"))

	for input, matters := range map[string]bool{"base": true, "base-key": true, "flags": true, "process": false, "expectations": false} {
		inputs := j.recipe("base-key")
		inputs[input] = "other"

		if p, b := newJob(t).keys("source", inputs); p != program || (b != baseline) != matters {
			t.Errorf("another %s: expected the same program, and another baseline: %t, found %s and %s", input, matters, p, b)
		}
	}

	if p, b := j.keys("later source", j.recipe("base-key")); p == program || b == baseline {
		t.Errorf("expected other keys for another version of nacos-tck, found %s and %s", p, b)
	}
	if _, b := j.keys("source", map[string]any{"base": "./old {port}"}); b != "" {
		t.Errorf("expected no cached baseline without base-key, found %s", b)
	}
}

func TestActionFindsArchivesOfAnyVersion(t *testing.T) {
	j := newJob(t)
	inputs := map[string]any{"dist": "the head/nacos-*.zip", "base": "base/nacos-*.tar.gz"}
	j.expect(inputs, "", 64, "found none")

	j.write("the head/nacos-3.3.0.zip", "")
	j.write("base/nacos-3.2.2.tar.gz", "")
	j.expect(inputs, "", 0, "ran conformance|--dist|the head/nacos-3.3.0.zip|--base|base/nacos-3.2.2.tar.gz|")
	j.expect(map[string]any{"base": "./start {port} *.zip"}, "", 0, "|--base|./start {port} *.zip|")

	j.write("base/nacos-3.2.1.tar.gz", "")
	j.expect(inputs, "", 64, "expected one archive", "3.2.1", "3.2.2")
}

func TestActionTestsAClient(t *testing.T) {
	j := newJob(t)
	inputs := map[string]any{"command": "client", "adapter": "python adapter.py"}
	j.expect(inputs, "EXIT_adapter=1", 1, "ran client|--adapter|python adapter.py|--out|nacos-tck-results\n")
	j.expect(map[string]any{"adapter": "./adapter"}, "", 64, "needs command: client")
	j.expect(map[string]any{"command": "client", "target": "127.0.0.1:8848"}, "", 64, "has its own servers")
}

func TestActionWithBaseline(t *testing.T) {
	j := newJob(t)
	inputs := j.recipe("baseline", "command")
	j.expect(inputs, "EXIT_run=2", 2) // a doubtful result is no baseline
	j.expect(inputs, "VERDICT=target-limited", 2, "only a valid result")
	j.expect(inputs, "", 0, "ran bench|run|everyday|--process|./my-server --port {port}|--out|", "::notice::Nothing was compared")
	j.expect(inputs, "", 0, "ran bench|gate|nacos-tck-results|--baseline|baseline|--out|nacos-tck-results\n")
	for env, code := range map[string]int{
		"EXIT_gate=1": 1, "EXIT_gate=2": 2, "EXIT_run=2 EXIT_gate=1": 1, "EXIT_run=1 EXIT_gate=2": 1, "EXIT_run=69": 69,
	} {
		j.expect(inputs, env, code)
	}
}

func TestActionWithBaseAndHead(t *testing.T) {
	j := newJob(t)
	inputs := j.recipe("base", "command")
	j.expect(inputs, "EXIT_pair=1", 1, "ran bench|pair|all|--a|base/my-server --port {port}|--b|head/my-server --port {port}|--out|")
	j.expect(inputs, "EXIT_pair=2", 2)
	inputs["expectations"] = "head/accepted.yaml"
	j.expect(inputs, "", 0, "|--out|nacos-tck-results|--expectations|head/accepted.yaml\n")
	j.expect(map[string]any{"command": "bench", "expectations": "accepted.yaml"}, "", 64, "needs base")
	inputs["inconclusive"] = "warn"
	j.expect(inputs, "EXIT_pair=1", 1)
	j.expect(inputs, "EXIT_pair=2", 0, "::warning::")
	if output := j.file("output"); !strings.HasSuffix(output, "exit-code=2\n") {
		t.Errorf("expected the real exit code as an output, found %q", output)
	}
}

func TestActionSplitsFlagsIntoWords(t *testing.T) {
	j := newJob(t)
	for flags, words := range map[string]string{
		`'a\b' "c\d" e\f`:  `a\b|c\d|e\f`,
		`a '' "" b`:        `a|||b`,
		`--a="it's"' "中"'`: `--a=it's "中"`,
		" a\n\tb 'c\nd'\n": "a|b|c\nd",
	} {
		j.expect(map[string]any{"flags": flags}, "", 0, "|nacos-tck-results|"+words+"\n")
	}
	j.expect(map[string]any{"flags": "'open"}, "", 64, "expected a closing '")
}

// TestActionNamesEachArtifactDifferently: two calls of a reusable workflow have equal jobs on separate runners.
func TestActionNamesEachArtifactDifferently(t *testing.T) {
	suffix := func() string {
		j := newJob(t)
		j.run("job", nil)
		return regexp.MustCompile(`(?m)^suffix=-[0-9a-f]{8}$`).FindString(j.file("output"))
	}

	first, second := suffix(), suffix()
	if first == "" || first == second {
		t.Errorf("expected two different suffixes, found %q and %q", first, second)
	}
}
