package dist

import "strings"

// IsOfInstallation reports whether a property ties an installed server to its database, cluster, addresses or directories, so that
// the nodes of a test must not get it.
func IsOfInstallation(property string) bool {
	return ofInstallation.MatchString(strings.ToLower(property))
}
