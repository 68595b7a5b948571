package runbook

import (
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// functionFiles has the shell functions that all runbooks share.
//
// A function is safe by itself, because operators also paste parts of blocks. It reports a failure with "fail", which exits, so its
// body must be a subshell. It does not rely on "set -e", which a shell ignores in a chain of commands. It has no tab, and no "!"
// before a word, because an interactive bash would expand them.
//
//go:embed functions/*.sh functions/containers/*.sh
var functionFiles embed.FS

var (
	// definition matches a function with its comment. The group is the name.
	definition = regexp.MustCompile(`(?m)^(?:#.*\n)*(\w+)\(\) [({]\n(?:(?: .*)?\n)*[)}].*\n`)
	comment    = regexp.MustCompile(`(?m)^#.*`)
	word       = regexp.MustCompile(`\w+`)
)

// Functions returns the content of the file beside the runbook: the functions of the steps, and then the shared functions that they call.
func (r Runbook) Functions() string {
	var ofSteps, blocks []string
	for _, s := range r.allSteps() {
		ofSteps = append(ofSteps, s.functions...)
		blocks = slices.Concat(blocks, s.commands, s.mentioned)
	}

	return functionsBeginning + r.Platform.RunbookFile() + ". Reading this file with . runs none of them.\n\n" +
		strings.Join(ofSteps, "\n") + "\n" + functionsFor(r.Platform, strings.Join(append(blocks, ofSteps...), "\n"))
}

// functionsFor returns the definitions of the functions that some commands call, directly or through other functions.
// The later of two definitions counts.
func functionsFor(p Platform, commands string) string {
	all := definition.FindAllStringSubmatch(library(p), -1)
	texts := map[string]string{}
	for _, found := range all {
		texts[found[1]] = found[0]
	}

	isCalled := map[string]bool{}
	var visit func(text string)
	visit = func(text string) {
		for _, name := range word.FindAllString(comment.ReplaceAllString(text, ""), -1) {
			if !isCalled[name] {
				isCalled[name] = true
				visit(texts[name])
			}
		}
	}
	visit(commands)

	var called []string
	for _, found := range all {
		if isCalled[found[1]] && texts[found[1]] == found[0] {
			called = append(called, found[0])
		}
	}
	return strings.Join(called, "\n")
}

// library returns all functions of a platform.
func library(p Platform) string {
	names, _ := fs.Glob(functionFiles, "functions/*.sh") // the files are part of the program
	if p == Compose || p == StatefulSet {
		names = append(names, "functions/containers/shared.sh", "functions/containers/"+string(p)+".sh")
	}

	var text strings.Builder
	for _, name := range names {
		content, _ := functionFiles.ReadFile(name)
		text.WriteString(strings.ReplaceAll(string(content), "\r\n", "\n"))
	}
	return text.String() + releaseNameFunction()
}

// releaseNameFunction returns release.Name as a shell function.
func releaseNameFunction() string {
	text := "# Prints the release that reports a version.\nrelease_name() (\n  case $1 in\n"
	for _, r := range release.All() {
		if r.Reports != "" {
			text += fmt.Sprintf("    %s) echo %s ;;\n", r.Reports, r.Version)
		}
	}
	return text + "    *) echo \"${1#v}\" ;;\n  esac\n)\n"
}
