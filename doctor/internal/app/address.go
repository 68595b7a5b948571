package app

import (
	"regexp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/redact"
)

var (
	isDefaultServer = regexp.MustCompile(`^(http://)?(127\.0\.0\.1|localhost)(:8848)?$`)
	// plainAddress matches one server, as the Java client accepts it.
	plainAddress = regexp.MustCompile(`^(https?://)?(\[[0-9a-fA-F:.]+\]|[\w.-]+)(:\d+)?$`)
)

// withPorts returns the servers in a setting without repetitions, each with the port that the client uses. It returns "" if one is wrong.
func (a *application) withPorts(setting, written string) string {
	var servers []string
	masked := redact.Command(written) // a password can have separators, and an address with one is wrong in any case
	for _, server := range strings.FieldsFunc(masked, func(r rune) bool { return r == ',' || r == ';' }) {
		parts := plainAddress.FindStringSubmatch(a.withoutIgnoredPath(setting, strings.TrimSpace(server)))
		if parts == nil {
			a.wrongAddress("The address of the server is not of the form host:port.", setting+" has "+server+".",
				"Write only the host and the port, with an ASCII colon and without a path such as /nacos, which clients add themselves. "+
					"In a .properties file, quotes and comments are part of the value.")
			return ""
		}
		if parts[3] == "" {
			parts[0] += a.defaultPort(parts[1])
		}
		servers = lists.AppendNew(servers, parts[0])
	}
	return strings.Join(servers, ",")
}

// withoutIgnoredPath removes a path that may do no harm: for gRPC, clients use 8848 in place of a port that is no number, such as
// "8848/nacos". Source: RpcClient.resolveServerInfo of 2.0.4 to 3.0.3.
func (a *application) withoutIgnoredPath(setting, server string) string {
	host, _, hasPath := strings.Cut(server, ":8848/")
	isOldClient := a.clientVersion != "" && !libraries.IsAtLeast(a.clientVersion, 2, 0, 4)
	if !hasPath || isOldClient {
		return server
	}
	a.addUncertain("app-address", "The address of the server has a path, with which logins and other requests over HTTP can fail.",
		setting+" has "+server+". Over gRPC, clients since 2.0.4 ignore a path after the port 8848.",
		"Write only the host and the port.")
	return host + ":8848"
}

// defaultPort returns the port that the client adds to an address with a scheme such as "http://", or without one.
func (a *application) defaultPort(scheme string) string {
	if libraries.Major(a.clientVersion) != 1 || scheme == "" {
		return ":8848"
	}
	return map[string]string{"http://": ":80", "https://": ":443"}[scheme]
}

// listSeparators looks for a list of servers that the client splits wrongly. Clients choose a server at random, so the application may
// work after some starts. Sources: ServerListManager and NamingProxy of 1.2.1 to 2.4.3, and PropertiesListProvider.
func (a *application) listSeparators(p prefixes, written string) {
	const next = "Separate the servers with commas, without spaces."
	isTolerant := libraries.IsAtLeast(a.clientVersion, 2, 5) || (p != discoveryPrefixes && libraries.IsAtLeast(a.clientVersion, 2, 0, 3))
	if a.clientVersion == "" || isTolerant {
		return
	}

	evidence := "The client for " + p.purpose + " has version " + a.clientVersion + " and the address " + redact.Command(written) + "."
	switch {
	case strings.Contains(written, ";"):
		a.addUncertain("app-address", "The client takes servers with a semicolon between them for one address.", evidence, next)
	case strings.Contains(strings.TrimSpace(written), " "):
		a.addUncertain("app-address", "The client takes a space in the list of servers for a part of an address.", evidence, next)
	case p == discoveryPrefixes && libraries.Major(a.clientVersion) == 1 && strings.HasSuffix(written, ",") && strings.Count(written, ",") == 1:
		a.addUncertain("app-address", "The client takes the comma after its only server for a part of the port.", evidence, "Remove the comma.")
	}
}

// addressWithPath matches a list of servers of which one has a path, or only a slash after its port.
var addressWithPath = regexp.MustCompile(`[^:/]/`)

// slashAfterContextPath looks for a context path such as /nacos/, to which the Java client appends a second slash.
func (a *application) slashAfterContextPath(setting, path string) {
	if path != "/" && strings.HasSuffix(path, "/") {
		a.addUncertain("app-address", "The context path ends with a slash, with which logins and other requests over HTTP can fail.",
			setting+" is "+path+", so the client sends requests to "+path+"/v1.", "Remove the last slash.")
	}
}

// urlWithoutPort matches an entry such as http://nacos in a list of servers.
var urlWithoutPort = regexp.MustCompile(`https?://[\w.-]+\s*($|[,;])`)
