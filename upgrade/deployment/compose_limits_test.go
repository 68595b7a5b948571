package deployment

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

func TestEachFileOfComposeHasTheLimitOfLevels(t *testing.T) {
	const server = "services: {a: {image: 'nacos/nacos-server:v2.0.4'}}\n"
	nest := func(open, inner, end string, levels int) string {
		return strings.Repeat(open, levels) + inner + strings.Repeat(end, levels)
	}

	shapes := map[string]func(levels int) string{
		"lists":     func(levels int) string { return "x-a: " + nest("[", "", "]", levels) },
		"variables": func(levels int) string { return "x-a: '" + nest("${A:-", "a", "}", levels) + "'" },
		"aliases": func(levels int) string {
			return fmt.Sprintf("x-a: &a %s\nx-b: %s", nest("[", "", "]", levels/2), nest("[", "*a", "]", levels/2))
		},
	}

	// The last file gets the shape.
	places := map[string][]string{
		"itself":   {"compose.yaml"},
		"override": {"compose.yaml", server, "compose.override.yaml"},
		"include":  {"compose.yaml", "include: [b/c.yaml]", "b/c.yaml", "include: [{path: ['${D:-d}.yaml']}]", "b/d.yaml"},
		"folder":   {"compose.yaml", "include: [{path: c.yaml, project_directory: b}]", "c.yaml", "include: [d.yaml]", "b/d.yaml"},
		"extends":  {"compose.yaml", "services: {a: {extends: {file: b/c.yaml, service: a}}}", "b/c.yaml"},
	}

	for shapeName, shape := range shapes {
		for place, files := range places {
			t.Run(shapeName+" in "+place, func(t *testing.T) {
				read := func(levels int) error {
					_, err := Read(filepath.Join(folder(t, append(files, server+shape(levels))...), "compose.yaml"))
					return err
				}

				NewWithT(t).Expect(read(90)).To(Succeed())
				NewWithT(t).Expect(read(110)).To(MatchError(inputfile.ErrLimit))
			})
		}
	}
}
