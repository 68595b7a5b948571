package benchdiff_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/bench/benchdiff"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
)

func commitOf(day int) string { return fmt.Sprintf("%07x00000", 0xa000000+day) }

// writeHistory returns a history with 12 daily results of each server.
func writeHistory(t *testing.T, change func(day int, r *result.Run), servers ...server) string {
	t.Helper()
	directory, m := t.TempDir(), simulation{Rand: rand.New(rand.NewPCG(1, 2)), metered: true}
	for day := range 12 * len(servers) {
		r := m.run(servers[day/12], 0, 10)
		r.Schema, r.Scenario.Name, r.Start = result.Schema, "mix", time.Date(2026, 1, 1+day, 0, 0, 0, 0, time.UTC)
		change(day, r)
		if _, err := history.Add(directory, r, commitOf(day)); err != nil {
			t.Fatal(err)
		}
	}
	return directory
}

func unchanged(int, *result.Run) {}

func TestHistoryFailsOnChange(t *testing.T) {
	slow := delay("query/grpc", 1, 5)
	newMachine := func(day int, r *result.Run) { r.Environment.CPUs = 2 + day/24 }
	for name, c := range map[string]struct {
		servers []server
		change  func(int, *result.Run)
		accept  string
		code    int
		says    string
	}{
		"equal":              {servers: []server{healthy, healthy}, says: "no change"},
		"better":             {servers: []server{slow, healthy}, says: "better since"},
		"too few":            {servers: []server{healthy}, code: 2, says: "15 results are needed"},
		"worse":              {servers: []server{healthy, slow}, code: 1, says: "worse since " + commitOf(12)},
		"failing":            {servers: []server{healthy, fail("register", 1)}, code: 1, says: "no result is valid any more"},
		"undone":             {servers: []server{healthy, slow, healthy}, says: "undone later"},
		"accepted":           {servers: []server{healthy, slow}, accept: commitOf(12)[:7], says: "accepted"},
		"accepted too early": {servers: []server{healthy, slow}, accept: commitOf(11), code: 1},
		"unknown commit":     {servers: []server{healthy}, accept: "main", code: 64},
		"former machine":     {servers: []server{healthy, slow, slow}, change: newMachine, code: 2},
	} {
		if c.change == nil {
			c.change = unchanged
		}
		var out strings.Builder
		err := benchdiff.History(&out, writeHistory(t, c.change, c.servers...), benchdiff.HistoryOptions{Fail: true, Accept: c.accept})
		if exit.Code(err) != c.code || !strings.Contains(out.String(), c.says) {
			t.Errorf("%s: expected exit code %d and %q, found %v and %s", name, c.code, c.says, err, &out)
		}
	}
}

func TestHistoryAsJSONAndPage(t *testing.T) {
	const hostile = "<script>alert(1)</script>"
	name := func(_ int, r *result.Run) { r.Target.Version = hostile }
	directory := writeHistory(t, name, healthy, func(r *request) { delay("query/grpc", 1, 5)(r); fail("query/http", 0.002)(r) })
	o := benchdiff.HistoryOptions{JSON: true, Page: filepath.Join(t.TempDir(), "history.html")}
	var out strings.Builder
	if err := benchdiff.History(&out, directory, o); err != nil {
		t.Fatal(err)
	}
	var found struct{ Series []history.Summary }
	if err := json.Unmarshal([]byte(out.String()), &found); err != nil || len(found.Series) != 1 {
		t.Fatalf("expected one series, found %v in %s", err, &out)
	}
	s := found.Series[0]
	isTheChange := func(f history.Finding) bool { return f.Outcome == "worse" && f.Since.Commit == commitOf(12) }
	if s.Outcome != "worse" || len(s.Results) != 24 || !slices.ContainsFunc(s.Findings, isTheChange) {
		t.Errorf("expected a change at the 13th of 24 results, found %+v", s)
	}
	content, err := os.ReadFile(o.Page)
	page := string(content)
	if charts := strings.Count(page, `<svg class="chart"`); err != nil || charts != len(s.Figures) {
		t.Errorf("expected %d charts, found %d, %v", len(s.Figures), charts, err)
	}
	if !strings.Contains(page, ">"+commitOf(12)[:7]+": &#43;") {
		t.Error("expected a label for the change point")
	}
	for _, wrong := range []string{"<script>alert", "NaN", "Inf", "ZgotmplZ"} {
		if strings.Contains(page, wrong) {
			t.Errorf("expected no %s on the page", wrong)
		}
	}
}
