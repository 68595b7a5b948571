package testcase

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
)

// The cases of this file are never recorded. Only a comparison with a baseline judges them, and only a server that may be discarded gets
// them.

// ExtraCases returns the cases that follow from the known ones of a route. The ordinary case is the first of the known ones.
func (l *Line) ExtraCases(known []*Case) []*Case {
	base := known[0]
	if base.Route.EndsWith != "" {
		return []*Case{l.withoutMatch(base)}
	}
	if base.Route.ChangesServer {
		return badSettings(known)
	}

	all := slices.Concat(l.repetitions(base), otherSpellings(base), BadInputs(base), l.updates(base), l.combinations(base), l.readProperties(known))
	isTaken := map[string]bool{}
	for _, c := range known {
		isTaken[c.Name] = true
	}

	return slices.DeleteFunc(all, func(c *Case) bool {
		isKnown := isTaken[c.Name]
		isTaken[c.Name] = true
		c.Origin = Extra
		if c.SpoilsLists() {
			c.Risk = SpoilsServer
		}
		return isKnown
	})
}

// badSettings returns each described change of the server with an invalid value. A server has other code for the value of each
// setting, but all booleans share theirs. Only an input that the undo sets back gets such a value.
func badSettings(known []*Case) (all []*Case) {
	r := known[0].Route
	isSent := map[string]bool{}

	for _, key := range restoredInputs(r) {
		for _, described := range known {
			c := *described
			c.ForRequest = operations.Variables{key: invalidValue}

			request := fmt.Sprint(c.State, r.Request(c.ForRequestAndReads.And(c.ForRequest)).FieldsIn(""))
			if isBoolean(r.Area.Expand("{"+key+"}", c.ForRequestAndReads)) {
				request = "a boolean as " + key
			}
			if c.Cleanup == NoUndo || c.Class == Malformed || c.Class == ByCaller || isSent[request] {
				continue
			}
			isSent[request] = true

			c.Name += " " + describeValue(r.NameOf(key), r.Area.Parameters[key], invalidValue)
			c.Class = Malformed
			c.Input = Variation
			c.Origin = Extra
			all = append(all, &c)
		}
	}
	return all
}

func isBoolean(value string) bool { return value == "true" || value == "false" }

// restoredInputs returns the parameters of a route to which its undo gives other values.
func restoredInputs(r *operations.Route) (keys []string) {
	for _, undo := range r.Undo {
		if name, with, _ := strings.Cut(undo, " "); name == r.Name {
			keys = slices.AppendSeq(keys, maps.Keys(ParseVariables(with)))
		}
	}
	slices.Sort(keys)
	return keys
}

// SpoilsLists reports whether a case can spoil the answers to all others, whatever their names. Nacos stores a subscription over gRPC
// that lacks its namespace. While that connection lasts, every list of subscribers is empty.
func (c *Case) SpoilsLists() bool {
	r := c.Route
	isNamingWrite := r.IsWrite() && r.Area.Name == operations.NamingArea
	lacksNamespace := c.ForAllSteps.And(c.ForRequestAndReads).And(c.ForRequest)["namespace"] == operations.Absent
	return c.Origin == Extra && isNamingWrite && r.API == operations.GRPC && lacksNamespace
}

// SpoilsOwnReads reports whether such a case reads the list that it spoils. Two of them must not run side by side.
func (c *Case) SpoilsOwnReads() bool {
	return c.SpoilsLists() && slices.Contains(c.Route.Reads, "list-subscribers")
}

// mayRegisterProbedInstance reports whether a registration has a malformed value for ephemeral, which a server can read as false.
// Nacos probes such an instance after 2 s, which is also how long a repeated case waits before its reads.
func (c *Case) mayRegisterProbedInstance() bool {
	value, isVaried := c.ForRequest["ephemeral"]
	isRegistration := c.Route.Name == "register" && c.Route.API != operations.GRPC
	return c.Origin == Extra && isRegistration && isVaried && value != operations.Absent
}

// withUnhealthyInstance returns a copy of a registration whose reads show the same before and after a failed probe.
func (c *Case) withUnhealthyInstance() *Case {
	unhealthy := *c
	unhealthy.ForRequestAndReads = c.ForRequestAndReads.And(operations.Variables{"healthy": "false"})
	return &unhealthy
}

// repetitions returns the same write again, or a read after each change of its data.
func (l *Line) repetitions(base *Case) (all []*Case) {
	r := base.Route
	if r.IsWrite() {
		c := *base
		c.Name = "for the second time"
		c.Given = slices.Concat(base.Given, []Step{{Wait: Pause}, {Route: r}})
		return []*Case{&c}
	}
	if base.State == "" {
		return nil
	}

	for _, change := range slices.Sorted(maps.Keys(r.Area.Changes)) {
		c := *base
		c.Name = "after " + change
		c.State = base.State + " " + c.Name
		c.Given = slices.Concat(base.Given, []Step{{Wait: Pause}}, l.Parse(r.Area.Changes[change]))
		all = append(all, &c)
	}
	return all
}

// updates returns each value of a write once more, for an item that exists. A server has other code for that than for a new item.
func (l *Line) updates(base *Case) (all []*Case) {
	r := base.Route
	again, exists := r.Cases["again"]
	if !exists || !again.AppliesTo(r) {
		return nil
	}

	existing := l.inState(*base, again.Given)
	for _, key := range r.Parameters {
		for _, c := range variations(existing, key) {
			if c.ForAllSteps == nil && (c.Class == Valid || c.Class == Unusual) {
				c.Name = "again, " + c.Name
				all = append(all, c)
			}
		}
	}
	return all
}

// otherSpellings returns requests that name the default namespace in each way. A read also meets data that was written in each way.
func otherSpellings(base *Case) (all []*Case) {
	r := base.Route
	if !r.HasNamespace() {
		return nil
	}

	written := []string{*r.Area.DefaultNamespace}
	if !r.IsWrite() && base.State != "" && written[0] != "public" {
		written = append(written, "public")
	}

	for _, data := range written {
		for _, spelling := range []string{operations.Absent, "", "public"} {
			c := inNamespace(base, data)
			c.Name = "in the namespace " + quoted(data) + ", " + describeValue("its name", r.Area.Parameters["namespace"], spelling)
			c.ForRequestAndReads = operations.Variables{"namespace": spelling}
			all = append(all, c)
		}
	}
	return all
}

// invalidValue is no valid name, number, boolean or JSON.
const invalidValue = "$ a,b@@*"

// nullMember begins a JSON object with a value that Java reads, and that many of its maps refuse.
const nullMember = `{"unset":null,"`

func badValues(p *operations.Parameter) []string {
	values := []string{operations.Absent, "", " ", invalidValue}
	if members, isObject := strings.CutPrefix(p.OrdinaryValue(), `{"`); isObject {
		values = append(values, nullMember+members)
	}
	return values
}

// BadInputs returns a case for each input that is absent, empty, blank or invalid. The data of the case stays the ordinary one.
func BadInputs(base *Case) (all []*Case) {
	r := base.Route
	for _, key := range slices.Concat(r.Parameters, r.InTemplates()) {
		p, name := r.Area.Parameters[key], r.NameOf(key)
		for _, value := range badValues(p) {
			if name == "" || value == p.OrdinaryValue() {
				continue
			}

			c := *base
			c.Name = describeValue(name, p, value)
			c.Class = Malformed
			c.Input = Variation
			if p.Pages {
				c.Form = OnePage
			}
			c.ForRequest = operations.Variables{key: value}

			if r.IsWrite() && p.NamesItem() {
				c.Risk = SpoilsServer
				c.Name += ", beside its item"
			}
			if c.Risk == SpoilsServer && r.Area.Name == operations.NamespaceArea { // all attempts meet at the namespace with a blank id
				c.Schedule = Alone
			}
			if r.IsWrite() && r.Area.Name == operations.NamingArea && strings.HasPrefix(value, nullMember) { // lists may fail on the stored value
				c.Risk = SpoilsServer
			}
			all = append(all, &c)
		}
	}
	return all
}
