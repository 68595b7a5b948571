package plaintext_test

import (
	"encoding/json"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func randomText(random *rand.Rand) string {
	parts := []string{":", "::", "#", "##", "[", "vso", "\n", "\r", " ", "\t", "\u00a0", "\x1b", "\x1b[31m", "\x7f", "\\", "密"}
	var b strings.Builder
	for range random.IntN(16) {
		b.WriteString(parts[random.IntN(len(parts))])
	}
	return b.String()
}

func TestNoCommandPassesTheConsoleInAnyPieces(t *testing.T) {
	unwanted := regexp.MustCompile(`(?m)^[\s\p{Z}]*::|##\w*\[|[\r\x1b\x7f]`)
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		text := randomText(random)
		at := random.IntN(len(text) + 1)

		var console plaintext.Console
		printed := console.Clean(text[:at]) + console.Clean(text[at:])

		if unwanted.MatchString(printed) || (!unwanted.MatchString(text) && printed != text) {
			t.Fatalf("%q and %q are printed as %q", text[:at], text[at:], printed)
		}
	}
}

func TestTheConsoleKeepsTheValuesOfJSON(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		text := randomText(random)
		encoded, _ := json.Marshal(text)

		var decoded string
		err := json.Unmarshal([]byte(new(plaintext.Console).Clean(string(encoded))), &decoded)

		if err != nil || decoded != text {
			t.Fatalf("%q is read as %q: %v", text, decoded, err)
		}
	}
}

func TestATerminalGetsOnlyTheSequencesOfReports(t *testing.T) {
	const own = plaintext.ClearLine + "\x1b[31mfailed\x1b[0m"
	console := plaintext.Console{IsTerminal: true}
	NewWithT(t).Expect(console.Clean(own + "\r\x1b[2J")).To(Equal(own + `\u000d\u001b[2J`))
}
