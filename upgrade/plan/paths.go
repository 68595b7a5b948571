package plan

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"
)

//go:embed paths.yaml
var pathsYAML []byte

// triedPath is a row of paths.yaml, which explains the fields.
type triedPath struct {
	From, To    Release
	Setup       []string
	How         string
	Restarts    bool
	Result      string
	Recommended bool
	Advice      string
}

var triedPaths = sync.OnceValue(func() (all []triedPath) {
	if err := yaml.Load(pathsYAML, &all, yaml.WithKnownFields()); err != nil {
		panic(err) // the file is part of the program
	}
	return all
})

func (p triedPath) describeSetup() string {
	setup := strings.Join(p.Setup, ", ")
	if p.How != "" {
		setup += "; " + p.How
	}
	return setup
}

// String describes the run in one line of a plan.
func (p triedPath) String() string {
	restarts := "Restarts were not tried."
	if p.Restarts {
		restarts = "The nodes were then restarted."
	}
	return fmt.Sprintf("%s to %s (%s): %s %s", p.From, p.To, p.describeSetup(), p.Result, restarts)
}
