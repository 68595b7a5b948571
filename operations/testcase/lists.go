package testcase

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
)

// Other cases compare only their own entries of a list, because they run side by side.

// BuiltInCases returns the read of the entries that Nacos creates itself, if the route has any. Any server may get that case.
func BuiltInCases(r *operations.Route, origin Origin) []*Case {
	if r.BuiltInEntries == nil {
		return nil
	}

	return []*Case{{
		Route: r, Name: "for its built-in entries", ForRequestAndReads: ParseVariables(*r.BuiltInEntries),
		Entries: baseline.BuiltInEntries, Origin: origin,
	}}
}

// ListsCheck is the check of the whole lists.
const ListsCheck = "ops." + Area + ".lists.whole"

// FixedNames are the names of the data that all whole lists show.
var FixedNames = operations.Variables{"id": redact.TestID(1), "space": redact.TestID(1), "address": "127.200.200.200"}

// ListCasesOn returns the reads of whole lists before and after the first writes. Only one further server gets them.
func (l *Line) ListCasesOn(server *FurtherServer) (onNewServer, withData []*Case) {
	if server.Name != operations.FeaturesServer {
		return nil, nil
	}
	return l.wholeListCases("of a new server " + server.String()), l.wholeListCases("of a server " + server.String())
}

// wholeListCases returns the reads of lists for a server without other users.
func (l *Line) wholeListCases(moment string) (all []*Case) {
	for _, read := range operations.LoadSettings().Lists.Reads {
		_, with, _ := strings.Cut(read, " ")
		name := strings.TrimSpace(with + " as a whole list " + moment)

		for _, c := range l.sequences(name, ListsCheck, operations.Effect{Send: read}) {
			c.ForAllSteps = FixedNames
			c.Entries = baseline.AllEntries
			all = append(all, c)
		}
	}
	return all
}
