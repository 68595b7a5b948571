package sweep

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
)

// class says how closely a server must follow Nacos in a case; see differenceFrom.
type class int

const (
	exact     class = iota // the ordinary request, or a situation of the description
	missing                // the ordinary request for data that does not exist
	valid                  // a value that clients send
	unusual                // a value that a server may refuse
	invalid                // a value that must not be stored
	malformed              // a value that only needs an answer
	racing                 // two requests at the same moment
	byCaller               // the ordinary request of another caller than the administrator
)

// testCase is one request, with the data that it meets and the reads that show its effect.
type testCase struct {
	route *description.Route
	// name is unique for the route, and follows it in reports.
	name  string
	class class
	// state is the name of the steps in given.
	state        string
	given, reads []step
	// subject has the variables of all steps, with those of the request and the reads, and broken those of the request alone.
	subject, with, broken description.Variables
	// isPage is true if the answer is a part of a list, and readsAllPages if the request is repeated for each page.
	isPage, readsAllPages bool
	// isVariation is true for a case that was generated from the values of parameters.
	isVariation bool
	// isExempt is true for a case that the catalogue exempts, so that it only needs an answer.
	isExempt bool
	// isInvalidSituation is true for a situation of the description that breaks a rule for names.
	isInvalidSituation bool
	// isStrict is true for the copy of a case that compares only its wording. Both have the same id, and so the same recording.
	isStrict bool
	// rival is sent delay after the request of a race.
	rival step
	delay time.Duration
	// lasts is Lasts of the race or the situation.
	lasts bool
	// inOrder has the two requests of a race, to record their effect when one follows the other.
	inOrder []step
	// caller is nil for the user of the run.
	caller *caller
	// withEffect is the same case with the data and the reads that show whether a forbidden write has an effect. It can be nil.
	withEffect *testCase
	// written is the recorded effect of the ordinary request, in such a case.
	written observation

	binding binding
	// isKnown is true if a recorded release has answered the case, so that the rules of safety hold for it.
	isKnown bool
	// isExtra is true for a case of extra_cases.go.
	isExtra bool
	// isHarmful is true for a case that can spoil a server, and isAlone if other such cases must not run beside it.
	isHarmful, isAlone bool
	// noUndo is NoUndo of the situation.
	noUndo bool

	// ownCheck is the check of a case for a further server, and empty for other cases.
	ownCheck string
	// setup describes the settings and the first data of that server. A baseline with another setup has other answers.
	setup string
	// setupScript has what the case needs of that setup, as lines of a shell script.
	setupScript []string
	// isSequence is true for a case of sendSequence.
	isSequence bool
	entries    baseline.Entries
}

const ordinaryCase = "in its ordinary form"

func (c *testCase) id() string { return c.route.ID() + " " + c.name }

// requests returns the steps of the case without its waits.
func (c *testCase) requests() []step {
	all := slices.Concat(c.given, []step{{route: c.route, with: c.with}, c.rival}, c.reads)
	return slices.DeleteFunc(all, func(s step) bool { return s.route == nil })
}

// steps returns a checksum of the requests of the case.
func (c *testCase) steps() string {
	sum := crc32.NewIEEE()
	fmt.Fprint(sum, c.setup)
	if c.phase() == blankRolesPhase { // 0.6.0 sent these cases in another order, so its answers must not be compared
		fmt.Fprint(sum, "without blank roles")
	}

	for _, s := range c.requests() {
		variables := c.subject.And(s.with)
		if s.route == c.route {
			variables = variables.And(c.broken)
		}

		request := s.route.Request(variables)
		fmt.Fprintln(sum, s.route.String(), request.Path, request.FieldsIn(""))
	}
	return fmt.Sprintf("%08x", sum.Sum32())
}

// cases returns all cases of a route that the user of the run sends. The ordinary one is the first.
func (l *line) cases(r *description.Route) []*testCase {
	base := l.inState(testCase{route: r, name: ordinaryCase, reads: l.parse(r.Reads)}, r.Given)
	base.isHarmful = r.ChangesServer
	base.isAlone = r.ChangesServer
	all := []*testCase{base}

	// Without its state, a change of the server could not be undone.
	if r.Given != "" && !r.ChangesServer {
		c := l.inState(*base, "")
		c.name = "for data that does not exist"
		c.class = missing
		all = append(all, c)
	}

	if slices.Contains(r.Pairs, "pageNo") {
		c := *base
		c.name = "page by page"
		c.readsAllPages = true
		all = append(all, &c)
	}

	if r.Given != "" && !r.IsWrite() && r.HasNamespace() {
		c := inNamespace(base, *r.Area.DefaultNamespace)
		c.name = inDefaultNamespace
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
func inNamespace(base *testCase, name string) *testCase {
	c := *base
	c.subject = description.Variables{"namespace": name}
	return &c
}

func (l *line) inState(c testCase, state string) *testCase {
	c.state = state
	c.given = l.parse(c.route.Area.States[state])
	return &c
}

func (l *line) situations(base *testCase) (all []*testCase) {
	for _, name := range slices.Sorted(maps.Keys(base.route.Cases)) {
		s := base.route.Cases[name]
		if s.Over != "" && base.route.API == description.GRPC {
			continue
		}

		c := l.inState(*base, cmp.Or(s.Given, base.state))
		c.name = "(" + name + ")"
		c.with = parseVariables(s.With)
		c.isPage = c.with["pageSize"] != ""
		c.isInvalidSituation = s.Invalid
		c.lasts = s.Lasts
		c.noUndo = s.NoUndo
		c.isHarmful = c.isHarmful || s.BuiltIn
		c.isAlone = c.isAlone || s.BuiltIn
		if c.route.ChangesServer { // the state reads the value that the undo needs
			c.subject = c.with
		}
		if s.Reads != nil {
			c.reads = l.parse(s.Reads)
		}
		all = append(all, c)
	}
	return all
}

// variations returns a case for each value of a parameter.
func variations(base *testCase, key string) (all []*testCase) {
	r := base.route
	p := r.Area.Parameters[key]
	if r.NameOf(key) == "" {
		return nil
	}

	seen := map[string]bool{p.OrdinaryValue(): true}
	add := func(class class, values ...string) {
		for _, value := range values {
			if !seen[value] && isWorthSending(base, p, class, value) {
				all = append(all, base.varied(class, key, value))
			}
			seen[value] = true
		}
	}

	if p.Default && r.API != description.GRPC {
		add(valid, description.Absent)
	}
	add(valid, p.Values.Valid...)
	add(unusual, p.Values.Unusual...)
	add(invalid, p.Values.Invalid...)
	add(malformed, p.Values.Malformed...)
	return all
}

// isWorthSending limits the names that writes get.
func isWorthSending(base *testCase, p *description.Parameter, class class, value string) bool {
	switch {
	case !p.Names || !base.route.IsWrite() || (class == valid && value == description.Absent):
		return true
	case class == malformed:
		// Nacos can store an item with an empty name, which breaks lists for all users. Destructive scenarios test that.
		return value == description.Absent && !p.Default && base.route.API != description.GRPC
	}
	return base.state == "" // the operation that creates an item decides which names it can have
}

// varied returns a copy of the case with another value of a parameter.
func (c *testCase) varied(class class, key, value string) *testCase {
	p := c.route.Area.Parameters[key]
	v := *c
	v.class = class
	v.isVariation = true
	v.isPage = c.isPage || p.Pages

	v.name = describeValue(c.route.NameOf(key), p, value)
	if c.isVariation {
		v.name = c.name + " and " + v.name
	}

	change := description.Variables{key: value}
	switch {
	case class == malformed:
		v.broken = change
		if c.route.IsWrite() && p.Names { // the request names no item
			v.given = nil
		}
	case p.Names && c.route.IsWrite():
		v.subject = change
	default:
		v.with = c.with.And(change)
	}
	return &v
}

func describeValue(name string, p *description.Parameter, value string) string {
	name = strings.TrimSuffix(name, ":")
	if length, isPadded := description.PaddedLength(value); isPadded {
		return fmt.Sprintf("with %d characters as %s", length, name)
	}
	if suffix, isLonger := strings.CutPrefix(value, "$"); isLonger {
		value = strings.TrimPrefix(p.OrdinaryValue(), description.Absent) + suffix
	}

	switch {
	case value == description.Absent:
		return "without " + name
	case value == description.Upper:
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
func pairs(base *testCase) (all []*testCase) {
	r := base.route
	keys := slices.DeleteFunc(slices.Clone(r.Pairs), func(key string) bool { return r.NameOf(key) == "" })
	vary := func(c *testCase, key string) *testCase {
		return c.varied(valid, key, r.Area.Parameters[key].Values.Valid[0])
	}

	for i, first := range keys {
		for _, second := range keys[i+1:] {
			all = append(all, vary(vary(base, first), second))
		}
	}
	return all
}

// races returns the races that begin with the route of a case.
func (l *line) races(base *testCase) (all []*testCase) {
	for _, race := range base.route.Area.Races {
		inState := l.inState(*base, race.Given)
		inState.lasts = race.Lasts
		if race.Reads != nil {
			inState.reads = l.parse(race.Reads)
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
func (l *line) racesOf(base *testCase, first, second string) (all []*testCase) {
	steps := l.parse([]string{first, second})
	if len(steps) < 2 || steps[0].route != base.route {
		return nil
	}

	for _, delay := range []time.Duration{0, time.Millisecond, 4 * time.Millisecond, 10 * time.Millisecond} {
		c := *base
		c.name = fmt.Sprintf("%d ms before %q", delay.Milliseconds(), second)
		c.class = racing
		c.with = steps[0].with
		c.rival = steps[1]
		c.delay = delay
		all = append(all, &c)
	}
	return all
}
