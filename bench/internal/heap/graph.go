package heap

import (
	"cmp"
	"slices"
)

// graph has the objects of a dump and their references.
type graph struct {
	objects []object
	// references are in the order of the objects that have them.
	references []reference
	statics    []static
	// roots are the ids of the objects that threads and native code keep.
	roots []uint64
	// places has the index of each object by its id.
	places map[uint64]int32
}

type class struct {
	name  string
	super uint64
	// declared are the fields of this class, and fields also those of its superclasses, in the order of an instance.
	declared, fields []*field
	isLaidOut        bool
	instances        int

	isOfJDK, isContainer, isPool bool
}

type field struct {
	name string
	kind byte
	// isWeak is true for the referent of a weak, soft or phantom reference. pointsBack is true for a field that the compiler has added.
	isWeak, pointsBack bool
}

type object struct {
	class *class
	bytes int64
	// end is the index after its last reference.
	end int
}

type reference struct {
	to uint64
	// field is nil for an element of an array.
	field *field
}

type static struct {
	class *class
	name  string
	to    uint64
}

func (g *graph) referencesOf(at int32) []reference {
	start := 0
	if at > 0 {
		start = g.objects[at-1].end
	}
	return g.references[start:g.objects[at].end]
}

func (r reference) isWeak() bool { return r.field != nil && r.field.isWeak }

// findLive returns for each object whether it stays if all pools are emptied.
func (g *graph) findLive() []bool {
	isLive := make([]bool, len(g.objects))
	var open []int32
	reach := func(id uint64) {
		if at, isObject := g.places[id]; isObject && !isLive[at] && !g.objects[at].class.isPool {
			isLive[at] = true
			open = append(open, at)
		}
	}

	for _, s := range g.statics {
		if !s.class.isPool {
			reach(s.to)
		}
	}
	for _, id := range g.roots {
		reach(id)
	}

	for ; len(open) > 0; open = open[1:] {
		for _, r := range g.referencesOf(open[0]) {
			if !r.isWeak() {
				reach(r.to)
			}
		}
	}
	return isLive
}

// mostComponents is the largest number of instances of a component. Connections, services and other items are more numerous.
const mostComponents = 100

// mayBeComponent is false for collections, so that the holder is the field with a map, and not the table of that map.
func (c *class) mayBeComponent() bool {
	return !c.isOfJDK && !c.isContainer && c.instances <= mostComponents
}

// findComponents returns for each object whether its fields are holders. An object is only a part if just one field of another
// component or class has it. That field is then the holder of all that the part keeps.
func (g *graph) findComponents() []bool {
	owners := make([]int32, len(g.objects))
	isInField := make([]bool, len(g.objects))
	count := func(id uint64, owner *class, isOwnerComponent bool) {
		if at, isObject := g.places[id]; isObject {
			owners[at]++
			isInField[at] = isOwnerComponent && owner != g.objects[at].class // a singleton has itself
		}
	}

	for _, s := range g.statics {
		count(s.to, s.class, !s.class.isOfJDK)
	}
	for at, o := range g.objects {
		for _, r := range g.referencesOf(int32(at)) {
			if r.field == nil || (!r.field.isWeak && !r.field.pointsBack) {
				count(r.to, o.class, o.class.mayBeComponent())
			}
		}
	}

	isComponent := make([]bool, len(g.objects))
	for at, o := range g.objects {
		isPart := owners[at] == 1 && isInField[at]
		isComponent[at] = o.class.mayBeComponent() && !isPart
	}
	return isComponent
}

// Holders that are no fields.
const (
	byThreads    = "a thread or native code"
	byReferences = "a soft or weak reference"
)

// claim is a reference from a holder.
type claim struct {
	holder string
	to     uint64
}

// findHolders returns the nearest holder of each object. Fields of the JDK get only the objects that no other field reaches.
func (g *graph) findHolders() []string {
	var ofServer, ofJDK, ofThreads []claim
	for _, s := range g.statics {
		if c := (claim{s.class.name + "." + s.name, s.to}); s.class.isOfJDK {
			ofJDK = append(ofJDK, c)
		} else {
			ofServer = append(ofServer, c)
		}
	}
	for _, id := range g.roots {
		ofThreads = append(ofThreads, claim{byThreads, id})
	}

	holders := make([]string, len(g.objects))
	for at, isComponent := range g.findComponents() {
		if !isComponent {
			continue
		}

		holders[at] = g.objects[at].class.name // no search passes through a component
		for _, r := range g.referencesOf(int32(at)) {
			if !r.isWeak() && !r.field.pointsBack {
				ofServer = append(ofServer, claim{holders[at] + "." + r.field.name, r.to})
			}
		}
	}

	for _, claims := range [][]claim{ofServer, ofJDK, ofThreads} {
		g.spread(claims, holders)
	}
	for at := range holders {
		holders[at] = cmp.Or(holders[at], byReferences)
	}
	return holders
}

// spread searches breadth first from all claims at once. They are sorted, so that each dump gives a shared object to the same holder.
func (g *graph) spread(claims []claim, holders []string) {
	var open []int32
	give := func(id uint64, holder string) {
		if at, isObject := g.places[id]; isObject && holders[at] == "" {
			holders[at] = holder
			open = append(open, at)
		}
	}

	slices.SortFunc(claims, func(a, b claim) int { return cmp.Compare(a.holder, b.holder) })
	for _, c := range claims {
		give(c.to, c.holder)
	}

	for ; len(open) > 0; open = open[1:] {
		for _, r := range g.referencesOf(open[0]) {
			if !r.isWeak() {
				give(r.to, holders[open[0]])
			}
		}
	}
}
