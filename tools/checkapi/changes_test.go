package main

import (
	"maps"
	"strings"
	"testing"
)

// The module before the move: lib defines the types, and user has one of them in a signature.
const (
	definitions = `
type Options struct { Port int; Limits Limits; hidden bool }
type Limits struct{ Most int }
type Bounds struct{ Most int }
type Server interface{ Stop() error }
type Kind string
type Count int
func (o Options) Check(strict bool) error { return nil }
func (o *Options) Reset() {}
`
	declarations = `
const Kill Kind = "kill"
func Start(o Options) Server { return nil }
`
	user = `package user
import "example.com/m/lib"
func Run(s lib.Server) []lib.Kind { return nil }
`
)

// The module after the move: internal/moved defines the types, and lib has aliases.
const (
	aliases = `package lib
import "example.com/m/internal/moved"
type (
	Options = moved.Options
	Limits = moved.Limits
	Bounds = moved.Bounds
	Server = moved.Server
	Kind = moved.Kind
	Count = moved.Count
)
` + declarations
	userOfMoved = `package user
import "example.com/m/internal/moved"
func Run(s moved.Server) []moved.Kind { return nil }
`
)

// afterMove returns the module after the move, with pairs of old and new text replaced in all files.
func afterMove(replacements ...string) files {
	all := files{"lib/lib.go": aliases, "user/user.go": userOfMoved, "internal/moved/moved.go": "package moved" + definitions}
	for name, text := range all {
		all[name] = strings.NewReplacer(replacements...).Replace(text)
	}
	return all
}

func TestMovedTypes(t *testing.T) {
	const twin = "type Twin interface{ Stop() error }\ntype Count int"
	before := loadFiles(t, files{"lib/lib.go": "package lib" + definitions + declarations, "user/user.go": user})
	for name, c := range map[string]struct {
		after files
		want  string
	}{
		"unchanged":     {afterMove(), ""},
		"renamed":       {afterMove("moved.Server", "moved.Node", "type Server", "type Node"), ""},
		"field added":   {afterMove("Port int", "Port int; Host string"), ""},
		"method added":  {afterMove("type Count int", "type Count int\nfunc (Count) Double() {}"), ""},
		"private field": {afterMove("hidden bool", "other int"), ""},

		"no alias":           {afterMove("Count = moved.Count", ""), "lib.Count: removed"},
		"field removed":      {afterMove("Port int;", ""), "lib.Options.Port: removed"},
		"field retyped":      {afterMove("Port int", "Port string"), "lib.Options.Port: changed from int to string"},
		"method removed":     {afterMove("Reset()", "reset()"), "(*lib.Options).Reset: removed"},
		"method retyped":     {afterMove("strict bool", ""), "lib.Options.Check: changed from func(bool) error to func() error"},
		"pointer receiver":   {afterMove("(o Options) Check", "(o *Options) Check"), "lib.Options.Check: removed"},
		"larger interface":   {afterMove("Stop() error", "Stop() error; Wait()"), "internal/moved.Server.Wait: added"},
		"sealed interface":   {afterMove("Stop() error", "Stop() error; seal()"), "lib.Server.seal: added unexported method"},
		"not comparable":     {afterMove("hidden bool", "hidden []bool"), "lib.Options: old is comparable, new is not"},
		"other basic type":   {afterMove("type Count int", "type Count string"), "lib.Count: changed from int to string"},
		"other value":        {afterMove(`"kill"`, `"stop"`), `lib.Kill: value changed from "kill" to "stop"`},
		"two types in one":   {afterMove("moved.Bounds", "moved.Limits"), "lib.Limits: now the same type as lib.Bounds"},
		"alias of basic one": {afterMove("moved.Count", "int"), "lib.Count: now the same type as int"},
		"other type in a signature": {
			afterMove("type Count int", twin, "s moved.Server", "s moved.Twin"),
			"user.Run: changed from func(lib.Server) []lib.Kind to func(internal/moved.Twin) []internal/moved.Kind",
		},
		"alias of another type": {
			afterMove("type Count int", twin, "= moved.Server", "= moved.Twin"),
			"user.Run: changed from func(lib.Server) []lib.Kind to func(internal/moved.Server) []internal/moved.Kind",
		},
		"copy in place of an alias": {
			afterMove("Kind = moved.Kind", "Kind moved.Kind"),
			"user.Run: changed from func(lib.Server) []lib.Kind to func(internal/moved.Server) []internal/moved.Kind",
		},
		"exchanged aliases": {
			afterMove("= moved.Limits", "= moved.Bounds", "= moved.Bounds", "= moved.Limits"),
			"lib.Options.Limits: changed from lib.Limits to internal/moved.Limits",
		},
	} {
		t.Run(name, func(t *testing.T) { expectChanges(t, before, loadFiles(t, c.after), c.want) })
	}
}

// Programs use the fields of an internal type through the function that returns it, although they cannot name the type.
func TestExposedInternalTypes(t *testing.T) {
	module := func(folder, definition string) *api {
		return loadFiles(t, files{
			"lib/lib.go":        "package lib\nimport \"example.com/m/" + folder + "\"\nfunc State() (s state.State) { return s }",
			folder + "/file.go": "package state\nimport \"time\"\nvar _ time.Time\ntype State " + definition,
		})
	}
	before := module("internal/a", "struct{ Age time.Duration }")
	expectChanges(t, before, module("internal/b", "struct{ Age time.Duration }"), "")
	expectChanges(t, before, module("internal/a", "struct{}"), "internal/a.State.Age: removed")
	expectChanges(t, before, module("internal/b", "struct{ Age time.Month }"),
		"internal/a.State.Age: changed from time.Duration to time.Month")
}

func loadFiles(t *testing.T, sources files) *api {
	t.Helper()
	t.Chdir(t.TempDir())
	all := files{"go.mod": "module example.com/m\n\ngo 1.21\n"}
	maps.Copy(all, sources)
	write(t, all)
	loaded, err := load(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	return loaded
}

func expectChanges(t *testing.T, before, after *api, want string) {
	t.Helper()
	if found := strings.Join(incompatibleChanges(before, after), "\n"); found != want {
		t.Errorf("expected the changes %q, found %q", want, found)
	}
}
