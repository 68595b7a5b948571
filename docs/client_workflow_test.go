package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// thriftyGo stands for the command go. A build with the race detector and the SDK's own dependencies takes minutes, and needs the
// network. So this script notes what was asked for, and then compiles the same files with the dependencies in the build cache.
const thriftyGo = `#!/bin/bash
set -e
if [ "$3" != build ]; then exec "$REAL_GO" "$@"; fi

(echo "$*"; cat "$2/go.mod") > "$2/asked"
cp "$REPOSITORY/go.mod" "$REPOSITORY/go.sum" "$2"

for word; do
  shift
  if [ "$word" != -race ]; then set -- "$@" "$word"; fi
done
exec "$REAL_GO" "$@"
`

// pullRequest makes the checkout of a pull request against a library, whose base is the tag v9.0.0.
const pullRequest = `
git init -q head
commit() { git -C head -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -q -m change; }
echo 'module github.com/nacos-group/nacos-sdk-go/v2' > head/go.mod
git -C head add go.mod && commit
git -C head tag v9.0.0
echo 'require example.com/added v1.0.0' >> head/go.mod
git -C head add go.mod && commit
`

func TestWorkflowForTheGoSDKBuildsBothAdapters(t *testing.T) {
	j := newJob(t)
	realGo := testenv.Program(t, "go")
	testenv.Program(t, "git")

	repository, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	j.write("bin/go", thriftyGo)

	shell := func(script string, env ...string) string {
		t.Helper()
		bash := exec.CommandContext(t.Context(), testenv.Program(t, "bash"), "-e", "-c", script)
		bash.Dir = j.directory
		bash.Env = slices.Concat(os.Environ(), env, []string{
			"GITHUB_OUTPUT=output", "REAL_GO=" + realGo, "REPOSITORY=" + repository,
			"PATH=" + filepath.Join(j.directory, "bin") + ":" + os.Getenv("PATH"),
		})

		out, err := bash.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
		return string(out)
	}
	expand := func(value any) string {
		name, isOutput := strings.CutSuffix(value.(string), " }}")
		if !isOutput {
			return name
		}
		return j.output(name[strings.LastIndex(name, ".")+1:])
	}

	shell("chmod +x bin/go")
	inputs := map[string]any{}
	for _, step := range j.workflow("adapter", "base") {
		switch {
		case step.Run != "":
			var env []string
			for name, value := range step.Env {
				env = append(env, name+"="+expand(value))
			}
			shell(step.Run, env...)
		case step.With["repository"] == "nacos-tck/nacos-tck":
			shell(`ln -s "$REPOSITORY" ` + expand(step.With["path"]))
		case step.With["ref"] != nil:
			shell("git -C head worktree add -q ../" + expand(step.With["path"]) + " " + expand(step.With["ref"]))
		case step.With["path"] == "head":
			shell(pullRequest)
		default:
			for name, value := range step.With {
				inputs[name] = expand(value)
			}
		}
	}

	head := expand(inputs["adapter"])
	base := expand(inputs["base"])
	j.expect(inputs, "", 0, "ran client|--adapter|"+head+"|--base|"+base+"|--out|nacos-tck-results\n")

	for _, build := range []struct{ command, checkout, version string }{
		{base, "base", `"version":"v9.0.0"`},
		{head, "head", `"version":"v9.0.0-1-g`},
	} {
		if hello := shell(build.command); !strings.Contains(hello, build.version) {
			t.Errorf("%s: expected %s, found %s", build.checkout, build.version, hello)
		}

		asked := shell("cat " + build.command + " $(dirname " + build.command + ")/asked")
		for _, want := range []string{" -race ", "GORACE=halt_on_error=1", " => " + filepath.Join(j.directory, build.checkout)} {
			if !strings.Contains(asked, want) {
				t.Errorf("%s: expected a build with %q, found:\n%s", build.checkout, want, asked)
			}
		}
		if strings.Contains(asked, "google.golang.org/grpc") {
			t.Errorf("%s: expected that only the SDK chooses its dependencies, found:\n%s", build.checkout, asked)
		}
	}
}
