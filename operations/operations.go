// Package operations describes the API of Nacos: each operation with its routes, parameters, callers, states and reads. The sweep
// derives its cases from the files in the folder descriptions, and explore takes from them which APIs have an operation, and
// the values of parameters.
//
// Routes that the reference server lacks are described in descriptions/unrecorded. settings.yaml has the settings that a gate tries.
package operations

import (
	"embed"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

//go:embed descriptions
var files embed.FS

// Area is a kind of data, and one file of the description.
type Area struct {
	Name string `yaml:"-"`
	// InDatabase is true if Nacos keeps the data in its SQL database.
	InDatabase bool                  `yaml:"inDatabase"`
	Parameters map[string]*Parameter `yaml:"parameters"`
	// States are lists of steps that create data.
	States     map[string][]string `yaml:"states"`
	Operations []*Operation        `yaml:"operations"`
	// Stored has the kinds of items that outlast restarts, each with its state and its reads.
	Stored map[string]Situation `yaml:"stored"`
	Races  []Race               `yaml:"races"`
	// ItemTypes has the ways in which items are created, changed and deleted.
	ItemTypes []*ItemType `yaml:"itemTypes"`
	// Lists are the reads that together list all items of a namespace.
	Lists []string `yaml:"lists"`
	// Item, unless nil, shares its name with the items of other areas in some cases.
	Item *Item `yaml:"item"`
	// Restarted has further cases whose reads come before and after a restart, by name.
	Restarted map[string]Writes `yaml:"restarted"`
	// DefaultNamespace is how clients name the default namespace, nil in an area without namespaces.
	DefaultNamespace *string `yaml:"defaultNamespace"`
	// Changes are steps after which each read is sent once more, by their description: "an update".
	Changes map[string][]string `yaml:"changes"`

	// IsUnrecorded is true for an area that only a baseline judges. The further fields are for such areas.
	IsUnrecorded bool `yaml:"-"`
	// Releases is the range of the releases that get the cases, and empty for all releases.
	Releases string `yaml:"releases"`
	// OwnTurns, unless 0, is how many requests of the area a server gets at once, from all scenarios together. They do not wait for the
	// requests of other areas. A write of the AI registry sleeps for most of its time, and would hold those up.
	// Source: nacos 3.2.2 ai/service/SimpleSyncEffectService.java
	OwnTurns int `yaml:"ownTurns"`
	// Probe is a read that succeeds without data on each server that has the area. It can be empty.
	Probe string `yaml:"probe"`
	// LifeCycle has the states in each of which each operation on an item is sent.
	LifeCycle []string `yaml:"lifeCycle"`
}

// The areas that the code treats in a special way.
const (
	NamingArea    = "naming"
	ConfigArea    = "config"
	AuthArea      = "auth"
	NamespaceArea = "namespace"
)

// Values are what a parameter gets besides its ordinary value, by class.
type Values struct {
	Valid     []string `yaml:"valid"`
	Unusual   []string `yaml:"unusual"`
	Invalid   []string `yaml:"invalid"`
	Malformed []string `yaml:"malformed"`
	// IsJSON is true if gRPC has the value without quotes.
	IsJSON bool `yaml:"isJSON"`
}

// Parameter is a parameter, a header or a property of requests. Templates can also use it as a variable.
type Parameter struct {
	Values Values `yaml:",inline"`
	// As has the name in requests by API, or for "all", if that is not the key of the parameter. An API with an empty name lacks it.
	As map[string]string `yaml:"as"`
	// Kind adds the values of an entry of kinds.yaml.
	Kind string `yaml:"kind"`
	// Class adds generated values, in the operations that have ReadBack.
	Class Class `yaml:"class"`
	// MostFiles and MostBytes are the limits of an unpacked archive, 0 for none.
	MostFiles int `yaml:"mostFiles"`
	MostBytes int `yaml:"mostBytes"`
	// Filler names the files that fill an archive up to a limit; # is their number. The server must count them without storing each,
	// which would take so long that the answer could not be told from the answer of an overloaded server.
	Filler string `yaml:"filler"`
	// Ordinary is nil for a parameter that the ordinary request leaves out.
	Ordinary *string `yaml:"ordinary"`
	// Limit is the greatest length, 0 for none.
	Limit int `yaml:"limit"`
	// Names is true if the parameter says which item is meant, and Default if the HTTP API has a default for that name.
	Names   bool `yaml:"names"`
	Default bool `yaml:"default"`
	// Twin is the value for a second item, if the parameter is a part of a key. Without it, that item has a longer name.
	Twin string `yaml:"twin"`
	// Variants are further values with which a server handles an item in another way. Each gets the whole life cycle.
	Variants []string `yaml:"variants"`
	// Pages is true if the parameter selects a part of a list.
	Pages bool `yaml:"pages"`
}

// Operation is something that a client or an administrator does, with its route in each API.
type Operation struct {
	Name string `yaml:"name"`
	// Access is the permission that a caller needs: anybody, read, write or admin.
	Access string `yaml:"access"`
	// Routes are by variant, which begins with the API and has the word "client" if clients use the route.
	Routes     map[string]string `yaml:"routes"`
	Parameters []string          `yaml:"parameters"`
	// Pairs are the parameters of which every two are also varied together.
	Pairs []string `yaml:"pairs"`
	// Given is the state that the operation acts on. Needs is a state that all its cases share.
	Given string `yaml:"given"`
	Needs string `yaml:"needs"`
	// Reads are the steps that show the effect of a write.
	Reads []string `yaml:"reads"`
	// Undo are the steps that delete what the operation may create, the last one first. Item is what a deletion deletes.
	Undo []string `yaml:"undo"`
	Item api.Item `yaml:"item"`
	// Lasts is true if no request undoes the operation on every release.
	Lasts bool `yaml:"lasts"`
	// Cases are the situations that no parameter describes, by name.
	Cases map[string]Situation `yaml:"cases"`
	// ReadBack, unless nil, gives the operation the generated values of its inputs. Its reads come before and after a restart.
	ReadBack *Situation `yaml:"readBack"`
	// Yields has the variables that get a property of the answer, if the operation is a step of a state. A template can name the
	// property, and the state then needs it.
	Yields map[string]string `yaml:"yields"`
	// Shows, unless nil, limits the comparison to the presence of these properties.
	Shows *[]string `yaml:"shows"`
	// ShowsOthers is true if lists also have the data of other users, and Ordered if their order counts.
	ShowsOthers bool `yaml:"showsOthers"`
	Ordered     bool `yaml:"ordered"`
	// BuiltInEntries, unless nil, has the variables with which a list shows the entries that Nacos creates itself.
	BuiltInEntries *string `yaml:"builtInEntries"`
	// SharesValue is true if a server may keep one value for all requests, whatever names they have. The cases then run one after the
	// other, and the ordinary request comes before each.
	SharesValue bool `yaml:"sharesValue"`
	// ChangesServer is true if the operation concerns all users of a server. Its cases come last, one after the other.
	ChangesServer bool `yaml:"changesServer"`
	// OfInstances is true for a read whose answer does not depend on the settings of a service, nor on empty services.
	OfInstances bool `yaml:"ofInstances"`
	// GivesUpAfter is the time after which Nacos stops collecting the data for a read, and answers with success all the same.
	GivesUpAfter time.Duration `yaml:"givesUpAfter"`
	// EndsWith is a word of the push that ends the answer to a read over gRPC, or is empty.
	EndsWith string `yaml:"endsWith"`
	// IsCounted is true for a read that the server later counts in the item, as a download. Other reads then get other items.
	IsCounted bool `yaml:"isCounted"`
	// FollowsOthers is true for a read whose answer a write to another item can change.
	FollowsOthers bool `yaml:"followsOthers"`
	// IsCostly is true if a request takes a server much processor time, so that no client should repeat it all the time.
	IsCostly bool `yaml:"isCostly"`

	// Effect is what a write does in its state.
	Effect WriteEffect `yaml:"effect"`
	// NoEffectIn is the range of the releases that acknowledge the write and store nothing, or is empty.
	NoEffectIn string `yaml:"noEffectIn"`
	// Kept are further cases, with an effect that lasts. Only the runs that keep data for a while send them.
	Kept map[string]Situation `yaml:"kept"`
	// IsEphemeral is true if the data lives only as long as its client, unless the step has ephemeral=false. Over gRPC that is as long as
	// the connection. Over HTTP, the client must repeat the first of the Heartbeats that the server has.
	IsEphemeral bool     `yaml:"isEphemeral"`
	Heartbeats  []string `yaml:"heartbeats"`
	// EmptyLifetime is how long a server keeps the service of the write at least, while the service has no instance.
	EmptyLifetime time.Duration `yaml:"emptyLifetime"`
	// InCluster, unless nil, has the form in which a change of the server reaches all nodes.
	InCluster *InCluster `yaml:"inCluster"`

	Area   *Area `yaml:"-"`
	routes []*Route
}

// WriteEffect says what the reads of a write show after the write.
type WriteEffect string

const (
	// Changes is the default: the write creates or changes an item.
	Changes WriteEffect = ""
	Deletes WriteEffect = "deletes"
	// NoEffect is for a request that a server refuses, or that changes nothing.
	NoEffect WriteEffect = "none"
	// Temporary is for data that the server soon changes or removes by itself.
	Temporary WriteEffect = "temporary"
)

// InCluster describes the writes of an operation that changes the server.
type InCluster struct {
	// Fields replace fixed fields of the routes.
	Fields map[string]string `yaml:"fields"`
	// Writes have the variables of each write. No client of a chaos run may depend on what they change.
	Writes []string `yaml:"writes"`
}

// IsWrite reports whether the operation has an effect that reads show.
func (op *Operation) IsWrite() bool { return len(op.Reads) > 0 }

// Situation is a case that is written by hand. Its empty fields are taken from the operation.
type Situation struct {
	Given string   `yaml:"given"`
	With  string   `yaml:"with"`
	Reads []string `yaml:"reads"`
	// Over is "http" for a case that gRPC does not have, and "grpc" for a case that only gRPC has.
	Over string `yaml:"over"`
	// Lasts is true for a case that only a disposable server gets.
	Lasts bool `yaml:"lasts"`
	// Invalid is true if the request breaks a rule for names.
	Invalid bool `yaml:"invalid"`
	// BuiltIn is true for a case with an item that exists from the start. Such cases come last, one after the other.
	BuiltIn bool `yaml:"builtIn"`
	// NoUndo is true if the undo of the operation would delete that item.
	NoUndo bool `yaml:"noUndo"`
	// Effect, if it is not empty, replaces the effect of the operation.
	Effect WriteEffect `yaml:"effect"`
}

// AppliesTo reports whether a route has the transport of the case.
func (s Situation) AppliesTo(r *Route) bool {
	return s.Over == "" || (s.Over == "grpc") == (r.API == GRPC)
}

// Item is the main kind of data of an area.
type Item struct {
	// Name is the key of the parameter that names it, and Given the state that creates it.
	Name     string   `yaml:"name"`
	Given    string   `yaml:"given"`
	Reads    []string `yaml:"reads"`
	Deletion string   `yaml:"deletion"`
}

// Writes is a case that is about the last of its steps. With has the variables of all steps and reads.
type Writes struct {
	With  string   `yaml:"with"`
	Steps []string `yaml:"steps"`
	Reads []string `yaml:"reads"`
}

// Race has steps that conflict. Every two of them are sent at the same moment.
type Race struct {
	Given string   `yaml:"given"`
	Steps []string `yaml:"steps"`
	// Reads replace the reads of the first operation of a pair.
	Reads []string `yaml:"reads"`
	// Lasts is true if some of the pairs can leave what no request removes.
	Lasts bool `yaml:"lasts"`
}

// API has all areas, their operations by name, and their routes.
type API struct {
	Areas      []*Area
	Operations map[string]*Operation
	Routes     []*Route
}

// Load returns the description, which the caller must not change.
var Load = sync.OnceValue(func() *API {
	d := &API{Operations: map[string]*Operation{}}
	kinds := mustRead[map[string]Values]("kinds")

	for _, name := range []string{NamingArea, ConfigArea, "namespace", AuthArea, "ops"} {
		a := new(mustRead[Area](name))
		a.Name = name
		d.Areas = append(d.Areas, a)

		for _, p := range a.Parameters {
			p.complete(kinds[p.Kind])
		}

		a.link()
		for _, op := range a.Operations {
			d.Operations[op.Name] = op
			d.Routes = append(d.Routes, op.routes...)
		}
	}
	return d
})

// link gives each operation its area and its routes.
func (a *Area) link() {
	for _, op := range a.Operations {
		op.Area = a
		for _, variant := range slices.Sorted(maps.Keys(op.Routes)) {
			op.routes = append(op.routes, newRoute(op, variant))
		}
	}
}

// mustRead panics on an error, because the files are part of the program.
func mustRead[T any](name string) (content T) {
	if err := yamlfile.ReadEmbedded(files, "descriptions/"+name+".yaml", &content); err != nil {
		panic(fmt.Sprintf("read the description: %v", err))
	}
	return content
}

// complete adds the values that follow from the kind and the limit.
func (p *Parameter) complete(kind Values) {
	v := &p.Values
	v.IsJSON = v.IsJSON || kind.IsJSON
	v.Valid = append(v.Valid, kind.Valid...)
	v.Unusual = append(v.Unusual, kind.Unusual...)
	v.Malformed = append(v.Malformed, kind.Malformed...)

	if p.Limit > 0 {
		v.Unusual = append(v.Unusual, fmt.Sprintf("<%d>", p.Limit))
		v.Invalid = append(v.Invalid, fmt.Sprintf("<%d>", p.Limit+1))
	}
}

// OrdinaryValue returns the template for the ordinary request, or Absent.
func (p *Parameter) OrdinaryValue() string {
	if p == nil || p.Ordinary == nil {
		return Absent
	}
	return *p.Ordinary
}

// NamesItem reports whether the parameter says which item is meant, by itself or with the names of other parameters.
func (p *Parameter) NamesItem() bool { return p.Names || reference.MatchString(p.OrdinaryValue()) }
