package heap

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
)

// writer writes a dump as HotSpot does. All fields are references, and each instance ends with a number.
type writer struct {
	idSize         int
	last           uint64
	names, classes []byte
	objects        [][]byte
}

func (w *writer) newID() uint64 {
	w.last += 8
	return w.last
}

// encode writes a uint64 as an id, and other values as they are.
func (w *writer) encode(values ...any) (b []byte) {
	for _, value := range values {
		if id, isID := value.(uint64); isID && w.idSize == 4 {
			value = uint32(id)
		}
		b, _ = binary.Append(b, binary.BigEndian, value)
	}
	return b
}

func (w *writer) record(tag byte, body []byte) []byte {
	return w.encode(tag, uint32(0), uint32(len(body)), body)
}

func (w *writer) symbol(text string) uint64 {
	id := w.newID()
	w.names = append(w.names, w.record(symbolRecord, w.encode(id, []byte(text)))...)
	return id
}

const intKind = byte(10)

func (w *writer) class(name string, super uint64, statics map[string]uint64, fields ...string) uint64 {
	id := w.newID()
	symbol := w.symbol(name)
	w.names = append(w.names, w.record(classRecord, w.encode(uint32(1), id, uint32(0), symbol))...)

	b := w.encode(byte(classDump), id, uint32(0), super, make([]byte, 5*w.idSize+4), uint16(0), uint16(len(statics)))
	for name, to := range statics {
		b = append(b, w.encode(w.symbol(name), byte(referenceKind), to)...)
	}

	count := len(fields)
	if super == 0 {
		count++
	}
	b = append(b, w.encode(uint16(count))...)
	for _, name := range fields {
		b = append(b, w.encode(w.symbol(name), byte(referenceKind))...)
	}
	if super == 0 {
		b = append(b, w.encode(w.symbol("number"), intKind)...)
	}

	w.classes = append(w.classes, b...)
	return id
}

func (w *writer) instance(class uint64, fields ...any) uint64 {
	id := w.newID()
	values := w.encode(append(fields, uint32(7))...)
	w.objects = append(w.objects, w.encode(byte(instanceDump), id, uint32(0), class, uint32(len(values)), values))
	return id
}

func (w *writer) array(class uint64, elements ...any) uint64 {
	id := w.newID()
	w.objects = append(w.objects, w.encode(byte(arrayDump), id, uint32(0), uint32(len(elements)), class, w.encode(elements...)))
	return id
}

func (w *writer) bytes(length int) uint64 {
	id := w.newID()
	w.objects = append(w.objects, w.encode(byte(primitiveDump), id, uint32(0), uint32(length), byte(8), make([]byte, length)))
	return id
}

// dump writes the objects in any order, and in segments of any size.
func (w *writer) dump(random *rand.Rand) []byte {
	random.Shuffle(len(w.objects), func(i, j int) { w.objects[i], w.objects[j] = w.objects[j], w.objects[i] })

	b := w.encode([]byte("JAVA PROFILE 1.0.2\x00"), uint32(w.idSize), int64(0), w.names, w.record(segmentRecord, w.classes))
	for segment := range slices.Chunk(w.objects, 1+random.IntN(100)) {
		b = append(b, w.record(segmentRecord, slices.Concat(segment...))...)
	}
	return append(b, w.record(endRecord, nil)...)
}

// randomHeap returns a dump, and the number of items that each holder has in a map.
func randomHeap(random *rand.Rand) (dump []byte, items map[string]int64) {
	w := &writer{idSize: 4 + 4*random.IntN(2)}
	base := w.class("a/Base", 0, nil, "text")
	item := w.class("a/Item", base, nil, "previous")
	table := w.class("[Ljava/lang/Object;", 0, nil)
	hashMap := w.class("java/util/HashMap", 0, nil, "table")
	items = map[string]int64{}

	for n := range 1 + random.IntN(4) {
		var entries []any
		previous := uint64(0)
		for range mostComponents + 1 + random.IntN(50) {
			previous = w.instance(item, previous, w.bytes(random.IntN(9)))
			entries = append(entries, previous)
		}

		kept := w.instance(hashMap, w.array(table, entries...))
		holder := fmt.Sprintf("a.Holder%d.entries", n)
		items[holder] = int64(len(entries))

		name := fmt.Sprintf("a/Holder%d", n)
		switch random.IntN(3) {
		case 0:
			w.class(name, 0, map[string]uint64{"entries": kept})
		case 1: // in a part, which only this field has
			part := w.instance(w.class(name+"Part", 0, nil, "inner"), kept)
			w.class(name, 0, map[string]uint64{"entries": part})
		default: // in a component, which a framework has
			component := w.instance(w.class(name, 0, nil, "entries"), kept)
			w.class(name+"Context", 0, map[string]uint64{"all": w.array(table, component)})
		}
	}
	return w.dump(random), items
}

func TestEachItemBelongsToItsHolder(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))

	for range 50 {
		dump, items := randomHeap(random)
		census := Census{}
		g.Expect(census.read(t.Context(), bytes.NewReader(dump))).To(Succeed())

		found := map[string]int64{}
		for holder, classes := range census {
			if count := classes["a.Item"].Objects; count > 0 {
				found[holder] = count
				g.Expect(classes["a.Item"]).To(Equal(Amount{Objects: count, Bytes: 24 * count}))
				g.Expect(classes["byte[]"].Objects).To(Equal(count))
			}
		}
		g.Expect(found).To(Equal(items))
	}
}

func TestADumpIsReadWholeOrNotAtAll(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))
	dump, _ := randomHeap(random)

	for range 300 {
		g.Expect(Census{}.read(t.Context(), bytes.NewReader(dump[:random.IntN(len(dump))]))).NotTo(Succeed())

		damaged := slices.Clone(dump)
		damaged[random.IntN(len(damaged))] = byte(random.Uint32())
		g.Expect(func() { Census{}.read(t.Context(), bytes.NewReader(damaged)) }).NotTo(Panic())
	}

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	g.Expect(Census{}.read(ended, bytes.NewReader(dump))).To(MatchError(context.Canceled))
}

func TestPooledBuffersAreNotLive(t *testing.T) {
	g := NewWithT(t)
	w := &writer{idSize: 8}
	shared := w.bytes(1000)
	pool := w.class("org/apache/coyote/Buffer", 0, nil, "own", "lent")
	soft := w.class("java/lang/ref/Reference", 0, nil, "referent")
	w.class("a/Server", 0, map[string]uint64{
		"pool": w.instance(pool, w.bytes(50_000), shared), "cache": w.instance(soft, w.bytes(50_000)), "table": shared,
	})

	census := Census{}
	g.Expect(census.read(t.Context(), bytes.NewReader(w.dump(rand.New(rand.NewPCG(1, 2)))))).To(Succeed())

	var live int64
	for holder := range census {
		live += census.LiveBytes(holder)
	}
	g.Expect(live).To(BeNumerically("~", 1000, 100))
}

func TestADumpAndAHistogramHaveTheSameNames(t *testing.T) {
	for inDump, inHistogram := range map[string]string{
		"a/B$$Lambda$981+0x00007f3c1c5d2a10": "a.B$$Lambda$981/0x00007f3c1c5d2a10",
		"a/B$$Lambda+0x00007f3c1c5d2a10":     "a.B$$Lambda/0x00007f3c1c5d2a10",
		"a/B$$Lambda$12":                     "a.B$$Lambda$12/1831932724",
		"[[Ljava/util/HashMap$Node;":         "[[Ljava.util.HashMap$Node;",
		"jdk/proxy2/$Proxy71":                "jdk.proxy3.$Proxy70",
	} {
		NewWithT(t).Expect(nameInDump(inDump)).To(Equal(ClassName(inHistogram)))
	}
}
