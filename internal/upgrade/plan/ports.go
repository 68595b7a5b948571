package plan

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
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

type hostPort struct {
	host string
	port int
}

func (a hostPort) String() string { return net.JoinHostPort(a.host, strconv.Itoa(a.port)) }

// readMembers reads conf/cluster.conf, which most single servers lack.
func (h *Home) readMembers(dir string) {
	text, err := spring.ReadText(filepath.Join(dir, "conf", "cluster.conf"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		h.unread = append(h.unread, "the ports of the members: "+err.Error())
	}

	h.members = text
}

// parseMembers follows EnvUtil.analyzeClusterConf. It returns each member once.
func parseMembers(text string, defaultPort int) (members []hostPort) {
	isListed := map[hostPort]bool{}
	for line := range strings.Lines(strings.ToLower(text)) {
		line, _, _ = strings.Cut(line, "#")
		for entry := range strings.FieldsSeq(strings.ReplaceAll(line, ",", " ")) {
			entry, _, _ = strings.Cut(entry, "?")
			host, port, err := net.SplitHostPort(entry)
			if err != nil {
				host = strings.Trim(entry, "[]")
			}
			if host == "localhost" {
				host = "127.0.0.1"
			}

			member := hostPort{host, portOr(port, defaultPort)}
			if !isListed[member] {
				members = append(members, member)
			}
			isListed[member] = true
		}
	}

	return members
}

func portOr(text string, byDefault int) int {
	port, _ := strconv.Atoi(text) // 0 for no number
	return cmp.Or(port, byDefault)
}

// memberAddresses does not use the addresses of --target, which can be tunnels or published ports of containers.
func (u transition) memberAddresses() []hostPort {
	var listed string
	for _, n := range u.Nodes {
		for _, m := range n.Members {
			listed += m.Address + "\n"
		}
	}

	if u.Home != nil && u.single() != yes {
		listed = cmp.Or(listed, u.Home.members, u.Home.certain["NACOS_SERVERS"], u.property("nacos.member.list").text)
	}

	return parseMembers(cmp.Or(listed, "localhost"), portOr(u.property("nacos.server.main.port", "server.port").text, 8848))
}

// conflictingPorts judges all ports that the new version takes on each host.
func conflictingPorts(u transition, _ []string) (truth, string) {
	members := u.memberAddresses()
	takenBy := map[hostPort]string{}
	var conflicts []string
	for _, derived := range derivedPorts {
		if u.to.line() < derived.since {
			continue
		}

		// Running nodes have got their ports, and an earlier step has reported its conflicts.
		isSettled := u.from.line() >= derived.since && (!u.first || u.members() > 0)
		for _, m := range members {
			address := hostPort{m.host, m.port + derived.offset}
			use := fmt.Sprintf("%s for %s", m, derived.purpose)
			switch {
			case isSettled:
			case address.port < 1 || address.port > math.MaxUint16:
				conflicts = append(conflicts, fmt.Sprintf("port %d does not exist, and is needed by %s", address.port, use))
			case takenBy[address] != "":
				conflicts = append(conflicts, fmt.Sprintf("port %d is needed by %s, and by %s", address.port, takenBy[address], use))
			}
			takenBy[address] = use
		}
	}

	isBroken, ofConsoles := u.consoleConflicts(members, takenBy)

	return max(truthOf(len(conflicts) > 0), isBroken), ListItems(append(conflicts, ofConsoles...))
}

// consoleConflicts knows the port of only one console. If that port is the default, the other nodes are taken to have the default too.
func (u transition) consoleConflicts(members []hostPort, takenBy map[hostPort]string) (truth, []string) {
	if u.from.line() >= consoleSince || u.to.line() < consoleSince {
		return no, nil
	}

	setting := u.property("nacos.console.port")
	port := portOr(setting.text, 8080)
	hasConsole := map[string]bool{}
	var conflicts []string
	for _, m := range members {
		if use := takenBy[hostPort{m.host, port}]; use != "" {
			conflicts = append(conflicts, fmt.Sprintf("port %d is needed by %s, and by the console of %s", port, use, m))
		} else if hasConsole[m.host] {
			conflicts = append(conflicts, fmt.Sprintf("port %d is needed by each console on %s that has no port of its own", port, m.host))
		}
		hasConsole[m.host] = true
	}

	// Each container can have a separate network for its console.
	isContainer := u.Home != nil && len(u.Home.environment) > 0
	isCertain := setting.doubt == "" && ((!setting.isSet && !isContainer) || len(conflicts) == len(members))

	return min(truthOf(len(conflicts) > 0), max(maybe, truthOf(isCertain))), slices.Compact(conflicts)
}
