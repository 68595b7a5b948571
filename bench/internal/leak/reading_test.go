package leak

import (
	"fmt"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"
)

func TestHistogramsAreReadWholeOrNotAtAll(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))
	classes := [][2]string{
		{"java.util.HashSet (java.base@17.0.15)", "java.util.HashSet"},
		{"[[B", "byte[][]"},
		{"[Ljava.util.HashMap$Node; (java.base@17)", "java.util.HashMap$Node[]"},
		{"a.B$$Lambda$12/1831932724", "a.B$$Lambda"},
		{"a.B$$Lambda$981/0x00007f3c1c5d2a10", "a.B$$Lambda"},
		{"a.B$$Lambda/0x00007f3c1c5d2a10", "a.B$$Lambda"},
		{"jdk.proxy2.$Proxy71 (jdk.proxy2)", "jdk.proxy.$Proxy"},
		{"a.B$$EnhancerBySpringCGLIB$$9f2c01ab", "a.B$$EnhancerBySpringCGLIB"},
		{"a.B$1", "a.B$1"},
	}

	for range 50 {
		text := " num     #instances         #bytes  class name (module)\n-------\n   1: 7 70 [Ljdk.internal.vm.FillerElement;\n"
		expected := reading{liveHeap: 5}
		for rank := range 10 {
			class := classes[random.IntN(len(classes))]
			count := random.IntN(1e7)
			text += fmt.Sprintf("%4d: %13d %14d  %s\n", rank+2, count, 16*count, class[0])
			expected[figure(class[1])] += float64(count)
		}

		found := reading{}
		g.Expect(found.addHistogram(text + "Total 100 5000\n")).To(Succeed())
		g.Expect(found).To(Equal(expected))
		g.Expect(reading{}.addHistogram(text[:random.IntN(len(text))])).NotTo(Succeed())
	}
}

func TestDirectMemoryNeedsTracking(t *testing.T) {
	g := NewWithT(t)
	found := reading{}

	g.Expect(found.addNativeMemory("Native memory tracking is not enabled")).To(MatchError(ContainSubstring(TrackingOption)))
	g.Expect(found.addNativeMemory("-  Code (reserved=9KB, committed=9KB)\n-     Other (reserved=2000KB, committed=1000KB)\n")).To(Succeed())
	g.Expect(found).To(Equal(reading{direct: 1024}))
}
