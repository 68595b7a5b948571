// Package permission works out what the resource of a permission grants on each release.
package permission

import (
	"maps"
	"regexp/syntax"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// A server describes each request as namespace:group:kind/name. It allows the request if that text matches the resource of a
// permission, which is a regular expression where * stands for any text. Releases differ in how they spell the default namespace in
// that text, so the same resource does not grant the same on all of them.
//
// Source: nacos 1.4.8 NamingResourceParser and ConfigResourceParser, 2.2.3 NamingGrpcResourceParser, 2.3.0 NacosRoleServiceImpl
// (joinResource), 3.0.3 AbstractCheckedRoleService.

// Spelling is how a release spells the default namespace when it checks a permission.
type Spelling int

const (
	// SpelledEmpty has 1.4.1 to 1.4.8, and 2.3 to 2.5. There, public:*:* grants nothing.
	SpelledEmpty Spelling = iota
	// SpelledAsSent has 2.0 to 2.2, and releases before 1.4.1. Some requests for services keep the name public that clients send.
	SpelledAsSent
	// SpelledPublic has 3.x, which also puts public before a resource that begins with a colon.
	SpelledPublic
	// SpelledUnknown is for a server that reports no version of Nacos.
	SpelledUnknown
)

// SpellingOf returns the spelling of a release.
func SpellingOf(version string) Spelling {
	switch {
	case release.Compare(version, "1.0.0") < 0:
		return SpelledUnknown
	case release.Compare(version, "1.4.1") < 0:
		return SpelledAsSent
	case release.Compare(version, "2.0.0") < 0:
		return SpelledEmpty
	case release.Compare(version, "2.3.0") < 0:
		return SpelledAsSent
	case release.Compare(version, "3.0.0") < 0:
		return SpelledEmpty
	}
	return SpelledPublic
}

// The two ways in which the text of a request, or a resource, can begin in the default namespace.
const (
	emptyPrefix  = ":"
	publicPrefix = api.DefaultNamespace + ":"
)

// Area is a part of the data of a server, as messages name it.
type Area string

const (
	defaultConfigs  Area = "configurations of the default namespace"
	defaultServices Area = "services of the default namespace"
	otherNamespaces Area = "other namespaces"
	// UnknownArea stands for whatever a resource grants where that cannot be worked out.
	UnknownArea Area = "whatever it grants in the default namespace, which is not known for one of the servers"
)

// Grant is a part of what a resource allows. Equal grants allow the same on all releases.
type Grant struct {
	Area    Area
	pattern string
	// position tells apart the ways in which a pattern can go on after the namespace.
	position int
}

// Grants is all that a resource allows.
type Grants map[Grant]bool

func (g Grants) within(other Grants) bool {
	for each := range g {
		if !other[each] {
			return false
		}
	}
	return true
}

// Grants returns what a resource allows on a release with this spelling.
func (s Spelling) Grants(resource string) Grants {
	rest, inDefault := cutDefaultNamespace(resource)
	if !inDefault {
		return s.grantsOfPattern(resource)
	}
	all := Grants{}
	everywhere := strings.HasPrefix(resource, emptyPrefix) || s == SpelledPublic
	if pattern, possible := narrow(rest, "config/"); possible && everywhere {
		all[Grant{Area: defaultConfigs, pattern: pattern}] = true
	}
	if pattern, possible := narrow(rest, "naming/"); possible && (everywhere || s == SpelledAsSent) {
		all[Grant{Area: defaultServices, pattern: pattern}] = true
	}
	if !everywhere && s == SpelledUnknown {
		all[Grant{Area: UnknownArea, pattern: resource}] = true
	}
	return all
}

// cutDefaultNamespace returns what follows the namespace in a resource that names the default namespace, and no other one.
func cutDefaultNamespace(resource string) (rest string, inDefault bool) {
	namespace, rest, found := strings.Cut(resource, ":")
	return rest, found && (namespace == "" || namespace == api.DefaultNamespace) && !hasAlternatives(rest)
}

// hasAlternatives reports whether a pattern has a | outside of all parentheses, after which another namespace can follow.
func hasAlternatives(pattern string) bool {
	if strings.ContainsAny(pattern, `[\`) { // a parenthesis may then be an ordinary character
		return strings.Contains(pattern, "|")
	}
	depth := 0
	for _, r := range pattern {
		switch {
		case r == '(':
			depth++
		case r == ')':
			depth--
		case r == '|' && depth == 0:
			return true
		}
	}
	return false
}

// narrow limits the part of a resource after its namespace to one kind, "config/" or "naming/". It leaves a pattern as it is if
// that cannot be written down.
func narrow(rest, kind string) (pattern string, possible bool) {
	group, name, _ := strings.Cut(rest, ":")
	switch {
	case rest == "*":
		return "*:" + kind + "*", true
	case name == "*":
		return group + ":" + kind + "*", true
	case strings.HasPrefix(name, "config/") || strings.HasPrefix(name, "naming/"):
		return rest, strings.HasPrefix(name, kind)
	}
	return rest, true
}

// grantsOfPattern is for all other resources, such as dev:*:*, *:*:* and p*:*:*. Their meaning differs only in the default namespace.
func (s Spelling) grantsOfPattern(resource string) Grants {
	all := Grants{{Area: otherNamespaces, pattern: resource}: true}
	program, err := compile(resource)
	if err != nil || strings.HasPrefix(resource, emptyPrefix) {
		// Java has expressions that Go lacks, and 3.x changes only the first alternative of a resource that begins with a colon.
		all[Grant{Area: UnknownArea, pattern: resource, position: int(s)}] = true
		return all
	}
	add := func(positions map[uint32]bool, areas ...Area) {
		for position := range positions {
			for _, a := range areas {
				all[Grant{Area: a, pattern: resource, position: int(position)}] = true
			}
		}
	}
	afterEmpty := positionsAfter(program, emptyPrefix)
	afterPublic := positionsAfter(program, publicPrefix)
	if s == SpelledPublic {
		add(afterPublic, defaultConfigs, defaultServices)
		return all
	}
	add(afterEmpty, defaultConfigs, defaultServices)
	if s == SpelledAsSent {
		add(afterPublic, defaultServices)
	}
	if s == SpelledUnknown && !maps.Equal(afterEmpty, afterPublic) {
		add(afterPublic, UnknownArea)
	}
	return all
}

func compile(resource string) (*syntax.Prog, error) {
	expression, err := syntax.Parse(strings.ReplaceAll(resource, "*", ".*"), syntax.Perl)
	if err != nil {
		return nil, err
	}
	return syntax.Compile(expression.Simplify())
}

// positionsAfter returns the instructions at which a regular expression can wait for the next character after a prefix. If two
// prefixes lead to the same instructions, the same texts match after both.
func positionsAfter(program *syntax.Prog, prefix string) map[uint32]bool {
	positions := map[uint32]bool{}
	follow(program, uint32(program.Start), positions, map[uint32]bool{})
	for _, r := range prefix {
		next := map[uint32]bool{}
		visited := map[uint32]bool{}
		for position := range positions {
			if instruction := program.Inst[position]; instruction.MatchRune(r) {
				follow(program, instruction.Out, next, visited)
			}
		}
		positions = next
	}
	return positions
}

// follow adds the instructions that read a character, and that can be reached from a position without reading one.
func follow(program *syntax.Prog, position uint32, into, visited map[uint32]bool) {
	if visited[position] {
		return
	}
	visited[position] = true
	switch instruction := program.Inst[position]; instruction.Op {
	case syntax.InstAlt, syntax.InstAltMatch:
		follow(program, instruction.Out, into, visited)
		follow(program, instruction.Arg, into, visited)
	case syntax.InstCapture, syntax.InstEmptyWidth, syntax.InstNop:
		follow(program, instruction.Out, into, visited)
	case syntax.InstRune, syntax.InstRune1, syntax.InstRuneAny, syntax.InstRuneAnyNotNL:
		into[position] = true
	case syntax.InstMatch, syntax.InstFail: // the text of a request goes on after its namespace
	}
}
