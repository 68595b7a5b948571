package docs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/nacos-tck/nacos-tck/internal/test/repository"
)

const chineseEnding = ".zh-CN.md"

// endOfTutorial ends the part of a guide that is translated.
const endOfTutorial = "<!-- TestTutorials runs the commands above this line. -->"

func TestTranslationsHaveTheSameCommandsAndOutput(t *testing.T) {
	pages := []string{filepath.Join(root, "README.md")}
	for page, text := range repository.Files(t, ".", ".md") {
		if strings.Contains(text, endOfTutorial) {
			pages = append(pages, page)
		}
	}
	for _, page := range pages {
		english := codeOf(t, page)
		if len(english) == 0 {
			t.Errorf("expected commands in %s, found none", page)
		}
		translation := strings.TrimSuffix(page, ".md") + chineseEnding
		if diff := cmp.Diff(english, codeOf(t, translation)); diff != "" {
			t.Errorf("expected the same commands and output (- %s, + %s):\n%s", page, translation, diff)
		}
	}
}

// TestIndexHasEveryPage leaves out the pages of the areas, because the index links to their folder.
func TestIndexHasEveryPage(t *testing.T) {
	pages := repository.Files(t, ".", ".md")
	index := pages["README.md"]
	for page := range pages {
		page = filepath.ToSlash(page)
		if page == "README.md" || strings.HasPrefix(page, "reference/requirements/") {
			continue
		}
		if !strings.Contains(index, "]("+page+")") {
			t.Errorf("expected a link to %s in docs/README.md", page)
		}
	}
}

// codeOf returns the lines of the code blocks of a page up to the end of its tutorial, without their comments.
func codeOf(t *testing.T, page string) (lines []string) {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}

	translated, _, _ := strings.Cut(string(text), endOfTutorial)
	for _, block := range fence.FindAllStringSubmatch(translated, -1) {
		for line := range strings.Lines(block[2]) {
			code, _, _ := strings.Cut(line, " # ")
			lines = append(lines, strings.TrimRight(code, " \n"))
		}
	}
	return lines
}
