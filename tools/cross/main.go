// Command cross type-checks the module in the current directory, with its dependencies, for other platforms. It finds what the compiler
// would find in files with build constraints, in a tenth of the time, because it generates no code.
//
// Each argument is a platform, such as windows/amd64.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/nacos-tck/nacos-tck/tools/host"
)

func main() { host.Main(run) }

func run(ctx context.Context, platforms []string, out io.Writer) int {
	if len(platforms) == 0 {
		fmt.Fprintln(out, "cross: expected platforms such as windows/amd64, found none")
		return 64
	}
	code := 0
	for _, platform := range platforms {
		if err := check(ctx, platform); err != nil {
			fmt.Fprintf(out, "%s: %v\n", platform, err)
			code = 1
			continue
		}
		fmt.Fprintf(out, "%s: ok\n", platform)
	}
	return code
}

// check returns the errors of all packages on a platform.
func check(ctx context.Context, platform string) error {
	system, architecture, found := strings.Cut(platform, "/")
	if !found {
		return errors.New("expected a system and an architecture, such as windows/amd64")
	}
	config := &packages.Config{
		Context: ctx,
		Env:     append(os.Environ(), "CGO_ENABLED=0", "GOOS="+system, "GOARCH="+architecture),
		// With the syntax of the dependencies, Load reads their sources instead of compiling them.
		Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedSyntax | packages.NeedTypes,
	}
	loaded, err := packages.Load(config, "./...")
	if err != nil {
		return err
	}
	if len(loaded) == 0 {
		return errors.New("expected packages in the current directory, found none")
	}
	var problems []error
	for p := range packages.Postorder(loaded) {
		for _, problem := range p.Errors {
			problems = append(problems, problem)
		}
	}
	return errors.Join(problems...)
}
