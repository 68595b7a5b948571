package process

import (
	"net"
	"net/netip"
	"strconv"
	"sync"

	"github.com/nacos-tck/nacos-tck/internal/session/freeport"
)

// recent has the last reservations of FreePorts, whose callers do not say when a server has ended.
var recent struct {
	sync.Mutex
	reservations [64]*freeport.Reservation
	count        int
}

// FreePorts returns a main port for which all ports of a server are free on 127.0.0.1.
func FreePorts() (int, error) {
	reservation, err := freeport.Reserve(tryPorts)
	if err != nil {
		return 0, err
	}

	recent.Lock()
	defer recent.Unlock()

	oldest := recent.count % len(recent.reservations)
	recent.reservations[oldest].Release()
	recent.reservations[oldest] = reservation
	recent.count++
	return reservation.Port, nil
}

// FreeAddress returns 127.0.0.1 with a port of FreePorts.
func FreeAddress() (netip.AddrPort, error) {
	port, err := FreePorts()
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), uint16(port)), err
}

// AllFree reports whether all ports of a server with this main port are free on 127.0.0.1.
func AllFree(port int) bool { return tryPorts(port) == nil }

func tryPorts(mainPort int) error {
	for _, offset := range freeport.Offsets {
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(mainPort+offset)))
		if err != nil {
			return err
		}
		l.Close()
	}
	return nil
}
