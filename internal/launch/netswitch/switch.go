// Package netswitch forwards IPv4 packets between hosts, and loses, delays or throttles them by rules.
//
// Packets are lost on the way, as in a real network. A firewall at the sender would tell TCP about each loss, and connections would
// recover much faster than they really do.
package netswitch

import (
	"errors"
	"io"
	"maps"
	"net/netip"
	"sync"
	"sync/atomic"
)

// Host is connected to the switch.
type Host struct {
	Address netip.Addr
	// Device reads and writes one Ethernet frame with each call.
	Device io.ReadWriteCloser
	// Captured selects the host for the capture, which gets the packets between such hosts.
	Captured bool
}

// Switch connects hosts. Its methods are safe for concurrent use.
type Switch struct {
	hosts   []Host
	links   [][]*link                          // by sender and receiver
	routes  atomic.Pointer[map[netip.Addr]int] // the index of the host at each address
	seed    uint64
	rules   atomic.Uint64 // how many were added
	readers sync.WaitGroup
}

// New starts a switch. With the same seed and sequence of rules, it loses the same packets of each link. The capture may be nil.
func New(hosts []Host, seed uint64, capture *Capture) *Switch {
	s := &Switch{hosts: hosts, seed: seed, links: make([][]*link, len(hosts))}
	routes := map[netip.Addr]int{}
	for i, from := range hosts {
		routes[from.Address] = i
		for _, to := range hosts {
			l := &link{out: to.Device}
			if from.Captured && to.Captured {
				l.capture = capture
			}
			s.links[i] = append(s.links[i], l)
		}
	}

	s.routes.Store(&routes)
	for i := range hosts {
		s.readers.Go(func() { s.forward(i) })
	}
	return s
}

// Move gives a host another address. Packets to its earlier address are lost. Calls of Move must not overlap.
func (s *Switch) Move(host int, address netip.Addr) {
	routes := maps.Clone(*s.routes.Load())
	maps.DeleteFunc(routes, func(_ netip.Addr, other int) bool { return other == host })
	routes[address] = host
	s.routes.Store(&routes)
}

// forward sends the packets of a host on. It returns when the device is closed.
func (s *Switch) forward(from int) {
	buffer := make([]byte, maxFrame)
	for {
		n, err := s.hosts[from].Device.Read(buffer)
		if err != nil {
			return
		}

		f := frame(buffer[:n])
		if to, exists := (*s.routes.Load())[f.destination()]; exists {
			s.links[from][to].send(f)
		}
	}
}

// Close closes the devices. Packets on their way are lost.
func (s *Switch) Close() (err error) {
	for _, h := range s.hosts {
		err = errors.Join(err, h.Device.Close())
	}
	s.readers.Wait()
	return err
}
