package session

import (
	"net"
	"strconv"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Address returns the gRPC address of a node: the known one, or else the one that clients derive from the main port. A node of 1.x
// has none at first, and opens that port after its upgrade.
func Address(httpAddress, known string) string {
	host, port, _ := net.SplitHostPort(httpAddress)
	number, err := strconv.Atoi(port)
	if known != "" || err != nil {
		return known
	}
	return net.JoinHostPort(host, strconv.Itoa(number+wire.GRPCOffset))
}
