package dist

import (
	"maps"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/upgrade"
)

// IsOfInstallation reports whether a property ties an installed server to its database, cluster, addresses or directories, so that
// the nodes of a test must not get it.
func IsOfInstallation(property string) bool {
	return ofInstallation.MatchString(strings.ToLower(property))
}

// withNewNames returns the chosen properties, each also under the name that this release reads. Otherwise a shipped value with the
// new name would win. A value that was chosen under the new name stays.
func (d *Distribution) withNewNames(chosen map[string]string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, chosen)
	for _, r := range upgrade.Renames("", d.Version) {
		value, hasOldName := all[r.Old]
		_, hasNewName := chosen[r.New]
		// A harmful old name has another meaning in this release, which the user may want.
		if hasOldName && !hasNewName && !r.OldNameHarms {
			all[r.New] = value
		}
	}
	return all
}
