package doctor

import (
	"os"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"
)

func TestACompressedLogIsRefused(t *testing.T) {
	g := NewWithT(t)

	for _, start := range []string{"\x1f\x8b\x08", "PK\x03\x04", "\xfd7zXZ", "I\x00N\x00"} {
		file := filepath.Join(t.TempDir(), "orders.log")
		g.Expect(os.WriteFile(file, []byte(start+"\x00\x00"), 0o600)).To(Succeed())

		g.Expect(readLog(file)).Error().To(MatchError(ContainSubstring("unpack it")))
	}
}
