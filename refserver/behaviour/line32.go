package behaviour

// line32 returns Nacos 3.2 as differences from 3.1: it removes the v1 and v2 API.
func line32() Behaviour {
	b := line31()
	b.Server.Version = "3.2.2"
	b.Server.StateHasModules = true
	b.HTTP.TellsCharset = true
	b.Framework.RefusesLargeForms = true
	b.Framework.TooLargeText = "Payload Too Large"
	b.API.OpensClient = false
	b.API.RemovesDeprecated = true
	b.API.HidesFailures = false
	b.HealthChecks.Repeats = false
	b.Datagrams.Pushes = false
	b.Cluster.ForwardsV2 = true
	b.Connections.Abilities = append(b.Connections.Abilities, "agentCardV1")
	b.Connections.BlankSubscriptionCode = 400
	b.Services.PersistentHealth = true
	b.V3 = V3{
		EnvelopesChecks: true, ListsAllClusters: true, ConsoleChecksPages: true, ConsoleDeregisters: true, UpdatesMetadata: true,
		ServesGrays: true, TellsCompleteMetrics: true, ChecksOperations: true, ListsDescriptions: true, ConsoleRedirects: true,
		NamingRefusesUnknownRoutes: true, NamingListsCauses: true, NamingIgnoresPostForms: true, ConsoleExportsWithoutIDs: true,
		SubscribersHaveAppLabel: true, KeepsCreationTime: true,
	}
	b.ConfigHTTP.TagSearchTellsMD5 = true
	b.Config.GrayCASWrites = true
	b.Config.EscapesUnderscore = true
	b.Config.KeepsDescription = true
	b.Config.LabelRemovalFails = true
	b.Auth.EnvelopesRefusals = true
	b.Auth.SwallowsFailures = false
	b.Auth.UnknownUserPageText = "Forbidden"
	b.Auth.ReadersGetInstance = true
	b.Auth.Passwords = PasswordsByAdministrator
	return b
}
