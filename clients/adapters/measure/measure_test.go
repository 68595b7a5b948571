package main

import (
	"context"
	"io"
	"reflect"
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/adapters/golang"
	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// TestStoredResultIsRepeated measures one property again, with the Go SDK that nacos-tck has built in.
func TestStoredResultIsRepeated(t *testing.T) {
	t.Setenv(adapter.HomeVariable, t.TempDir())

	serve := func(_ context.Context, _ adapter.Environment, in io.Reader, out io.Writer) error {
		return golang.Serve(in, out)
	}
	s := &sdk{language: "golang", version: "2.3.5", start: adapter.InProcess(serve), log: t.Output()}

	const path = "lastModified"
	m := &message{name: tolerated.Config, task: reading, operations: reads, keeps: func(p string) bool { return p == path }}
	results, err := s.measure(t.Context(), []*message{m})
	if err != nil {
		t.Fatal(err)
	}

	isBuiltIn := func(r tolerated.SDK) bool { return r.Language == s.language && slices.Contains(r.Versions, s.version) }
	all := tolerated.Measured()
	stored := all[slices.IndexFunc(all, isBuiltIn)].Messages[m.name][path]
	if found := results.Messages[m.name][path]; len(found.Breaks) == 0 || !reflect.DeepEqual(found, stored) {
		t.Errorf("expected %+v, found %+v", stored, found)
	}
}

func TestTriesDecide(t *testing.T) {
	for _, c := range []struct {
		works, breaks int
		want          tolerated.Property
	}{
		{works: 1},
		{works: 2, breaks: 1},
		{breaks: 2, want: tolerated.Property{Breaks: []tolerated.Form{tolerated.Null}}},
		{breaks: 1, want: tolerated.Property{Undecided: []tolerated.Form{tolerated.Null}}},
		{works: 2, breaks: 3, want: tolerated.Property{Undecided: []tolerated.Form{tolerated.Null}}},
		{want: tolerated.Property{Undecided: []tolerated.Form{tolerated.Null}}},
	} {
		properties := tolerated.Properties{}
		s := &sdk{log: io.Discard}
		s.enter(&trial{message: messages[0], path: "a", form: tolerated.Null, works: c.works, breaks: c.breaks}, properties)

		if !reflect.DeepEqual(properties["a"], c.want) {
			t.Errorf("%d successes and %d failures: expected %+v, found %+v", c.works, c.breaks, c.want, properties["a"])
		}
	}
}

func TestVersionsWithOneResultShareAnEntry(t *testing.T) {
	result := func(sent tolerated.Form, versions ...string) tolerated.SDK {
		found := map[tolerated.Message]tolerated.Properties{tolerated.Push: {"a": {Sent: sent}}}
		return tolerated.SDK{Language: "java", Versions: versions, Messages: found}
	}

	var all []tolerated.SDK
	for _, added := range []tolerated.SDK{
		result(tolerated.Text, "3"), result(tolerated.Text, "1"), result(tolerated.Text, "2"), result(tolerated.Null, "2"),
	} {
		file, err := tolerated.Write(merge(all, added))
		if err == nil {
			all, err = tolerated.Read(file)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if want := []tolerated.SDK{result(tolerated.Text, "1", "3"), result(tolerated.Null, "2")}; !reflect.DeepEqual(all, want) {
		t.Errorf("expected %v, found %v", want, all)
	}
}
