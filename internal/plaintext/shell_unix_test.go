//go:build unix

package plaintext_test

import (
	"math/rand/v2"
	"os/exec"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

func TestShellReadsEachWordAsItWas(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	alphabet := []rune("ab1 \t\n'\"\\$`!*?[]{}()<>|&;#~=%@:,./+-密")
	texts := []string{""}
	for range 2000 {
		var text strings.Builder
		for range random.IntN(7) {
			text.WriteRune(alphabet[random.IntN(len(alphabet))])
		}
		texts = append(texts, text.String())
	}

	script := `printf '%s\0'`
	for _, text := range texts {
		script += " " + plaintext.ShellWord(text)
	}
	shell := exec.CommandContext(t.Context(), "sh", "-c", script)
	shell.Dir = t.TempDir()
	output, err := shell.Output()
	if err != nil {
		t.Fatal(err)
	}

	words := strings.Split(strings.TrimSuffix(string(output), "\x00"), "\x00")
	if len(words) != len(texts) {
		t.Fatalf("expected %d words, found %d", len(texts), len(words))
	}
	for i, text := range texts {
		if words[i] != text {
			t.Errorf("expected the shell to read %s as %q, found %q", plaintext.ShellWord(text), text, words[i])
		}
	}
}
