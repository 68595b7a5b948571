package dist

import (
	"net/netip"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/session/freeport"
)

const (
	deploymentType     = "nacos.deployment.type"
	consolePort        = "nacos.console.port"
	consoleContextPath = "nacos.console.contextPath"
)

// StartsConsole reports whether a node gets a console with its own port. That is so since Nacos 3, unless the properties or the JVM
// options of the user decide about the console.
func (d *Distribution) StartsConsole(s Settings) bool {
	options := strings.Join(s.JVMOptions, " ")
	for _, name := range []string{deploymentType, consolePort, consoleContextPath} {
		if _, isChosen := s.Properties[name]; isChosen || strings.Contains(options, "-D"+name+"=") {
			return false
		}
	}
	return s.Console && d.Since(3)
}

// ConsoleOf returns the address of the console of the node with a main address.
func ConsoleOf(main netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(main.Addr(), main.Port()+freeport.ConsoleOffset)
}
