package rehearsal

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// withVersions returns the target that starts with the first of at least two versions, and is upgraded to the others. All are named as
// for target.Spec.With, and are of one kind. Among commands, a line stands for the command of the reference server.
func withVersions(s target.Spec, versions []string) (target.Spec, error) {
	var all []target.Spec
	for _, version := range versions {
		all = append(all, toStart(s, version))
	}
	withCommands := slices.ContainsFunc(all, func(each target.Spec) bool { return each.Kind() == target.Command })
	var names []string
	for i, each := range all {
		if each.IsReference() {
			if _, err := release.Select(versions[i]); err != nil {
				return s, fmt.Errorf("--from, --via and --to: %w", err)
			}
		}
		if each.IsReference() && withCommands {
			all[i] = s
			all[i].Process = serveCommand(each.Line)
		}
		if all[i].Kind() != all[0].Kind() {
			return s, fmt.Errorf("--from, --via and --to: expected versions of one kind, found %s (%q) and %s (%q)",
				all[0].Noun(), s.Hide(versions[0]), all[i].Noun(), s.Hide(versions[i]))
		}
		names = append(names, all[i].Server())
	}
	s = all[0]
	s.Via = names[1 : len(names)-1]
	s.Upgrade = names[len(names)-1]
	return s, nil
}

// versionLike also matches mistyped versions, such as 2,0 and v2.x, which are no names of images.
var versionLike = regexp.MustCompile(`(?i)^v?\d[\d.,x]*$`)

// toStart is Spec.With where no running server can be meant.
func toStart(s target.Spec, server string) target.Spec {
	named := s.With(server)
	_, statErr := os.Stat(server)
	_, jarErr := os.Stat(filepath.Join(server, "target", "nacos-server.jar"))
	switch {
	case statErr != nil && strings.Contains(server, " "):
		s.Process = server
	case named.IsOwned():
		return named
	case jarErr == nil:
		s.Dist = server
	case versionLike.MatchString(server):
		s.Line = cmp.Or(fixtures.LineOf(server), server)
	default:
		s.Image = server
	}
	return s
}

// serveCommand runs the reference server where the other version is a command.
func serveCommand(line string) string {
	self, _ := os.Executable()
	return plaintext.ShellWord(cmp.Or(self, "nacos-tck")) + " serve --line " + line +
		" --port {port} --members {members} --data {data} --console-port=-1"
}
