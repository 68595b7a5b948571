//go:build unix

package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// cacheOfUser is read before TestMain names an empty directory. Go would take that for its build cache, and compile all dependencies again.
var cacheOfUser, _ = os.UserCacheDir()

// TestReleasedManualStillWorks keeps the promise to programs and scripts: what the manual of the release shows keeps working.
// Never adapt its files to new names.
func TestReleasedManualStillWorks(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	r := released{commit: "6ca53ebb"}

	t.Run("commands", func(t *testing.T) {
		for _, line := range r.lines(t, "commands.txt") {
			if err := parse(arguments(line)[1:], true); err != nil {
				t.Errorf("%s: %v", line, err)
			}
		}
	})

	t.Run("flags", func(t *testing.T) {
		for _, line := range r.lines(t, "flags.txt") {
			path, _, _ := strings.Cut(line, " -")
			expectFlags(t, path, strings.Fields(strings.TrimPrefix(line, path)))
		}
	})

	t.Run("Go examples", func(t *testing.T) {
		examples := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-ldflags=-s", "./testdata/"+r.commit+"/examples")
		examples.Env = append(os.Environ(), "GOCACHE="+cmp.Or(os.Getenv("GOCACHE"), filepath.Join(cacheOfUser, "go-build")))
		if output, err := examples.CombinedOutput(); err != nil {
			t.Errorf("%v:\n%s", err, output)
		}
	})
}

func expectFlags(t *testing.T, path string, expected []string) {
	command, _, err := newRoot().Find(strings.Fields(path)[1:])
	if err != nil || command.CommandPath() != path {
		t.Errorf("the command %q was released and is missing", path)
		return
	}
	command.InitDefaultVersionFlag()

	var flags []string
	add := func(f *pflag.Flag) { flags = append(flags, "--"+f.Name, "-"+f.Shorthand) }
	command.LocalFlags().VisitAll(add)
	command.InheritedFlags().VisitAll(add)

	for _, flag := range expected {
		if !slices.Contains(flags, flag) {
			t.Errorf("%s %s was released and is missing", path, flag)
		}
	}
}
