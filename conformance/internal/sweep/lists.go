package sweep

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

// Other cases compare only their own entries of a list, because they run side by side.

// builtInCases returns the read of the entries that Nacos creates itself, if the route has any. Any server may get that case.
func builtInCases(r *description.Route, isKnown bool) []*testCase {
	if r.BuiltInEntries == nil {
		return nil
	}

	return []*testCase{{
		route: r, name: "for its built-in entries", with: parseVariables(*r.BuiltInEntries), entries: baseline.BuiltInEntries, isKnown: isKnown,
	}}
}

const listsCheck = "ops." + Area + ".lists.whole"

// fixedNames are the names of the data that all whole lists show.
var fixedNames = description.Variables{"id": redact.TestID(1), "space": redact.TestID(1), "address": "127.200.200.200"}

// listCasesOn returns the reads of whole lists before and after the first writes. Only one further server gets them.
func (l *line) listCasesOn(server *furtherServer) (onNewServer, withData []*testCase) {
	if server.name != description.FeaturesServer {
		return nil, nil
	}
	return l.wholeListCases("of a new server " + server.String()), l.wholeListCases("of a server " + server.String())
}

// wholeListCases returns the reads of lists for a server without other users.
func (l *line) wholeListCases(moment string) (all []*testCase) {
	for _, read := range description.LoadSettings().Lists.Reads {
		_, with, _ := strings.Cut(read, " ")
		name := strings.TrimSpace(with + " as a whole list " + moment)

		for _, c := range l.sequences(name, listsCheck, description.Effect{Send: read}) {
			c.subject = fixedNames
			c.entries = baseline.AllEntries
			all = append(all, c)
		}
	}
	return all
}
