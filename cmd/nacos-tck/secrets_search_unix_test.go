//go:build unix

package main

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/test/marked"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// secretSearch runs commands, and searches their output for marked secrets.
type secretSearch struct {
	t      *testing.T
	random *rand.Rand
	// inputs has the files of the user. outputs is the working directory, and has the temporary files and the journals.
	inputs, outputs string
	// closed refuses connections. echo is a server that refuses each login, and repeats that request.
	closed, echo string
	// dist is a distribution. java is a program that prints all that it gets, and fails.
	dist, java string
}

const printingJava = `#!/bin/sh
if [ "$1" = -version ]; then echo 'openjdk version "17"'; exit; fi
{ cat conf/application.properties; printf '%s\n' "$API_KEY" "$@"; } >&2
exit 1
`

func newSecretSearch(t *testing.T) *secretSearch {
	s := &secretSearch{t: t, random: rand.New(rand.NewPCG(1, 2)), inputs: t.TempDir(), outputs: t.TempDir(), closed: testenv.ClosedAddress(t)}
	g := NewWithT(t)

	server := refserver.RunT(t)
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr()})
	echo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/login") {
			proxy.ServeHTTP(w, r)
			return
		}
		body, _ := io.ReadAll(r.Body)
		http.Error(w, fmt.Sprintf("refused %s %s", r.URL.RawQuery, body), http.StatusForbidden)
	}))
	t.Cleanup(echo.Close)
	s.echo = echo.URL

	var jar bytes.Buffer
	archive := zip.NewWriter(&jar)
	g.Expect(archive.Create("BOOT-INF/lib/nacos-config-2.5.1.jar")).NotTo(BeNil())
	g.Expect(archive.Close()).To(Succeed())
	s.write("dist/target/nacos-server.jar", jar.String())
	s.write("dist/conf/application.properties", "")
	s.dist = s.input("dist")
	s.java = s.write("java", printingJava)

	t.Chdir(s.outputs)
	t.Setenv("TMPDIR", s.outputs)
	t.Setenv("XDG_CACHE_HOME", s.outputs)
	t.Setenv("DOCKER_HOST", "tcp://"+s.closed) // in case a value is taken for an image
	return s
}

func (s *secretSearch) secret() string { return marked.Secret(s.random, marked.Special) }

func (s *secretSearch) secretWithout(characters string) string {
	return marked.Secret(s.random, marked.Without(characters))
}

func (s *secretSearch) input(name string) string { return filepath.Join(s.inputs, name) }

// write returns the path of a new input.
func (s *secretSearch) write(name, content string) string {
	g := NewWithT(s.t)
	path := s.input(name)
	g.Expect(os.MkdirAll(filepath.Dir(path), 0o700)).To(Succeed())
	g.Expect(os.WriteFile(path, []byte(content), 0o700)).To(Succeed())
	return path
}

// searched is what a command has printed and written.
type searched struct {
	result
	files string
}

// execute runs a command, and takes the files that it has left.
func (s *secretSearch) execute(ctx context.Context, args ...string) searched {
	g := NewWithT(s.t)
	r := searched{result: runIn(ctx, s.t, args...)}

	g.Expect(filepath.WalkDir(s.outputs, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		r.files += fmt.Sprintf("%s:\n%s\n", path, content)
		return cmp.Or(err, os.Remove(path))
	})).To(Succeed())
	g.Expect(os.RemoveAll("out")).To(Succeed())
	return r
}

func (s *secretSearch) run(args ...string) searched { return s.search(s.t.Context(), args...) }

// runUntil interrupts the command when it has written a file.
func (s *secretSearch) runUntil(file string, args ...string) searched {
	ctx, interrupt := context.WithCancel(s.t.Context())
	defer interrupt()

	go func() {
		defer interrupt()
		for ctx.Err() == nil {
			if info, err := os.Stat(filepath.Join(s.outputs, file)); err == nil && info.Size() > 0 {
				return
			}
			time.Sleep(10 * time.Millisecond)
		}
	}()
	return s.search(ctx, args...)
}

func (s *secretSearch) search(ctx context.Context, args ...string) searched {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	r := s.execute(ctx, args...)

	for name, output := range map[string]string{"standard output": r.stdout, "standard error": r.stderr, "a file": r.files} {
		if leak := marked.Find(output); leak != "" {
			s.t.Errorf("%q\nhas a secret in %s: %s", args, name, leak)
		}
	}
	if r.code == reports.ExitDefect {
		s.t.Errorf("%q has found a defect of nacos-tck: %s", args, r.stderr)
	}
	return r
}

// expect makes sure that a command has come to the place that could show a secret.
func (s *secretSearch) expect(r searched, text string) {
	s.t.Helper()
	if !strings.Contains(r.stdout+r.stderr+r.files, text) {
		s.t.Errorf("expected %q, found:\n%s%s", text, r.stdout, r.stderr)
	}
}
