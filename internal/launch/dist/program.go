package dist

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/launch/shell"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// Settings say how to run a distribution.
type Settings struct {
	// Java is a program or the folder of a runtime. The default is that of JAVA_HOME or on the PATH.
	Java string
	// JVMOptions and Properties override those that are chosen.
	JVMOptions []string
	Properties map[string]string
	// Files has the contents of further files, by their paths in the home directory.
	Files map[string]string
	// ConsoleContextPath is empty for none.
	ConsoleContextPath string
	// ContextPath is "/" for none.
	ContextPath    string
	Authentication bool
	Keys           launch.Keys
	// UnderLoad chooses the JVM options for a load test, and makes every start use "java -jar".
	UnderLoad bool
	// OrdinaryStart makes the first start of each node use "java -jar". Restarts can be fast.
	OrdinaryStart bool
	// Console asks for the console of Nacos 3; see StartsConsole.
	Console bool
	// Starting is called with the number and the home directory of a node before it starts. It may be nil.
	Starting func(node int, home string)
}

// Program returns the program of the nodes, and a description for reports.
func (d *Distribution) Program(ctx context.Context, s Settings) (*process.Program, string, error) {
	j, err := d.findJava(ctx, s.Java)
	if err != nil {
		return nil, "", err
	}

	l := launcher{release: d, java: j, settings: s}
	program := &process.Program{
		UsesHost: true, UsesData: true, SetMembers: setMembers, LoadedSnapshots: loadedSnapshots, ShowsDeadlock: showsDeadlock,
		Failure: func(p process.Place) string { return failure(p, j) },
		Command: func(p process.Place) (supervisor.Command, error) { return l.command(p, l.packed()) },
	}
	description := fmt.Sprintf("Nacos %s on Java %d", d.Version, j.version)
	if s.UnderLoad {
		return program, description, nil
	}

	b, obstacle := d.openBuild(ctx, j, s)
	if obstacle != nil {
		program.Notice = plaintext.Line(fmt.Sprintf("Nacos %s always starts with java -jar, which is slower: %v", d.Version, obstacle))
		return program, description, nil
	}

	b.awaitOrdinaryStart(ctx)
	program.Attempt = (&starter{build: b, launcher: l}).attempt
	return program, description, nil
}

// launcher makes the commands of nodes.
type launcher struct {
	release  *Distribution
	java     java
	settings Settings
}

// packed returns the arguments of the ordinary start.
func (l launcher) packed() []string { return []string{"-jar", l.release.jar()} }

// command prepares the home of a node. code has the arguments that tell Java what to run.
func (l launcher) command(p process.Place, code []string) (supervisor.Command, error) {
	if err := l.release.writeHome(p, l.settings); err != nil {
		return supervisor.Command{}, fmt.Errorf("write the configuration of node %d: %w", p.Node, err)
	}
	for path, content := range l.settings.Files {
		if err := writeInHome(p.Home, path, content); err != nil {
			return supervisor.Command{}, err
		}
	}
	if l.settings.Starting != nil {
		l.settings.Starting(p.Node, p.Home)
	}
	return supervisor.Command{Args: l.release.args(l.java, p, l.settings, code...), Dir: p.Home}, nil
}

func (l launcher) lastAddress(p process.Place) netip.AddrPort {
	if l.release.StartsConsole(l.settings) {
		return ConsoleOf(p.Address)
	}
	return p.Address
}

func (d *Distribution) args(j java, p process.Place, s Settings, code ...string) []string {
	var plugins []string
	for _, folder := range []string{"", "health", "cmdb", "selector"} {
		plugins = append(plugins, filepath.Join(d.dir, "plugins", folder))
	}
	host := p.Address.Addr().String()
	system := map[string]string{
		"nacos.home": p.Home, "user.home": p.Home, "java.io.tmpdir": p.Home, "loader.path": strings.Join(plugins, ","),
		"nacos.standalone": strconv.FormatBool(len(p.Members) == 1), "nacos.server.ip": host, "nacos.remote.grpc.listen.ip": host,
		deploymentType: "server",
	}
	if d.StartsConsole(s) {
		system[deploymentType] = "merged"
		system[consolePort] = strconv.Itoa(int(ConsoleOf(p.Address).Port()))
		system[consoleContextPath] = s.ConsoleContextPath
	}
	if len(p.Members) > 1 && p.Database.Name == "" && s.Properties["db.url.0"] == "" {
		system["embeddedStorage"] = "true"
	}
	for name, value := range s.Properties { // Nacos reads some only from here, but the list of processes must show no secret
		if len(redact.In(name+"="+value)) == 0 {
			system[name] = value
		}
	}
	args := append([]string{j.path}, j.options(s)...)
	for _, name := range slices.Sorted(maps.Keys(system)) {
		args = append(args, "-D"+name+"="+system[name])
	}
	conf := filepath.ToSlash(filepath.Join(p.Home, "conf")) + "/"
	args = slices.Concat(args, s.JVMOptions, code, []string{"--spring.config.additional-location=file:" + conf})
	if _, err := os.Stat(conf + logSettings); err == nil {
		args = append(args, "--logging.config="+conf+logSettings)
	}
	return args
}

func writeInHome(dir, path, content string) error {
	if !filepath.IsLocal(path) {
		return fmt.Errorf("expected a path in the home directory of the server, found %q", path)
	}

	path = filepath.Join(dir, path)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(content), 0o600)
}

const logSettings = "nacos-logback.xml"

func mainLog(p process.Place) string { return filepath.Join(p.Home, "logs", "nacos.log") }

var exception = regexp.MustCompile(`(?m)^(?:Caused by: |Description:\s+)(.*)`)

// fromFailedStart returns a log from the first sign of a failed start on, or nil. The log of a starting node is searched five times a
// second, for which a regular expression is too slow.
func fromFailedStart(log []byte) (rest []byte) {
	for _, sign := range []string{"Startup errors", "Application run failed", "APPLICATION FAILED TO START"} {
		at := bytes.Index(log, []byte(sign))
		if at >= 0 && len(log)-at > len(rest) {
			rest = log[at:]
		}
	}
	return rest
}

// failure returns the innermost cause of a failed start. A JVM of Nacos 1.4 keeps running after it.
func failure(p process.Place, j java) string {
	const newestTried = 17
	log, _ := inputfile.Read(mainLog(p), LargestFile) // it does not exist at first
	report := fromFailedStart(log)
	if report == nil {
		return ""
	}
	cause := shell.LastLines(string(log))
	if all := exception.FindAllSubmatch(report, -1); all != nil {
		cause = shell.LastLines(string(all[len(all)-1][1]))
	}
	if j.version > newestTried {
		cause += fmt.Sprintf("; Java %d may be too new for it, --java names another", j.version)
	}
	return "Nacos failed to start: " + cause
}
