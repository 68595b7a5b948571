package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// mostNamespaces limits the search for hints.
const mostNamespaces = 50

func (x *examination) listNamespaces(ctx context.Context) []api.Namespace {
	r, _ := x.administer(ctx, (*api.Version).ListNamespaces)
	list := r.Namespaces()
	for i := range list {
		list[i].ID = cmp.Or(list[i].ID, api.DefaultNamespace)
	}
	return list
}

// namespaceIDs returns the namespaces to search: that of the client, the default one, and those that the server lists.
func (x *examination) namespaceIDs(own string) []string {
	ids := lists.AppendNew([]string{cmp.Or(own, api.DefaultNamespace)}, api.DefaultNamespace)
	for _, n := range x.namespaces {
		if !redact.IsOfTests(n.ID) {
			ids = lists.AppendNew(ids, n.ID)
		}
	}
	if len(ids) > mostNamespaces {
		x.skipped(fmt.Sprintf("hints from more than %d namespaces", mostNamespaces))
	}
	return ids[:min(len(ids), mostNamespaces)]
}

// checkNamespace looks for the id among the namespaces that were created. Servers also accept others, so that is a problem only if the
// client does not work.
func (x *examination) checkNamespace(id string, works bool) {
	if id == "" || id == api.DefaultNamespace || slices.ContainsFunc(x.namespaces, func(n api.Namespace) bool { return n.ID == id }) {
		return
	}
	if len(x.namespaces) == 0 {
		x.skipped(fmt.Sprintf("whether %s is the id of a namespace and not its name, which only an administrator may read", id))
		return
	}
	level := Problem
	if works {
		level = Note
	}
	next := "Create the namespace with this id, or use one that exists."
	for _, n := range x.namespaces {
		if n.Name == id {
			next = fmt.Sprintf("Give clients the id %s: %q is its name.", n.ID, id)
			break
		}
		if isSimilar(n.ID, id) {
			next = fmt.Sprintf("Give clients the id %s, if you meant the namespace %q.", n.ID, n.Name)
			if n.ID == api.DefaultNamespace && libraries.Major(x.Version) < 3 {
				next = "Leave the namespace empty, if you meant the default one."
			}
		}
	}
	x.add(level, "namespace", fmt.Sprintf("No namespace has the id %q.", id),
		"Clients can use any id, but the console shows only the namespaces that were created.", next)
}

var withoutSeparators = strings.NewReplacer("-", "", "_", "", " ", "")

// isSimilar reports whether one of two names could be written for the other.
func isSimilar(a, b string) bool {
	a = strings.ToLower(withoutSeparators.Replace(a))
	b = strings.ToLower(withoutSeparators.Replace(b))
	const shortest = 5 // shorter names are all similar
	return a == b || min(len(a), len(b)) >= shortest && suggest.Distance(a, b) <= 2
}
