package preflight

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

const noHome = "not examined: --home names the directory of a node"

func (u *upgrade) jump() string { return fmt.Sprintf("an upgrade from %s to %s", u.from, u.to) }

func (u *upgrade) path() {
	switch {
	case u.to < v20 && u.from >= v20:
		u.problem("downgrade", "Going back to 1.x loses gRPC clients, and persistent instances unless double write was always on.", u.jump(), "Move the clients to 1.x first, and export the persistent instances.")
	case u.to < u.from:
		u.note("downgrade", "This is a downgrade, for which there are no rules here.", u.jump(), "Rehearse it with nacos-tck upgrade --from … --to ….")
	case u.from < v12 && u.to >= v20:
		u.problem("path", "Versions before 1.2 cannot be upgraded to 2.x.", u.jump(), "Upgrade to 1.4 first.")
	case u.from < v20 && u.to >= v22:
		u.problem("path", "Nacos 2.2 and later do not read the naming data of 1.x: persistent instances are lost without an error.", u.jump(), "Go through 2.0.4 or 2.1.2, or register them again afterwards.")
	case u.from < v20 && u.to == v21 && !u.isSingle():
		u.needs("upgrade-from-1x", "Nacos 2.1 takes over the data of 1.x only if it is told to.", "Set it to true on every node.", "nacos.core.support.upgrade.from.1x")
	}
}

// needs reports properties that must be set.
func (u *upgrade) needs(id, title, next string, properties ...string) {
	if u.Home == nil {
		u.note(id, title, strings.Join(properties, ", ")+" "+noHome, next)
		return
	}
	missing := slices.DeleteFunc(properties, func(name string) bool { return u.Home.Properties[name] != "" && u.Home.Properties[name] != "false" })
	if len(missing) > 0 {
		u.problem(id, title, "application.properties lacks "+strings.Join(missing, ", "), next)
	}
}

func (u *upgrade) health() {
	var trouble, hidden []string
	for _, n := range u.Nodes {
		if len(n.Members) == 0 {
			hidden = append(hidden, n.Address)
		}
		for _, m := range n.Members {
			if m.State != "UP" {
				trouble = append(trouble, fmt.Sprintf("%s sees %s as %s", n.Address, m.Address, m.State))
			}
			groups := m.ExtendInfo.RaftMetaData.MetaDataMap
			for _, name := range slices.Sorted(maps.Keys(groups)) {
				if g := groups[name]; g.ErrMsg != "" || g.Leader == "" {
					trouble = append(trouble, strings.TrimSpace(fmt.Sprintf("the Raft group %s does not work at %s %s", name, m.Address, g.ErrMsg)))
				}
			}
		}
		if first := u.Nodes[0]; n.Version != first.Version {
			trouble = append(trouble, fmt.Sprintf("%s has version %s, %s has %s", first.Address, first.Version, n.Address, n.Version))
		}
	}
	if slices.Sort(trouble); len(trouble) > 0 {
		u.problem("health", "The cluster is not healthy, so stopping a node can stop all.", strings.Join(slices.Compact(trouble), "; "), "Repair it before the upgrade.")
	} else if len(hidden) > 0 {
		u.note("health", "It is not known whether the cluster is healthy.", "no member list at "+strings.Join(hidden, ", "), "Log in as an administrator with --user.")
	}
}

func (u *upgrade) doubleWrite() {
	if u.isSingle() {
		return
	}
	if i := slices.IndexFunc(u.Nodes, func(n Node) bool { return n.DoubleWrite }); i >= 0 && u.from >= v20 && u.reaches(v22) {
		u.problem("double-write", "Double write is on, which 2.2 no longer has.", "doubleWriteEnabled is true at "+u.Nodes[i].Address,
			"Set this switch to false first. There is no way back to 1.x afterwards.")
	}
	if !u.reaches(v20) || u.to >= v22 {
		return
	}
	if len(u.Nodes) > 0 && len(u.Nodes[0].EmptyServices) > 0 {
		empty := u.Nodes[0].EmptyServices
		u.problem("empty-services", "Services without instances keep the cluster in 1.X mode.", fmt.Sprintf("%d, such as %s", len(empty), empty[0]), "Delete them.")
	}
	if u.Home != nil && u.Home.Upgraded {
		u.problem("upgrade-state", "The node would start in 2.0 mode, with empty lists.", "data/upgrade.state says upgraded=true", "Delete this file on every node.")
	}
	u.note("switch-to-2", "gRPC clients and persistent writes can keep some nodes in 1.X mode.", u.jump(), "Start them only when /v1/ns/upgrade/ops/metrics of every node says upgraded.")
}

func (u *upgrade) raftLog() {
	const title = "Nacos 2.0 cannot replay reads in the Raft log of 1.4, and then answers naming requests with 503."
	const next = "Wait for the next Raft snapshot (30 minutes), and watch the first new node for 15 s before you go on."
	switch {
	case !u.reaches(v20) || u.isSingle():
	case u.Home == nil || !u.Home.HasRaftLog:
		u.note("raft-log", title, "logs/protocol-raft.log "+noHome, next)
	case u.Home.LeaderReads > 0:
		u.problem("raft-log", title, fmt.Sprintf("logs/protocol-raft.log has %q %d times", leaderRead, u.Home.LeaderReads), next)
	}
}

func (u *upgrade) identity() {
	if u.reaches(v30) {
		u.needs("server-identity", "Nacos 3 needs a server identity, also without authentication: else the nodes see each other as DOWN once the last old one is gone.",
			"Set the same values on every node.", "nacos.core.auth.server.identity.key", "nacos.core.auth.server.identity.value")
	}
}

func (u *upgrade) settings() {
	if u.reaches(v20) {
		u.note("ports", "Nacos 2 needs two more ports.", u.jump(), "Open the main port + 1000 for clients, and + 1001 between the nodes.")
	}
	if u.from >= v20 && u.reaches(v24) && !u.isSingle() {
		u.note("raft-storage", "A rolling upgrade from 2.2.0 to 2.4.3 has failed on the Raft log.", "alibaba/nacos#14699", "Back up data/protocol on every node.")
	}
	if u.to >= v25 && !u.isSingle() {
		u.note("beta-configurations", `With embedded storage, 2.5.1 and 3.0.3 cannot read beta configurations, and a node can end in its start: "RowMapper must not be null".`, u.jump(), "Stop all beta releases first.")
	}
	if !u.reaches(v30) {
		return
	}
	if u.Home == nil || u.Home.Properties["nacos.core.auth.console.enabled"] != "false" {
		u.needs("token-secret", "Nacos 3 asks administrators to log in, which needs a secret for tokens.", "Set at least 32 bytes in Base64.", "nacos.core.auth.plugin.nacos.token.secret.key")
	}
	for _, p := range []struct{ old, usual, renamed string }{
		{"server.port", "8848", "nacos.server.main.port"}, {"server.servlet.context-path", "/nacos", "nacos.server.contextPath"},
		{"server.servlet.contextPath", "/nacos", "nacos.server.contextPath"},
	} {
		if u.Home != nil && !slices.Contains([]string{"", p.usual}, u.Home.Properties[p.old]) {
			u.needs("renamed-property", "Nacos 3 ignores "+p.old+".", "Give it the value "+u.Home.Properties[p.old]+".", p.renamed)
		}
	}
	if u.from < v25 && !u.isSingle() {
		u.note("embedded-storage", "With embedded storage, a rolling upgrade from 2.3.2 to 3.1.0 has failed: the first new node could not publish, and the second did not start.", u.jump(), "Rehearse it with nacos-tck upgrade --from … --to ….")
	}
	u.note("java", "Nacos 3 needs Java 17, and has its console on port 8080.", u.jump(), "Install that Java, and open the port or set nacos.console.port.")
	if u.to >= v33 {
		u.problem("namespace-migration", `Nacos 3.3 no longer moves configurations from the namespace "" to public.`, u.jump(), "Go through a version from 3.0 to 3.2.")
	} else {
		u.note("namespace-migration", `Nacos 3 copies the configurations of the namespace "" to public, without their history, and does not start if one is in both with different contents.`, "alibaba/nacos#13554", "Look for rows of config_info whose tenant_id is public.")
	}
}

func (u *upgrade) routes() {
	switch {
	case u.reaches(v32):
		u.note("closed-routes", "All v1 and v2 routes are gone, and so are pushes over UDP.", u.jump(), "Move scripts, gateways and health probes to v3, or install nacos-api-legacy-adapter.")
	case u.reaches(v30):
		u.note("closed-routes", "The v2 routes, and the v1 routes of administrators and of the console, answer 410.", u.jump(),
			"Move scripts, gateways and health probes to v3, or set nacos.core.api.compatibility.admin.enabled and ….console.enabled.")
	}
	if u.reaches(v33) && (u.Home == nil || u.Home.Properties["nacos.core.auth.enabled"] == "") {
		u.note("authentication", "Nacos 3.3 asks clients to log in by default.", u.jump(), "Give them accounts, or set nacos.core.auth.enabled=false.")
	}
}

func (u *upgrade) clients() {
	if !u.reaches(v32) {
		return
	}
	const title, next = "Clients of 1.x, and all others that use HTTP v1, no longer work.", "Upgrade them to 2.x or later first."
	if i := slices.IndexFunc(u.Nodes, func(n Node) bool { return n.HTTPClients > 0 }); i >= 0 {
		u.problem("old-clients", title, fmt.Sprintf("clients that register or subscribe over HTTP: %d at %s", u.Nodes[i].HTTPClients, u.Nodes[i].Address), next)
	} else {
		u.note("old-clients", title, "none was seen, but those that only read do not show", next)
	}
}
