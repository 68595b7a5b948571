package scenario_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

func TestTheSetHasEveryOperation(t *testing.T) {
	inSet := map[string]bool{}
	for _, s := range scenario.Set(scenario.SetRate) {
		for _, o := range s.Operations {
			inSet[o.Name()] = true
		}
	}

	for _, name := range operation.Names() {
		// These clients send the same requests as other operations, or none.
		_, over, _ := strings.Cut(name, "/")
		isRepetition := slices.Contains([]string{"sdk", operation.NacosBench, "none"}, over)
		if inSet[name] == (isRepetition || operation.KillsNode(name)) {
			t.Errorf("%s: expected each request to a single server in set.yaml, and no other", name)
		}
	}
}
