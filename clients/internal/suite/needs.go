package suite

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
)

// needs are capabilities of a library. A check names only the operations that it is about.
type needs []adapter.Capability

// Capabilities for which one of several operations is enough.
const (
	// A library that holds something has items on the server, which it must restore after a fault.
	holdsService = adapter.CanRegister + adapter.Or + adapter.CanSubscribe
	holdsAny     = holdsService + adapter.Or + adapter.CanListen
	listensToAny = adapter.CanSubscribe + adapter.Or + adapter.CanListen
	readsService = adapter.CanList + adapter.Or + adapter.Selection
	// A library that asks has a call which needs the answer of a server; see subject.ask.
	asksNaming = adapter.CanRegister + adapter.Or + readsService
	asksConfig = adapter.CanPublish + adapter.Or + adapter.CanGet
	asksAny    = asksNaming + adapter.Or + asksConfig
	// makesFirstCalls has the operations of the scenario connection.first-calls.
	makesFirstCalls = holdsAny + adapter.Or + readsService + adapter.Or + adapter.CanGet
	closesAny       = adapter.CanCloseNaming + adapter.Or + adapter.CanCloseConfig
)

// The needs that many checks have.
var (
	registers     = needs{adapter.CanRegister}
	subscribes    = needs{adapter.CanSubscribe}
	listens       = needs{adapter.CanListen}
	gets          = needs{adapter.CanGet}
	holdsOverGRPC = needs{adapter.GRPC, holdsAny}
)

// byKind has the capability that each kind of client needs for the same job.
type byKind map[adapter.Capability]adapter.Capability

var (
	toHold         = byKind{adapter.Naming: holdsService, adapter.Config: adapter.CanListen}
	toListen       = byKind{adapter.Naming: adapter.CanSubscribe, adapter.Config: adapter.CanListen}
	toUnlisten     = byKind{adapter.Naming: adapter.CanUnsubscribe, adapter.Config: adapter.CanUnlisten}
	toRead         = byKind{adapter.Naming: readsService, adapter.Config: adapter.CanGet}
	toAsk          = byKind{adapter.Naming: asksNaming, adapter.Config: asksConfig}
	toClose        = byKind{adapter.Naming: adapter.CanCloseNaming, adapter.Config: adapter.CanCloseConfig}
	toReadOrListen = byKind{
		adapter.Naming: readsService + adapter.Or + adapter.CanSubscribe,
		adapter.Config: adapter.CanGet + adapter.Or + adapter.CanListen,
	}
)

// needsOf returns what a kind of client needs for some jobs.
func needsOf(kind adapter.Capability, jobs ...byKind) needs {
	all := needs{kind}
	for _, job := range jobs {
		all = append(all, job[kind])
	}
	return all
}

// kindsFor returns the kinds of clients with which the library can do all of some jobs.
func kindsFor(e *harness.Env, jobs ...byKind) (kinds []adapter.Capability) {
	for _, kind := range bothKinds {
		if needsOf(kind, jobs...).areMetBy(e.Library) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func (n needs) areMetBy(library adapter.Library) bool {
	return !slices.ContainsFunc(n, func(c adapter.Capability) bool { return !library.Has(c) })
}

func (n needs) features() (names []string) {
	for _, c := range n {
		names = append(names, string(c))
	}
	return names
}

// Label returns the label of the checks that need a capability.
func Label(c adapter.Capability) string { return "needs:" + string(c) }

// labels also names the kind of client that an operation belongs to. An operation that another one can replace has no label.
func (n needs) labels() (labels []string) {
	for _, c := range n {
		if c.Kind() != "" {
			labels = append(labels, Label(c.Kind()))
		}
		if !strings.Contains(string(c), adapter.Or) {
			labels = append(labels, Label(c))
		}
	}

	slices.Sort(labels)
	return slices.Compact(labels)
}
