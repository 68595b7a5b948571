//go:build unix

package main

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// asCommand is the variable that makes this test binary run the command instead of its tests.
const asCommand = "NACOS_TCK_TEST_AS_COMMAND"

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		main()
	}
	os.Setenv(asCommand, "1")           // for commands that start this program again
	if signal.Ignored(syscall.SIGHUP) { // as under nohup; the commands must not inherit that
		signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	}
	cache, err := os.MkdirTemp("", "nacos-tck-cache-")
	if err != nil {
		panic(err)
	}
	os.Setenv("XDG_CACHE_HOME", cache) // runs keep records there of what they must undo
	code := m.Run()
	os.RemoveAll(cache)
	os.Exit(code)
}

// TestEveryEndOfAServerCleansUp: whatever ends the process, the state is dumped and the ready file removed.
func TestEveryEndOfAServerCleansUp(t *testing.T) {
	twice := func(s syscall.Signal) func(*exec.Cmd, string, *os.File) {
		return func(c *exec.Cmd, _ string, _ *os.File) {
			_ = c.Process.Signal(s)
			_ = c.Process.Signal(s)
		}
	}
	for name, end := range map[string]func(c *exec.Cmd, url string, stdout *os.File){
		"Ctrl-C":          func(c *exec.Cmd, _ string, _ *os.File) { _ = c.Process.Signal(os.Interrupt) },
		"timeout":         twice(syscall.SIGTERM),
		"closed terminal": twice(syscall.SIGHUP),
		"closed output": func(_ *exec.Cmd, url string, stdout *os.File) {
			stdout.Close()
			if r, err := http.Get(url); err == nil { // its line in the access log finds no reader
				r.Body.Close()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			ready, dump := filepath.Join(dir, "ready"), filepath.Join(dir, "dump.yaml")
			read, write, err := os.Pipe()
			if err != nil {
				t.Fatal(err)
			}
			defer read.Close()
			c := exec.CommandContext(t.Context(), os.Args[0], "serve", "--port", "0", "--ready-file", ready, "--dump", dump, "--access-log", "-")
			c.Env, c.Stdout, c.Stderr = append(os.Environ(), asCommand+"=1"), write, t.Output()
			c.WaitDelay = 10 * time.Second
			if err := c.Start(); err != nil {
				t.Fatal(err)
			}
			write.Close()
			url := ""
			for lines := bufio.NewScanner(read); url == "" && lines.Scan(); {
				if name, value, _ := strings.Cut(strings.TrimSpace(lines.Text()), " "); name == "HTTP" {
					url = strings.TrimSpace(value)
				}
			}
			end(c, url, read)
			if err := c.Wait(); err != nil {
				t.Errorf("expected exit code 0: %v", err)
			}
			if _, err := os.Stat(dump); err != nil {
				t.Errorf("the state was not written: %v", err)
			}
			if _, err := os.Stat(ready); err == nil {
				t.Error("the ready file is left behind")
			}
		})
	}
}
