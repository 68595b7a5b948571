package process

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestWrongUsage(t *testing.T) {
	for want, o := range map[string]Options{
		"{port}":        {Command: ":", Nodes: 1},
		"{members}":     {Command: ": {port}", Nodes: 2},
		"--nodes":       {Command: ": {port}"},
		"new version":   {Command: ": {port}", Upgrade: ":", Nodes: 1},
		"both versions": {Command: ": {port}", Upgrade: ": {host} {port}", Nodes: 1},
	} {
		NewWithT(t).Expect(Start(t.Context(), o)).Error().To(MatchError(ContainSubstring(want)))
	}
}
