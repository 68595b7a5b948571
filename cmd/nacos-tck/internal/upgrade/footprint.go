package upgrade

import (
	"fmt"
	"strings"
)

// footprint has what decides how much a watched upgrade writes, and how long it takes.
type footprint struct {
	nodes int
	// hasChecks is true if the conformance checks run at each node, before and after the upgrade.
	hasChecks bool
	// sparesConfigs is true if the run publishes nothing, because that could harm the cluster.
	sparesConfigs bool
	// leftovers counts the changes of killed runs, which this run undoes first.
	leftovers int
}

// cost is an upper estimate. Deployments that some checks could harm get fewer checks.
type cost struct {
	// users and services exist at the same time.
	users, services int
	// historyRows leave out the rows that are written while the operator upgrades.
	historyRows, quotaRows      int
	minutesBefore, minutesAfter int
}

// The amounts are rounded up from runs on reference servers of lines 2.2 and 2.5, with one and three nodes. An upgrade of Nacos 2.2.3
// to 2.5.1 has left 639 rows of history and 15 rows for quotas.
var (
	costOfClients = cost{users: 1, services: 10, historyRows: 30, quotaRows: 5, minutesBefore: 1, minutesAfter: 2}
	// costOfChecks is for one node, and both runs of the checks.
	costOfChecks = cost{users: 30, services: 200, historyRows: 800, quotaRows: 30, minutesBefore: 2, minutesAfter: 2}
)

// rowsPerPublisher are the rows of history in a minute: a client publishes every 5 s, and less often in a long upgrade.
const rowsPerPublisher = 12

// publishers counts a client at each node, and the winner of each round of compare-and-set.
func (f footprint) publishers() int { return f.nodes + 1 }

func (f footprint) cost() cost {
	c := costOfClients
	c.historyRows *= f.publishers()
	if !f.hasChecks {
		return c
	}

	// The checks run at one node after the other, and without the clients.
	c.users = costOfChecks.users
	c.services = costOfChecks.services
	c.historyRows += f.nodes * costOfChecks.historyRows
	c.quotaRows += f.nodes * costOfChecks.quotaRows
	c.minutesBefore += f.nodes * costOfChecks.minutesBefore
	c.minutesAfter += f.nodes * costOfChecks.minutesAfter
	return c
}

// text is what the operator must know before the first write. It stays within 120 columns, apart from the name of the server.
func (f footprint) text(server string) string {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	c := f.cost()

	if f.nodes > 1 {
		server = fmt.Sprintf("the %d nodes of the cluster at %s", f.nodes, server)
	}
	line("This run writes to %s. With --read-only, it writes nothing.", server)
	kinds := "services, instances, namespaces, users, roles and permissions"
	if !f.sparesConfigs {
		kinds = "configurations, " + kinds
	}
	line("  It creates  %s, all with names of its own,", kinds)
	line("              and removes them at the end. At one time: up to %s and %d services.", countUsers(c.users), c.services)
	if f.leftovers > 0 {
		line("  It undoes   the changes that an earlier run has left there (%d).", f.leftovers)
	}
	if f.sparesConfigs {
		line("  It omits    publications: with embedded storage, a restart could then hide your configurations (--disposable).")
	} else {
		line("  What stays  up to %d rows of configuration history, and up to %d more for each minute of your upgrade,",
			c.historyRows, rowsPerPublisher*f.publishers())
		line("              for 30 days by default; up to %d rows in the tables of quotas, for good.", c.quotaRows)
	}
	line("  You wait    up to about %d min before the upgrade, and %d min after it. Busy machines can take three times as long,",
		c.minutesBefore, c.minutesAfter)
	line("              and much data takes longer to read (--read-rate).")
	if f.hasChecks {
		line("Most of this is for the conformance checks, which also load the servers. --no-conformance leaves them out.")
	}
	return b.String()
}

func countUsers(count int) string {
	if count == 1 {
		return "1 user"
	}
	return fmt.Sprintf("%d users", count)
}
