// Package testcase derives the cases of the sweep from the description of the API, and says which cases a server may get.
package testcase

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/view"
)

// Case is one request, with the data that it meets and the reads that show its effect.
type Case struct {
	Route *operations.Route
	// Name is unique for the route, and follows it in reports.
	Name string
	// State is the name of the steps in Given.
	State        string
	Given, Reads []Step
	// These variables differ from their ordinary values. Only a malformed request has variables for itself.
	ForAllSteps, ForRequestAndReads, ForRequest operations.Variables

	Class    Class
	Form     Form
	Input    Input
	Origin   Origin
	Expects  Expectation
	Binding  Binding
	Risk     Risk
	Schedule Schedule
	Cleanup  Cleanup
	// IsAtLimit is true if a value is as large as the server allows, or just larger.
	IsAtLimit bool

	// Property is empty unless the case tests how several requests relate.
	Property Property
	// Item is the kind of item that such a case writes, and Variant the parameter that chooses a variant of the item. Both can be empty.
	Item, Variant string
	// Needs is the state that such cases share, or empty if each has its own namespace.
	Needs string
	// ReadsFirst is true if a case of the form NextRead also sends its reads before its request, so that caches have the old answers.
	ReadsFirst bool

	// Rival is sent Delay after the request of a race, or right after the answer in a case of the form NextRead.
	Rival Step
	Delay time.Duration
	// Race is the name that a race has for all its delays.
	Race string
	// InOrder has the two requests of a race, to record their effect when one follows the other.
	InOrder []Step
	// Caller is nil for the user of the run.
	Caller *Caller
	// WithEffect is the same case with the data and the reads that show whether a forbidden write has an effect. It can be nil.
	WithEffect *Case
	// Written is the recorded effect of the ordinary request, in such a case.
	Written view.Observation

	// OwnCheck is the check of a case for a further server, and empty for other cases.
	OwnCheck string
	// Setup describes the settings and the first data of that server. A baseline with another setup has other answers.
	Setup string
	// SetupScript has what the case needs of that setup, as lines of a shell script.
	SetupScript []string
	Entries     baseline.Entries
}

// Ordinary is the name of the first case of each route.
const Ordinary = "in its ordinary form"

// ID is the key of the case in recordings and baselines.
func (c *Case) ID() string { return c.Route.ID() + " " + c.Name }

// Requests returns the steps of the case without its waits.
func (c *Case) Requests() []Step {
	all := slices.Concat(c.Given, []Step{{Route: c.Route, With: c.ForRequestAndReads}, c.Rival}, c.Reads)
	return slices.DeleteFunc(all, func(s Step) bool { return s.Route == nil })
}

// Checksum returns a checksum of the requests of the case.
func (c *Case) Checksum() string {
	sum := crc32.NewIEEE()
	fmt.Fprint(sum, c.Setup)
	if c.phase() == blankRolesPhase { // 0.6.0 sent these cases in another order, so its answers must not be compared
		fmt.Fprint(sum, "without blank roles")
	}

	for _, s := range c.Requests() {
		variables := c.ForAllSteps.And(s.With)
		if s.Route == c.Route {
			variables = variables.And(c.ForRequest)
		}

		request := s.Route.Request(variables)
		fmt.Fprintln(sum, s.Route.String(), request.Path, request.FieldsIn(""))
	}
	return fmt.Sprintf("%08x", sum.Sum32())
}

// Cases returns all cases of a route that the user of the run sends. The ordinary one is the first.
func (l *Line) Cases(r *operations.Route) []*Case {
	l = l.In(r.Area)
	base := l.inState(Case{Route: r, Name: Ordinary, Reads: l.Parse(r.Reads)}, r.Given)
	if r.ChangesServer {
		base.Risk = SpoilsServer
		base.Schedule = Alone
	}
	all := []*Case{base}

	// Without its state, a change of the server could not be undone.
	if r.Given != "" && !r.ChangesServer {
		c := l.inState(*base, "")
		c.Name = "for data that does not exist"
		c.Class = Missing
		all = append(all, c)
	}

	if slices.Contains(r.Pairs, "pageNo") {
		c := *base
		c.Name = "page by page"
		c.Form = AllPages
		all = append(all, &c)
	}

	if r.Given != "" && !r.IsWrite() && r.HasNamespace() {
		c := inNamespace(base, *r.Area.DefaultNamespace)
		c.Name = inDefaultNamespace
		all = append(all, c)
	}

	all = append(all, l.situations(base)...)
	for _, key := range r.Parameters {
		all = append(all, variations(base, key)...)
	}
	return slices.Concat(all, pairs(base), l.races(base))
}

const inDefaultNamespace = "for data in the default namespace"

// inNamespace returns a copy of a case whose data is in the default namespace, under one of its names.
func inNamespace(base *Case, name string) *Case {
	c := *base
	c.ForAllSteps = operations.Variables{"namespace": name}
	return &c
}

func (l *Line) inState(c Case, state string) *Case {
	c.State = state
	c.Given = l.In(c.Route.Area).Parse(c.Route.Area.States[state])
	if c.Route.Area.IsUnrecorded {
		c.Given = withPauses(c.Given)
	}
	return &c
}

func (l *Line) situations(base *Case) (all []*Case) {
	for _, name := range slices.Sorted(maps.Keys(base.Route.Cases)) {
		if c := l.inSituation(base, name, base.Route.Cases[name]); c != nil {
			all = append(all, c)
		}
	}
	return all
}

// inSituation returns nil if the route of the case cannot have the situation.
func (l *Line) inSituation(base *Case, name string, s operations.Situation) *Case {
	if !s.AppliesTo(base.Route) {
		return nil
	}

	c := l.inState(*base, cmp.Or(s.Given, base.State))
	c.Name = "(" + name + ")"
	c.ForRequestAndReads = ParseVariables(s.With)
	c.takeKindsOf(s)
	if c.Route.ChangesServer { // the state reads the value that the undo needs
		c.ForAllSteps = c.ForRequestAndReads
	}
	if s.Reads != nil {
		c.Reads = l.Parse(s.Reads)
	}
	return c
}

func (c *Case) takeKindsOf(s operations.Situation) {
	if c.ForRequestAndReads["pageSize"] != "" {
		c.Form = OnePage
	}
	if s.Invalid {
		c.Input = InvalidSituation
	}
	if s.NoUndo {
		c.Cleanup = NoUndo
	}
	if s.Lasts {
		c.Risk = max(c.Risk, LeavesData)
	}
	if s.BuiltIn {
		c.Risk = SpoilsServer
		c.Schedule = Alone
	}
}

// variations returns a case for each value of a parameter.
func variations(base *Case, key string) (all []*Case) {
	r := base.Route
	p := r.Area.Parameters[key]
	if r.NameOf(key) == "" {
		return nil
	}

	seen := map[string]bool{p.OrdinaryValue(): true}
	add := func(class Class, values ...string) {
		for _, value := range values {
			if !seen[value] && isWorthSending(base, p, class, value) {
				all = append(all, base.varied(class, key, value))
			}
			seen[value] = true
		}
	}

	if p.Default && r.API != operations.GRPC {
		add(Valid, operations.Absent)
	}
	add(Valid, p.Values.Valid...)
	add(Unusual, p.Values.Unusual...)
	add(Invalid, p.Values.Invalid...)
	add(Malformed, p.Values.Malformed...)
	return all
}

// isWorthSending limits the names that writes get.
func isWorthSending(base *Case, p *operations.Parameter, class Class, value string) bool {
	switch {
	case !p.Names || !base.Route.IsWrite() || (class == Valid && value == operations.Absent):
		return true
	case class == Malformed:
		// Nacos can store an item with an empty name, which breaks lists for all users. Destructive scenarios test that.
		return value == operations.Absent && !p.Default && base.Route.API != operations.GRPC
	}
	return base.State == "" // the operation that creates an item decides which names it can have
}

// varied returns a copy of the case with another value of a parameter.
func (c *Case) varied(class Class, key, value string) *Case {
	p := c.Route.Area.Parameters[key]
	v := *c
	v.Class = class
	v.Input = Variation
	if p.Pages {
		v.Form = OnePage
	}

	v.Name = describeValue(c.Route.NameOf(key), p, value)
	if c.Input == Variation {
		v.Name = c.Name + " and " + v.Name
	}

	change := operations.Variables{key: value}
	switch {
	case class == Malformed:
		v.ForRequest = change
		if c.Route.IsWrite() && p.Names { // the request names no item
			v.Given = nil
		}
	case p.Names && c.Route.IsWrite():
		v.ForAllSteps = change
	default:
		v.ForRequestAndReads = c.ForRequestAndReads.And(change)
	}
	return &v
}

func describeValue(name string, p *operations.Parameter, value string) string {
	name = strings.TrimSuffix(name, ":")
	if length, isPadded := operations.PaddedLength(value); isPadded {
		return fmt.Sprintf("with %d characters as %s", length, name)
	}
	if suffix, isLonger := strings.CutPrefix(value, "$"); isLonger {
		value = strings.TrimPrefix(p.OrdinaryValue(), operations.Absent) + suffix
	}

	switch {
	case value == operations.Absent:
		return "without " + name
	case value == operations.Upper:
		return "with " + name + " in capitals"
	}
	return "with " + name + "=" + quoted(value)
}

// quoted puts a value in quotes if it is empty or has white space.
func quoted(value string) string {
	if value == "" || strings.ContainsFunc(value, func(r rune) bool { return r <= ' ' }) {
		return strconv.Quote(value)
	}
	return value
}

// pairs returns a case for every two parameters that change the effect together. Each has its first valid value.
func pairs(base *Case) (all []*Case) {
	r := base.Route
	keys := slices.DeleteFunc(slices.Clone(r.Pairs), func(key string) bool { return r.NameOf(key) == "" })
	vary := func(c *Case, key string) *Case {
		return c.varied(Valid, key, r.Area.Parameters[key].Values.Valid[0])
	}

	for i, first := range keys {
		for _, second := range keys[i+1:] {
			all = append(all, vary(vary(base, first), second))
		}
	}
	return all
}

// races returns the races that begin with the route of a case.
func (l *Line) races(base *Case) (all []*Case) {
	for _, race := range base.Route.Area.Races {
		inState := l.inState(*base, race.Given)
		if race.Lasts {
			inState.Risk = max(inState.Risk, LeavesData)
		}
		if race.Reads != nil {
			inState.Reads = l.Parse(race.Reads)
		}

		for i, first := range race.Steps {
			for _, second := range race.Steps[i+1:] {
				all = append(all, l.racesOf(inState, first, second)...)
			}
		}
	}
	return all
}

// racesOf returns two steps with several delays between them, or nothing if the first step has another route than the case.
func (l *Line) racesOf(base *Case, first, second string) (all []*Case) {
	steps := l.Parse([]string{first, second})
	if len(steps) < 2 || steps[0].Route != base.Route {
		return nil
	}

	for _, delay := range []time.Duration{0, time.Millisecond, 4 * time.Millisecond, 10 * time.Millisecond} {
		c := *base
		c.Race = fmt.Sprintf("before %q", second)
		c.Name = fmt.Sprintf("%d ms %s", delay.Milliseconds(), c.Race)
		c.Class = Racing
		c.ForRequestAndReads = steps[0].With
		c.Rival = steps[1]
		c.Delay = delay
		all = append(all, &c)
	}
	return all
}

// AllCases returns the cases of a line, whether or not they were recorded.
func (l *Line) AllCases() (all []*Case) {
	for _, r := range operations.Load().Routes {
		if l.Serves(r) {
			all = append(all, l.Cases(r)...)
			all = append(all, l.callerCases(r)...)
		}
	}
	return all
}

// Inputs returns the parameters to which the case gives other values. The variables that all cases of an item have do not count.
func (c *Case) Inputs() []string {
	if c.Item != "" {
		return strings.Fields(c.Variant)
	}
	return slices.Sorted(maps.Keys(c.ForAllSteps.And(c.ForRequestAndReads).And(c.ForRequest)))
}

// HasWholeAnswers is false for a race, where either order is right, and for a copy of a case that is about its wording.
func (c *Case) HasWholeAnswers() bool { return c.Class != Racing && c.Expects != SameWording }

// LacksName reports whether a read has a blank or invalid name, which a server may take for a pattern that all items match.
func (c *Case) LacksName() bool {
	for key := range c.ForRequest {
		if !c.Route.IsWrite() && c.Route.Area.Parameters[key].NamesItem() {
			return true
		}
	}
	return false
}
