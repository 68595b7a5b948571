package sequence

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"
)

// Generator makes random sequences. It is safe for concurrent use.
type Generator struct {
	seed    uint64
	permits func(Step) bool
	// topics has each one as often as its frequency says.
	topics []permittedTopic
	// plainSteps has a step without arguments for each version of the API in which an operation is permitted.
	plainSteps map[*Operation][]Step
}

// permittedTopic is a topic with those of its operations that are permitted. A sequence can begin with one of openings.
type permittedTopic struct {
	topic
	permitted, openings []*Operation
}

// NewGenerator returns a generator of the steps that permits accepts. It returns nil if no sequence could begin.
func NewGenerator(seed uint64, permits func(Step) bool) *Generator {
	g := &Generator{seed: seed, permits: permits, plainSteps: map[*Operation][]Step{}}
	for _, op := range Operations() {
		for _, v := range op.APIs {
			if s := (Step{Do: op.Name, API: v.Name}); permits(s) {
				g.plainSteps[op] = append(g.plainSteps[op], s)
			}
		}
	}
	for _, t := range topics {
		permitted := slices.DeleteFunc(t.choices(), func(op *Operation) bool { return g.plainSteps[op] == nil })
		openings := slices.DeleteFunc(slices.Clone(permitted), func(op *Operation) bool { return !op.creates })
		if len(openings) > 0 {
			g.topics = append(g.topics, slices.Repeat([]permittedTopic{{t, permitted, openings}}, t.frequency)...)
		}
	}
	if len(g.topics) == 0 {
		return nil
	}
	return g
}

// longest is the most steps of a sequence, mostDelayed the most of them that come with a Delay.
const (
	longest     = 8
	mostDelayed = 3
)

// theme is what the steps of a sequence have in common, so that they meet.
type theme struct {
	permittedTopic
	// subject has a value for each argument that says what a step is about.
	subject map[string]string
	// differing names the argument of the subject for which each step draws a new value.
	differing string
	// preferred is the version of the API that steps prefer.
	preferred string
}

const (
	// sameAPIChance is how often a step has the API of the theme, if the operation has it.
	sameAPIChance = 0.7
	// deviationChance is how often a step differs in a further argument of the subject.
	deviationChance = 0.12
	// watchChance is how often a client subscribes or listens before the first write.
	watchChance = 0.5
)

// watchers are the operations after which a client is notified of changes.
var watchers = map[Area][]string{Naming: {Subscribe}, Configs: {"listen", Poll}}

// Sequence returns the sequence with a number. It depends only on that number, the seed and what is permitted.
func (g *Generator) Sequence(number uint64) Sequence {
	random := rand.New(rand.NewPCG(g.seed, number))
	t := theme{permittedTopic: pick(random, g.topics), subject: map[string]string{}}
	first := pick(random, t.openings)
	t.preferred = cmp.Or(t.api, pick(random, g.plainSteps[first]).API)
	t.differing = pickSubject(random, first)
	if t.varying != nil {
		t.differing = pick(random, t.varying)
	}
	for _, name := range slices.Sorted(maps.Keys(pools())) {
		if p := pools()[name]; p.isSubject {
			t.subject[name] = pick(random, p.values)
		}
	}
	q := append(g.watch(random, t), g.step(random, first, t))
	length := min(len(q)+1+random.IntN(longest-2), longest)
	for len(q) < length && q.delayedWrites() < mostDelayed {
		if longer := append(slices.Clip(q), g.step(random, pick(random, t.permitted), t)); !longer.isAmbiguous() {
			q = longer
		}
		if q.delayedWrites() > 0 && random.IntN(2) == 0 { // each further write costs a long wait
			break
		}
	}
	return q
}

// watch returns nothing, or the step of a client that is notified of the changes that follow.
func (g *Generator) watch(random *rand.Rand, t theme) Sequence {
	if watchers[t.area] == nil || random.Float64() >= watchChance {
		return nil
	}
	op := byName()[pick(random, watchers[t.area])]
	if g.plainSteps[op] == nil {
		return nil
	}
	t.differing = ""
	s := g.step(random, op, t)
	delete(s.With, clusters)
	if op.takes(Connection) { // most other steps have the first one, and may close it
		s.With[Connection] = "b"
	}
	return Sequence{s}
}

// step draws the API and the arguments of an operation. It leaves out the arguments with which the step would not be permitted.
func (g *Generator) step(random *rand.Rand, op *Operation, t theme) Step {
	s := pick(random, g.plainSteps[op])
	hasPreferred := slices.ContainsFunc(g.plainSteps[op], func(plain Step) bool { return plain.API == t.preferred })
	if hasPreferred && random.Float64() < sameAPIChance {
		s.API = t.preferred
	}
	deviating := ""
	if random.Float64() < deviationChance {
		deviating = pickSubject(random, op)
	}
	s.With = map[string]string{}
	for _, name := range op.arguments {
		p := pools()[name]
		value := t.subject[name]
		if !p.isSubject || name == t.differing || name == deviating {
			value = pick(random, t.values(name))
		}
		if value == "" || !p.isIn(s.Version()) {
			continue
		}
		s.With[name] = value
		if !g.permits(s) {
			delete(s.With, name)
		}
	}
	return s
}

// pickSubject returns one of the arguments that say what an operation is about, or none.
func pickSubject(random *rand.Rand, op *Operation) string {
	return pick(random, append(slices.DeleteFunc(slices.Clone(op.arguments), isOption), ""))
}

func isOption(argument string) bool { return !pools()[argument].isSubject }

func pick[T any](random *rand.Rand, values []T) T { return values[random.IntN(len(values))] }
