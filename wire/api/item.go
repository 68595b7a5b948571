package api

// Item is a kind of data that requests create and delete one by one.
type Item string

// The kinds of items. An AccountKind is one too.
const (
	InstanceItem  Item = "instance"
	ServiceItem   Item = "service"
	ConfigItem    Item = "config"
	BetaItem      Item = "beta"
	NamespaceItem Item = "namespace"
)

// of returns the request, marked as one that creates or deletes an item of the kind.
func (r Request) of(kind Item) Request {
	r.Item = kind
	return r
}

// registration returns the operation that registers or deregisters an instance.
func (v *Version) registration(method, path string) func(Instance) Request {
	return func(i Instance) Request { return v.client(method, path, i.Query()).of(InstanceItem) }
}
