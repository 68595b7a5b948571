package behaviour

// line32 returns Nacos 3.2 as differences from 3.1: it removes the v1 and v2 API.
func line32() Behaviour {
	b := line31()
	b.Server.Version = "3.2.4"
	b.API.OpensClient = false
	b.API.RemovesDeprecated = true
	b.Datagrams.Pushes = false
	b.Cluster.ForwardsV2 = true
	b.Connections.Abilities = append(b.Connections.Abilities, "agentCardV1")
	b.Services.PersistentHealth = true
	b.V3 = V3{
		EnvelopesChecks: true, ListsAllClusters: true, ConsoleChecksPages: true, ConsoleDeregisters: true, UpdatesMetadata: true,
		ServesGrays: true, KeepsNamespaces: true, TellsCompleteMetrics: true, ChecksOperations: true,
	}
	b.ConfigHTTP.TagSearchTellsMD5 = true
	b.Config.GrayCASWrites = true
	b.Config.KeepsDescription = true
	b.Auth.EnvelopesRefusals = true
	b.Auth.UnknownUserFails = false
	b.Auth.SwallowsFailures = false
	b.Auth.GuardsAccounts = true
	return b
}
