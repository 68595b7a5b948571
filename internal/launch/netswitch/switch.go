// Package netswitch forwards IPv4 packets between hosts, and loses, delays or throttles them by rules.
//
// Packets are lost on the way, as in a real network. A firewall at the sender would tell TCP about each loss, and connections would
// recover much faster than they really do.
package netswitch

import (
	"errors"
	"io"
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
	links   [][]*link // by sender and receiver
	seed    uint64
	rules   atomic.Uint64 // how many were added
	readers sync.WaitGroup
}

// New starts a switch. With the same seed and sequence of rules, it loses the same packets of each link. The capture may be nil.
func New(hosts []Host, seed uint64, capture *Capture) *Switch {
	s := &Switch{hosts: hosts, seed: seed, links: make([][]*link, len(hosts))}
	for i, from := range hosts {
		routes := map[netip.Addr]*link{}
		for _, to := range hosts {
			l := &link{out: to.Device}
			if from.Captured && to.Captured {
				l.capture = capture
			}
			s.links[i] = append(s.links[i], l)
			routes[to.Address] = l
		}
		s.readers.Go(func() { forward(from.Device, routes) })
	}
	return s
}

// forward returns when the device is closed.
func forward(device io.Reader, routes map[netip.Addr]*link) {
	buffer := make([]byte, maxFrame)
	for {
		n, err := device.Read(buffer)
		if err != nil {
			return
		}
		f := frame(buffer[:n])
		if l := routes[f.destination()]; l != nil {
			l.send(f)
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
