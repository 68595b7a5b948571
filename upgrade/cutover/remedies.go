package cutover

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// cause groups the findings that have one remedy. The remedies are printed in this order.
type cause int

const (
	notCopied cause = iota
	newItem
	newInstance
	lostWithValues
	lostWithoutValues
	failedCheck
	madeUnhealthy
	notServed
	nodesDisagree
	randomPassword
	missingAdministrator
	newAdministrator
	otherAccess
	unlistedData
	uncountedData
	unreadableBetas
	noRecord
	unknownPassword
)

type remedy struct {
	text string
	// withSQL continues the text unless the new cluster has embedded storage, which offers no SQL.
	withSQL string
	// isAcceptable is true where no catch-up helps, and the user may want the state or be unable to change it.
	isAcceptable bool
	// isDoubt is true for a cause that makes the answer "unknown", and not "no".
	isDoubt bool
}

const (
	moveClients = "clients: give them the address of the new cluster, or stop them"
	setByHand   = "lost settings: set them again at the new cluster; an earlier snapshot of the old cluster has their values"
)

var remedies = map[cause]remedy{
	notCopied: {text: "missing or changed items: take a new snapshot of the old cluster with --contents, and restore it with --catch-up. " +
		"If that keeps an item, or cannot write it, give the item the same values on both sides"},
	newItem: {text: "items that only the new cluster has: a new snapshot and snapshot restore --catch-up delete the copied items. " +
		"Delete the others, or create them at the old cluster too"},
	newInstance: {text: "instances that only the new cluster has: if their providers have moved, catch up with --healthy-instances keep " +
		"while they are healthy. Otherwise deregister them"},
	lostWithValues:    {text: "lost settings: when their providers have registered at the new cluster, run: ", isAcceptable: true},
	lostWithoutValues: {text: setByHand, isAcceptable: true},
	failedCheck: {
		text:         "failed health checks: let every new node reach these instances (firewall, routes, DNS), and ask again after the next check",
		isAcceptable: true,
	},
	madeUnhealthy: {text: "unhealthy instances without a health check: register them again at the new cluster. " +
		"After a restart, that is the known defect unhealthy-after-restart"},
	notServed: {text: "items that clients do not get as they are stored: for a service, run nacos-tck upgrade repair on the new cluster; " +
		"publish a configuration again"},
	nodesDisagree: {text: "items on which the new nodes disagree: run nacos-tck upgrade repair on the new cluster, " +
		"and write again what still differs"},
	randomPassword: {
		text:    "random passwords: set the password of each user in the console of the new cluster, or with PUT {users}",
		withSQL: "; with an external database, the SQL file of snapshot restore brings the old passwords back",
	},
	missingAdministrator: {
		text:         "missing administrators: no API gives " + seed.AdministratorRole + ", so use the administrator of the new cluster",
		withSQL:      "; with an external database, the SQL file of snapshot restore gives that role",
		isAcceptable: true,
	},
	newAdministrator: {
		text:         "new administrators: no restore removes them, so make sure that they are yours",
		withSQL:      "; with an external database, you can delete their rows in the table roles",
		isAcceptable: true,
	},
	otherAccess: {
		text:         "anonymous requests: give the new nodes the nacos.core.auth settings of the old nodes, and restart them",
		isAcceptable: true,
	},
	unlistedData: {text: "data that no restore copies: publish it at the new cluster yourself", isAcceptable: true},
	uncountedData: {
		text: "data that no API lists: if the old cluster uses MySQL, name its database with --mysql, and this command counts the data. " +
			"Otherwise make sure that nobody has published such data, or publish it at the new cluster too",
		isAcceptable: true,
	},
	unreadableBetas: {text: "betas: make sure that the old cluster has none that clients need", isAcceptable: true, isDoubt: true},
	noRecord: {
		text: "no record: ask on the machine that made the copies, and write the addresses as you did there. " +
			"If you have copied the data in another way, compare the settings of your services with an earlier snapshot",
		isAcceptable: true, isDoubt: true,
	},
	unknownPassword: {text: "unknown passwords: log in at the new cluster as each of these users", isAcceptable: true, isDoubt: true},
}

// remediesFor returns a line for each cause, and then a line with the flags that accept its items, if any flag does.
func (c Clusters) remediesFor(findings []finding) (lines []string) {
	byCause := map[cause][]finding{}
	for _, f := range findings {
		byCause[f.cause] = append(byCause[f.cause], f)
	}

	for _, each := range slices.Sorted(maps.Keys(byCause)) {
		var keys []snapshot.Key
		var flags []string
		for _, f := range byCause[each] {
			keys = append(keys, f.key)
			flags = append(flags, "--accept-loss "+plaintext.ShellWord(f.name()))
		}

		lines = append(lines, c.remedyFor(each, keys))
		if remedies[each].isAcceptable {
			lines = append(lines, "to leave that as it is, add: "+strings.Join(flags, " "))
		}
	}

	return lines
}

func (c Clusters) remedyFor(of cause, keys []snapshot.Key) string {
	text := strings.Replace(remedies[of].text, "{users}", c.passwordRoute(), 1)
	if c.New.About().Storage != snapshot.EmbeddedStorage {
		text += remedies[of].withSQL
	}
	if of != lostWithValues {
		return text
	}

	command, err := c.SaveLost(keys)
	if err != nil {
		return setByHand + " (no file could be written for a restore: " + err.Error() + ")"
	}

	return text + command
}

// passwordRoute is named beside the console, because a console without a login may have no page for users.
func (c Clusters) passwordRoute() string {
	const parameters = " (username, newPassword)"

	if snapshot.IsBefore(c.New.Version(), "3.0.0") {
		return "/nacos/v1/auth/users" + parameters
	}

	// With the default settings of 3.2.2, the main port answers this request with 401, even to an administrator.
	return "/v3/auth/user" + parameters + " at the port of the console"
}
