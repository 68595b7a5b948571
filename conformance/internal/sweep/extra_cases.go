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

	all := slices.Concat(l.repetitions(base), otherSpellings(base), badInputs(base), l.updates(base), l.combinations(base))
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

// updates returns each value of a write once more, for an item that exists. A server has other code for that than for a new item.
func (l *line) updates(base *testCase) (all []*testCase) {
	r := base.route
	again, exists := r.Cases["again"]
	if !exists || (again.Over != "" && r.API == description.GRPC) {
		return nil
	}

	existing := l.inState(*base, again.Given)
	for _, key := range r.Parameters {
		for _, c := range variations(existing, key) {
			if c.subject == nil && (c.class == valid || c.class == unusual) {
				c.name = "again, " + c.name
				all = append(all, c)
			}
		}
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
