//go:build unix

package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/wire"
)

// lister is a server that lists the given hosts.
func lister(t *testing.T, hosts string) *server {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			fmt.Fprintf(w, `{"name":"DEFAULT_GROUP@@s","hosts":[%s]}`, hosts)
			return
		}
		fmt.Fprint(w, "ok")
	}))
	t.Cleanup(s.Close)
	return &server{http: wire.HTTPOptions{Address: s.Listener.Addr().String()}}
}

// ask returns a piece of a shell script that sends a request and exits with the reason unless it is done.
func ask(request string) string {
	return fmt.Sprintf(`echo %q; read a; case $a in done) ;; *) echo "$a" >&2; exit 1;; esac; `, request)
}

func TestApplications(t *testing.T) {
	healthy := `{"ip":"10.0.0.1","port":80,"healthy":true},{"ip":"10.0.0.2","port":80,"healthy":false}`
	tests := []struct {
		name, script, hosts, wants string
	}{
		{
			"completed", ask("register-neighbour") + "echo note seen; echo completed naming; " +
				ask("deregister-neighbour") + ask("expect-instances") + "echo completed config", "",
			"",
		},
		{
			"only healthy instances count", ask("expect-instances 10.0.0.1:80") + "exit 1", healthy,
			"the program wrote no reason to its standard error",
		},
		{
			"a list that stays different", ask("expect-instances 10.0.0.2:80"), healthy,
			`expected the healthy instances to be "10.0.0.2:80" within 300ms, seen "10.0.0.1:80"`,
		},
		{
			"a program that ends early", "echo completed naming; " + ask("register-neighbour"), "",
			"expected the client to complete [naming config], it completed [naming]",
		},
		{"a program without output", "true", "", "it completed []"},
		{"a reason on standard error", ask("register-neighbour") + "echo the sky fell >&2; exit 3", "", "the sky fell (exit status 3)"},
		{"unknown request", ask("dance"), "", `unknown request "dance"`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			s := application{setting{
				command: "/bin/sh -c " + plaintext.ShellWord(test.script), folder: t.TempDir(), service: "s", config: "c.yaml",
				deadline: 300 * time.Millisecond, server: lister(t, test.hosts),
			}}
			completed, err := s.run(t.Context())
			if err == nil {
				err = testRun{kind: kind{parts: []string{"naming", "config"}}, auth: off}.missed(completed)
			}
			if errorText(err) != test.wants && (test.wants == "" || !strings.Contains(errorText(err), test.wants)) {
				t.Errorf("ended with %q, expected %q", errorText(err), test.wants)
			}
		})
	}
}

// TestAnAdapterThatOnlyAgreesCompletesNothing: the scenario believes notifications and the server, not the answers of a client.
func TestAnAdapterThatOnlyAgreesCompletesNothing(t *testing.T) {
	script := `echo '@nacos-tck {"type":"hello","protocol":1,"sdk":"idle","capabilities":["naming","config","grpc"]}'; id=0
		while read -r line; do id=$((id + 1)); echo '@nacos-tck {"type":"answer","id":'$id'}'; done`
	s := setting{command: "/bin/sh -c " + plaintext.ShellWord(script), folder: t.TempDir(), deadline: time.Second, server: lister(t, "")}
	completed, err := s.driveAdapters(t.Context())
	want := `expected the latest notification to be "10.1.2.3:8080" within 1s, seen "(none yet)"`
	if len(completed) > 0 || !strings.Contains(errorText(err), want) {
		t.Errorf("completed %v and ended with %q, expected nothing and %q", completed, errorText(err), want)
	}
}

func TestEveryPartMustBeCompleted(t *testing.T) {
	for _, test := range []struct {
		auth      string
		completed []string
		wants     string
	}{
		{off, []string{"config", "naming"}, ""},
		{off, []string{"naming"}, "expected the client to complete [naming config refused], it completed [naming]: config is missing"},
		{
			on, []string{"naming", "config"},
			"expected the client to complete [naming config refused], it completed [naming config]: refused is missing",
		},
		{on, []string{"naming", "config", refused}, ""},
	} {
		m := testRun{kind: kind{parts: []string{"naming", "config", refused}}, auth: test.auth}
		if got := errorText(m.missed(test.completed)); got != test.wants {
			t.Errorf("auth %s, completed %v: %q, expected %q", test.auth, test.completed, got, test.wants)
		}
	}
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

func TestServersThatDoNotStart(t *testing.T) {
	s := server{line: "2.5"}
	err := s.launch(t.Context(), ": {port} {console}; echo no java for {line}; false", t.TempDir())
	if !strings.Contains(errorText(err), "it ended (exit status 1); its output ends with: no java for 2.5") {
		t.Errorf("ended with %q", errorText(err))
	}
}

func TestOptions(t *testing.T) {
	tests := []struct {
		args  string
		wants string
	}{
		{"-clients java,node-2.6.3 -lines 2.5", ""},
		{"-clients java,,node,", ""},
		{"-clients ruby", "expected some of golang-2.3.5, java-1.4.8"},
		{"-server x", "expected -lines with the one line"},
		{"-server x -lines 2.5", ""},
		{"-server x -lines 2.5 -auth on", ""},
		{"-server x -lines 2.5 -auth on,off", "expected on or off"},
		{"-auth yes", "expected on or off"},
		{"-jobs 0", "-jobs from 1"},
		{"more", "expected flags only"},
	}
	for _, test := range tests {
		_, err := parseOptions(append([]string{"-work", t.TempDir()}, strings.Fields(test.args)...))
		if errorText(err) != test.wants && (test.wants == "" || !strings.Contains(errorText(err), test.wants)) {
			t.Errorf("%s: ended with %q, expected %q", test.args, errorText(err), test.wants)
		}
	}
}

func TestMissingProgramsAreNamed(t *testing.T) {
	programs := t.TempDir()
	for _, name := range []string{"bash", "dirname", "mkdir"} { // what the script needs before it looks for node
		path, err := exec.LookPath(name)
		if err = errors.Join(err, os.Symlink(path, filepath.Join(programs, name))); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", programs)
	t.Setenv("NACOS_TCK_ADAPTERS", t.TempDir())
	var out strings.Builder
	code := run(t.Context(), []string{"-clients", "node", "-root", "../../..", "-work", t.TempDir()}, &out)
	if code != exitDiffers || !strings.Contains(out.String(), "the adapter for node needs node, which is not installed") {
		t.Errorf("ended with %d and said %q", code, &out)
	}
}
