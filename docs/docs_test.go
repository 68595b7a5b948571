// Package docs tests the pages of this repository: their links lead somewhere, and their Go code is code that runs.
package docs

import (
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/repository"
)

const root = ".."

var (
	fence   = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	link    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading = regexp.MustCompile(`(?m)^#+ +(.+)$`)
	noSlug  = regexp.MustCompile(`[^\p{L}\p{N}_ -]`)
)

func TestLinksLeadSomewhere(t *testing.T) {
	anchors := map[string]map[string]bool{} // by file
	for page, text := range repository.Files(t, root, ".md") {
		for _, found := range link.FindAllStringSubmatch(fence.ReplaceAllString(text, ""), -1) {
			target, err := url.Parse(found[1])
			if err != nil {
				t.Errorf("%s: %v", page, err)
				continue
			}
			if target.IsAbs() {
				continue
			}
			file := page
			if target.Path != "" {
				file = filepath.Join(filepath.Dir(page), target.Path)
			}
			if _, err := os.Stat(file); err != nil {
				t.Errorf("%s: the link %s leads nowhere: %v", page, found[1], err)
				continue
			}
			if target.Fragment == "" {
				continue
			}
			if anchors[file] == nil {
				anchors[file] = headings(t, file)
			}
			if !anchors[file][target.Fragment] {
				t.Errorf("%s: the link %s names no heading of %s", page, found[1], file)
			}
		}
	}
}

// TestGoCodeIsCompiled finds each Go block in a Go file of the repository: most are tests in docs/examples.
func TestGoCodeIsCompiled(t *testing.T) {
	var sources []string
	for _, source := range repository.Files(t, root, ".go") {
		sources = append(sources, withoutIndentation(source))
	}
	found := 0
	for page, text := range repository.Files(t, root, ".md") {
		for _, block := range fence.FindAllStringSubmatch(text, -1) {
			if block[1] != "go" {
				continue
			}
			found++
			if !containedInOne(sources, withoutIndentation(block[2])) {
				t.Errorf("%s: expected this code in a Go file, for example in docs/examples, so that it is compiled:\n%s", page, block[2])
			}
		}
	}
	if found == 0 {
		t.Error("expected Go code in the pages, found none")
	}
}

func containedInOne(sources []string, code string) bool {
	for _, s := range sources {
		if strings.Contains(s, code) {
			return true
		}
	}
	return false
}

func withoutIndentation(code string) string {
	lines := strings.Split(strings.TrimSpace(code), "\n")
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, "\n")
}

// headings returns the anchors that GitHub gives to the headings of a page.
func headings(t *testing.T, page string) map[string]bool {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	anchors := map[string]bool{}
	for _, h := range heading.FindAllStringSubmatch(fence.ReplaceAllString(string(text), ""), -1) {
		anchors[strings.ReplaceAll(noSlug.ReplaceAllString(strings.ToLower(h[1]), ""), " ", "-")] = true
	}
	return anchors
}
