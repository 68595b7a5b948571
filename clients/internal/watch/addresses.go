package watch

import (
	"net"
	"slices"
	"strings"
)

// Servers are the addresses of the HTTP ports of a cluster, as host:port.
type Servers []string

// Variables returns the environment variables that give an application the servers, as NAME=value.
//
// Spring and Dubbo take a list. The other names are a custom, and many programs split them at the colon, so they get one server.
func (s Servers) Variables() []string {
	host, port, _ := net.SplitHostPort(s[0])
	list := strings.Join(s, ",")
	dubbo := "nacos://" + s[0]
	if len(s) > 1 {
		dubbo += "?backup=" + strings.Join(s[1:], ",")
	}
	return []string{
		"NACOS_SERVER_ADDR=" + s[0],
		"NACOS_SERVER=" + s[0],
		"NACOS_ADDR=" + s[0],
		"NACOS_ADDRESS=" + s[0],
		"NACOS_HOST=" + host,
		"NACOS_PORT=" + port,
		"NACOS_SERVERS=" + list,
		"SPRING_CLOUD_NACOS_SERVER_ADDR=" + list,
		"SPRING_CLOUD_NACOS_DISCOVERY_SERVER_ADDR=" + list,
		"SPRING_CLOUD_NACOS_CONFIG_SERVER_ADDR=" + list,
		"DUBBO_REGISTRY_ADDRESS=" + dubbo,
	}
}

const listPlaceholder = "{addresses}"

// Expand returns the words of a command with the addresses in place of {address}, {addresses}, {host} and {port}.
func (s Servers) Expand(command []string) []string {
	host, port, _ := net.SplitHostPort(s[0])
	values := map[string]string{"{address}": s[0], listPlaceholder: strings.Join(s, ","), "{host}": host, "{port}": port}
	var pairs []string
	for name, value := range values {
		pairs = append(pairs, "$"+name, "$"+name) // a variable of the shell or of Spring stays
		pairs = append(pairs, name, value)
	}
	replacer := strings.NewReplacer(pairs...)
	expanded := make([]string, len(command))
	for i, word := range command {
		expanded[i] = replacer.Replace(word)
	}
	return expanded
}

// GetsList reports whether a command certainly gets all servers.
func GetsList(command []string) bool {
	return slices.ContainsFunc(command, func(word string) bool {
		return strings.Count(word, listPlaceholder) > strings.Count(word, "$"+listPlaceholder)
	})
}
