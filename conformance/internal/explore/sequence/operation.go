package sequence

import (
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Area is a kind of data. The steps of a sequence are of one area.
type Area string

const (
	Naming     Area = "naming"
	Configs    Area = "config"
	Namespaces Area = "namespace"
	Accounts   Area = "auth"
	Locks      Area = "lock"
)

// Areas returns all areas.
func Areas() []Area { return []Area{Naming, Configs, Namespaces, Accounts, Locks} }

// Operation says how sequences use an operation of the description of the API.
type Operation struct {
	Name string
	Area Area
	// APIs are the versions in which the description has a route for the operation.
	APIs []*api.Version
	// IsWrite is true if the operation changes what the server has or does.
	IsWrite bool
	// NeedsID is true if the request names a configuration by the id that the server has given it.
	NeedsID bool

	// described has the names of operations or the ids of routes in the description. The default is Name.
	described []string
	// frequency is how often the generator chooses the operation, relative to the others of its area.
	frequency int
	// creates is true if a sequence can begin with the operation.
	creates   bool
	arguments []string
	// after lists the writes whose effect a read shows, nil for all of its area.
	after []string
	// request is nil for the operations that only concern the client.
	request func(*api.Version, Call) api.Request
}

// The operations that are more than a request with its response.
const (
	Close         = "close"         // closes the connections with a name
	Subscribe     = "subscribe"     // its response is the first list that the subscriber knows
	Login         = "login"         // is sent without a token
	Poll          = "poll"          // a long poll, whose response is a notification
	Pushes        = "pushes"        // the last list that each subscriber has got
	Notifications = "notifications" // the configurations of which each listener was notified
)

var (
	overHTTP = []*api.Version{api.V1, api.V2, api.V3}
	overGRPC = []*api.Version{api.GRPC}
)

// allOperations reads the description on its first call, so that other commands start without that delay.
var allOperations = sync.OnceValue(func() []*Operation {
	return slices.Concat(
		inArea(Naming, instanceWrites, serviceWrites, namingReads),
		inArea(Configs, configWrites, configReads),
		inArea(Namespaces, namespaceOperations),
		inArea(Accounts, accountOperations),
		inArea(Locks, lockOperations),
	)
})

var byName = sync.OnceValue(func() map[string]*Operation { return index(allOperations()) })

// Operations returns all operations. The caller must not change them.
func Operations() []*Operation { return allOperations() }

func inArea(area Area, lists ...[]*Operation) []*Operation {
	all := slices.Concat(lists...)
	for _, op := range all {
		op.Area = area
		for _, v := range api.Versions() {
			if len(op.routesIn(v)) > 0 {
				op.APIs = append(op.APIs, v)
			}
		}
	}
	return all
}

// routesIn returns the described routes of the operation in a version of the API.
func (op *Operation) routesIn(v *api.Version) (routes []*operations.Route) {
	for _, name := range op.described {
		routes = append(routes, operations.Find(name)...)
	}
	return slices.DeleteFunc(routes, func(r *operations.Route) bool { return r.API != v.Name })
}

func index(all []*Operation) map[string]*Operation {
	named := map[string]*Operation{}
	for _, op := range all {
		named[op.Name] = op
	}
	return named
}

func read(name string, request func(*api.Version, Call) api.Request) *Operation {
	return &Operation{Name: name, described: []string{name}, request: request, frequency: 1, arguments: []string{Caller}}
}

func write(name string, frequency int, request func(*api.Version, Call) api.Request) *Operation {
	op := read(name, request)
	op.IsWrite = true
	op.frequency = frequency
	return op
}

// sending names the described operations or routes, where they differ from Name. Name cannot change: files and ids of checks have it.
func (op *Operation) sending(described ...string) *Operation {
	op.described = described
	return op
}

// undescribed is for an operation without a request, or with one that the description omits.
func (op *Operation) undescribed(apis ...*api.Version) *Operation {
	op.described = nil
	op.APIs = apis
	return op
}

// of adds lists of arguments.
func (op *Operation) of(lists ...[]string) *Operation { return op.with(slices.Concat(lists...)...) }

func (op *Operation) with(arguments ...string) *Operation {
	op.arguments = append(op.arguments, arguments...)
	return op
}

func (op *Operation) creating() *Operation {
	op.creates = true
	return op
}

func (op *Operation) byID() *Operation {
	op.NeedsID = true
	return op
}

func (op *Operation) often(frequency int) *Operation {
	op.frequency = frequency
	return op
}

func (op *Operation) onlyAfter(writes ...string) *Operation {
	op.after = writes
	return op
}

func (op *Operation) takes(argument string) bool { return slices.Contains(op.arguments, argument) }

// ChangesConfig reports whether the operation writes a configuration, and not only listens to it.
func (op *Operation) ChangesConfig() bool {
	return op.Area == Configs && op.IsWrite && !op.takes(known)
}

// shows reports whether the operation is a read that can show the effect of another one.
func (op *Operation) shows(other *Operation) bool {
	if op.IsWrite || !other.IsWrite || op.Area != other.Area || other.Name == Close {
		return false
	}
	if op.after != nil {
		return slices.Contains(op.after, other.Name)
	}
	return !op.takes(address) || other.takes(address)
}

// subjectOf returns the arguments with which the operation is about the same data as a step.
func (op *Operation) subjectOf(s Step, v *api.Version) map[string]string {
	with := map[string]string{}
	for name, value := range s.With {
		if p := pools()[name]; p.isSubject && p.isIn(v) && op.takes(name) {
			with[name] = value
		}
	}
	return with
}
