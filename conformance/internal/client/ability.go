package client

import (
	"encoding/json"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Announces reports whether the server has named an ability when it acknowledged the setup. Clients use no other.
func (c *Connection) Announces(ability string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.received {
		var ack struct{ AbilityTable map[string]bool }
		if m.Type == wire.TypeOf(wire.SetupAckRequest{}) && json.Unmarshal([]byte(m.Body), &ack) == nil {
			return ack.AbilityTable[ability]
		}
	}
	return false
}
