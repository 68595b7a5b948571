package replay

import (
	"cmp"
	"flag"
	"fmt"
	"net"
	"slices"
	"strconv"
	"testing"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// Flags for a server that runs already: "make golden SERVER=…" and "make record SERVER=…" pass them.
var (
	address     = flag.String("server", "", "use the server at this `URL` instead of the reference server")
	console     = flag.String("console", "", "`host:port` of its console, when that has a port of its own")
	profile     = flag.String("profile", Plain, "run the scenarios for a server with the settings of this `profile`")
	destructive = flag.Bool("destructive", false, "run scenarios that change settings of the whole server too")
	record      = flag.String("record", "", "record the server as this `version` of Nacos instead of comparing it")
)

// useRunningServer runs the scenarios of one profile on a server that runs already.
func useRunningServer(t *testing.T, library *Library, selection Selection) {
	usable := func(all []*Scenario) []*Scenario {
		all = slices.DeleteFunc(all, func(s *Scenario) bool { return cmp.Or(s.Profile, Plain) != *profile })
		chosen := slices.DeleteFunc(slices.Clone(all), func(s *Scenario) bool { return s.Exclusive && !*destructive })
		if left := len(all) - len(chosen); left > 0 {
			fmt.Printf("%d scenarios change settings of the whole server and are left out: DESTRUCTIVE=1 runs them too\n", left)
		}
		return chosen
	}
	if *record != "" {
		server, err := fixtures.Address{URL: *address}.Target()
		if err != nil {
			t.Fatal(err)
		}
		save(t, library, *record, RunAll(t.Context(), reach(t, server), usable(library.For(*record, selection)), *record, atOnce))
		return
	}
	source, err := fixtures.Connect(t.Context(), fixtures.Address{URL: *address, Line: *lines})
	if err != nil {
		t.Fatal(err)
	}
	server := source.Target()
	if b, err := behaviour.ForLine(behaviour.Line(server.Line)); err == nil && b.API.OwnConsole && *console == "" {
		t.Fatalf("line %s has a port for its console: name it too, as in CONSOLE=127.0.0.1:8080", server.Line)
	}
	version := recordedLike(t, library, server)
	var summary summary
	results := RunAll(t.Context(), reach(t, server), usable(library.Recorded(version, selection)), version, atOnce)
	summary.compare(t, library, &Declared{}, version, results)
	summary.print(t)
}

// recordedLike returns the version that a server is compared with: its own, if that was recorded and LINES names no line, or else
// the one that its line follows.
func recordedLike(t *testing.T, library *Library, server *fixtures.Target) string {
	if *lines == "" && slices.Contains(library.Versions(), server.Version) {
		return server.Version
	}
	followed := library.followed()
	i := slices.IndexFunc(followed, func(version string) bool { return lineOf(version) == server.Line })
	if i < 0 {
		t.Fatalf("line %s was not recorded: choose another with LINES", server.Line)
	}
	return followed[i]
}

// save adds what was recorded to testdata.
func save(t *testing.T, library *Library, version string, results []Result) {
	var recordings []*Recording
	for _, r := range results {
		if r.Err != nil {
			t.Error(r.Err)
			continue
		}
		recordings = append(recordings, r.Recording)
	}
	if err := library.Save(version, recordings); err != nil {
		t.Fatal(err)
	}
	fmt.Printf("%d scenarios recorded as version %s\n", len(recordings), version)
}

// reach gives the addresses of a server. The port for other servers of a cluster is the one after that for gRPC clients.
func reach(t *testing.T, server *fixtures.Target) *Target {
	target := &Target{HTTP: server.HTTP, GRPC: server.GRPC, Console: *console, Network: Machine{}}
	if server.GRPC != "" {
		host, text, err := net.SplitHostPort(server.GRPC)
		port, problem := strconv.Atoi(text)
		if err != nil || problem != nil {
			t.Fatalf("gRPC port %s: expected host:port", server.GRPC)
		}
		target.Cluster = net.JoinHostPort(host, strconv.Itoa(port+1))
	}
	return target
}
