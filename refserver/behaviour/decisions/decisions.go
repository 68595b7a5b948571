// Package decisions lists the decisions of package behaviour: the meaning of each field, its sources, the requirements that
// depend on it, and its value on every release line. It reads them from the source of that package.
package decisions

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/mutants"
)

// Area is a group of decisions, one struct of behaviour.Behaviour.
type Area struct {
	// Name is the field of Behaviour, such as Heartbeat.
	Name string
	// About is the comment of the struct.
	About     string
	Decisions []Decision
}

// Decision is a field in which release lines or implementations differ.
type Decision struct {
	// ID is area.field, such as Heartbeat.Timeout.
	ID string
	// About is the meaning of the values, Source the evidence for them.
	About, Source string
	// Requirements are those whose checks fail when a mutant changes the decision.
	Requirements []string
	// Values are the values on each release line, as Go prints them.
	Values map[behaviour.Line]string
}

// All returns all decisions, in the order of the source.
func All() ([]Area, error) {
	types, err := parse()
	if err != nil {
		return nil, err
	}
	lines, err := lineValues()
	if err != nil {
		return nil, err
	}
	proven := provenRequirements()
	var areas []Area
	for field := range reflect.TypeFor[behaviour.Behaviour]().Fields() {
		declared := types[field.Type.Name()]
		area := Area{Name: field.Name, About: declared.about}
		for decision := range field.Type.Fields() {
			id := field.Name + "." + decision.Name
			d := Decision{ID: id, Requirements: proven[id], Values: map[behaviour.Line]string{}}
			d.About, d.Source = splitSource(declared.fields[decision.Name])
			for line, b := range lines {
				d.Values[line] = show(b.FieldByIndex(field.Index).FieldByIndex(decision.Index))
			}
			area.Decisions = append(area.Decisions, d)
		}
		areas = append(areas, area)
	}
	return areas, nil
}

func lineValues() (map[behaviour.Line]reflect.Value, error) {
	values := map[behaviour.Line]reflect.Value{}
	for _, line := range behaviour.Lines() {
		b, err := behaviour.ForLine(line)
		if err != nil {
			return nil, err
		}
		values[line] = reflect.ValueOf(b)
	}
	return values, nil
}

func show(v reflect.Value) string {
	if s, ok := reflect.TypeAssert[fmt.Stringer](v); ok {
		return s.String()
	}
	if v.Kind() == reflect.String || v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.String {
		return fmt.Sprintf("%q", v.Interface())
	}
	return fmt.Sprint(v.Interface())
}

// provenRequirements returns, by decision, the requirements whose checks fail when a mutant changes it.
func provenRequirements() map[string][]string {
	proven := map[string][]string{}
	for _, m := range mutants.All() {
		line, err := behaviour.ForLine(m.Line)
		if err != nil {
			continue // a test of the mutants reports it
		}
		changed := line
		m.Change(&changed)
		for _, id := range differences(reflect.ValueOf(line), reflect.ValueOf(changed)) {
			for _, check := range m.Kills {
				proven[id] = append(proven[id], requirementOf(check))
			}
		}
	}
	for id, requirements := range proven {
		slices.Sort(requirements)
		proven[id] = slices.Compact(requirements)
	}
	return proven
}

// differences returns the ids of the decisions in which two behaviours differ.
func differences(a, b reflect.Value) (ids []string) {
	for area := range a.Type().Fields() {
		for decision := range area.Type.Fields() {
			x := a.FieldByIndex(area.Index).FieldByIndex(decision.Index).Interface()
			y := b.FieldByIndex(area.Index).FieldByIndex(decision.Index).Interface()
			if !reflect.DeepEqual(x, y) {
				ids = append(ids, area.Name+"."+decision.Name)
			}
		}
	}
	return ids
}

// requirementOf returns the requirement of a check: its id without the last part.
func requirementOf(check string) string { return check[:strings.LastIndex(check, ".")] }

// declaration is the documentation of a struct.
type declaration struct {
	about  string
	fields map[string]string
}

// parse reads the documentation of all structs of package behaviour.
func parse() (map[string]declaration, error) {
	entries, err := behaviour.Source.ReadDir(".")
	if err != nil {
		return nil, err
	}
	all := map[string]declaration{}
	for _, entry := range entries {
		text, err := behaviour.Source.ReadFile(entry.Name())
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), entry.Name(), text, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		for _, d := range file.Decls {
			collect(d, all)
		}
	}
	return all, nil
}

func collect(d ast.Decl, all map[string]declaration) {
	group, ok := d.(*ast.GenDecl)
	if !ok || group.Tok != token.TYPE {
		return
	}
	for _, spec := range group.Specs {
		name := spec.(*ast.TypeSpec).Name.Name
		if s, ok := spec.(*ast.TypeSpec).Type.(*ast.StructType); ok {
			all[name] = declaration{oneLine(group.Doc.Text()), documented(s)}
		}
	}
}

// documented returns the comments of the fields of a struct. A field without a comment has that of the field before it.
func documented(s *ast.StructType) map[string]string {
	fields, last := map[string]string{}, ""
	for _, f := range s.Fields.List {
		if f.Doc != nil {
			last = oneLine(f.Doc.Text())
		}
		for _, name := range f.Names {
			fields[name.Name] = last
		}
	}
	return fields
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func splitSource(comment string) (about, source string) {
	about, source, _ = strings.Cut(comment, "Source: ")
	return strings.TrimSpace(about), source
}

// Differs reports whether the decision has several values on these release lines.
func (d Decision) Differs(lines ...behaviour.Line) bool {
	for _, line := range lines {
		if d.Values[line] != d.Values[lines[0]] {
			return true
		}
	}
	return false
}
