package docs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestBothReadmesHaveTheSameCommands(t *testing.T) {
	english, chinese := commandsOf(t, "README.md"), commandsOf(t, "README.zh-CN.md")
	if len(english) == 0 {
		t.Fatal("expected commands in README.md, found none")
	}
	if diff := cmp.Diff(english, chinese); diff != "" {
		t.Errorf("expected the same commands (- README.md, + README.zh-CN.md):\n%s", diff)
	}
}

// commandsOf returns the lines of the code blocks of a page, without their comments.
func commandsOf(t *testing.T, page string) (commands []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root, page))
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range fence.FindAllStringSubmatch(string(text), -1) {
		for line := range strings.Lines(block[2]) {
			command, _, _ := strings.Cut(line, " # ")
			commands = append(commands, strings.TrimSpace(command))
		}
	}
	return commands
}
