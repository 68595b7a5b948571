package freeport

import (
	"errors"
	"runtime"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

func acceptAny(int) error { return nil }

func mustReserve(t *testing.T) *Reservation {
	t.Helper()
	r, err := Reserve(acceptAny)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(r.Release)
	return r
}

func TestReservationsShareNoPort(t *testing.T) {
	owners := map[int]int{}
	for server := range 150 {
		r := mustReserve(t)
		for _, offset := range Offsets {
			if owner, isUsed := owners[r.Port+offset]; isUsed {
				t.Errorf("the servers %d and %d have both got the port %d", owner, server, r.Port+offset)
			}
			owners[r.Port+offset] = server
		}
	}
}

func TestAReservationHoldsForOtherProcesses(t *testing.T) {
	if runtime.GOOS != "linux" {
		testenv.Missing(t, "the abstract sockets of Linux")
	}

	r := mustReserve(t)
	reserved.Clear() // another process does not see this map

	if _, isReserved := reserve(r.Port + 1); isReserved {
		t.Errorf("expected no reservation of %d, whose gRPC port is the cluster port of %d", r.Port+1, r.Port)
	}
}

func TestPortsThatDoNotWorkAreReleased(t *testing.T) {
	inUse := errors.New("in use")
	_, err := Reserve(func(int) error { return inUse })
	if !errors.Is(err, inUse) {
		t.Errorf("expected the error of the last attempt, found %v", err)
	}

	for port := range reserved.Range {
		t.Errorf("expected no reserved port, found %d", port)
	}
}
