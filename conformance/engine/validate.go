package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Validate returns every defect of the suites, joined: duplicate or unknown ids, ids outside of their area, scenarios
// without a length, checks without a Verify function.
func Validate[E any](suites []Suite[E]) error {
	v := validation{seen: map[string]bool{}}
	for _, suite := range suites {
		v.claim("area", suite.Area)
		for _, timeline := range suite.Scenarios {
			validateTimeline(&v, suite.Area, timeline)
		}
	}
	for _, suite := range suites {
		for _, check := range suite.Checks {
			v.check(check)
		}
	}
	return errors.Join(v.problems...)
}

type validation struct {
	problems []error
	seen     map[string]bool // by "kind id"
}

func (v *validation) wrong(format string, args ...any) {
	v.problems = append(v.problems, fmt.Errorf(format, args...))
}

// claim checks that an id is unique for its kind, and usable as a selector and as a label.
func (v *validation) claim(kind, id string) {
	key := kind + " " + id
	if v.seen[key] {
		v.wrong("%s %q exists twice: give each a unique id", kind, id)
	}
	v.seen[key] = true
	if id == "" || strings.ContainsAny(id, " &|!,()/*") || slices.Contains(strings.Split(id, "."), "") {
		v.wrong(`%s %q is not an id: expected words separated by dots, without spaces and & | ! , ( ) / *`, kind, id)
	}
}

func validateTimeline[E any](v *validation, area string, t Scenario[E]) {
	v.claim("scenario", t.ID)
	if area = cmp.Or(t.FormerArea, area); !strings.HasPrefix(t.ID, area+".") {
		v.wrong("scenario %q: expected an id that begins with its area, %q", t.ID, area+".")
	}
	if !slices.Contains([]Class{Shared, Quiet, Exclusive, Destructive}, t.Class) {
		v.wrong("scenario %q: class %q is none of shared, quiet, exclusive, destructive", t.ID, t.Class)
	}
	if t.Duration <= 0 {
		v.wrong("scenario %q: expected a planned length, found %v", t.ID, t.Duration)
	}
	if t.Server != nil && t.Server.Name == "" {
		v.wrong("scenario %q: expected a name for its server, found none", t.ID)
	}
	if t.Run == nil {
		v.wrong("scenario %q: expected a Run function, found none", t.ID)
	}
}

func (v *validation) check(c Check) {
	v.claim("check", c.ID)
	if c.Requirement == "" || !strings.HasPrefix(c.ID, c.Requirement+".") {
		v.wrong("check %q: expected an id that begins with its requirement and a dot, the requirement is %q", c.ID, c.Requirement)
	}
	if c.Verify == nil {
		v.wrong("check %q: expected a Verify function, found none", c.ID)
	}
	if len(c.Scenarios) == 0 {
		v.wrong("check %q: it reads no scenario", c.ID)
	}
	for i, read := range c.Scenarios {
		if !v.seen["scenario "+read] {
			v.wrong("check %q: it reads scenario %q, which no suite has", c.ID, read)
		}
		if slices.Contains(c.Scenarios[:i], read) {
			v.wrong("check %q: it reads scenario %q twice", c.ID, read)
		}
	}
}
