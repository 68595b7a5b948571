package snapshot

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// releasedTexts are the keys, values and contents that the server had when release 0.9.0 wrote the files in testdata.
var releasedTexts = []string{
	strings.Repeat("k", 1025), strings.Repeat("long key ", 600) + "end", strings.Repeat("订单", 600), strings.Repeat("\t\x01\"\\: ", 300),
	"a\x00b", "\x01\x1b[0m\x7f", "\u0080\u009f", "a\u0085b", "a\u2028b\u2029c", "\ufeffa", "a\ufeffb\nc\n", "\ufffd\ufffe\uffff",
	"\ufdd00\ufdd0", "\U0010001b\U0010ffff", "\u00a0\u3000\u202e", "😀\n世界\n", `\/ \ud83d\ude00 \x1b`, ":*:*", "/a?b=c",
	"\ta", "a\tb\t", "a:\n\tb\n\t# c\n\t- d\n", "\ta\nb\n", "a\n\t\nb\n", "a\r\nb\r\n", "a\rb", "%YAML 1.2\n---\na\n...\n",
	"a:\n  " + strings.Repeat("k", 1100) + ": b\n",
}

// TestReleasedSnapshotsLoadUnchanged reads the files of snapshot --contents and of serve --dump. Never write them again.
func TestReleasedSnapshotsLoadUnchanged(t *testing.T) {
	metadata := map[string]string{}
	contents := map[string]string{}
	for i, text := range releasedTexts {
		metadata[text] = text
		contents[fmt.Sprint("text-", i)] = text
	}

	for _, name := range []string{"released-0.9.0-snapshot.yaml", "released-0.9.0-dump.yaml"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			path := filepath.Join("testdata", name)
			s, err := Read(path)
			g.Expect(err).To(Succeed())

			g.Expect(s.Services).To(HaveLen(1))
			g.Expect(s.Services[0].Metadata).To(Equal(metadata))
			g.Expect(s.Services[0].Instances).To(HaveExactElements(HaveField("Metadata", metadata)))
			g.Expect(contentsOf(s.Configs)).To(Equal(contents))

			var written strings.Builder
			g.Expect(s.Write(&written)).To(Succeed())
			stored, err := os.ReadFile(path)
			g.Expect(err).To(Succeed())
			g.Expect(string(stored)).To(HaveSuffix("\n" + written.String()))
		})
	}
}

func contentsOf(configs []seed.Config) map[string]string {
	contents := map[string]string{}
	for _, c := range configs {
		contents[c.DataID] = c.Content
	}
	return contents
}
