package netswitch

import (
	"encoding/binary"
	"net/netip"
)

// frame is an Ethernet frame.
type frame []byte

const (
	maxFrame                 = 1 << 16
	ethernetHeader, ipHeader = 14, 20
	typeIPv4                 = 0x0800
	protocolTCP, protocolUDP = 6, 17
)

// destination returns the zero address unless the frame has an IPv4 packet.
func (f frame) destination() netip.Addr {
	if len(f) < ethernetHeader+ipHeader || binary.BigEndian.Uint16(f[12:]) != typeIPv4 {
		return netip.Addr{}
	}
	return netip.AddrFrom4([4]byte(f[ethernetHeader+16:]))
}

// hasPort reports whether an IPv4 packet is from or to a port of TCP or UDP.
func (f frame) hasPort(port int) bool {
	ip := f[ethernetHeader:]
	header := 4 * int(ip[0]&0x0f)
	fragmentOffset := binary.BigEndian.Uint16(ip[6:]) & 0x1fff
	protocol := ip[9]
	if protocol != protocolTCP && protocol != protocolUDP || fragmentOffset != 0 || len(ip) < header+4 {
		return false
	}
	return int(binary.BigEndian.Uint16(ip[header:])) == port || int(binary.BigEndian.Uint16(ip[header+2:])) == port
}
