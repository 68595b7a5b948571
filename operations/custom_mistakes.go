package operations

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// place has the keys and the indexes that lead to a value of a file.
type place []any

func (p place) and(more ...any) place { return slices.Concat(p, more) }

type mistake struct {
	at   place
	text string
	line int
}

// review collects the mistakes in a user's file.
type review struct {
	area     *Area
	mistakes []mistake
	// references has each use of a parameter within a value of a parameter. isComposed has the parameters with such a value.
	references []parameterUse
	isComposed map[string]bool
}

type parameterUse struct {
	at  place
	key string
}

var (
	operationName = regexp.MustCompile(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)
	parameterKey  = regexp.MustCompile(`^\w+$`)
	fieldName     = regexp.MustCompile(`^(body:|file:|header:[\w-]+|[^\s:]*)$`)
	httpRoute     = regexp.MustCompile(`^(GET|POST|PUT|PATCH|DELETE) /[^\s#]*$`)
	grpcRoute     = regexp.MustCompile(`^\w+(\?\S+)?$`)

	customAPIs = []string{anyHTTP, Console, GRPC}
	// randomVariables are for the templates of users. otherVariables have a meaning for the sweep too.
	randomVariables = []string{"id", "space", "address"}
	otherVariables  = []string{"secret", "admin", "caller", "connection", "connectionId"}
)

func mistakesIn(file customFile, a *Area) []mistake {
	r := &review{area: a, isComposed: map[string]bool{}}
	for key, p := range a.Parameters {
		r.parameter(place{"parameters", key}, key, p)
	}
	for name, steps := range a.States {
		for i, step := range steps {
			r.step(place{"states", name, i}, step)
		}
	}
	for i, state := range a.LifeCycle {
		r.state(place{"lifeCycle", i}, state)
	}

	r.expect(len(a.Operations) > 0, place{"operations"}, "an operation", "")
	for i, op := range a.Operations {
		at := place{"operations", i}
		r.name(at.and("name"), op.Name, a.Operations[:i])
		r.operation(at, op)
		r.routes(at.and("routes"), op, file.Operations[i].Access != "")
	}

	// This rule excludes circles, and values that grow without a limit.
	for _, use := range r.references {
		r.expect(!r.isComposed[use.key], use.at, "a parameter whose own values use no parameter", "{"+use.key+"}")
	}
	return r.mistakes
}

func (r *review) expect(isRight bool, at place, expected, found string) {
	switch {
	case isRight:
	case found == "":
		r.mistakes = append(r.mistakes, mistake{at: at, text: "expected " + expected + ", found none"})
	default:
		r.mistakes = append(r.mistakes, mistake{at: at, text: fmt.Sprintf("expected %s, found %.80q", expected, found)})
	}
}

func (r *review) parameter(at place, key string, p *Parameter) {
	const remedy = " (the key \"as\" gives the name in requests)"
	r.expect(parameterKey.MatchString(key), at, "a key of letters, digits and _"+remedy, key)
	r.expect(!slices.Contains(randomVariables, key) && !slices.Contains(otherVariables, key), at, "a key that is not reserved"+remedy, key)

	for api, name := range p.As {
		r.expect(api == "all" || slices.Contains(customAPIs, api), at.and("as", api), "all, http, console or grpc", api)
		r.expect(fieldName.MatchString(name), at.and("as", api), `a name, "header:NAME", "body:" or "file:"`, name)
	}

	r.value(at.and("ordinary"), key, p.OrdinaryValue())
	for i, value := range p.Values.Valid {
		r.value(at.and("valid", i), key, value)
	}
	for i, value := range p.Values.Malformed {
		r.value(at.and("malformed", i), key, value)
	}
}

func (r *review) value(at place, key, template string) {
	const longest = 1_000_000
	length, isPadded := PaddedLength(template)
	r.expect(!isPadded || (length > 0 && length <= longest), at, fmt.Sprintf("a length from 1 to %d", longest), template)

	for _, used := range r.template(at, template) {
		r.isComposed[key] = true
		r.references = append(r.references, parameterUse{at, used})
	}
}

// template returns the parameters that a template uses.
func (r *review) template(at place, template string) (keys []string) {
	for _, found := range reference.FindAllString(template, -1) {
		key := strings.Trim(found, "{}")
		if !slices.Contains(randomVariables, key) {
			r.expect(r.area.Parameters[key] != nil, at, `{id}, {space}, {address} or a key of "parameters"`, found)
			keys = append(keys, key)
		}
	}
	return keys
}

func (r *review) state(at place, name string) {
	r.expect(name != "" && len(r.area.States[name]) > 0, at, `a key of "states" that has steps`, name)
}

// step returns the route of a step, or nil.
func (r *review) step(at place, text string) *Route {
	name, with, _ := strings.Cut(text, " ")
	route := r.area.RouteOfStep(name)
	r.expect(route != nil, at, "an operation of this file", name)

	for field := range strings.FieldsSeq(with) {
		key, value, hasValue := strings.Cut(field, "=")
		r.expect(hasValue && r.area.Parameters[key] != nil, at, `KEY=VALUE without spaces, for a key of "parameters"`, field)
		r.value(at, key, value)
	}
	return route
}

func (r *review) name(at place, name string, earlier []*Operation) {
	hasName := func(op *Operation) bool { return op.Name == name }
	isInArea := func(a *Area) bool { return slices.ContainsFunc(a.Operations, hasName) }
	isBuiltIn := slices.ContainsFunc(slices.Concat(Load().Areas, LoadUnrecorded()), isInArea) || LoadSettings().Routes[name] != nil

	r.expect(operationName.MatchString(name), at, "a name such as acme-get-note", name)
	r.expect(!isBuiltIn && name != "pause" && name != "reload", at, "a name that nacos-tck does not use, such as one with your prefix", name)
	r.expect(!slices.ContainsFunc(earlier, hasName), at, "a name that no earlier operation has", name)
}

func (r *review) operation(at place, op *Operation) {
	r.expect(slices.Contains([]string{"anybody", "read", "write", "admin"}, op.Access), at.and("access"), "anybody, read, write or admin", op.Access)
	r.expect(op.Access != "write" || op.IsWrite(), at.and("access"), `"reads" that show the effect of the write`, "")
	r.expect(op.Effect == Changes || op.Effect == Deletes, at.and("effect"), string(Deletes), string(op.Effect))
	if op.Given != "" {
		r.state(at.and("given"), op.Given)
	}

	for i, key := range op.Parameters {
		r.expect(r.area.Parameters[key] != nil, at.and("parameters", i), `a key of "parameters"`, key)
	}
	for _, route := range op.routes {
		r.fields(at.and("parameters"), route)
	}

	for i, text := range op.Reads {
		read := r.step(at.and("reads", i), text)
		r.expect(read == nil || !read.IsWrite(), at.and("reads", i), "an operation that only reads", text)
	}
}

// fields looks for two parameters at one place of a request.
func (r *review) fields(at place, route *Route) {
	isTaken := map[string]bool{}
	for i, key := range route.Parameters {
		if r.area.Parameters[key] == nil || route.NameOf(key) == "" {
			continue
		}

		name := strings.Replace(route.NameOf(key), "file:", "body:", 1)
		r.expect(!isTaken[name], at.and(i), "one parameter for each name in a request, and for its body", key)
		isTaken[name] = true
	}
}

func (r *review) routes(at place, op *Operation, namesAccess bool) {
	r.expect(len(op.routes) > 0, at, "a route", "")
	for _, route := range op.routes {
		here := at.and(route.Variant)
		text := op.Routes[route.Variant]
		r.expect(slices.Contains(customAPIs, route.Variant), here, "http, console or grpc", route.Variant)
		r.template(here, text)

		switch {
		case route.API == GRPC:
			r.expect(grpcRoute.MatchString(text), here, "the type of a payload, such as NoteRequest", text)
		case !httpRoute.MatchString(text):
			r.expect(false, here, `a method and a path, such as "GET /v3/admin/notes"`, text)
		case route.method != http.MethodGet:
			r.expect(op.IsWrite() || namesAccess, here, `"reads" that show the effect, or "access" for a request without an effect`, "")
		}
	}
}

// errorOf returns the mistakes in the order of their lines, and nil if there are none.
func errorOf(name string, content []byte, mistakes []mistake) error {
	if len(mistakes) == 0 {
		return nil
	}

	var document yaml.Node
	text, _ := inputfile.Text(name, content) // Decode has accepted the file
	_ = yaml.Unmarshal([]byte(text), &document)

	for i := range mistakes {
		mistakes[i].line = lineOf(&document, mistakes[i].at)
	}
	slices.SortFunc(mistakes, func(a, b mistake) int { return cmp.Or(cmp.Compare(a.line, b.line), cmp.Compare(a.text, b.text)) })

	var all []error
	for _, m := range mistakes {
		all = append(all, fmt.Errorf("%s:%d: %s", name, m.line, m.text))
	}
	return inputfile.Join(all)
}

// lineOf returns the line of a place, or of its longest beginning that the document has.
func lineOf(node *yaml.Node, at place) int {
	line := 1
	for _, part := range (place{0}).and(at...) {
		index, isIndex := part.(int)
		if isIndex && index < len(node.Content) {
			node = node.Content[index]
			line = node.Line
			continue
		}

		for pair := range slices.Chunk(node.Content, 2) {
			if len(pair) == 2 && pair[0].Value == part {
				line = pair[0].Line
				node = pair[1]
			}
		}
	}
	return line
}
