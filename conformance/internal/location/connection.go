package location

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"sync/atomic"
	"syscall"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// connection is open, and has carried a request. So a relay has connected to the server for it.
type connection struct {
	*wire.HTTPClient
	socket net.Conn
}

func openConnection(ctx context.Context, t *fixtures.Target) (connection, error) {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	dial, last := watchDial(t.Dial)
	options := t.HTTPOptions()
	options.Dial = dial
	client := wire.NewHTTPClient(options)
	if x := client.Do(ctx, api.V1.GetState().HTTPRequest); x.Status == 0 {
		client.Close()
		return connection{}, errors.New(x.Err)
	}
	return connection{client, last()}, nil
}

// watchDial returns a dialer, and a function that returns its last connection.
func watchDial(dial fixtures.DialFunc) (_ fixtures.DialFunc, last func() net.Conn) {
	var dialled atomic.Pointer[net.Conn]
	watched := func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		if err == nil {
			dialled.Store(&conn)
		}
		return conn, err
	}
	return watched, func() net.Conn { return *dialled.Load() }
}

// ends are the addresses of a connection.
type ends struct{ local, remote netip.AddrPort }

// endsOf returns zero addresses for a connection that is not over IP.
func endsOf(conn net.Conn) ends {
	local, _ := netip.ParseAddrPort(conn.LocalAddr().String())
	remote, _ := netip.ParseAddrPort(conn.RemoteAddr().String())
	return ends{plain(local), plain(remote)}
}

// plain returns the address in the form in which addresses are compared.
func plain(address netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(address.Addr().Unmap().WithZone(""), address.Port())
}

// isSystem reports whether the connection is a socket of the operating system, or wraps one.
func isSystem(conn net.Conn) bool {
	if wrapper, wraps := conn.(interface{ NetConn() net.Conn }); wraps {
		return isSystem(wrapper.NetConn())
	}
	_, is := conn.(syscall.Conn)
	return is
}
