package scenario_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

func TestBuiltInScenarios(t *testing.T) {
	names := scenario.Names()
	if len(names) < 6 {
		t.Errorf("expected the built-in scenarios, found %q", names)
	}
	for _, name := range names {
		if s, err := scenario.Load(name); err != nil || s.Name != name || s.Length == 0 {
			t.Errorf("%s: found %+v, %v", name, s, err)
		}
	}
}

const valid = "description: x\nrate: 1\nduration: 1s\nservices: 1\ninstances: 1\noperations:\n- {send: query, over: http}\n"

func TestFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "my.yaml")
	if err := os.WriteFile(file, []byte(valid), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Load(file)
	if err != nil || s.Name != file || s.Operations[0].Share != 1 {
		t.Errorf("found %+v, %v", s, err)
	}
}

func TestMistakes(t *testing.T) {
	for _, c := range []struct{ from, to, says string }{
		{"rate: 1", "rate: 0", "f: rate: expected a rate or a number of workers above 0"},
		{"rate: 1", "rate: 1\nworkers: 1", "expected a rate or a number of workers"},
		{"rate: 1", "workers: 1\nrampTo: 2", "f: rampTo: expected it together with a rate"},
		{"duration: 1s", "duration: 1", `f: duration: expected a time such as 30s, found "1"`},
		{"duration: 1s", "duration: 2000000h", "f: duration: expected at most a year"},
		{"rate: 1", "rate: 1\ntimeout: soon", "f: timeout: expected a time such as 30s"},
		{"services: 1", "services: -1", "f: services: expected at least 1, found -1"},
		{"services: 1", "servces: 1", `f:4: expected one of the keys`},
		{"instances: 1", "instances: 3\nconnections: 2", "f: connections: expected at least one for each of the 3 instances"},
		{"send: query", "send: qury", `f:7: operations[0]: no operation has the name "qury/http": did you mean query/http?`},
		{"over: http", "over: http, share: -1", `f:7: operations[0]: expected a share from 1 to 10000, found -1`},
		{"rate: 1", "rate: 2000000", "f: rate: expected at most 1000000"},
		{"rate: 1", "rate: 1\napi: v4", `f: api: expected v1, v2 or v3, found "v4"`},
		{"services: 1\ninstances: 1", "services: 1000000\ninstances: 1000", "f: instances: expected at most 5, found 1000"},
		{"services: 1", "services: 9\nsubscriptions: 2", "expected a subscriber for each of the 9 services, found 2"},
		{"operations:", "operations:\n- {send: query, over: http}", "expected query/http once"},
		{"- {send: query, over: http}", "  []", "f: operations: expected an operation, found none"},
	} {
		_, err := scenario.Parse("f", []byte(strings.Replace(valid, c.from, c.to, 1)))
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: expected %q, found %v", c.to, c.says, err)
		}
	}
}
