package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const library = "package lib\n\nfunc Start(port int) {}\n"

// files are texts by path. An empty text removes the file.
type files map[string]string

func TestChanges(t *testing.T) {
	const removed = "lib.Start: removed"
	newRepository(t)
	for name, c := range map[string]struct {
		change files
		code   int
		output string
	}{
		"none":              {nil, 0, ": ok"},
		"added function":    {files{"lib/lib.go": library + "func Stop() {}"}, 0, ": ok"},
		"not importable":    {files{"lib/internal/lib.go": "", "cmd/main.go": ""}, 0, ": ok"},
		"removed function":  {files{"lib/lib.go": "package lib"}, 1, removed},
		"changed signature": {files{"lib/lib.go": "package lib\nfunc Start() {}"}, 1, "lib.Start: changed"},
		"removed package":   {files{"lib/lib.go": ""}, 1, "package lib: removed"},
		"accepted":          {files{"lib/lib.go": "package lib", "accepted": removed + "\r\n"}, 0, ": ok"},
		"partly accepted":   {files{"lib/lib.go": "package lib", "other/lib.go": "", "accepted": removed}, 1, "package other: removed"},
		"stale line":        {files{"accepted": removed}, 1, "remove these lines:\n" + removed},
		"missing file":      {files{"accepted": ""}, 1, "read the accepted differences"},
		"compile error":     {files{"lib/lib.go": library + "var X Unknown"}, 1, "to compile"},
	} {
		t.Run(name, func(t *testing.T) {
			mustGit(t, "checkout", ".")
			write(t, c.change)
			expect(t, "HEAD=accepted", c.code, c.output)
		})
	}
}

func TestMissingHistoryFailsOnlyInCI(t *testing.T) {
	origin, shallow := newRepository(t), t.TempDir()
	first := mustGit(t, "rev-parse", "HEAD")
	mustGit(t, "commit", "--allow-empty", "-m", "second")
	mustGit(t, "clone", "--depth=1", "file://"+filepath.ToSlash(origin), shallow)
	for _, dir := range []string{shallow, t.TempDir()} {
		t.Chdir(dir)
		t.Setenv("CI", "")
		expect(t, first, 0, "NOT CHECKED")
		t.Setenv("CI", "true")
		expect(t, first, 1, "git fetch --unshallow")
	}
}

// newRepository changes to a new repository with one commit. The user's cache is a temporary one, except for Go's builds.
func newRepository(t *testing.T) string {
	t.Helper()
	builds, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOCACHE", strings.TrimSpace(string(builds)))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for name := range strings.FieldsSeq(mustGit(t, "rev-parse", "--local-env-vars")) {
		t.Setenv(name, "") // in a git hook, these name the developer's repository
		os.Unsetenv(name)
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	dir := t.TempDir()
	t.Chdir(dir)
	write(t, files{
		"go.mod": "module example.com/m\n\ngo 1.21\n", "accepted": "# none\n\n", "cmd/main.go": "package main\nfunc main() {}",
		"lib/lib.go": library, "lib/internal/lib.go": library, "other/lib.go": library,
	})
	mustGit(t, "init")
	mustGit(t, "add", ".")
	mustGit(t, "commit", "-m", "first")
	return dir
}

func write(t *testing.T, all files) {
	t.Helper()
	for name, text := range all {
		os.MkdirAll(filepath.Dir(name), 0o755)
		err := os.WriteFile(name, []byte(text), 0o644)
		if text == "" {
			err = os.Remove(name)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func mustGit(t *testing.T, args ...string) string {
	t.Helper()
	out, err := git(t.Context(), append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(out))
}

func expect(t *testing.T, arg string, code int, output string) {
	t.Helper()
	var out strings.Builder
	if got := run(t.Context(), []string{arg}, &out); got != code || !strings.Contains(out.String(), output) {
		t.Errorf("expected exit code %d and %q, found %d and:\n%s", code, output, got, &out)
	}
}
