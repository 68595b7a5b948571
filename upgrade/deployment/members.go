package deployment

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"
)

// Address is a host with a port.
type Address struct {
	Host string
	Port int
}

func (a Address) String() string { return net.JoinHostPort(a.Host, strconv.Itoa(a.Port)) }

var memberSeparators = strings.NewReplacer(",", " ", `"`, "", "'", "")

// ParseMembers follows EnvUtil.analyzeClusterConf, and also skips quotes. It returns each member once.
func ParseMembers(text string, defaultPort int) (members []Address) {
	isListed := map[Address]bool{}

	for line := range strings.Lines(strings.ToLower(lineEnds.Replace(text))) {
		line, _, _ = strings.Cut(line, "#")

		for entry := range strings.FieldsSeq(memberSeparators.Replace(line)) {
			entry, _, _ = strings.Cut(entry, "?")
			host, digits, err := net.SplitHostPort(entry)
			if err != nil {
				host = strings.Trim(entry, "[]")
			}
			if host == "localhost" {
				host = "127.0.0.1"
			}

			port, _ := strconv.Atoi(digits) // 0 for no number
			member := Address{host, cmp.Or(port, defaultPort)}
			if !isListed[member] {
				members = append(members, member)
			}
			isListed[member] = true
		}
	}
	return members
}

// memberList follows the script of the images, which writes cluster.conf, and then EnvUtil.readClusterConf.
func (s *Server) memberList() Value {
	if servers := s.Variable("NACOS_SERVERS"); s.Node.IsContainer && (servers.Text != "" || servers.IsPartial) {
		return servers
	}

	if strings.TrimSpace(s.Node.members) == "" {
		return s.Value("nacos.member.list")
	}

	text, source := splitUnknown(s.Node.members)
	return Value{Text: text, Doubt: source, IsPartial: source != ""}
}

// Members returns the listed members, if all of them are known.
func (s *Server) Members() []Address { return s.membersAt(s.Facts.MainPort()) }

func (s *Server) membersAt(port int) []Address {
	if list := s.memberList(); !list.IsPartial {
		return ParseMembers(list.Text, port)
	}
	return nil
}

func (s *Server) findMembers(f Facts) Fact {
	var addresses []string
	for _, member := range s.membersAt(f.MainPort()) {
		addresses = append(addresses, member.String())
	}
	slices.Sort(addresses)

	switch {
	case f.Mode.Is(Standalone):
		return Fact{Value: "none"}
	case s.Value("nacos.core.member.lookup.type").Text == "address-server":
		return Fact{Value: "from an address server"}
	case s.Node.hasPeerFinder:
		return Fact{Value: "from the peer finder"}
	case len(addresses) == 0:
		return Fact{DependsOn: cmp.Or(f.Mode.DependsOn, s.memberList().Doubt, s.Node.variablesDoubt(), "a list of the members")}
	}
	return Fact{strings.Join(addresses, " "), s.memberList().Doubt}
}
