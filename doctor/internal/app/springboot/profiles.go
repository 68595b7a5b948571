package springboot

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// activeProfiles returns the profiles of an environment: the included ones, then the active ones, each with its group.
func activeProfiles(e *Environment) ([]string, error) {
	names, err := e.ListOfAll("spring.profiles.include")
	if err != nil {
		return nil, err
	}
	chosen, err := e.List(ActiveProfiles)
	if err != nil {
		return nil, err
	}
	var profiles []string
	for names = append(names, chosen...); len(names) > 0; {
		name := names[0]
		if names = names[1:]; slices.Contains(profiles, name) {
			continue
		}
		group, err := e.List("spring.profiles.group." + name)
		if err != nil {
			return nil, err
		}
		profiles = append(profiles, name)
		names = append(group, names...)
	}
	return profiles, nil
}

// conditionOf returns the expressions of which one must hold for a document to count, none if it always does. Before Spring Boot
// 2.4, they were in spring.profiles.
func conditionOf(p spring.Properties) []string {
	texts := slices.Concat(p.Items("spring.config.activate.on-profile"), p.Items("spring.profiles"))
	return strings.FieldsFunc(strings.Join(texts, ","), func(r rune) bool { return r == ',' })
}

func appliesTo(p spring.Properties, profiles []string) bool {
	condition := conditionOf(p)
	return len(condition) == 0 || slices.ContainsFunc(condition, func(text string) bool {
		return (&expression{rest: expressionPart.FindAllString(text, maxExpression), profiles: profiles}).evaluate()
	})
}

const maxExpression = 200 // parts

var expressionPart = regexp.MustCompile(`[()&|!]|[^()&|!\s]+`)

// expression is a condition such as "prod & !(eu | us)". Spring asks for parentheses where & and | are mixed.
type expression struct{ rest, profiles []string }

func (e *expression) next() string {
	if len(e.rest) == 0 {
		return ""
	}
	part := e.rest[0]
	e.rest = e.rest[1:]
	return part
}

// evaluate reads up to the end or a closing parenthesis.
func (e *expression) evaluate() bool {
	holds := e.operand()
	for {
		switch e.next() {
		case "&":
			holds = e.operand() && holds
		case "|":
			holds = e.operand() || holds
		default:
			return holds
		}
	}
}

func (e *expression) operand() bool {
	switch part := e.next(); part {
	case "!":
		return !e.operand()
	case "(":
		return e.evaluate()
	default:
		return slices.Contains(e.profiles, part)
	}
}
