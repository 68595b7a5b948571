package testenv

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

func TestAClosedAddressRefusesClientsAndServers(t *testing.T) {
	address := ClosedAddress(t)
	if _, err := new(net.Dialer).DialContext(t.Context(), "tcp", address); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("expected a client to be refused, found %v", err)
	}
	if _, err := new(net.ListenConfig).Listen(t.Context(), "tcp", address); !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("expected that no server gets the port, found %v", err)
	}
}
