//go:build unix

package main

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// program stands in for nacos-tck. The build "flaky" fails against a stored baseline, and "silent" writes no report.
const program = `#!/bin/sh
case $3 in *silent*) exit 0;; esac
mkdir -p "${11}"
echo '{"summary": {"seconds": 420}, "suspects": [{"decision": "varies"}, {"decision": "changed"}]}' > "${11}/report.json"
case "$3 ${12}" in *flaky*--baseline) exit 1;; esac
`

func TestTheTableHasEachRun(t *testing.T) {
	for name, expected := range map[string]struct {
		row  string
		code int
	}{
		"nacos-good.zip":      {"| nacos-good.zip against itself | 2 of 2 pass; cleared suspects: 1, 1; minutes: 7, 7 | 2 | abc |", 0},
		"nacos-flaky.zip":     {"1 of 2 pass; cleared suspects: 1, 1; minutes: 7, 7; **run 2: exit status 1**", 1},
		"nacos-silent.tar.gz": {"0 of 2 pass", 1},
	} {
		t.Chdir(t.TempDir())
		if err := errors.Join(os.WriteFile("tck", []byte(program), 0o755), os.WriteFile(name, nil, 0o644)); err != nil {
			t.Fatal(err)
		}

		var out strings.Builder
		args := []string{"-tck", "./tck", "-dists", ".", "-out", "out", "-runs", "2", "-commit", "abc"}
		code := run(t.Context(), args, &out)

		table, _ := os.ReadFile(filepath.Join("out", "table.md"))
		if code != expected.code || !strings.Contains(string(table), expected.row) {
			t.Errorf("expected %v, found %d and\n%s", expected, code, &out)
		}

		code = run(t.Context(), args, &out)
		if code == 0 || !strings.Contains(out.String(), "no earlier results") {
			t.Errorf("expected a refusal to use the folder again, found %d and\n%s", code, &out)
		}
	}
}

func TestAFolderWithoutDistributionsDoesNotPass(t *testing.T) {
	var out strings.Builder
	code := run(t.Context(), []string{"-dists", t.TempDir()}, &out)
	if code == 0 || !strings.Contains(out.String(), "found none") {
		t.Errorf("expected an error, found %d and %q", code, &out)
	}
}

func TestADistributionCanHaveAnyName(t *testing.T) {
	folder := t.TempDir()
	files := fstest.MapFS{"Fork.TAR.GZ": {}, "main.zip": {}, "notes/a.txt": {}, "README": {}, "unpacked/nacos/target/nacos-server.jar": {}}
	if err := os.CopyFS(folder, files); err != nil {
		t.Fatal(err)
	}

	expected := []string{"Fork.TAR.GZ", "main.zip", "unpacked"}
	names, err := distributionsIn(folder)
	if err != nil || !slices.Equal(names, expected) {
		t.Errorf("expected %v, found %v and %v", expected, names, err)
	}
}
