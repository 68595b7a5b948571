package main

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/reports"
)

// TestWrongAuthentication: what a line insists on is asked for by the name of its flag.
func TestWrongAuthentication(t *testing.T) {
	for args, says := range map[string]string{
		"--auth on":                          "--auth-secret: expected base64 of at least 32 bytes",
		"--auth on --auth-secret c2hvcnQ=":   "found 5 bytes",
		"--line 1.4 --auth on":               "--auth-identity: expected a header name and a value",
		"--line 3.0 --auth shipped":          "--auth-identity: expected a header name and a value",
		"--auth maybe":                       `--auth: expected on, shipped or off, found "maybe"`,
		"--auth on --auth-identity name":     `--auth-identity: expected header:value, found "***"`,
		"--auth on --auth-admin nacos":       "--auth-admin: expected name:password",
		"--hardened":                         "expected --auth on or shipped beside them",
		"--auth-secret c2hvcnQ= --line 2.0":  "expected --auth on or shipped beside them",
		"--auth off --auth-identity a:b":     "expected --auth on or shipped beside them",
		"--line 2.0 --auth on --hardened":    "--auth-identity: expected a header name and a value",
		"--auth on --auth-admin :secret":     "--auth-admin: expected name:password, neither of them empty",
		"--auth on --auth-cache=perhaps":     "--auth-cache",
		"--line 2.0 --auth on --auth-secret": "--auth-secret",
	} {
		run(t, append([]string{"serve", "--port", "0"}, strings.Fields(args)...)...).check(t, reports.ExitUsage, says)
	}
}

// TestPrintedCommandsWork: what the server tells its user to try succeeds, with and without authentication.
func TestPrintedCommandsWork(t *testing.T) {
	const secret, identity = " --auth-secret VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg=", " --auth-identity a:b"
	for _, flags := range []string{
		"--line 1.4", "--line 3.0", "--line 1.4 --auth on" + identity, "--line 2.0 --auth on", "--line 2.5 --auth on --auth-cache=false" + secret + identity,
		"--line 2.5 --auth on --auth-admin boss:pa&ss" + secret + identity, "--line 3.0 --auth on --auth-cache=false" + secret + identity, "--line 3.0 --auth shipped" + secret + identity,
	} {
		t.Run(flags, func(t *testing.T) {
			stdout := make(texts, 10)
			_, end := runServe(t, filepath.Join(t.TempDir(), "ready"), stdout, append(strings.Fields(flags), "--console-port", "-1")...)
			defer end()
			greeting := <-stdout
			if strings.Contains(greeting, "pa&ss") || strings.Contains(greeting, "pa%26ss") {
				t.Errorf("expected no password, found\n%s", greeting)
			}
			greeting = strings.ReplaceAll(greeting, `' -G --data-urlencode "password=$NACOS_TCK_PASSWORD"`, "&password=pa%26ss'")
			commands := regexp.MustCompile(`curl (?:-X (\S+) )?'(.+)'`).FindAllStringSubmatch(greeting, -1)
			if len(commands) < 2 {
				t.Fatalf("expected two commands, found %q", commands)
			}
			answer := ""
			for _, command := range commands {
				r, err := http.NewRequestWithContext(t.Context(), command[1], command[2], nil)
				if err != nil {
					t.Fatal(err)
				}
				response, err := http.DefaultClient.Do(r)
				if err != nil {
					t.Fatal(err)
				}
				body, err := io.ReadAll(response.Body)
				response.Body.Close()
				if answer = string(body); err != nil || response.StatusCode != http.StatusOK {
					t.Errorf("%s: found %d %s, %v", command[0], response.StatusCode, answer, err)
				}
			}
			if !strings.Contains(answer, "10.0.0.1") {
				t.Errorf("expected the list to have the instance, found %s", answer)
			}
		})
	}
}

func TestPrintedAdvice(t *testing.T) {
	const secret = "--auth-secret=VGhpc0lzTXlDdXN0b21TZWNyZXRLZXkwMTIzNDU2Nzg="
	for flags, says := range map[string]string{
		"--line 2.5 --auth on":                     "add --auth-identity serverIdentity:security",
		"--line 2.5 --auth on --auth-identity a:b": "sleep 15",
	} {
		stdout := make(texts, 10)
		_, end := runServe(t, filepath.Join(t.TempDir(), "ready"), stdout, append(strings.Fields(flags), secret)...)
		if found := <-stdout; !strings.Contains(found, says) {
			t.Errorf("%s: expected %q, found\n%s", flags, says, found)
		}
		end()
	}
}

// texts passes on what is written.
type texts chan string

func (o texts) Write(b []byte) (int, error) {
	o <- string(b)
	return len(b), nil
}

// TestHost: a server for other machines says what that means, and tells this machine an address that it can use.
func TestHost(t *testing.T) {
	for flags, warns := range map[string]bool{
		"--host 0.0.0.0": true, "--host 0.0.0.0 --line 2.0 --auth on": false, "--host 127.0.0.2": false, "--host localhost": false,
	} {
		ctx, cancel := context.WithCancel(t.Context())
		var stderr bytes.Buffer
		stdout := &until{"Try:", cancel, bytes.Buffer{}}
		if code := Run(ctx, append([]string{"serve", "--port", "0"}, strings.Fields(flags)...), nil, stdout, &stderr); code != reports.ExitExpected {
			t.Errorf("%s: exit code %d", flags, code)
		}
		if strings.Contains(stderr.String(), "Warning: anyone who can reach 0.0.0.0") != warns || !strings.Contains(stdout.String(), "http://127.0.0.") {
			t.Errorf("%s: found\n%s%s", flags, stdout, &stderr)
		}
	}
}

// until cancels a context when a text is written.
type until struct {
	text   string
	cancel func()
	bytes.Buffer
}

func (u *until) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(u.text)) {
		u.cancel()
	}
	return u.Buffer.Write(b)
}
