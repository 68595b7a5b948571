package capture

import (
	"fmt"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
)

// firstWithAccounts is the first release with an API for users, roles and permissions. Source: RoleController in the tags of Nacos.
const firstWithAccounts = "1.2.0"

// withCause completes the entry for a read that has failed at a server of some version. A gateway answers for a route that it closes as
// a server does for a route that it lacks, so the release decides whether there can be data behind that answer.
func withCause(u seed.Unread, version string, err error) seed.Unread {
	a := client.AnswerIn(err)
	u.Cause = a.Cause()
	u.Answer = err.Error()

	if u.Cause == snapshot.Unsupported && isHidden(u.Part, version, a.Status) {
		u.Cause = snapshot.Hidden
		u.Answer = fmt.Sprintf("status %d, although Nacos %s has this API; if a gateway closes it, name the nodes themselves", a.Status, version)
	}

	return u
}

func isHidden(part, version string, status int) bool {
	if !snapshot.IsNacos(version) {
		return false
	}

	switch part {
	case snapshot.PartUsers, snapshot.PartRoles, snapshot.PartPermissions:
		return !snapshot.IsBefore(version, firstWithAccounts)
	case snapshot.PartUnlistedServices: // with that status, the naming module itself says that it has no such route
		return status != http.StatusNotImplemented
	}

	return true
}
