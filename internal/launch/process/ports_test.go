package process

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/session/freeport"
)

func TestServersThatStartTogetherShareNoPort(t *testing.T) {
	lastOwner := map[int]int{}
	for server := range 300 {
		address, err := FreeAddress()
		if err != nil {
			t.Fatal(err)
		}

		for _, offset := range freeport.Offsets {
			port := int(address.Port()) + offset
			if owner, isUsed := lastOwner[port]; isUsed && server-owner <= len(recent.reservations) {
				t.Errorf("the servers %d and %d have both got the port %d", owner, server, port)
			}
			lastOwner[port] = server
		}
	}
}
