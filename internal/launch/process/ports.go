package process

import (
	"errors"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"sync"

	"github.com/nacos-tck/nacos-tck/wire"
)

// ConsoleOffset is added to the main port for the console of Nacos 3, which has no fixed relation to the other ports.
const ConsoleOffset = 2

// portOffsets lead from the main port to all ports of a server.
var portOffsets = []int{0, ConsoleOffset, wire.GRPCOffset, wire.ClusterOffset, wire.RaftOffset}

// sharePort reports whether the servers with two main ports have a port in common.
func sharePort(a, b int) bool {
	return slices.ContainsFunc(portOffsets, func(offset int) bool { return slices.Contains(portOffsets, a+offset-b) })
}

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
	for _, offset := range portOffsets {
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port+offset)))
		if err != nil {
			return false
		}
		l.Close()
	}
	return true
}

// recent has the last results of FreeAddress. Their ports look free while their servers start or restart.
var recent struct {
	sync.Mutex
	addresses [32]netip.AddrPort
	count     int
}

// FreeAddress returns an address on 127.0.0.1 whose ports neither a program has, nor a server that will start at a taken or a recently
// returned address.
func FreeAddress(taken ...netip.AddrPort) (netip.AddrPort, error) {
	recent.Lock()
	defer recent.Unlock()

	address, err := freeAddressBeside(slices.Concat(taken, recent.addresses[:]))
	recent.addresses[recent.count%len(recent.addresses)] = address
	recent.count++
	return address, err
}

func freeAddressBeside(taken []netip.AddrPort) (netip.AddrPort, error) {
	for {
		port, err := FreePorts()
		overlaps := func(other netip.AddrPort) bool { return sharePort(port, int(other.Port())) }
		if err != nil || !slices.ContainsFunc(taken, overlaps) {
			return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), uint16(port)), err
		}
	}
}
