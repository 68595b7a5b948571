// Package invariant has what must hold in every chaos run, as pure functions of its history.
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
	Level       reports.Level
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
}

func always(find func(examination) *Result) rule { return rule{find: find} }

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
	const must, should = reports.Must, reports.Should
	absent := atNodes(history.Missing, history.NotHealthy, history.Stale)
	wrong := atNodes(history.Missing, history.Stale, history.NotRemoved)
	return []Invariant{
		{"live-instances", "Every node lists each live instance as healthy.", must, "core", ephemeral, beyondLimits(absent)},
		{"dead-instances", "No node keeps an instance whose client has deregistered it or has died.", must, "core", ephemeral, beyondLimits(atNodes(history.NotRemoved))},
		{"no-empty-list", "A fault of a minority never empties a service whose gRPC clients are connected to all nodes.", should, "complete", only(history.GRPCInstances), always(emptyList)},
		{"unchanged", "No weight, metadata or content ever has a value that nobody has written.", must, "core", slices.Concat(ofClients, only(history.Metadata)), never(atNodes(history.Changed))},
		{"subscribers", "Subscribers know the instances that the nodes list.", must, "core", ephemeral, beyondLimits(onlyAtClient)},
		{"listeners", "Listeners know the configuration that the nodes serve.", must, "core", only(history.Configurations), beyondLimits(onlyAtClient)},
		{"persistent-instances", "Every node has all acknowledged writes of persistent instances.", must, "core", only(history.PersistentInstances), beyondLimits(wrong)},
		{"configurations", "Every node has all acknowledged writes of configurations.", must, "core", only(history.Configurations), beyondLimits(wrong)},
		{"metadata", "Every node keeps what operators have set for services and instances.", must, "core", only(history.Metadata), beyondLimits(wrong)},
		{"namespaces", "Every node keeps the namespaces.", must, "core", only(history.Namespaces), beyondLimits(wrong)},
		{"accounts", "Every node keeps the users, roles and permissions.", must, "core", only(history.Accounts), beyondLimits(wrong)},
		{"no-rollback", "A running node never serves an older configuration after a newer one.", should, "complete", only(history.Configurations), always(rollback)},
		{"compare-and-set", "Successful compare-and-set writes of a configuration are linearizable.", must, "core", only(history.CompareAndSet), always(notLinearizable)},
		{"locks", "A lock has one holder at a time, and is free again when it has expired.", must, "core", only(history.Locks), always(wrongLock)},
		{"no-notification-loop", "Listeners of an unchanged configuration are not notified again and again.", must, "complete", only(history.Notifications), always(notificationLoop)},
		{"majority", "A node that cannot reach a majority acknowledges no registration of a persistent instance.", must, "core", only(history.PersistentInstances), always(writeWithoutMajority)},
		{"one-leader", "A Raft group has at most one leader in a term.", must, "complete", only(history.Leaders), always(secondLeader)},
		{"members", "Every node sees the others as UP once all run.", must, "complete", only(history.Members), beyondLimits(missingMember)},
		{"availability", "Reads and writes of clients succeed at every running node.", must, "core", slices.Concat(ofClients, only(history.Locks)), beyondLimits(failing)},
		{"no-gaps", "A live instance never leaves a list, not even for a moment.", should, "strict", ephemeral, never(atNodes(history.Missing, history.NotHealthy))},
		{"any-node", "An instance reaches all nodes, whichever node has received it over v2 or v3.", should, "strict", only(history.AnyNodeInstances), beyondLimits(absent)},
		{"open-apis", "Every API that was open stays open, also those for administrators.", should, "strict", only(history.APIs), beyondLimits(wrong)},
	}
}
