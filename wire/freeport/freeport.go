// Package freeport chooses the ports of servers. A port looks free while its server starts or restarts, and Nacos 1.x opens its gRPC ports
// only after an upgrade. A reservation keeps other servers from choosing such a port.
package freeport

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"runtime"
	"strconv"
	"sync"
	"syscall"

	"github.com/nacos-tck/nacos-tck/internal/neterror"
	"github.com/nacos-tck/nacos-tck/wire"
)

// ConsoleOffset is added to the main port for the console of Nacos 3, which has no fixed relation to the other ports.
const ConsoleOffset = 2

// Offsets lead from the main port to all ports of a server.
var Offsets = []int{0, ConsoleOffset, wire.GRPCOffset, wire.ClusterOffset, wire.RaftOffset}

// With a main port in this range, all ports of a server are below the ports that systems give to outgoing connections (from 32768 on).
// Closed connections occupy their ports for a minute, and a load test has thousands of them.
const first, last = 11000, 28998

// reserved has each reserved port of this process as a key.
var reserved sync.Map

// Reservation holds all ports of one server. It does not keep a server from listening there.
type Reservation struct {
	// Port is the main port.
	Port int

	releases []func()
}

// Reserve chooses ports that no other reservation has: in this process and, on Linux, in any other process.
// It calls try with one main port after the other, until try returns nil.
func Reserve(try func(port int) error) (*Reservation, error) {
	const attempts = 200

	problem := errors.New("other servers have reserved them")
	for range attempts {
		r, isReserved := reserve(first + rand.IntN(last-first+1))
		if !isReserved {
			continue
		}

		problem = try(r.Port)
		if problem == nil {
			return r, nil
		}
		r.Release()
	}
	return nil, fmt.Errorf("expected free ports for a server, found none between %d and %d: %w", first, last, problem)
}

func reserve(mainPort int) (_ *Reservation, isReserved bool) {
	r := &Reservation{Port: mainPort}
	for _, offset := range Offsets {
		if !r.add(mainPort + offset) {
			r.Release()
			return nil, false
		}
	}
	return r, true
}

// add reserves one port.
func (r *Reservation) add(port int) (isReserved bool) {
	_, isTaken := reserved.LoadOrStore(port, true)
	if isTaken {
		return false
	}
	r.releases = append(r.releases, func() { reserved.Delete(port) })

	if runtime.GOOS != "linux" {
		return true
	}

	// Like a port, an abstract socket belongs to a network namespace, and ends with its process.
	socket, err := net.ListenPacket("unixgram", "@nacos-tck/port/"+strconv.Itoa(port))
	if err != nil {
		return !neterror.Is(err, syscall.EADDRINUSE) // a sandbox may forbid such sockets
	}
	r.releases = append(r.releases, func() { socket.Close() })
	return true
}

// Release ends the reservation. It does nothing if r is nil or has been released.
func (r *Reservation) Release() {
	if r == nil {
		return
	}

	for _, release := range r.releases {
		release()
	}
	r.releases = nil
}
