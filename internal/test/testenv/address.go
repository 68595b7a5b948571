package testenv

import (
	"net"
	"testing"
)

// ClosedAddress returns a loopback address that refuses connections until the test ends.
//
// The port of a closed listener would not do, because the server of another test may get it next. The address is the client side of
// an open connection, which keeps the port and does not listen.
func ClosedAddress(t testing.TB) string {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })

	// With a local address, the port is bound, so the system gives it to no other connection either.
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}}
	conn, err := dialer.DialContext(t.Context(), "tcp", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn.LocalAddr().String()
}
