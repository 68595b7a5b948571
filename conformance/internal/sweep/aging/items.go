package aging

import (
	"cmp"
	"embed"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

//go:embed items.yaml
var itemsFile embed.FS

// Item is data in a state that the background jobs of a server treat in their own way. Its steps are operations of the description,
// or the names of clientActions.
type Item struct {
	Name string `yaml:"name"`
	// Area is naming if the file has none.
	Area string `yaml:"area"`
	// Period is how much the time of a change depends on the schedule of the jobs.
	Period time.Duration `yaml:"period"`
	// With has the variables of all steps and reads.
	With string `yaml:"with"`
	// Twins are parts of the key. For each part, one twin is treated like the item, and another twin is not.
	Twins []string `yaml:"twins"`
	// OwnConnections gives each twin a client. Otherwise the twins that are treated alike share a client.
	OwnConnections bool `yaml:"ownConnections"`
	// Given creates the item and all twins. Before follows for the item and the twins that are treated alike.
	Given  []string `yaml:"given"`
	Before []string `yaml:"before"`
	// EarlierGiven and EarlierTwins, unless nil, replace Given and Twins for a baseline of the releases up to 0.8.0.
	EarlierGiven []string `yaml:"earlierGiven" json:"-"`
	EarlierTwins []string `yaml:"earlierTwins" json:"-"`
	// Watched are the reads that are sent often, and for the twins too.
	Watched []string `yaml:"watched"`
	// Repeats are sent for the item every few seconds.
	Repeats []string `yaml:"repeats"`
	Stages  []Stage  `yaml:"stages"`

	scenario string
}

// Stage is some steps, and the time after them. Ages count from the steps.
type Stage struct {
	Name string `yaml:"name"`
	// After is a wait before the steps.
	After time.Duration `yaml:"after"`
	// All are for the item and all twins, Steps for the item and the twins that are treated alike, and Others for the other twins.
	All    []string `yaml:"all"`
	Steps  []string `yaml:"steps"`
	Others []string `yaml:"others"`
	// OthersRepeat are sent for the other twins every few seconds.
	OthersRepeat []string `yaml:"othersRepeat"`
	// Period replaces the period of the item.
	Period time.Duration `yaml:"period"`
	// Lasts is 0 if the result of the steps is final, so that one read is enough.
	Lasts time.Duration `yaml:"lasts"`
}

// Items panics on an error, because the file is part of the program.
var Items = sync.OnceValue(func() []*Item {
	var file struct {
		Running   []*Item `yaml:"running"`
		Restarted []*Item `yaml:"restarted"`
	}
	if err := yamlfile.ReadEmbedded(itemsFile, "items.yaml", &file); err != nil {
		panic(fmt.Sprintf("read the old items: %v", err))
	}

	for _, item := range file.Restarted {
		item.scenario = RestartedScenario
	}

	all := slices.Concat(file.Running, file.Restarted)
	for _, item := range all {
		item.Area = cmp.Or(item.Area, operations.NamingArea)
		item.scenario = cmp.Or(item.scenario, Scenario)
	}
	return all
})

// Scenario returns the id of the scenario in which the item ages.
func (item *Item) Scenario() string { return item.scenario }

// Requirement returns the id of the requirement of the item.
func (item *Item) Requirement() string { return item.Area + "." + item.scenario }

// Check returns the id of the check of the item.
func (item *Item) Check() string { return item.Requirement() + "." + item.Name }

// under returns the item as a baseline with some rules has it.
func (item *Item) under(rules baseline.Rules) *Item {
	if !rules.HasEarlierSetUps() {
		return item
	}

	earlier := *item
	if item.EarlierGiven != nil {
		earlier.Given = item.EarlierGiven
	}
	if item.EarlierTwins != nil {
		earlier.Twins = item.EarlierTwins
	}
	return &earlier
}

// checksum changes with the exported fields of the item. Baselines store it.
func (item *Item) checksum() string {
	encoded, _ := json.Marshal(item) // texts and numbers always encode
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(encoded))
}

// AllSteps returns the steps and the watched reads.
func (item *Item) AllSteps() []string {
	all := slices.Concat(item.Given, item.Before, item.Watched, item.Repeats)
	for _, stage := range item.Stages {
		all = slices.Concat(all, stage.All, stage.Steps, stage.Others, stage.OthersRepeat)
	}
	return all
}

// isConnection reports whether the item is a connection without data.
func (item *Item) isConnection() bool { return slices.Contains(item.Watched, pingState) }

// twin is an item, or data whose key differs from the key of the item in one part.
type twin struct {
	// name is empty for the item itself.
	name string
	// side is alikeSide or otherSide.
	side string
	with operations.Variables
}

// The sides say whether a twin is treated like its item.
const (
	alikeSide = "a"
	otherSide = "b"
)

// twins returns the item itself, and then its twins.
func (item *Item) twins() []twin {
	all := []twin{{side: alikeSide}}
	for _, part := range item.Twins {
		alike := twin{"its twin in another " + part, alikeSide, operations.Variables{part: "$-a"}}
		other := twin{"its differently treated twin in another " + part, otherSide, operations.Variables{part: "$-b"}}
		if part == "cluster" { // since Nacos 2, an address has one instance in a service
			alike.with["port"] = "12"
			other.with["port"] = "13"
		}
		all = append(all, alike, other)
	}

	for i, t := range all {
		common := operations.Variables{
			"connection": t.side, "endpoint": "{endpoint_" + t.side + "}", "clusters": "{cluster}", "clientId": "{ip}:11#true",
		}
		if item.OwnConnections {
			common["connection"] = fmt.Sprint(t.side, i)
		}
		all[i].with = common.And(testcase.ParseVariables(item.With)).And(t.with)
	}
	return all
}

// routeOf returns the route that a step of an item sends, or needs the server to have. It is nil if the line lacks that route.
func routeOf(l *testcase.Line, name string) *operations.Route {
	switch name {
	case "beat":
		return cmp.Or(l.Steps["renew"], l.Steps[name])
	case holdPoll:
		return l.Steps["poll-briefly"]
	case subscribeUDP:
		return l.Steps["list-instances.v1-client"]
	case pingState:
		return l.Steps["subscribe"]
	}
	return l.Steps[name]
}

// AsCase returns a case with all requests of an item, for the rules of safety. It is nil if the line lacks an operation.
func AsCase(l *testcase.Line, item *Item) *testcase.Case {
	c := &testcase.Case{}
	for _, text := range item.AllSteps() {
		name, with, _ := strings.Cut(text, " ")
		route := routeOf(l, name)
		needsNoRoute := name == testcase.Pause || name == messages || (clientActions[name] != nil && name != holdPoll && name != subscribeUDP)

		switch {
		case route != nil:
			c.Route = route
			c.Given = append(c.Given, testcase.Step{Route: route, With: testcase.ParseVariables(item.With + " " + with)})
		case !needsNoRoute:
			return nil
		}
	}
	return c
}

// oldRead is a read that is repeated while an item ages.
type oldRead struct {
	// name is unique for the item.
	name string
	// route is nil for what a client has observed. observed is then messages or pingState.
	route    *operations.Route
	observed string
	with     operations.Variables
	// every is the number of rounds from one read to the next.
	every int
}

// How often reads are sent, in rounds.
const (
	itemRounds  = 1
	twinRounds  = 2
	routeRounds = 6
)

func (r oldRead) isWatched() bool { return r.every != routeRounds }

// readsOf returns the watched reads for the item and each twin, and all other reads of its area for the item.
func readsOf(d *testcase.Deployment, item *Item) (all []oldRead) {
	twins := item.twins()
	for _, t := range twins {
		for _, text := range item.Watched {
			all = append(all, watchedRead(d.Line, text, t))
		}
	}
	if item.isConnection() || slices.Contains(item.Given, subscribeUDP) { // other reads would show the random UDP ports
		return all
	}

	for _, r := range operations.Load().Routes {
		showsItem := r.Area.Name == item.Area && r.Given != "" && r.Shows == nil
		dependsOnOthers := r.ShowsOthers || r.Name == "list-subscribers" // see SpoilsLists
		hasEffect := r.IsWrite() || r.Lasts || r.ChangesServer
		isWatched := slices.ContainsFunc(all, func(read oldRead) bool { return read.name == r.ID() })
		if !showsItem || dependsOnOthers || hasEffect || isWatched || !d.Line.Serves(r) {
			continue
		}

		if c := (&testcase.Case{Route: r}); d.CanGet(c) {
			with := twins[0].with.And(operations.Variables{"connection": "reader"})
			all = append(all, oldRead{name: r.ID(), route: r, with: with, every: routeRounds})
		}
	}
	return all
}

func watchedRead(l *testcase.Line, text string, t twin) oldRead {
	name, with, _ := strings.Cut(text, " ")
	read := oldRead{name: name, route: l.Steps[name], observed: name, with: t.with.And(testcase.ParseVariables(with)), every: itemRounds}
	if read.route != nil {
		read.name = strings.TrimSpace(read.route.ID() + " " + with)
	}
	if t.name != "" {
		read.name += " of " + t.name
		read.every = twinRounds
	}
	return read
}
