package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
)

// targetFlags select the server to test.
type targetFlags struct {
	url, grpc, contextPath, process string
	user, password                  string
	accessKey, secretKey            string
	line                            string
	wait                            time.Duration

	takesNodes bool   // whether --target may list the nodes of a cluster
	output     string // temporary file with the output of --process
}

// Environment variables that replace flags, so that secrets do not appear in the list of processes.
const (
	userVariable      = "NACOS_TCK_USER"
	passwordVariable  = "NACOS_TCK_PASSWORD"
	accessKeyVariable = "NACOS_TCK_ACCESS_KEY"
	secretKeyVariable = "NACOS_TCK_SECRET_KEY"
)

func (f *targetFlags) register(flags *pflag.FlagSet) {
	nodes := ""
	if f.takesNodes {
		nodes = ", or those of the nodes of a cluster: a,b,c"
	}
	flags.StringVar(&f.url, "target", "", "`URL` of the server to test: http://127.0.0.1:8848"+nodes+"; default: the built-in reference server")
	f.registerAccess(flags)
	flags.StringVar(&f.process, "process", "", "shell `command` that runs the server to test, with {port}, {grpc-port} and {data} to be filled in")
	flags.DurationVar(&f.wait, "wait", 0, "longest `time` to wait for the server; default: 2m if it answers that it is starting, or with --process, otherwise 0")
	flags.StringVar(&f.line, "line", "", "Nacos `line` to test against ("+strings.Join(fixtures.Lines(), ", ")+"); default: detected from the server's version")
}

// registerAccess adds the flags that a server may need beside its URL.
func (f *targetFlags) registerAccess(flags *pflag.FlagSet) {
	or := func(variable string) string { return " (or the environment variable " + variable + ")" }
	flags.StringVar(&f.grpc, "grpc", "", "`host:port` of its gRPC port; default: the main port + 1000")
	flags.StringVar(&f.contextPath, "context-path", "", "`prefix` of its HTTP paths; default: the path of the URL, or /nacos")
	flags.StringVar(&f.user, "user", "", "`name` to log in with"+or(userVariable))
	flags.StringVar(&f.password, "password", "", "`password` to log in with"+or(passwordVariable))
	flags.StringVar(&f.accessKey, "access-key", "", "`id` of the access key of a hosted server"+or(accessKeyVariable))
	flags.StringVar(&f.secretKey, "secret-key", "", "`secret` of the access key"+or(secretKeyVariable))
}

// check returns an error for wrong usage, before anything starts.
func (f *targetFlags) check() error {
	if f.line != "" {
		if err := fixtures.CheckLine(f.line); err != nil {
			return exit.Usage("--line: %w", err)
		}
	}
	if f.wait < 0 {
		return exit.Usage("--wait: expected a time such as 2m, found %s", f.wait)
	}
	if f.url != "" && f.process != "" {
		return exit.Usage("expected one of --target and --process, found both")
	}
	if f.process != "" && !strings.Contains(f.process, "{port}") {
		return exit.Usage("--process: expected a command with {port} where the port belongs, found %q", f.process)
	}
	if f.url == "" && f.process == "" {
		return f.checkNoTarget()
	}
	if f.grpc != "" && f.process != "" {
		return exit.Usage("--grpc: a server that the tool starts gets its ports from the tool: write {grpc-port} into --process")
	}
	address := f.address()
	if f.process != "" {
		address.URL = "127.0.0.1"
	}
	nodes, err := address.Nodes()
	if err != nil {
		return exit.Usage("%w", err)
	}
	if len(nodes) > 1 && !f.takesNodes {
		return exit.Usage("--target: expected one server, found %d: name one node of the cluster", len(nodes))
	}
	return nil
}

// checkNoTarget rejects flags that do not apply to the embedded server.
func (f *targetFlags) checkNoTarget() error {
	for _, flag := range []struct {
		name  string
		given bool
	}{
		{"grpc", f.grpc != ""}, {"context-path", f.contextPath != ""}, {"user", f.user != ""}, {"password", f.password != ""},
		{"access-key", f.accessKey != ""}, {"secret-key", f.secretKey != ""}, {"wait", f.wait > 0},
	} {
		if flag.given {
			return exit.Usage("--%s: expected a server that it belongs to, found none: name it with --target or --process", flag.name)
		}
	}
	return nil
}

func (f *targetFlags) address() fixtures.Address {
	return fixtures.Address{
		URL: f.url, GRPC: f.grpc, ContextPath: f.contextPath, Line: f.line,
		User: cmp.Or(f.user, os.Getenv(userVariable)), Password: cmp.Or(f.password, os.Getenv(passwordVariable)),
		AccessKey: cmp.Or(f.accessKey, os.Getenv(accessKeyVariable)), SecretKey: cmp.Or(f.secretKey, os.Getenv(secretKeyVariable)),
	}
}

func (f *targetFlags) lineOrDefault() string { return cmp.Or(f.line, fixtures.DefaultLine) }

// open connects to the server, or starts it.
func (f *targetFlags) open(ctx context.Context, unsupported []string, out string, diagnostics io.Writer) (fixtures.Source, error) {
	switch {
	case f.url != "":
		return f.connect(ctx, unsupported, diagnostics)
	case f.process != "":
		return f.start(ctx, unsupported, out, diagnostics)
	}
	return embedded.Start(embedded.Options{Line: f.lineOrDefault()}, unsupported...)
}

func (f *targetFlags) connect(ctx context.Context, unsupported []string, diagnostics io.Writer) (fixtures.Source, error) {
	within := func(limit time.Duration) (*fixtures.Remote, error) {
		if limit > 0 {
			fmt.Fprintf(diagnostics, "waiting up to %s for the server at %s\n", reports.Duration(limit), f.url)
		}
		return fixtures.ConnectWithin(ctx, limit, f.address(), unsupported...)
	}
	server, err := within(f.wait)
	if f.wait == 0 && fixtures.IsStarting(err) {
		server, err = within(fixtures.StartTime)
	}
	if err != nil {
		return nil, err
	}
	useOneNode(ctx, server, diagnostics)
	undoLeftovers(ctx, server, diagnostics)
	return userServer{server, diagnostics}, nil
}

// useOneNode tests one node of a cluster behind a load balancer, if one can be reached directly.
func useOneNode(ctx context.Context, server *fixtures.Remote, diagnostics io.Writer) {
	c := server.Target().Cluster
	if c == nil || c.Node != "" || len(c.PrivateMembers()) == 0 {
		return
	}
	login := ""
	if server.Target().Credentials != nil {
		login = " with the same login"
	}
	fmt.Fprintf(diagnostics, "the server is a cluster behind a load balancer; trying its nodes directly%s: %s\n", login, strings.Join(c.PrivateMembers(), ", "))
	server.UseOneNode(ctx)
}

// start runs the command of --process. Its output goes to the directory of --out, which exists, or to a temporary file.
func (f *targetFlags) start(ctx context.Context, unsupported []string, out string, diagnostics io.Writer) (fixtures.Source, error) {
	log := filepath.Join(out, "target.log")
	if out == "" {
		file, err := os.CreateTemp("", "nacos-tck-target-*.log")
		if err != nil {
			return nil, fmt.Errorf("keep the output of the target: %w", err)
		}
		file.Close()
		log, f.output = file.Name(), file.Name()
	}
	fmt.Fprintln(diagnostics, "starting the server to test")
	return fixtures.Start(ctx, fixtures.Command{Shell: f.process, Output: log, Ready: f.wait, Address: f.address()}, unsupported...)
}

// keepOutput deletes the temporary file with the output of --process, or prints its path after a failure.
func (f *targetFlags) keepOutput(failed bool, diagnostics io.Writer) {
	switch {
	case f.output == "":
	case failed:
		fmt.Fprintf(diagnostics, "the output of the server is in %s\n", f.output)
	default:
		_ = os.Remove(f.output)
	}
}

// userServer is a server that the tool did not start. If changes cannot be undone there, it prints the error and keeps the exit
// code.
type userServer struct {
	*fixtures.Remote
	diagnostics io.Writer
}

func (s userServer) Close() error {
	if err := s.Remote.Close(); err != nil {
		fmt.Fprintf(s.diagnostics, "nacos-tck: %v\n", err)
	}
	return nil
}

// undoLeftovers undoes changes of killed runs on the server, and prints them.
func undoLeftovers(ctx context.Context, server *fixtures.Remote, diagnostics io.Writer) {
	changes, err := server.UndoLeftovers(ctx)
	if len(changes) > 0 {
		fmt.Fprintf(diagnostics, "an earlier run was killed before it could undo its changes on this server; undoing them: %s\n", undo.Summary(changes))
	}
	if err != nil {
		fmt.Fprintf(diagnostics, "nacos-tck: %v\n", err)
	}
}

// command adds the flags of this target to a command that repeats a run, without secrets.
func (f *targetFlags) command(words ...string) string {
	for _, flag := range []struct{ name, value string }{
		{"target", f.url}, {"grpc", f.grpc}, {"context-path", f.contextPath}, {"user", f.user}, {"access-key", f.accessKey}, {"process", f.process}, {"line", f.line},
	} {
		if flag.value != "" {
			words = append(words, "--"+flag.name, plaintext.ShellWord(flag.value))
		}
	}
	return strings.Join(words, " ")
}
