package reports

import (
	"bytes"
	"encoding/json"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// clientLog returns the log of a run in which each task of each client has passed, apart from the results that the map has by variant.
func clientLog(results map[string]Result) *Log {
	log := &Log{Header: Header{Line: "2.5"}, End: &End{}}
	add := func(requirement, variant string, r Result) {
		r.Check = requirement + "." + variant
		log.Plan.Checks = append(log.Plan.Checks, PlannedCheck{ID: r.Check, Requirement: requirement, Area: "compat", Level: Must, Applies: true})
		log.Results = append(log.Results, r)
	}

	for _, row := range clientRows {
		for _, task := range clientTasks {
			r := Result{Verdict: Pass}
			for _, key := range []string{row.id + "-*", "*-" + task.id, row.id + "-" + task.id} {
				if other, differs := results[key]; differs {
					r = other
				}
			}
			add(officialClients, row.id+"-"+task.id, r)
		}
	}

	for _, key := range sortedKeys(results) {
		switch {
		case strings.HasPrefix(key, "java3-"), strings.HasSuffix(key, "-early"):
			add(officialClients, key, results[key])
		case strings.HasPrefix(key, "other"):
			add("naming.other", key, results[key])
		}
	}
	return log
}

func failingWith(text string) Result {
	return Result{Verdict: Fail, Code: "wrong-body", Reason: text, Deviation: &Deviation{Kind: WrongContent, Text: text}}
}

func breaking(property, found, version string) Result {
	r := failingWith("Unreadable " + property)
	r.Deviation.Property, r.Deviation.Found = property, found
	r.Deviation.Versions = []string{version}
	return r
}

func lackingRoute(route string) Result {
	return Result{Verdict: Fail, Code: "wrong-code", Deviation: &Deviation{Kind: MissingRoute, Route: route}}
}

func written(t *testing.T, run *Run, write func(io.Writer, *Run) error) string {
	t.Helper()

	var out bytes.Buffer
	if err := write(&out, run); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func plainConsole(w io.Writer, run *Run) error { return WriteConsole(w, run, ConsoleOptions{}) }

func TestTableOfClients(t *testing.T) {
	unselected := Result{Verdict: NotRun, Code: notSelected}
	otherLine := Result{Verdict: Inapplicable, Obstacle: ObstacleRelease}
	for _, c := range []struct {
		name    string
		results map[string]Result
		known   string
		missing []Transport
		badge   string
		// want are lines of the console, with single spaces.
		want []string
	}{
		{name: "all work", badge: "passed, 8 of 8 clients work", want: []string{"Clients that work: Java 1.x, Java 2.x and later, Go 1.x, Go, Python, Node, Rust, C# (by its source)."}},
		{
			name:    "a line without v1, and no login",
			results: map[string]Result{"java1-*": otherLine, "go1-*": otherLine, "node-*": otherLine, "*-log-in": {Verdict: Inapplicable}},
			missing: []Transport{TransportV1},
			badge:   "passed, 5 of 8 clients work",
			want: []string{
				"Clients that work: Java 2.x and later, Go, Python, Rust, C# (by its source). Clients that do not work, because the",
				"server lacks the HTTP API v1: Java 1.x, Go 1.x, Node. Not tested: log in.",
			},
		},
		{
			name:    "a plugin serves v1 on such a line",
			results: map[string]Result{"java1-*": otherLine, "go1-*": otherLine, "node-*": otherLine},
			badge:   "passed, 5 of 5 tested clients work",
			want:    []string{"Clients that work: Java 2.x and later, Go, Python, Rust, C# (by its source). Not tested: Java 1.x, Go 1.x, Node."},
		},
		{
			name:    "a missing transport beside a failure",
			results: map[string]Result{"java1-*": otherLine, "go1-*": otherLine, "node-*": otherLine, "go-listen": failingWith("No event")},
			missing: []Transport{TransportV1},
			badge:   "failed, 4 of 8 clients work",
			want:    []string{"Clients that do not work, because the server lacks the HTTP API v1: Java 1.x, Go 1.x, Node."},
		},
		{
			name: "only a client without its transport is selected",
			results: map[string]Result{
				"java1-*": otherLine, "node-*": unselected, "java2-*": unselected, "go-*": unselected, "python-*": unselected,
				"go1-*": unselected, "rust-*": unselected, "csharp-*": unselected,
			},
			missing: []Transport{TransportV1},
			want:    []string{"Clients that do not work, because the server lacks the HTTP API v1: Java 1.x. Not tested: Java 2.x and later, Go 1.x,"},
		},
		{
			name:    "the log is older than a further check",
			results: map[string]Result{"go-listen-early": {Verdict: NotRun, Code: string(OutcomeNotRecorded)}},
			badge:   "passed, 8 of 8 clients work",
		},
		{
			name:    "the log is older than a row",
			results: map[string]Result{"go1-*": {Verdict: NotRun, Code: string(OutcomeNotRecorded)}, "*-log-in": {Verdict: Inapplicable}},
			badge:   "passed, 7 of 7 clients work",
			want:    []string{"Clients that work: Java 1.x, Java 2.x and later, Go, Python, Node, Rust, C# (by its source). Not tested: log in."},
		},
		{
			name:    "a further check is not decided",
			results: map[string]Result{"go-listen-early": {Verdict: Inconclusive}},
			want:    []string{"Go works works works works works not tested works"},
		},
		{
			name:    "a further check breaks its cell",
			results: map[string]Result{"java2-listen-early": failingWith("No event")},
			badge:   "failed, 7 of 8 clients work",
			want:    []string{"Java 2.x and later works works works works works finding 1 works"},
		},
		{
			name:    "an undecided task does not work",
			results: map[string]Result{"go-listen": {Verdict: Inconclusive}, "go-discover": {Verdict: Untestable}, "rust-*": unselected},
			want:    []string{"Go works works not tested works works not tested works", "Not tested: Rust."},
		},
		{
			name:    "a later version breaks its row",
			results: map[string]Result{"java3-listen": failingWith("No event")},
			want:    []string{"Java 2.x and later works works works works works finding 1 works", "1 FAIL MUST No event"},
		},
		{
			name: "the versions that break are named",
			results: map[string]Result{
				"java2-listen": breaking("tenant", "", "2.5.1"), "java3-listen": breaking("tenant", "", "3.2.1"),
				"go-discover": breaking("port", `"port":80.0`, "2.3.6"), "go-subscribe": breaking("port", `"port":80.0`, "2.3.6"),
			},
			want: []string{
				"Java 2.5.1, 3.2.1 cannot listen: found no `tenant`.", "Go 2.3.6 cannot discover, subscribe: found `\"port\":80.0`.",
				"The cells of C# follow from the source of its SDK. What the other clients tolerate was measured.",
			},
		},
		{
			name:    "a known failure still breaks the client",
			results: map[string]Result{"go-listen": failingWith("No event")},
			known:   officialClients + ".go-listen",
			badge:   "passed, 7 of 8 clients work",
			want:    []string{"Go works works works works works known 1 works", "Known 1: No event."},
		},
		{
			name:    "a transport is missing",
			results: map[string]Result{"go-*": {Verdict: Undeclared, Reason: "grpc is not available; if this is intended, declare it"}},
			want:    []string{"Go" + strings.Repeat(" finding 1", 7)},
		},
		{
			name:    "a transport is declared as unsupported",
			results: map[string]Result{"go-*": {Verdict: Unsupported, Reason: "the target declares that it lacks grpc"}},
			want:    []string{"Go" + strings.Repeat(" known 1", 7), "Known 1: The target declares that it lacks grpc."},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			log := clientLog(c.results)
			if c.known != "" {
				log.Expectations = []Expectation{{Check: c.known, Reason: "planned"}}
			}

			log.Header.Target.MissingTransports = c.missing
			run := Assemble(log)
			if badge := written(t, run, WriteBadge); !strings.Contains(badge, c.badge) {
				t.Errorf("expected a badge with %q, found:\n%s", c.badge, badge)
			}

			text := written(t, run, plainConsole)

			var lines []string
			for line := range strings.Lines(text) {
				lines = append(lines, strings.Join(strings.Fields(line), " "))
			}
			for _, want := range c.want {
				if !slices.Contains(lines, want) {
					t.Errorf("expected the line %q, found:\n%s", want, text)
				}
			}
		})
	}
}

func TestRunWithoutTestedClientsHasNoTable(t *testing.T) {
	results := map[string]Result{"other": {Verdict: Pass}}
	for _, row := range clientRows {
		results[row.id+"-*"] = Result{Verdict: NotRun, Code: notSelected}
	}

	run := Assemble(clientLog(results))
	if text := written(t, run, plainConsole); run.Clients != nil || strings.Contains(text, "Java") {
		t.Errorf("expected no clients, found %+v in:\n%s", run.Clients, text)
	}
}

func TestFindingsAreOrderedByBrokenClients(t *testing.T) {
	run := Assemble(clientLog(map[string]Result{
		"other1": lackingRoute("GET /a"), "other2": lackingRoute("GET /a"), "other3": lackingRoute("GET /b"),
		"other4": lackingRoute("GET /b"), "other5": lackingRoute("GET /b"), "other6": lackingRoute("ConfigQueryRequest"),
		"rust-read-config": lackingRoute("ConfigQueryRequest"),
		"go-register":      failingWith("Three tasks"), "go-discover": failingWith("Three tasks"), "go-listen": failingWith("Three tasks"),
		"node-listen": failingWith("Two clients"), "java1-listen": failingWith("Two clients"),
	}))

	var titles []string
	for _, f := range run.Findings {
		titles = append(titles, f.Title)
	}

	want := []string{"Two clients", "Three tasks", "The server lacks ConfigQueryRequest", "The server lacks GET /b and GET /a"}
	if !slices.Equal(titles, want) {
		t.Errorf("expected %q, found %q", want, titles)
	}
}

func TestEveryReportHasTheTableOfClients(t *testing.T) {
	log := clientLog(map[string]Result{"go-listen": failingWith("No <b>event</b>"), "node-listen": failingWith("Known <b>event</b>")})
	log.Expectations = []Expectation{{Check: officialClients + ".node-listen", Reason: "planned"}}

	var stored Run
	if err := json.Unmarshal([]byte(written(t, Assemble(log), WriteJSON)), &stored); err != nil {
		t.Fatal(err)
	}

	want := TaskResult{Task: "listen", State: TaskBroken, Check: officialClients + ".go-listen", Finding: 1, Reason: "No <b>event</b>"}
	if found := stored.Clients[3].task("listen"); !reflect.DeepEqual(found, want) {
		t.Errorf("expected %+v, found %+v", want, found)
	}

	summary := written(t, &stored, WriteMarkdown)
	if !strings.Contains(summary, "| works | **finding 1** | works |") || !strings.Contains(summary, "Known 1: Known `<b>event</b>`.") {
		t.Errorf("expected the table in the summary, found:\n%s", summary)
	}

	page := written(t, &stored, WriteHTML)
	if !strings.Contains(page, `.go-listen">finding 1</a>`) || strings.Contains(page, "<b>event") {
		t.Errorf("expected the table with escaped texts in the page, found:\n%s", page)
	}
}
