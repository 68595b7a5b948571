package invariant

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Invariant is a requirement that each scenario checks.
type Invariant struct {
	Name        string
	Description string
	// Violation is the headline of a failure.
	Violation string
	Level     reports.Level
	// Tier is strict for invariants that released versions of Nacos do not keep.
	Tier string
	// Kinds are the kinds of data of which a history needs one.
	Kinds []history.Kind
	rule
}

// rule finds the first violation of an invariant.
type rule struct {
	find func(examination) *Result
	// limited is whether the rule allows the times of Limits.
	limited bool
	// late, if not nil, chooses the anomalies that must have ended by the limits.
	late      filter
	keepsData bool
	// forbids is nil for a rule that is not about anomalies.
	forbids prohibition
}

func always(find func(examination) *Result) rule { return rule{find: find} }

// after returns the rule in which the violations that another function finds come first.
func (r rule) after(first func(examination) *Result) rule {
	second := r.find
	r.find = func(e examination) *Result {
		if result := first(e); result != nil {
			return result
		}
		return second(e)
	}
	return r
}

// afterRule is after for a rule that forbids further anomalies.
func (r rule) afterRule(first rule) rule {
	second := r.forbids
	r.forbids = func(e examination, a history.Anomaly) (history.Wrong, bool) {
		if proof, isForbidden := first.forbids(e, a); isForbidden {
			return proof, true
		}
		return second(e, a)
	}
	return r.after(first.find)
}

// HasTimeLimits reports whether the invariant allows the times of Limits.
func (i Invariant) HasTimeLimits() bool { return i.limited }

// Expected says when the invariant must hold.
func (i Invariant) Expected(l Limits) string {
	if !i.limited {
		return "at all times"
	}
	return fmt.Sprintf("within %s of a change and %s of the end of a fault", reports.Duration(l.Replication), reports.Duration(l.Recovery))
}

var (
	ephemeral = []history.Kind{history.HTTPInstances, history.GRPCInstances, history.SDKInstances}
	ofClients = slices.Concat(ephemeral, only(history.PersistentInstances), only(history.Configurations))
)

func only(kind history.Kind) []history.Kind { return []history.Kind{kind} }

// All returns the invariants.
func All() []Invariant {
	absent := atNodes(history.Missing, history.NotHealthy, history.Stale)
	gap := atNodes(history.Missing, history.NotHealthy)
	wrong := atNodes(history.Missing, history.Stale, history.NotRemoved)
	return []Invariant{
		{
			Name: "live-instances", Level: reports.Must, Tier: "core",
			Description: "Every node lists each live instance as healthy.",
			Violation:   "A node does not list a live instance as healthy",
			Kinds:       ephemeral, rule: beyondLimits(absent),
		},
		{
			Name: "dead-instances", Level: reports.Must, Tier: "core",
			Description: "No node keeps an instance whose client has deregistered it or has died.",
			Violation:   "A node keeps an instance whose client has deregistered it or has died",
			Kinds:       ephemeral, rule: beyondLimits(atNodes(history.NotRemoved)),
		},
		{
			Name: "no-empty-list", Level: reports.Should, Tier: "complete",
			Description: "A fault of a minority never empties a service whose gRPC clients are connected to all nodes.",
			Violation:   "A fault of a minority empties a service",
			Kinds:       only(history.GRPCInstances), rule: always(emptyList),
		},
		{
			Name: "unchanged", Level: reports.Must, Tier: "core",
			Description: "No weight, metadata or content ever has a value that nobody has written.",
			Violation:   "A node serves a value that nobody has written",
			Kinds:       slices.Concat(ofClients, only(history.Metadata)), rule: never(atNodes(history.Changed)),
		},
		{
			Name: "subscribers", Level: reports.Must, Tier: "core",
			Description: "Subscribers know the instances that the nodes list.",
			Violation:   "Subscribers have other instances than the nodes list",
			Kinds:       ephemeral, rule: beyondLimits(onlyAtClient),
		},
		{
			Name: "listeners", Level: reports.Must, Tier: "core",
			Description: "Listeners know the configuration that the nodes serve.",
			Violation:   "Listeners have another configuration than the nodes serve",
			Kinds:       only(history.Configurations), rule: beyondLimits(onlyAtClient),
		},
		{
			Name: "persistent-instances", Level: reports.Must, Tier: "core",
			Description: "Every node has all acknowledged writes of persistent instances.",
			Violation:   "A node lacks an acknowledged write of a persistent instance",
			Kinds:       only(history.PersistentInstances),
			rule:        keepsDurableData(),
		},
		{
			Name: "persistent-health", Level: reports.Must, Tier: "complete",
			Description: "Persistent instances stay persistent, and are healthy exactly while they answer their checks or have none.",
			Violation:   "A node lists a persistent instance with the wrong health or kind",
			Kinds:       only(history.Health),
			rule:        beyondLimits(wrongCheck).afterRule(never(changedWithoutCheck)),
		},
		{
			Name: "configurations", Level: reports.Must, Tier: "core",
			Description: "Every node has all acknowledged writes of configurations.",
			Violation:   "A node lacks an acknowledged write of a configuration",
			Kinds:       only(history.Configurations),
			rule:        keepsDurableData(),
		},
		{
			Name: "metadata", Level: reports.Must, Tier: "core",
			Description: "Every node keeps what operators have set for services and instances.",
			Violation:   "A node loses what operators have set for services or instances",
			Kinds:       only(history.Metadata),
			rule:        keepsDurableData(),
		},
		{
			Name: "namespaces", Level: reports.Must, Tier: "core",
			Description: "Every node keeps the namespaces.",
			Violation:   "A node loses namespaces",
			Kinds:       only(history.Namespaces), rule: keepsDurableData(),
		},
		{
			Name: "accounts", Level: reports.Must, Tier: "core",
			Description: "Every node keeps the users, roles and permissions.",
			Violation:   "A node loses users, roles or permissions",
			Kinds:       only(history.Accounts), rule: keepsDurableData(),
		},
		{
			Name: "no-rollback", Level: reports.Should, Tier: "complete",
			Description: "A running node never serves an older configuration after a newer one.",
			Violation:   "A node serves an older configuration after a newer one",
			Kinds:       only(history.Configurations), rule: always(rollback),
		},
		{
			Name: "compare-and-set", Level: reports.Must, Tier: "core",
			Description: "Successful compare-and-set writes of a configuration are linearizable.",
			Violation:   "Conflicting compare-and-set writes of a configuration take effect",
			Kinds:       only(history.CompareAndSet), rule: always(notLinearizable),
		},
		{
			Name: "locks", Level: reports.Must, Tier: "core",
			Description: "No lock has two holders at a time, or stays taken after it has expired.",
			Violation:   "A lock has two holders, or stays taken after it has expired",
			Kinds:       only(history.Locks), rule: always(wrongLock),
		},
		{
			Name: "no-notification-loop", Level: reports.Must, Tier: "complete",
			Description: "Listeners of an unchanged configuration are not notified again and again.",
			Violation:   "Listeners of an unchanged configuration are notified again and again",
			Kinds:       only(history.Notifications), rule: always(notificationLoop),
		},
		{
			Name: "majority", Level: reports.Must, Tier: "core",
			Description: "A node that cannot reach a majority acknowledges no registration of a persistent instance.",
			Violation:   "A node without a majority acknowledges a persistent instance",
			Kinds:       only(history.PersistentInstances), rule: always(writeWithoutMajority),
		},
		{
			Name: "one-leader", Level: reports.Must, Tier: "complete",
			Description: "A Raft group has at most one leader in a term.",
			Violation:   "A Raft group has two leaders in one term",
			Kinds:       only(history.Leaders), rule: always(secondLeader),
		},
		{
			Name: "members", Level: reports.Must, Tier: "complete",
			Description: "Every node sees the others as UP once all run.",
			Violation:   "A node that should be running is not listed as UP",
			Kinds:       only(history.Members), rule: beyondLimits(missingMember),
		},
		{
			Name: "availability", Level: reports.Must, Tier: "core",
			Description: "Reads and writes of clients succeed at every running node.",
			Violation:   "Requests of clients fail at a node that should be running",
			Kinds:       slices.Concat(ofClients, []history.Kind{history.Locks, history.Requests, history.Metadata, history.Namespaces, history.Accounts}),
			rule:        beyondLimits(failingClient).withoutFailedStarts(),
		},
		{
			Name: ReadBack, Level: reports.Must, Tier: "complete",
			Description: "The node that has acknowledged a write shows it, and every node keeps giving the same answers to all described reads.",
			Violation:   "A node does not show an acknowledged write, or answers a read unlike the other nodes",
			rule:        rule{limited: true},
		},
		{
			Name: "no-gaps", Level: reports.Should, Tier: "strict",
			Description: "A live instance is never missing or unhealthy, not even for a moment.",
			Violation:   "A live instance is missing or unhealthy for a moment",
			Kinds:       ephemeral,
			rule:        never(gap),
		},
		{
			Name: "any-node", Level: reports.Should, Tier: "strict",
			Description: "Every node gets an instance that any node has accepted over v2 or v3.",
			Violation:   "An instance that was registered over v2 or v3 does not reach every node",
			Kinds:       only(history.AnyNodeInstances), rule: beyondLimits(absent),
		},
		{
			Name: "open-apis", Level: reports.Should, Tier: "strict",
			Description: "Every API that was open stays open, also those for administrators.",
			Violation:   "An API that was open is closed",
			Kinds:       only(history.APIs), rule: beyondLimits(wrong),
		},
	}
}
