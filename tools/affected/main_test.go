package main

import (
	"os"
	"slices"
	"testing"
	"testing/fstest"
)

func TestDependantsEndAtTests(t *testing.T) {
	module := fstest.MapFS{}
	for name, text := range map[string]string{
		"go.mod":                "module m\n\ngo 1.26\n",
		"server/server.go":      `package server`,
		"direct/direct.go":      `package direct; import _ "m/server"`,
		"above/above.go":        `package above; import _ "m/direct"`,
		"tested/tested.go":      `package tested`,
		"tested/tested_test.go": `package tested; import _ "m/server"`,
		"unaffected/u.go":       `package unaffected; import _ "m/tested"`,
	} {
		module[name] = &fstest.MapFile{Data: []byte(text)}
	}
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", module); err != nil {
		t.Fatal(err)
	}

	want := []string{"m/server", "m/direct", "m/tested", "m/above"}
	found, err := affectedBy(t.Context(), []string{"./server"})
	if err != nil || !slices.Equal(found, want) {
		t.Errorf("expected %q, found %q, %v", want, found, err)
	}

	for _, pattern := range []string{"./typo", "./typo/...", "server"} {
		if found, err := affectedBy(t.Context(), []string{pattern}); err == nil {
			t.Errorf("%s: expected an error, found %q", pattern, found)
		}
	}
}
