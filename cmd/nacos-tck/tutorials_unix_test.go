// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build unix && !race

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/internal/test/repository"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

var (
	loopbackAddress = regexp.MustCompile(`127\.0\.0\.1:\d+`)
	portFlag        = regexp.MustCompile(`--port (\d+)`)
	readyAddress    = regexp.MustCompile(`(?m)^http=(.+)\n`)
)

// TestTutorials follows each English tutorial in an empty folder. A test in docs compares the translations with these pages.
//
//   - It runs each block "sh". The lines of the block "text" after it must be in the output, in the same order.
//   - "…" and "‹a value›" match any text. The width of spaces does not count.
//   - The exit code must be 0, or the code in a line "(exit code 1)". With "(exit code ‹1›)", it may be 0, 1 or 2.
func TestTutorials(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()

	tutorials := map[string]string{}
	for page, text := range repository.Files(t, "../../docs", ".md") {
		if _, tutorial, hasTutorial := strings.Cut(text, startOfSteps); hasTutorial {
			tutorials[filepath.Base(page)] = tutorial
		}
	}
	if len(tutorials) != 4 {
		t.Fatalf("expected the four tutorials that docs/README.md announces, found %d", len(tutorials))
	}

	for page, text := range tutorials {
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			steps, err := tutorialSteps(text)
			if err != nil {
				t.Fatal(err)
			}
			term := terminal{t: t, folder: t.TempDir(), env: append(commandEnv(t), "TMPDIR="+t.TempDir()), addresses: map[string]string{}}
			for _, step := range steps {
				found := term.run(step.command)
				if err := step.compare(found.code, term.withAddressesOfPage(found.stdout)); err != nil {
					t.Fatalf("%s\n%v\n\n%s%s", step.command, err, found.stdout, found.stderr)
				}
			}
		})
	}
}

// terminal runs the commands of one tutorial. Like a terminal, it has both outputs of a process in one, as stdout.
type terminal struct {
	t      *testing.T
	folder string
	env    []string
	// addresses has the real address of each server, by its address on the page.
	addresses map[string]string
}

func (term *terminal) run(command string) result {
	switch {
	case strings.HasPrefix(command, "nacos-tck serve "):
		return term.serve(command)
	case strings.HasPrefix(command, "nacos-tck upgrade --from "):
		return term.rehearse(command)
	}
	shell := term.shell(term.withRealAddresses(command))
	output, err := shell.CombinedOutput()
	if shell.ProcessState == nil {
		term.t.Fatal(err)
	}
	return result{code: shell.ProcessState.ExitCode(), stdout: string(output)}
}

func (term *terminal) shell(command string) *exec.Cmd {
	shell := exec.CommandContext(term.t.Context(), "sh", "-e", "-c", command)
	shell.Dir = term.folder
	shell.Env = term.env
	return shell
}

// serve starts a server that runs until the test ends. The port on the page may be in use, so the server takes a free one.
func (term *terminal) serve(command string) result {
	t := term.t
	port := portFlag.FindStringSubmatch(command)
	if port == nil {
		t.Fatalf("expected --port in %q", command)
	}
	ready := filepath.Join(t.TempDir(), "ready")
	log, err := os.Create(filepath.Join(t.TempDir(), "output"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	server := term.shell("exec " + strings.Replace(command, port[0], "--port 0 --ready-file '"+ready+"'", 1))
	server.Stdout = log
	server.Stderr = log
	server.Cancel = func() error { return server.Process.Signal(syscall.SIGINT) }
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Wait() }) // the end of the test has interrupted the server

	var address, output []byte
	await(t, command, func() bool {
		addresses, _ := os.ReadFile(ready) // the file is missing until the server is ready
		if found := readyAddress.FindSubmatch(addresses); found != nil {
			address = found[1]
		}
		output, _ = os.ReadFile(log.Name())
		return address != nil && strings.Contains(string(output), " is ready.")
	})
	term.addresses["127.0.0.1:"+port[1]] = string(address)
	return result{stdout: string(output)}
}

// rehearse runs a rehearsal in virtual time, because it takes minutes. Virtual time works only in this process,
// which has another working directory.
func (term *terminal) rehearse(command string) (found result) {
	args := strings.Fields(command)[1:]
	for _, flag := range []string{"--snapshot", "--out"} {
		if i := slices.Index(args, flag); i >= 0 {
			args[i+1] = filepath.Join(term.folder, args[i+1])
		}
	}
	synctest.Test(term.t, func(t *testing.T) { found = run(t, args...) })
	return found
}

// withRealAddresses also keeps a tutorial away from servers of this machine that it has not started.
func (term *terminal) withRealAddresses(command string) string {
	return loopbackAddress.ReplaceAllStringFunc(command, func(onPage string) string {
		address, started := term.addresses[onPage]
		if !started {
			term.t.Fatalf("expected an earlier step that starts the server %s of %q", onPage, command)
		}
		return address
	})
}

func (term *terminal) withAddressesOfPage(output string) string {
	for onPage, address := range term.addresses {
		output = strings.ReplaceAll(output, address, onPage)
	}
	return output
}
