package process

import (
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/wire"
)

// ConsoleOffset is added to the main port for the console of Nacos 3, which has no fixed relation to the other ports.
const ConsoleOffset = 2

// FreePorts returns a main port for which all ports of a server are free on 127.0.0.1.
func FreePorts() (int, error) {
	const first, last, tries = 12000, 30000, 200
	for range tries {
		port := first + rand.IntN(last-first)
		if AllFree(port) {
			return port, nil
		}
	}
	return 0, errors.New("expected a free set of ports between 11000 and 31001 on 127.0.0.1, found none; stop the programs that use them")
}

// AllFree reports whether all ports of a server with this main port are free on 127.0.0.1.
func AllFree(port int) bool {
	for _, offset := range []int{0, ConsoleOffset, wire.GRPCOffset, wire.ClusterOffset, wire.RaftOffset} {
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port+offset)))
		if err != nil {
			return false
		}
		l.Close()
	}
	return true
}

// FreeAddress returns an address on 127.0.0.1 whose ports neither a program has, nor a server that will start at a taken address.
func FreeAddress(taken ...netip.AddrPort) (netip.AddrPort, error) {
	for {
		port, err := FreePorts()
		overlaps := func(other netip.AddrPort) bool {
			distance := port - int(other.Port())
			return max(distance, -distance)%wire.GRPCOffset <= ConsoleOffset // a server has ports at -1000, 0, 2, 1000 and 1001
		}
		if err != nil || !slices.ContainsFunc(taken, overlaps) {
			return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), uint16(port)), err
		}
	}
}
