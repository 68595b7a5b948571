//go:build unix

package main

import (
	"encoding/json"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// serverText tries to start a line, to clear a terminal, and to give commands to a CI system.
const serverText = "\nOWN-LINE\r\x1b[2J ##[error]a\n::error::b"

var (
	// leakedInFile matches what a file for CI must not have of serverText. A console must not have its commands either.
	leakedInFile    = regexp.MustCompile(`(?m)^\s*(OWN-LINE|::error::b).*|.*[\r\x1b].*`)
	leakedToConsole = regexp.MustCompile(leakedInFile.String() + `|(?m)^nacos-tck: OWN-LINE.*|^\s*::.*|.*##\[.*`)
)

// describesItself puts serverText into the version and the members, whose Raft group has an error unless that is empty.
func describesItself(raftError string) rewriter {
	member := func(host string) map[string]any {
		groups := map[string]any{"g" + serverText: map[string]any{"leader": serverText, "errMsg": raftError}}
		for _, name := range []string{"naming_persistent_service_v2", "naming_service_metadata", "naming_instance_metadata"} {
			groups[name] = map[string]any{"leader": serverText}
		}
		return map[string]any{
			"ip": host + serverText, "address": host + serverText + ":8848", "state": "UP",
			"extendInfo": map[string]any{"version": "2.5.1" + serverText, "raftMetaData": map[string]any{"metaDataMap": groups}},
		}
	}

	return func(r *http.Request, status int, body string) (int, string) {
		var answer any
		switch path := r.URL.Path; {
		case status != http.StatusOK:
			return status, body
		case strings.HasSuffix(path, "/state"):
			answer = map[string]any{"version": "2.5.1" + serverText, "startup_mode": "cluster", "function_mode": serverText}
		case strings.HasSuffix(path, "/self"):
			answer = map[string]any{"code": 0, "data": member("a")}
		case strings.Contains(path, "/core/cluster/node"):
			answer = map[string]any{"code": 0, "data": []any{member("a"), member("b")}}
		default:
			return status, body
		}

		encoded, _ := json.Marshal(answer)
		return status, string(encoded)
	}
}

// onlyVersion leaves the server healthy, so that commands come to their end. It lacks v2, which bench pair reports with the version.
func onlyVersion(r *http.Request, status int, body string) (int, string) {
	if strings.Contains(r.URL.Path, "/v2/") {
		return http.StatusNotFound, ""
	}

	encoded, _ := json.Marshal("2.5.1" + serverText)
	if strings.HasSuffix(r.URL.Path, "/state") {
		body = strings.ReplaceAll(body, `"2.5.1"`, string(encoded))
	}
	return status, body
}

// refusesWithText refuses all writes, and the reads of configurations. No clean-up waits for a server that gives this status.
func refusesWithText(r *http.Request, status int, body string) (int, string) {
	if r.Method == http.MethodPost || (r.Method == http.MethodGet && strings.Contains(r.URL.Path, "/cs/")) {
		return http.StatusBadRequest, "refused" + serverText
	}
	return status, body
}

// namesWithText extends the names of the seed, and finds nothing under the new names.
func namesWithText(_ *http.Request, status int, body string) (int, string) {
	encoded, _ := json.Marshal(serverText)
	return status, strings.ReplaceAll(body, "seeded", "seeded"+strings.Trim(string(encoded), `"`))
}

// textCase is a command with a server that has serverText in some place.
type textCase struct{ command, place string }

func textCases() (all []textCase) {
	const everywhere = "version members errors names"

	// Some commands would wait for a minute if the server has a stopped Raft group, or refuses their data. Chaos runs and watched upgrades
	// take minutes on any running server, so TestNoTextStartsALine of package reports has their texts.
	for _, row := range []struct{ command, places string }{
		{"doctor SERVER", everywhere},
		{"doctor SERVER --json", everywhere},
		{"snapshot --target SERVER --out OUT/data.yaml", everywhere},
		{"snapshot diff PLAIN SERVER", everywhere},
		{"snapshot diff SERVER PLAIN", everywhere},
		{"snapshot restore FILE --target SERVER --apply", everywhere},
		{"upgrade check --to 3.2.2 --target SERVER --verbose", everywhere},
		{"upgrade check --from 2.5.1 --to 2.5.2 --target SERVER --runbook OUT", everywhere},
		{"upgrade cutover SERVER PLAIN", everywhere},
		{"upgrade prepare --target SERVER", "members"},
		{"upgrade repair --target SERVER", "names"},
		{"conformance --target SERVER " + oneCheck + " --verbose --out OUT", "version addresses errors"},
		{"bench run LOAD --target SERVER --rate 20 --out OUT", "version addresses errors"},
		{"bench pair LOAD --a PLAIN --b SERVER --rate 50 --turns 10 --duration 1s --out OUT", "version addresses"},
		{"chaos undo --target SERVER", "version members"},
	} {
		for place := range strings.FieldsSeq(row.places) {
			all = append(all, textCase{row.command, place})
		}
	}
	return all
}

func TestNoTextOfAServerStartsALine(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()

	rewriters := map[string]rewriter{
		"version": onlyVersion, "addresses": describesItself(""), "members": describesItself("stopped" + serverText),
		"errors": refusesWithText, "names": namesWithText,
	}
	data := refserver.WithSeed(refserver.Seed{
		Namespaces: []seed.Namespace{{ID: "shop", Name: "seeded"}},
		Configs:    []seed.Config{{DataID: "seeded", Content: "a"}},
		Services: []seed.Service{
			{Name: "seeded"},
			{Name: "orders", Instances: []seed.Instance{{IP: "127.0.0.9", Port: 9, Metadata: map[string]string{"seeded": "seeded"}}}},
		},
	})
	file := writeFile(t, "configs: [{dataId: a, content: b}]")
	load := smallScenario(t, "query/http")

	for _, c := range testenv.Some(t, textCases(), 10) {
		t.Run(c.place+"/"+c.command, func(t *testing.T) {
			t.Parallel()
			out := t.TempDir()
			server := rewrittenServer(t, rewriters[c.place], data)
			values := strings.NewReplacer("SERVER", server, "PLAIN", refserver.RunT(t).Addr(), "OUT", out, "FILE", file, "LOAD", load)

			r := run(t, strings.Fields(values.Replace(c.command))...)

			expectNoLeak(t, "the console", r.stdout+"\n"+r.stderr, leakedToConsole)
			expectNoLeakInFiles(t, out)
		})
	}
}

func expectNoLeak(t *testing.T, place, text string, leaked *regexp.Regexp) {
	t.Helper()
	if at := leaked.FindStringIndex(text); at != nil {
		t.Errorf("%s has the text of the server: %q", place, text[max(0, at[0]-200):at[1]])
	}
}

func expectNoLeakInFiles(t *testing.T, dir string) {
	t.Helper()
	for _, pattern := range []string{"*.md", "*.txt", "*.xml", "*.sh"} {
		names, _ := fs.Glob(os.DirFS(dir), pattern)
		for _, name := range names {
			content, _ := os.ReadFile(filepath.Join(dir, name))
			expectNoLeak(t, name, string(content), leakedInFile)
		}
	}
}
