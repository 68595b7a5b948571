package plan

import (
	"cmp"
	"fmt"
	"math"
	"net"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/upgrade/deployment"
)

// PortConflict is the id of the finding that nodes cannot get their ports.
const PortConflict = "port-conflict"

// derivedPorts follow from the main port. Sources: MemberUtil, GrpcSdkServer and GrpcClusterServer.
var derivedPorts = []struct {
	purpose string
	offset  int
	since   Version
}{
	{"HTTP", 0, 0}, {"Raft", -1000, 103}, {"gRPC of clients", 1000, 200}, {"gRPC between nodes", 1001, 200},
}

const consoleSince Version = 300

func portOr(text string, byDefault int) int {
	port, _ := strconv.Atoi(text) // 0 for no number
	return cmp.Or(port, byDefault)
}

// memberAddresses does not use the addresses of --target, which can be tunnels or published ports of containers.
func (u transition) memberAddresses() []deployment.Address {
	var listed string
	for _, n := range u.Nodes {
		for _, m := range n.Members {
			listed += m.Address + "\n"
		}
	}

	var facts deployment.Facts
	if u.Home != nil {
		facts = u.after.Facts
		if inFiles := u.after.Members(); listed == "" && len(inFiles) > 0 && u.single() != yes {
			return inFiles
		}
	}
	return deployment.ParseMembers(cmp.Or(listed, "localhost"), facts.MainPort())
}

// conflictingPorts judges all ports that the new version takes on each host.
func conflictingPorts(u transition, _ []string) (truth, string) {
	members := u.memberAddresses()
	takenBy := map[deployment.Address]string{}
	var conflicts []string
	for _, derived := range derivedPorts {
		if u.to.line() < derived.since {
			continue
		}

		// Running nodes have got their ports, and an earlier step has reported its conflicts.
		isSettled := u.from.line() >= derived.since && (!u.first || u.members() > 0)
		for _, m := range members {
			address := deployment.Address{Host: m.Host, Port: m.Port + derived.offset}
			use := fmt.Sprintf("%s for %s", m, derived.purpose)
			switch {
			case isSettled:
			case address.Port < 1 || address.Port > math.MaxUint16:
				conflicts = append(conflicts, fmt.Sprintf("port %d does not exist, and is needed by %s", address.Port, use))
			case takenBy[address] != "":
				conflicts = append(conflicts, fmt.Sprintf("port %d is needed by %s, and by %s", address.Port, takenBy[address], use))
			}
			takenBy[address] = use
		}
	}

	isBroken, ofConsoles := u.consoleConflicts(members, takenBy)

	return max(truthOf(len(conflicts) > 0), isBroken), ListItems(append(conflicts, ofConsoles...))
}

// consoleConflicts knows the port of only one console. If that port is the default, the other nodes are taken to have the default too.
func (u transition) consoleConflicts(members []deployment.Address, takenBy map[deployment.Address]string) (truth, []string) {
	isSettled := u.from.line() >= consoleSince && (!u.first || u.members() > 0)
	if isSettled || !u.hasConsole() {
		return no, nil
	}

	setting := u.property("nacos.console.port")
	port := portOr(setting.text, 8080)
	hasConsole := map[string]bool{}
	var conflicts []string
	for _, m := range members {
		if use := takenBy[deployment.Address{Host: m.Host, Port: port}]; use != "" {
			conflicts = append(conflicts, fmt.Sprintf("port %d is needed by %s, and by the console of %s", port, use, m))
		} else if hasConsole[m.Host] {
			conflicts = append(conflicts, fmt.Sprintf("port %d is needed by each console on %s that has no port of its own", port, m.Host))
		}
		hasConsole[m.Host] = true
	}

	// Each container can have a separate network for its console.
	isContainer := u.Home != nil && u.after.Node.IsContainer
	isCertain := setting.doubt == "" && ((!setting.isSet && !isContainer) || len(conflicts) == len(members))

	return min(truthOf(len(conflicts) > 0), max(maybe, truthOf(isCertain))), slices.Compact(conflicts)
}

// unpublishedPorts takes the port that must be reachable wherever the main port of a container is: that of the "clients", the "nodes"
// or the "console". Clients and nodes compute their port from the main port that they see.
func unpublishedPorts(u transition, names []string) (gaps []cause) {
	if u.Home == nil || (names[0] == "nodes" && !u.hasMembersElsewhere()) {
		return nil
	}

	main := u.after.Facts.MainPort()
	offset, isComputed := map[string]int{"clients": 1000, "nodes": 1001}[names[0]]
	inner := main + offset
	if !isComputed {
		inner = portOr(u.property("nacos.console.port").text, 8080)
	}

	// One complete Service is enough. Another Service of its kind may be only for the console.
	isServed := map[string]bool{}
	for _, e := range u.after.Node.Exposures {
		for _, outer := range e.Ports[inner] {
			isServed[e.Kind] = isServed[e.Kind] || !isComputed || slices.Contains(e.Ports[main], outer-offset)
		}
	}

	for _, e := range u.after.Node.Exposures {
		published := e.Ports[inner]
		for _, outer := range e.Ports[main] {
			wanted := "<a free port>"
			if isComputed && outer != 0 {
				wanted = strconv.Itoa(outer + offset)
			}
			c := cause{name: fmt.Sprint("port ", inner), holds: yes}

			switch {
			case isServed[e.Kind]:
			case len(published) == 0 && e.Ports[0] == nil:
				c.evidence = fmt.Sprintf("%s publishes port %d, and not %d", e.Name, main, inner)
				c.edits = u.publish(Add, e, inner, wanted)
				gaps = append(gaps, c)
			case !isComputed || outer == 0 || len(published) == 0 || slices.Contains(published, 0):
			case !slices.Contains(published, outer+offset):
				c.evidence = fmt.Sprintf("%s publishes port %d as %d, so %d must be %s, and is %d", e.Name, main, outer, inner, wanted, published[0])
				c.edits = u.publish(Change, e, inner, wanted)
				gaps = append(gaps, c)
			}
		}
	}
	return gaps
}

func (u transition) publish(action Action, e deployment.Exposure, inner int, outer string) []Edit {
	name := fmt.Sprint("port ", inner)
	if u.after.Node.Definition.Kind == deployment.ComposeService {
		return u.editKey(action, "ports", name, fmt.Sprintf(`- "%s%s:%d"`, e.Interface, outer, inner))
	}

	line := fmt.Sprintf("- {name: tcp-%d, port: %s, targetPort: %[1]d}", inner, outer)
	if e.Kind == "host" {
		line = fmt.Sprintf("port %d on the node as %s", inner, outer)
	}
	return []Edit{{Position: deployment.Position{File: e.Name, Within: "ports"}, Action: action, Name: name, Text: line}}
}

// hasMembersElsewhere reports whether the members have IP addresses, and are more than the containers of the home.
func (u transition) hasMembersElsewhere() bool {
	members := u.after.Members()
	return len(members) > max(1, len(u.Home.nodes)) && net.ParseIP(members[0].Host) != nil
}

// unreachableMembers names the port of Raft if the members on other hosts reach the main port of a container, and not that port.
func (u transition) unreachableMembers() (parts []string) {
	main := u.after.Facts.MainPort()
	raft := main - 1000
	isOnSeveralHosts := u.after.Node.Definition.Kind == deployment.ComposeService && len(u.after.Members()) > len(u.Home.nodes)

	for _, e := range u.after.Node.Exposures {
		if isOnSeveralHosts && u.single() != yes && len(e.Ports[main]) > 0 && len(e.Ports[raft]) == 0 {
			parts = append(parts, fmt.Sprintf("port %d of Raft, which is not published for the other members", raft))
		}
	}
	return parts
}
