package location

import (
	"encoding/binary"
	"encoding/hex"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
)

// socket is one end of an established TCP connection.
type socket struct {
	ends
	inode string
}

// sockets are those of the network namespace of this process.
type sockets []socket

// readSockets returns none on other systems than Linux.
func readSockets() sockets {
	var table sockets
	// A list that changes while it is read can lack a socket that was there all the time, so each is read twice.
	for _, file := range []string{"tcp", "tcp6", "tcp", "tcp6"} {
		text, _ := os.ReadFile("/proc/net/" + file)
		table = append(table, parseSockets(string(text))...)
	}
	return table
}

// parseSockets reads the format of /proc/net/tcp, which proc_net(5) describes.
func parseSockets(text string) sockets {
	const local, remote, state, inode = 1, 2, 3, 9
	const established = "01"
	var table sockets
	for line := range strings.Lines(text) {
		if fields := strings.Fields(line); len(fields) > inode && fields[state] == established {
			table = append(table, socket{ends{parseAddress(fields[local]), parseAddress(fields[remote])}, fields[inode]})
		}
	}
	return table
}

// parseAddress reads "0100007F:2290", in which the address consists of 32-bit numbers. An address that is not valid matches no other.
func parseAddress(text string) netip.AddrPort {
	host, port, _ := strings.Cut(text, ":")
	numbers, _ := hex.DecodeString(host)
	var bytes []byte
	for ; len(numbers) >= 4; numbers = numbers[4:] {
		bytes = binary.NativeEndian.AppendUint32(bytes, binary.BigEndian.Uint32(numbers))
	}
	ip, _ := netip.AddrFromSlice(bytes)
	number, _ := strconv.ParseUint(port, 16, 16)
	return plain(netip.AddrPortFrom(ip, uint16(number)))
}

func (table sockets) find(matches func(socket) bool) (_ socket, found bool) {
	if at := slices.IndexFunc(table, matches); at >= 0 {
		return table[at], true
	}
	return socket{}, false
}

func (table sockets) has(e ends) bool {
	_, found := table.find(func(s socket) bool { return s.ends == e })
	return found
}
