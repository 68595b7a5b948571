package client

import (
	"encoding/json"

	"github.com/nacos-tck/nacos-tck/wire"
)

// NotApplicable is the name of the value with the reason why the checks of a scenario do not apply to its server.
const NotApplicable = "not applicable"

// Applies returns the condition. If it is false, the checks of the scenario are inapplicable for the reason, and the scenario should
// return. It is for what operators may switch off; what a server must have is for Require.
func (s *Session) Applies(condition bool, reason string) bool {
	if condition || s.rehearsal != nil {
		return true
	}
	s.rec.Fact(NotApplicable, reason)
	return false
}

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
