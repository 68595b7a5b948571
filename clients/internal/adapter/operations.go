package adapter

import (
	"slices"
	"strings"
)

// Capabilities that no adapter declares. A library has them unless its first calls show otherwise.
const (
	CanRegister    Capability = "register"
	CanDeregister  Capability = "deregister"
	CanSubscribe   Capability = "subscribe"
	CanUnsubscribe Capability = "unsubscribe"
	CanList        Capability = "instances"
	CanCloseNaming Capability = "close-naming"
	CanGet         Capability = "get"
	CanPublish     Capability = "publish"
	CanRemove      Capability = "remove"
	CanListen      Capability = "listen"
	CanUnlisten    Capability = "unlisten"
	CanCloseConfig Capability = "close-config"
	// SeveralServers says that OpCreate takes more than one address.
	SeveralServers Capability = "several-servers"
	// Notifications says that listeners let the server report changes. Without it, the library reads its configurations at intervals.
	Notifications Capability = "notifications"
)

// Operation is something that a library can lack.
type Operation struct {
	Capability Capability
	// Kind is the kind of client that has the operation. It is empty for both kinds.
	Kind Capability
	Op   Op
}

// Operations are in an order in which one client can run them all.
var Operations = []Operation{
	{CanRegister, Naming, OpRegister},
	{CanSubscribe, Naming, OpSubscribe},
	{CanList, Naming, OpInstances},
	{Selection, Naming, OpSelect},
	{Picking, Naming, OpPick},
	{CanDeregister, Naming, OpDeregister},
	{CanUnsubscribe, Naming, OpUnsubscribe},
	{Batch, Naming, OpBatchRegister},
	{NamingFailover, Naming, OpNamingFailover},
	{CanGet, Config, OpGet},
	{CanListen, Config, OpListen},
	{CanUnlisten, Config, OpUnlisten},
	{CanPublish, Config, OpPublish},
	{CanRemove, Config, OpRemove},
	{ConfigFailover, Config, OpConfigFailover},
	{FuzzyWatching, "", OpFuzzyWatch},
	{ProcessorTime, "", OpCPUTime},
	{SeveralServers, "", OpCreate},
	{CanCloseNaming, Naming, OpClose},
	{CanCloseConfig, Config, OpClose},
}

// Needs returns the capability that a command for a kind of client needs.
func (c Command) Needs(kind Capability) Capability {
	if c.Op == OpCreate && len(c.Servers) <= 1 {
		return kind
	}

	for _, o := range Operations {
		if o.Op == c.Op && (o.Kind == kind || o.Kind == "") {
			return o.Capability
		}
	}
	return kind
}

// Or joins capabilities of which one is enough: CanGet + Or + CanListen.
const Or = " or "

// alternatives returns the capabilities that Or has joined.
func (c Capability) alternatives() (all []Capability) {
	for name := range strings.SplitSeq(string(c), Or) {
		all = append(all, Capability(name))
	}
	return all
}

// Kind returns the kind of client that the operations of a capability belong to, "" if there is no single kind.
func (c Capability) Kind() Capability {
	alternatives := c.alternatives()

	var kinds []Capability
	for _, o := range Operations {
		if slices.Contains(alternatives, o.Capability) {
			kinds = append(kinds, o.Kind)
		}
	}

	if len(slices.Compact(kinds)) != 1 {
		return ""
	}
	return kinds[0]
}

// Library is what is known about the library of an adapter.
type Library struct {
	Hello Hello
	// Lacks are the capabilities that its first calls have shown to be missing.
	Lacks []Capability
}

// Has reports whether the library has a capability.
func (l Library) Has(capability Capability) bool {
	return slices.ContainsFunc(capability.alternatives(), func(c Capability) bool {
		switch {
		case slices.Contains(l.Lacks, c), c.Kind() != "" && !l.Has(c.Kind()):
			return false
		case slices.Contains(Capabilities, c):
			return l.Hello.Has(c)
		}
		return true
	})
}
