package supervisor

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"syscall"

	"github.com/safchain/ethtool"
	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

const innerDevice = "eth0"

// setUpNetwork makes a veth pair, gives one end the address, and returns a packet socket on the other. A TUN device would be
// simpler, but often only root can open one.
//
// All supervisors have the same hardware address and no ARP, so the frames of one are right for any other.
func setUpNetwork(address netip.Prefix) (*os.File, error) {
	attributes := netlink.NewLinkAttrs()
	attributes.Name = innerDevice
	attributes.HardwareAddr = net.HardwareAddr{2, 0, 0, 0, 0, 1}
	inner := netlink.NewVeth(attributes)
	inner.PeerName = "switch"
	if err := netlink.LinkAdd(inner); err != nil {
		return nil, err
	}
	outer, err := netlink.LinkByName(inner.PeerName)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(
		disableOffloads(inner.Name),
		netlink.LinkSetARPOff(inner),
		setAddress(address),
		netlink.LinkSetUp(&netlink.Device{LinkAttrs: netlink.LinkAttrs{Name: "lo"}}),
		netlink.LinkSetUp(outer),
		netlink.LinkSetUp(inner),
	); err != nil {
		return nil, err
	}
	return packetSocket(outer.Attrs().Index)
}

// setAddress replaces the address of the inner device.
func setAddress(address netip.Prefix) error {
	device, err := netlink.LinkByName(innerDevice)
	if err != nil {
		return err
	}

	earlier, err := netlink.AddrList(device, netlink.FAMILY_V4)
	for _, a := range earlier {
		err = errors.Join(err, netlink.AddrDel(device, &a))
	}

	return cmp.Or(
		err,
		unix.Sethostname([]byte(address.Addr().String())), // Java looks its name up, and there is no DNS
		netlink.AddrAdd(device, &netlink.Addr{IPNet: &net.IPNet{IP: address.Addr().AsSlice(), Mask: net.CIDRMask(address.Bits(), 32)}}),
	)
}

// disableOffloads makes the kernel compute checksums, which also makes it split large segments.
func disableOffloads(device string) error {
	tool, err := ethtool.NewEthtool()
	if err != nil {
		return err
	}
	defer tool.Close()
	return tool.Change(device, map[string]bool{"tx-checksum-ip-generic": false})
}

func packetSocket(device int) (*os.File, error) {
	file, err := socket(unix.AF_PACKET, unix.SOCK_RAW)
	if err != nil {
		return nil, err
	}
	const buffer = 4 << 20 // for bursts; without root the system may grant less
	fd := int(file.Fd())
	if unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, buffer) != nil {
		_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUF, buffer)
	}
	ipv4 := binary.NativeEndian.Uint16(binary.BigEndian.AppendUint16(nil, unix.ETH_P_IP))
	if err := unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: ipv4, Ifindex: device}); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}

func socket(family, kind int) (*os.File, error) {
	fd, err := unix.Socket(family, kind|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, os.NewSyscallError("socket", err)
	}
	return os.NewFile(uintptr(fd), "socket"), nil
}

// Control is for net.Dialer and net.ListenConfig. It replaces their new socket by one in the network of the supervisor.
func (s *Supervisor) Control(network, _ string, conn syscall.RawConn) error {
	kind, known := map[string]int{"tcp4": unix.SOCK_STREAM, "udp4": unix.SOCK_DGRAM}[network]
	if !known {
		return fmt.Errorf("expected TCP or UDP over IPv4, found %s", network)
	}
	file, err := s.call(request{Op: opSocket, SocketType: kind})
	if err != nil {
		return err
	}
	defer file.Close()
	var failure error
	err = conn.Control(func(fd uintptr) { failure = unix.Dup3(int(file.Fd()), int(fd), unix.O_CLOEXEC) })
	return errors.Join(err, failure)
}
