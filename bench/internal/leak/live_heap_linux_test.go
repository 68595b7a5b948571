package leak

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/internal/heap"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func TestTheDumpOfARealJVMNamesTheHolder(t *testing.T) {
	const program = `import java.util.*;
	class Registry {
		static class Item { String name = new String("s3cret".toCharArray()); }
		static final Registry INSTANCE = new Registry();
		final Map<Integer, Item> items = new HashMap<>();
		static byte[] table;
		static ThreadLocal<byte[]> buffer = new ThreadLocal<>();
		public static void main(String[] args) throws Exception {
			for (int i = 0; i < 500; i++) INSTANCE.items.put(i, new Item());
			table = new byte[Integer.parseInt(args[0]) << 20];
			buffer.set(new byte[Integer.parseInt(args[1]) << 20]);
			System.out.println("ready");
			Thread.sleep(600_000);
		}
	}`

	g := NewWithT(t)
	testenv.Program(t, "jcmd")
	file := filepath.Join(t.TempDir(), "Registry.java")
	g.Expect(os.WriteFile(file, []byte(program), 0o600)).To(Succeed())
	startWith := func(tableMiB, bufferMiB string) started {
		return start(t, testenv.Program(t, "java"), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", file, tableMiB, bufferMiB)
	}
	pooling := startWith("0", "30")
	keeping := startWith("20", "0")

	out := t.TempDir()
	temporary := filepath.Join(t.TempDir(), "with space=")
	g.Expect(os.Mkdir(temporary, 0o700)).To(Succeed())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("TMPDIR", temporary)

	census, err := heap.Take(t.Context(), keeping)
	g.Expect(err).To(Succeed())
	for _, class := range []string{"Registry$Item", "java.lang.String", "java.util.HashMap$Node"} {
		g.Expect(census["Registry.items"][class].Objects).To(BeEquivalentTo(500), class)
	}

	passed := compare.Comparison{Figures: []compare.Figure{{Verdict: compare.Same}}}
	found := CompareLiveHeaps(t.Context(), passed, compare.Rules{}, [2]fixtures.Source{pooling, keeping}, 0, out)
	g.Expect(found.Reasons()).To(ConsistOf(MatchRegexp(`^Live heap .* to 2\d.*, mostly in Registry.table$`)))

	g.Expect(os.ReadDir(temporary)).To(BeEmpty())
	g.Expect(filepath.Glob(filepath.Join(out, "*", "*"))).To(HaveExactElements(HaveSuffix("a/histogram.txt"), HaveSuffix("b/histogram.txt")))
	g.Expect(os.ReadFile(filepath.Join(out, "b", histogramFile))).To(ContainSubstring("Registry$Item"))

	running := CompareLiveHeaps(t.Context(), passed, compare.Rules{}, [2]fixtures.Source{pooling, keeping.running}, 0, out)
	g.Expect(running).To(Equal(passed), "a running server gets no dump")
}
