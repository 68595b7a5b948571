package operations

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// A user's file has no types of items. This file derives them from the operations and the states.

// deriveItemTypes gives the area a type for each write that needs no state. The file must have no mistakes.
func (a *Area) deriveItemTypes() {
	var keys []string
	for _, op := range a.Operations {
		if a.createsItem(op) {
			t := a.typeCreatedBy(op)
			a.ItemTypes = append(a.ItemTypes, t)
			keys = append(keys, t.Key...)
		}
	}

	for key, p := range a.Parameters {
		if !slices.Contains(keys, key) {
			p.Variants = lists.Distinct(p.Values.Valid, itself)
			continue
		}

		// A value can name a host that the server contacts. So a twin differs only in a part that the run fills in, or has a value of the file.
		switch ordinary := p.OrdinaryValue(); {
		case strings.Contains(ordinary, "{address}"):
			p.Twin = strings.ReplaceAll(ordinary, "{address}", "127.1.0.7")
		case strings.Contains(ordinary, "{id}"):
			p.Class = NameClass
			p.Twin = strings.ReplaceAll(ordinary, "{id}", "{id}1")
		default:
			p.Twin = otherValue(p)
		}
	}

	for _, op := range a.Operations {
		namesItem := slices.ContainsFunc(op.routes[0].allInputs(), func(key string) bool { return a.Parameters[key].Class == NameClass })
		if !op.IsWrite() && op.Given != "" && !namesItem {
			a.Lists = append(a.Lists, op.Name)
		}
	}
}

// createsItem is false for a write without a random name. It changes something that all cases share, so life cycles would disturb each other.
func (a *Area) createsItem(op *Operation) bool {
	if !op.IsWrite() || op.Given != "" || op.deletes() {
		return false
	}

	const id = "the random id"
	request := op.routes[0].Request(Variables{"id": id})
	return strings.Contains(fmt.Sprint(request.Path, request.FieldsIn("")), id)
}

func (op *Operation) deletes() bool {
	return op.Effect == Deletes || slices.ContainsFunc(op.routes, func(r *Route) bool { return r.method == http.MethodDelete })
}

// allInputs also has the parameters in the path and in the fixed fields.
func (r *Route) allInputs() []string {
	return lists.Distinct(slices.Concat(r.Inputs(), r.InTemplates()), itself)
}

func itself(text string) string { return text }

// otherValue returns the first valid value that is not absent, or "".
func otherValue(p *Parameter) string {
	for _, value := range p.Values.Valid {
		if value != Absent {
			return value
		}
	}
	return ""
}

func (a *Area) typeCreatedBy(creation *Operation) *ItemType {
	t := &ItemType{
		Name: creation.Name, Key: a.keyOf(creation),
		Creations: map[string][]string{}, Changes: map[string][]string{}, Deletions: map[string][]string{},
	}
	for _, r := range creation.routes {
		t.Creations[r.Variant] = []string{r.ID()}
	}

	// A state that begins with the creation has the values of another content.
	for _, name := range slices.Sorted(maps.Keys(a.States)) {
		if first := a.States[name][0]; a.operationOf(first) == creation {
			t.Other = cmp.Or(t.Other, contentOf(first, t.Key))
		}
	}

	for _, op := range a.Operations {
		state := a.States[op.Given]
		if !op.IsWrite() || len(state) == 0 || a.operationOf(state[0]) != creation {
			continue
		}

		way := slices.Concat(state[1:], []string{op.Name})
		if op.deletes() {
			t.Deletions[op.Name] = way
			continue
		}

		t.Changes[op.Name] = way
		if len(way) == 1 {
			t.Update = cmp.Or(t.Update, strings.TrimSpace(op.Name+" "+a.changedContent(op, t.Key)))
		}
	}

	if changed := a.changedContent(creation, t.Key); t.Update == "" && changed != "" {
		t.Update = creation.Name + " " + changed
	}
	return t
}

// keyOf returns the parameters that a creation shares with its first read. A list takes no name, so all names of the creation count then.
func (a *Area) keyOf(creation *Operation) []string {
	isName := func(key string) bool {
		p := a.Parameters[key]
		return strings.Contains(p.OrdinaryValue(), "{id}") && !p.Values.IsJSON && !strings.ContainsAny(p.OrdinaryValue(), `"|`)
	}

	inputs := lists.Filter(creation.routes[0].allInputs(), func(key string) bool { return a.Parameters[key].Ordinary != nil })
	ofRead := a.operationOf(creation.Reads[0]).routes[0].allInputs()
	shared := lists.Filter(inputs, func(key string) bool { return slices.Contains(ofRead, key) })

	if slices.ContainsFunc(shared, isName) {
		return shared
	}
	return lists.Filter(inputs, func(key string) bool { return slices.Contains(shared, key) || isName(key) })
}

func (a *Area) operationOf(step string) *Operation {
	name, _, _ := strings.Cut(step, " ")
	return a.RouteOfStep(name).Operation
}

// contentOf returns the variables of a step that are no part of the key.
func contentOf(step string, key []string) string {
	fields := slices.DeleteFunc(strings.Fields(step)[1:], func(field string) bool {
		name, _, _ := strings.Cut(field, "=")
		return slices.Contains(key, name)
	})
	return strings.Join(fields, " ")
}

// changedContent returns a valid value for the first parameter that is no part of the key, as a variable of a step. It can be empty.
func (a *Area) changedContent(op *Operation, key []string) string {
	for _, name := range op.routes[0].allInputs() {
		value := otherValue(a.Parameters[name])
		if len(strings.Fields(value)) == 1 && !slices.Contains(key, name) {
			return name + "=" + value
		}
	}
	return ""
}
