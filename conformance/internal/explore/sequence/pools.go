package sequence

import (
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The arguments that say what a step is about.
const (
	namespace  = "namespace"
	group      = "group"
	service    = "service"
	cluster    = "cluster"
	address    = "address"
	lifetime   = "type"
	dataID     = "dataId"
	account    = "account"
	key        = "key"
	Connection = "connection"
)

// The other arguments.
const (
	weight      = "weight"
	timeout     = "timeout"
	others      = "others"
	interval    = "interval"
	metadata    = "metadata"
	healthy     = "healthy"
	enabled     = "enabled"
	scope       = "scope"
	threshold   = "threshold"
	selector    = "selector"
	clusters    = "clusters"
	healthyOnly = "healthyOnly"
	page        = "page"
	content     = "content"
	format      = "format"
	labels      = "labels"
	cas         = "cas"
	known       = "known"
	betaIP      = "betaIp"
	policy      = "policy"
	password    = "password"
	spelling    = "spelling"
	Caller      = "caller"
)

// The values of Caller. Without one, the user of the run sends the request.
const (
	Writer   = "writer"   // may read and write in Namespace
	Reader   = "reader"   // may read there
	Stranger = "stranger" // may read and write in another namespace
	Nobody   = "nobody"   // sends no token
	Forger   = "forger"   // sends a token that no server has issued
)

// pool has the values of an argument. The pools are small, so that the steps of a sequence meet.
type pool struct {
	// values are drawn with equal chances. The empty one leaves the argument out.
	values []string
	// invalid are further values, which some or all servers reject. Only single steps get them.
	invalid []string
	// isSubject is true if the argument says what a step is about. The steps of a sequence mostly agree in it.
	isSubject bool
	// only lists the versions of the API that have the argument, nil for all.
	only []*api.Version
}

func subject(values ...string) pool { return pool{values: values, isSubject: true} }

// option returns a pool whose argument is given in one of so many steps.
func option(oneIn int, values ...string) pool {
	return pool{values: append(make([]string, (oneIn-1)*len(values)), values...)}
}

// described returns an option with the values that the description has for a parameter, and with further values.
func described(oneIn int, area, parameter string, further ...string) pool {
	areas := operations.Load().Areas
	p := areas[slices.IndexFunc(areas, func(a *operations.Area) bool { return a.Name == area })].Parameters[parameter]

	valid := slices.DeleteFunc(append([]string{p.OrdinaryValue()}, p.Values.Valid...), func(value string) bool {
		return value == operations.Absent || slices.Contains(further, value)
	})
	return option(oneIn, append(valid, further...)...).orInvalid(p.Values.Invalid...)
}

func (p pool) over(versions []*api.Version) pool {
	p.only = versions
	return p
}

func (p pool) orInvalid(values ...string) pool {
	p.invalid = values
	return p
}

func (p pool) all() []string { return slices.Concat(p.values, p.invalid) }

func (p pool) isIn(v *api.Version) bool { return p.only == nil || slices.Contains(p.only, v) }

// pools has the values that go into a request as they are, which come from the description, and names for all other values.
var pools = sync.OnceValue(func() map[string]pool {
	return map[string]pool{
		namespace:  subject("", "", "empty", "public", "named", "named"),
		group:      subject("", "default", "named", "named", "other"),
		service:    subject("", "", "", "second", "second", "capitals").orInvalid("signs"),
		cluster:    subject("", "", "", "empty", "DEFAULT", "a", "ab").orInvalid("a!b"),
		address:    subject("", "", "other-port", "other-ip").orInvalid("highest-port"),
		lifetime:   subject("", "", "ephemeral", "persistent").over(overHTTP),
		dataID:     subject("", "", "second", "capitals"), // all are valid: an import stores an invalid one, which no deletion by name accepts
		account:    subject("", "", "role", "permission"),
		key:        subject("", "", "second"),
		Connection: option(3, "b").over(overGRPC),

		weight:      described(2, operations.NamingArea, "weight", "2", "500", "0.001"),
		timeout:     option(40, "unhealthy", "unhealthy", "removed", "removed-healthy", "exempt", "no-number").orInvalid("below-interval"),
		interval:    option(4, "short", "timeout").over(overHTTP),
		others:      option(3, "unhealthy", "disabled", "clusters", "many"),
		metadata:    option(2, "first", "second", "other-key", "signs", "pairs").orInvalid("long", "long", "malformed"),
		healthy:     option(4, "false"),
		enabled:     option(5, "false"),
		scope:       option(2, "instance"),
		threshold:   described(2, operations.NamingArea, "protectThreshold", "0.5", "0.5", "0.5", "0.5", "-1"),
		selector:    option(5, "label").orInvalid("unknown"),
		clusters:    option(2, "DEFAULT", "a", "ab", "a,DEFAULT"),
		healthyOnly: option(2, "true", "true", "absent").over(overHTTP),
		page:        option(2, "2").over(overHTTP),
		content:     option(2, "second", "signs"),
		format:      described(4, operations.ConfigArea, "type"),
		labels:      option(4, "all"),
		cas:         option(4, "first", "second"),
		known:       option(2, "first", "second", "absent"),
		betaIP:      option(2, "other"),
		policy:      described(2, operations.ConfigArea, "policy"),
		password:    option(2, "second"),
		spelling:    option(5, "form", "grouped", "capitals", "app", "beat-only").orInvalid("ungrouped").over(overHTTP),
		Caller:      option(4, Writer, Writer, Reader, Stranger, Nobody, Forger),
	}
})

// metadataValues are the pairs for the values of metadata. The two that are missing here differ in their format.
var metadataValues = map[string]map[string]string{
	"first":     {"version": "1"},
	"second":    {"version": "2"},
	"other-key": {"Zone": "east"},
	"long":      {"version": strings.Repeat("1", 1024-len("version"))}, // the most that Nacos accepts without further pairs
	"signs":     {"version": "a+b %41 中"},
}

// selectors are the settings for the values of selector.
var selectors = map[string]string{
	"label":   `{"type":"label","expression":"CONSUMER.label.zone = PROVIDER.label.zone"}`,
	"unknown": `{"type":"unknown"}`,
}

// contents are the texts for the values of content, cas and known.
var contents = map[string]string{"first": "version=1", "second": "version=2", "signs": "app:\n  name: a+b %41 中\n"}
