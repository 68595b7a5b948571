//go:build unix

package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestEveryEndOfARunRestoresTheServer ends a run while it has the beat check of the whole server off.
func TestEveryEndOfARunRestoresTheServer(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	signal := func(s syscall.Signal) func(*exec.Cmd, io.Closer) {
		return func(c *exec.Cmd, _ io.Closer) { _ = c.Process.Signal(s) }
	}
	ends := map[string]struct {
		end  func(c *exec.Cmd, output io.Closer)
		code int
	}{
		"Ctrl-C":          {signal(syscall.SIGINT), reports.ExitInterrupted},
		"SIGTERM":         {signal(syscall.SIGTERM), reports.ExitInterrupted},
		"closed terminal": {signal(syscall.SIGHUP), reports.ExitInterrupted},
		"closed output":   {func(_ *exec.Cmd, output io.Closer) { output.Close() }, reports.ExitInterrupted},
		"kill -9":         {signal(syscall.SIGKILL), -1},
	}
	oneSignal := testenv.Some(t, []string{"Ctrl-C", "SIGTERM", "closed terminal"}, 1)

	for _, name := range append(oneSignal, "closed output", "kill -9") {
		test := ends[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server, err := embedded.Start(embedded.Options{Line: "2.5"})
			if err != nil {
				t.Fatal(err)
			}
			defer server.Close()
			url, cache := "http://"+server.Target().HTTP+server.Target().ContextPath, t.TempDir()
			run := func(flags ...string) (*exec.Cmd, io.Closer) {
				output, w, err := os.Pipe()
				if err != nil {
					t.Fatal(err)
				}
				defer w.Close()
				c := exec.CommandContext(t.Context(), os.Args[0], append([]string{"conformance", withoutSDK, "--target", url, "--grpc", server.Target().GRPC}, flags...)...)
				c.Env, c.Stdout, c.Stderr = append(os.Environ(), asCommand+"=1", "XDG_CACHE_HOME="+cache, "HOME="+cache), w, w
				if err := c.Start(); err != nil {
					t.Fatal(err)
				}
				return c, output
			}

			c, output := run("--destructive", "--select", "naming.heartbeat.check-switch-stops")
			await(t, "the run turns the beat check off", func() bool { return !beatCheckIsOn(t, url) })
			test.end(c, output)
			_ = c.Wait() // the exit code is compared
			output.Close()
			if code := c.ProcessState.ExitCode(); code != test.code {
				t.Errorf("expected exit code %d, found %d", test.code, code)
			}
			if test.code == -1 {
				c, output := run("--select", "naming.lifecycle.answer-type")
				text, err := io.ReadAll(output.(io.Reader))
				if err := c.Wait(); err != nil {
					t.Error(err)
				}
				if want := "set the switch check to true"; err != nil || !strings.Contains(string(text), want) {
					t.Errorf("expected the next run to say %q, found %v %s", want, err, text)
				}
			}
			if !beatCheckIsOn(t, url) {
				t.Error("the beat check of the server is still off")
			}
			if services := get(t, url+"/v1/ns/service/list?pageNo=1&pageSize=10"); !strings.Contains(services, `"count":0`) {
				t.Errorf("expected no service to be left, found %s", services)
			}
		})
	}
}

// TestEveryEndOfARunEndsItsServer ends a run on a server that it started with --process.
func TestEveryEndOfARunEndsItsServer(t *testing.T) {
	t.Parallel()
	for name, signal := range map[string]syscall.Signal{"closed terminal": syscall.SIGHUP, "kill -9": syscall.SIGKILL} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ready := filepath.Join(t.TempDir(), "ready")
			c := exec.CommandContext(t.Context(), os.Args[0], "conformance", withoutSDK, "--process", "exec '"+os.Args[0]+"' serve --port {port} --ready-file '"+ready+"'")
			c.Env = append(os.Environ(), asCommand+"=1", "TMPDIR="+t.TempDir(), "XDG_CACHE_HOME="+t.TempDir())
			if err := c.Start(); err != nil {
				t.Fatal(err)
			}
			await(t, "the server starts", func() bool { _, err := os.Stat(ready); return err == nil })
			if err := c.Process.Signal(signal); err != nil {
				t.Error(err)
			}
			_ = c.Wait() // it was interrupted
			await(t, "the server ends and removes its file", func() bool { _, err := os.Stat(ready); return err != nil })
		})
	}
}

func beatCheckIsOn(t *testing.T, url string) bool {
	return strings.Contains(get(t, url+"/v1/ns/operator/switches"), `"healthCheckEnabled":true`)
}

// await waits until something has happened.
func await(t *testing.T, what string, happened func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !happened(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("waited for a minute: %s", what)
		}
	}
}
