package sweep

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
)

// The cases of this file are never recorded. Only a comparison with a baseline judges them, and only a server that may be discarded gets
// them.

// extraCases returns the cases that follow from the known ones of a route. The ordinary case is the first of the known ones.
func (l *line) extraCases(known []*testCase) []*testCase {
	base := known[0]
	if base.route.ChangesServer { // only the described cases have an undo
		return nil
	}

	all := slices.Concat(l.repetitions(base), otherSpellings(base), badInputs(base), l.combinations(base))
	isTaken := map[string]bool{}
	for _, c := range known {
		isTaken[c.name] = true
	}

	return slices.DeleteFunc(all, func(c *testCase) bool {
		isKnown := isTaken[c.name]
		isTaken[c.name] = true
		c.isExtra = true
		c.isHarmful = c.isHarmful || c.spoilsLists()
		return isKnown
	})
}

// spoilsLists reports whether a case can spoil the answers to all others, whatever their names. Nacos stores a subscription over gRPC
// that lacks its namespace. While that connection lasts, every list of subscribers is empty.
func (c *testCase) spoilsLists() bool {
	r := c.route
	isNamingWrite := r.IsWrite() && r.Area.Name == description.NamingArea
	return c.isExtra && isNamingWrite && r.API == description.GRPC && c.subject.And(c.with).And(c.broken)["namespace"] == description.Absent
}

// spoilsOwnReads reports whether such a case reads the list that it spoils. Two of them must not run side by side.
func (c *testCase) spoilsOwnReads() bool {
	return c.spoilsLists() && slices.Contains(c.route.Reads, "list-subscribers")
}

// repetitions returns the same write again, or a read after each change of its data.
func (l *line) repetitions(base *testCase) (all []*testCase) {
	r := base.route
	if r.IsWrite() {
		c := *base
		c.name = "for the second time"
		c.given = slices.Concat(base.given, []step{{wait: pause}, {route: r}})
		return []*testCase{&c}
	}
	if base.state == "" {
		return nil
	}

	for _, change := range slices.Sorted(maps.Keys(r.Area.Changes)) {
		c := *base
		c.name = "after " + change
		c.state = base.state + " " + c.name
		c.given = slices.Concat(base.given, []step{{wait: pause}}, l.parse(r.Area.Changes[change]))
		all = append(all, &c)
	}
	return all
}

// otherSpellings returns requests that name the default namespace in each way. A read also meets data that was written in each way.
func otherSpellings(base *testCase) (all []*testCase) {
	r := base.route
	if !r.HasNamespace() {
		return nil
	}

	written := []string{*r.Area.DefaultNamespace}
	if !r.IsWrite() && base.state != "" && written[0] != "public" {
		written = append(written, "public")
	}

	for _, data := range written {
		for _, spelling := range []string{description.Absent, "", "public"} {
			c := inNamespace(base, data)
			c.name = "in the namespace " + quoted(data) + ", " + describeValue("its name", r.Area.Parameters["namespace"], spelling)
			c.with = description.Variables{"namespace": spelling}
			all = append(all, c)
		}
	}
	return all
}

// invalidValue is no valid name, number, boolean or JSON.
const invalidValue = "$ a,b@@*"

// nullMember begins a JSON object with a value that Java reads, and that many of its maps refuse.
const nullMember = `{"unset":null,"`

func badValues(p *description.Parameter) []string {
	values := []string{description.Absent, "", " ", invalidValue}
	if members, isObject := strings.CutPrefix(p.OrdinaryValue(), `{"`); isObject {
		values = append(values, nullMember+members)
	}
	return values
}

// badInputs returns a case for each input that is absent, empty, blank or invalid. The data of the case stays the ordinary one.
func badInputs(base *testCase) (all []*testCase) {
	r := base.route
	for _, key := range slices.Concat(r.Parameters, r.InTemplates()) {
		p, name := r.Area.Parameters[key], r.NameOf(key)
		for _, value := range badValues(p) {
			if name == "" || value == p.OrdinaryValue() {
				continue
			}

			c := *base
			c.name = describeValue(name, p, value)
			c.class = malformed
			c.isVariation = true
			c.isPage = p.Pages
			c.broken = description.Variables{key: value}
			c.isHarmful = r.IsWrite() && p.NamesItem()
			c.isAlone = c.isHarmful && r.Area.Name == description.NamespaceArea // all attempts meet at the namespace with a blank id
			if c.isHarmful {
				c.name += ", beside its item"
			}
			if r.IsWrite() && r.Area.Name == description.NamingArea && strings.HasPrefix(value, nullMember) { // lists may fail on the stored value
				c.isHarmful = true
			}
			all = append(all, &c)
		}
	}
	return all
}

// factor is an input with its valid values. The first value is the ordinary one.
type factor struct {
	// key names a parameter, and is empty for the state.
	key    string
	values []string
}

// combinations returns cases in which each value of an input meets each value of every other input, and each state.
func (l *line) combinations(base *testCase) (all []*testCase) {
	factors := l.factorsOf(base)
	sizes := make([]int, len(factors))
	for i, f := range factors {
		sizes[i] = len(f.values)
	}

	for _, row := range coveringArray(sizes) {
		c := *base
		c.class = valid
		c.isVariation = true

		var parts []string
		for i, f := range factors {
			if row[i] > 0 {
				parts = append(parts, l.vary(&c, f.key, f.values[row[i]]))
			}
		}

		if len(parts) > 0 {
			c.name = strings.Join(parts, " and ")
			all = append(all, &c)
		}
	}
	return all
}

// vary gives a case a value of a factor, and returns the words for that.
func (l *line) vary(c *testCase, key, value string) string {
	r := c.route
	if key == "" {
		*c = *l.inState(*c, value)
		return "in the state " + quoted(value)
	}

	p := r.Area.Parameters[key]
	change := description.Variables{key: value}
	if p.Names && r.IsWrite() {
		c.subject = c.subject.And(change)
	} else {
		c.with = c.with.And(change)
	}

	c.isPage = c.isPage || p.Pages
	return describeValue(r.NameOf(key), p, value)
}

// factorsOf returns the inputs of a route that have several values.
func (l *line) factorsOf(base *testCase) (all []factor) {
	r := base.route
	for _, key := range r.Parameters {
		if r.NameOf(key) != "" {
			all = append(all, factor{key, valuesToCombine(r, key)})
		}
	}

	states := factor{values: []string{base.state}}
	for _, name := range slices.Sorted(maps.Keys(r.Cases)) {
		s := r.Cases[name]
		isOfRoute := r.API != description.GRPC || (s.Over == "" && !l.registersOverHTTP(r, s.Given))
		if isOfRoute && s.Given != "" && s.With == "" && !slices.Contains(states.values, s.Given) {
			states.values = append(states.values, s.Given)
		}
	}
	return slices.DeleteFunc(append(all, states), func(f factor) bool { return len(f.values) < 2 })
}

// registersOverHTTP reports whether a state has the instance that a route registers, from a client of HTTP. A registration over gRPC adds
// a second instance with that address, and chance decides which of them a read shows.
func (l *line) registersOverHTTP(r *description.Route, state string) bool {
	return r.WritesInstance() && slices.ContainsFunc(l.parse(r.Area.States[state]), func(s step) bool {
		return s.route != nil && s.route.Operation == r.Operation && s.route.API != description.GRPC
	})
}

func valuesToCombine(r *description.Route, key string) []string {
	const longest = 256
	p := r.Area.Parameters[key]
	values := []string{p.OrdinaryValue()}
	if key == "namespace" && !r.IsWrite() { // in any other namespace, a read would find nothing of its own
		return values
	}

	candidates := p.Values.Valid
	if p.Default {
		candidates = append([]string{description.Absent}, candidates...)
	}
	for _, value := range candidates {
		if length, _ := description.PaddedLength(value); length <= longest && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	return values
}
