//go:build unix

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// kind is one release of one client.
type kind struct {
	language, version string
	// lines are the Nacos lines that the client can use.
	lines []string
	// private are the lines on which the client uses a separate namespace, because it uses another name for the public one.
	private []string
	// parts are the parts of the scenario that the client must complete; refused only on servers with authentication.
	parts []string
	// maven is the project of an application. It is nil for an SDK, which has an adapter.
	maven *project
}

// project is an application in fixtures/clients.
type project struct {
	versionProperty string
	mainClass       string
}

// refused is the part in which the server must reject requests without permission. A client without this part runs only against
// servers without authentication.
const refused = "refused"

var (
	withV1   = []string{"1.4", "2.0", "2.5", "3.0"}
	withGRPC = []string{"2.0", "2.5", "3.0", "3.2"}

	withoutCAS = []string{"naming", "config", refused}
	allParts   = []string{"naming", "config", "cas", refused}

	spring = &project{versionProperty: "alibaba.version", mainClass: "nacostck.SpringScenario"}
	dubbo  = &project{versionProperty: "dubbo.version", mainClass: "nacostck.DubboScenario"}
)

var kinds = []kind{
	// The Go client returns an empty list where the server refuses to list instances.
	{language: "golang", version: "2.3.5", lines: withGRPC, parts: []string{"naming", "config", "cas"}},
	{language: "java", version: "1.4.8", lines: withV1, parts: withoutCAS},
	{language: "java", version: "2.5.1", lines: withGRPC, parts: allParts},
	{language: "java", version: "3.0.3", lines: withGRPC, private: []string{"2.0", "2.5"}, parts: allParts},
	{language: "java", version: "3.2.1", lines: withGRPC, private: []string{"2.0", "2.5"}, parts: allParts},
	{language: "node", version: nodeVersion, lines: withV1, parts: withoutCAS},
	{language: "spring", version: "2023.0.3.4", lines: withGRPC, parts: withoutCAS, maven: spring},
	{language: "spring", version: "2025.0.0.0", lines: withGRPC, private: []string{"2.0"}, parts: withoutCAS, maven: spring},
	{language: "dubbo", version: "3.3.6", lines: withGRPC, parts: []string{"naming"}, maven: dubbo},
	{language: "python", version: "2.0.11", lines: withGRPC, parts: allParts},
	{language: "python", version: pythonVersion, lines: withGRPC, parts: allParts},
}

// The newest versions, whose types the adapters are checked with. The one of Node is also in its package.json.
const (
	nodeVersion   = "2.6.3"
	pythonVersion = "3.2.0"
)

func (k kind) name() string { return k.language + "-" + k.version }

// is reports whether name is the name or the language of the kind.
func (k kind) is(name string) bool { return name == k.name() || name == k.language }

// supportsAuth reports whether the kind can run against a server with authentication on or off.
func (k kind) supportsAuth(auth string) bool { return auth == off || slices.Contains(k.parts, refused) }

// chosen reports whether the options select the kind.
func (k kind) chosen(o options) bool {
	return len(o.clients) == 0 || slices.ContainsFunc(o.clients, k.is)
}

func kindNames() string {
	var names []string
	for _, k := range kinds {
		names = append(names, k.name())
	}
	return strings.Join(names, ", ")
}

// prepare installs the client and returns the shell command of its adapter or application.
func (k kind) prepare(ctx context.Context, o options) (string, error) {
	install := k.installAdapter
	if k.maven != nil {
		install = k.buildApplication
	}
	start, err := install(ctx, o)
	if err != nil {
		return "", fmt.Errorf("install %s: %w\nCLIENTS=\"…\" chooses others of %s", k.name(), err, kindNames())
	}
	return start, nil
}

func (k kind) installAdapter(ctx context.Context, o options) (string, error) {
	var complaints strings.Builder
	cmd := exec.CommandContext(ctx, filepath.Join(o.root, "clients", "adapters", "install"), k.language, k.version)
	cmd.Stderr = &complaints
	start, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%w\n%s", err, &complaints)
	}
	return strings.TrimSpace(string(start)), nil
}

// buildApplication builds an application with Maven, against the jars of the version.
func (k kind) buildApplication(ctx context.Context, o options) (string, error) {
	built := filepath.Join(o.work, k.name())
	err := command(ctx, filepath.Join(o.root, "fixtures", "clients", k.language), "mvn", "-q", "-B",
		"-D"+k.maven.versionProperty+"="+k.version, "-Dbuild.to="+built, "process-classes")
	classes := filepath.Join(built, "classes") + string(os.PathListSeparator) + filepath.Join(built, "lib", "*")
	return "java -Xmx128m -XX:TieredStopAtLevel=1 -cp " + plaintext.ShellWord(classes) + " " + k.maven.mainClass, err
}

// command runs a program in a folder; its output is shown when it fails.
func command(ctx context.Context, folder, name string, args ...string) error {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = folder
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s in %s: %w\n%s", name, strings.Join(args, " "), folder, err, output)
	}
	return nil
}
