package behaviour

// line33 returns Nacos 3.3 as differences from 3.2. They come from its source: no server of this line was recorded.
func line33() Behaviour {
	b := line32()
	b.Server.Version = "3.3.0"
	b.Connections.Abilities = append(b.Connections.Abilities, "mcpDraftRelease", "radV1", "radWatchV1")
	b.Requests.ConditionalQueries = true
	b.Locks.HaveOwners = true
	b.Server.GuardsClients = true
	return b
}
