package plan

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

const (
	noHome   = "not examined: --home names the directory of a node"
	noSchema = "not examined: --schema names the output of mysqldump --no-data"
)

// probe reports whether the deployment has what a rule warns of, and gives the evidence. It gets the names of the rule.
type probe func(u transition, names []string) (truth, string)

var probes = map[string]probe{
	"unhealthy": unhealthy, "naming data": namingData, "HTTP clients": httpClients,
	"no member list": atNodes(func(n Node) (bool, string) { return len(n.Members) == 0, "no member list" }),
	"double write":   atNodes(func(n Node) (bool, string) { return n.DoubleWrite, "doubleWriteEnabled is true" }),
	"1.X mode":       atNodes(func(n Node) (bool, string) { return n.notUpgraded != "", n.notUpgraded }),
	"empty services": emptyServices, "changed switches": changedSwitches,

	"conflicting tenants": inConfigs(maybe, conflictingTenants), "tenant public": inConfigs(no, configsWith(hasTenantPublic)),
	"tags in the default namespace": inConfigs(no, configsWith(hasTagsInDefaultNamespace)), "differing in case": inConfigs(no, differingInCase),

	"lost variables": lostVariables,

	"foreign plugins": foreignPlugins, "other database": otherDatabase, "login system": loginSystem,

	"leader reads": leaderReads, "RocksDB tables": rocksDBTables,
	"upgrade.state": func(u transition, _ []string) (truth, string) {
		return truthOf(u.Home != nil && u.Home.Upgraded), "data/upgrade.state says upgraded=true"
	},

	"Raft identity state": func(u transition, _ []string) (truth, string) {
		return truthOf(u.Home != nil && u.Home.demandsRaftIdentity), "data/" + upgradefacts.RaftIdentityState + " exists"
	},

	"published value": publishedValue, "old Java": oldJava, "new address": newAddress, "served metrics": servedMetrics,

	"missing in schema": missingInSchema, "no default": noDefault, "ignores case": ignoresCase,
	"unused in schema": unusedInSchema, "conflicting ports": conflictingPorts,

	"changed facts": changedFacts,
}

// some keeps the evidence short, whatever servers send.
func some(items []string, separator string) string {
	const most = 3
	var shown []string
	for _, item := range items[:min(len(items), most)] {
		line, _, _ := strings.Cut(item, "\n")
		shown = append(shown, plaintext.Cut(strings.TrimSpace(line), 240))
	}
	if len(items) > most {
		shown = append(shown, fmt.Sprintf("and %d more", len(items)-most))
	}
	return strings.Join(shown, separator)
}

func atNodes(test func(Node) (bool, string)) probe {
	return func(u transition, _ []string) (truth, string) {
		var seen []string
		for _, n := range u.Nodes {
			if found, evidence := test(n); found {
				seen = append(seen, n.Address+": "+evidence)
			}
		}
		return truthOf(len(seen) > 0), some(seen, "; ")
	}
}

// stackFrames matches a Java stack trace that has no line breaks.
var stackFrames = regexp.MustCompile(`(?s)(\bat )?[\w.$/<>]+\(\w+\.java:\d+\).*`)

func unhealthy(u transition, _ []string) (truth, string) {
	var trouble []string
	for _, n := range u.Nodes {
		for _, m := range n.Members {
			if m.State != "UP" {
				trouble = append(trouble, fmt.Sprintf("%s sees %s as %s", n.Address, m.Address, m.State))
			}
		}
		for _, phrase := range members.DescribeGroups(members.StoppedGroupsIn(n.Members)) {
			trouble = append(trouble, stackFrames.ReplaceAllString(phrase, ""))
		}
		if first := u.Nodes[0]; n.Version != first.Version {
			trouble = append(trouble, fmt.Sprintf("%s has version %s, %s has %s", first.Address, first.Version, n.Address, n.Version))
		}
	}
	slices.Sort(trouble)
	return truthOf(len(trouble) > 0), some(slices.Compact(trouble), "; ")
}

func namingData(u transition, _ []string) (truth, string) {
	var n Node
	switch {
	case len(u.Nodes) > 0:
		n = u.Nodes[0]
	case u.Data != nil:
		n = nodeInData(u.Data)
	default:
		return maybe, "the services were not examined"
	}
	evidence := fmt.Sprintf("persistent instances: %d, services with metadata or a threshold: %d", n.persistent, n.customized)
	found := truthOf(n.persistent+n.customized > 0)
	if !n.counted {
		return max(found, maybe), evidence + ", but not all services could be read"
	}
	return found, evidence
}

// httpClients prefers the inventory, which names the clients, to the counters of the nodes.
func httpClients(u transition, _ []string) (truth, string) {
	var hosts, unseen []string
	if u.Data != nil {
		unseen = u.Data.UnseenClients()
		for _, h := range u.Data.ClientHosts(snapshot.OverHTTP) {
			hosts = append(hosts, snapshot.DescribeHost(h))
		}
	}
	if len(hosts) > 0 {
		return yes, fmt.Sprintf("hosts: %d; %s", len(hosts), ListItems(hosts))
	}

	for _, n := range u.Nodes {
		if n.HTTPClients > 0 {
			return yes, fmt.Sprintf("clients that register or subscribe over HTTP: %d at %s", n.HTTPClients, n.Address)
		}
	}
	return maybe, strings.Join(append([]string{"none was seen, but those that only read do not show"}, unseen...), "; ")
}

func leaderReads(u transition, _ []string) (truth, string) {
	if u.Home == nil || !u.Home.HasRaftLog {
		return maybe, "logs/protocol-raft.log " + noHome
	}
	return truthOf(u.Home.LeaderReads > 0), fmt.Sprintf("logs/protocol-raft.log has %q %d times", leaderRead, u.Home.LeaderReads)
}

// rocksDBTables assumes the danger, because no plan sees the files of all nodes as they will be at the upgrade.
func rocksDBTables(u transition, _ []string) (truth, string) {
	switch {
	case u.Home == nil:
		return yes, "data/protocol was not examined, but every node that has ever restarted has such *.sst files"
	case u.Home.raftTables == 0:
		return yes, "--home shows no *.sst file in data/protocol, but each node makes them at its next restart"
	}
	return yes, fmt.Sprintf("*.sst files in data/protocol: %d", u.Home.raftTables)
}

func missingProperty(u transition, names []string) (all []cause) {
	for _, name := range names {
		v := u.property(name)
		all = append(all, u.demand(v, v.text == ""))
	}
	return all
}

// demand returns the cause for a property that needs a value. A value under an earlier name is best kept, because tokens then stay valid.
func (u transition) demand(v value, isMissing bool) cause {
	wanted := u.wanted(v.name)
	isRenamed := false
	for _, r := range upgradefacts.Renames("", u.to.inTable()) {
		if r.New == v.name && u.property(r.Old).text != "" {
			wanted = valueOfOther(r.Old)
			isRenamed = slices.Contains(upgradefacts.Renames(u.from.inTable(), u.to.inTable()), r)
		}
	}

	c := cause{name: u.settingName(v.name), edits: u.set(v.name, wanted), isRenamed: isRenamed}
	c.holds, c.evidence = v.judge(isMissing, u.notSet(v.name))
	return c
}

// wrongSwitch returns a finder for a property that must not have a value. The runbook for containers demands it as an option of Java.
func wrongSwitch(wrong bool) finder {
	return func(u transition, names []string) []cause {
		v := u.property(names...)
		c := cause{name: v.name, edits: u.set(v.name, strconv.FormatBool(!wrong))}
		c.holds, c.evidence = v.judge((v.isOn(false) == yes) == wrong, "is "+strconv.FormatBool(wrong))

		if u.isDefined() {
			c.edits = nil // see editOptions
		}
		return []cause{c}
	}
}

// notSet also names the variable with which the new image sets a property.
func (u transition) notSet(property string) string {
	row, _ := upgradefacts.FindProperty(property)
	if variable := row.VariableIn(u.to.inTable()); variable != "" && u.Home != nil && u.after.Node.HasImageProperties() {
		return "is not set (" + variable + ")"
	}
	return "is not set"
}

// servedMetrics finds an old server with the route /actuator/prometheus.
func servedMetrics(u transition, _ []string) (truth, string) {
	const property = "management.endpoints.web.exposure.include"
	if u.Home == nil {
		return maybe, property + " " + noHome
	}

	exposed := effectiveText(u.before, property)
	return truthOf(strings.Contains(exposed, "prometheus") || strings.Contains(exposed, "*")), property + " exposes the route"
}

// definition returns that of "table" or "table.column", or "".
func (u transition) definition(name string) string {
	table, column, isColumn := strings.Cut(name, ".")
	if !isColumn {
		return u.Schema[table]
	}

	t := parseTable(u.Schema[table])

	return t.column(column)
}

func missingInSchema(u transition, names []string) (truth, string) {
	if u.Schema == nil {
		return maybe, strings.Join(names, ", ") + " " + noSchema
	}
	missing := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return u.definition(name) != "" })
	return truthOf(len(missing) > 0), "the schema lacks " + strings.Join(missing, ", ")
}

func noDefault(u transition, names []string) (truth, string) {
	found := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		column := u.definition(name)
		return !strings.Contains(column, "not null") || strings.Contains(column, "default")
	})
	return truthOf(len(found) > 0), strings.Join(found, ", ")
}
