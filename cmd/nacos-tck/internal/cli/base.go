package cli

import (
	"os"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// WithBase returns the tested server and the old build of --base. Each gets the flags that its kind can have. Neither is complete yet.
//
// The old build can start late or never, so its mistakes must show now.
func (f *TargetFlags) WithBase(base string) (tested, old TargetFlags, _ error) {
	tested = *f
	tested.Spec, old.Spec = f.Against(base)
	if !old.IsReference() {
		old.Line = tested.Line
	}

	_, unknownLine := release.Select(base)
	_, statErr := os.Stat(old.Dist)

	switch {
	case base == "": // such as a variable of CI that is not set
		return tested, old, exit.Usage("--base: expected the old build, found an empty name")
	case old.IsReference() && unknownLine != nil:
		return tested, old, exit.Usage("--base: %w", unknownLine)
	case old.Dist != "" && statErr != nil:
		return tested, old, exit.Usage("--base: expected a distribution, or a command with {port}, found no file %s", f.Hide(base))
	case old.Dist != "" && IsOfEarlierRun(base):
		return tested, old, exit.Usage("--base: expected the old build, found the results of a run in %s: name those with --baseline", base)
	}
	return tested, old, nil
}
