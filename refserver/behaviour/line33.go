package behaviour

// line33 returns Nacos 3.3 as differences from 3.2. The line follows the recordings of a snapshot from three months before 3.3.0,
// except where the documents of the release say otherwise.
func line33() Behaviour {
	b := line32()
	b.HTTP.TellsCharset = false
	b.HTTP.OmitsSwitchChecksum = true
	b.Framework.OmitsMessages = true
	b.Framework.NamesRequests = true
	b.Framework.TooLargeText = "Content Too Large"
	b.Registration.RefusesBlankIP = true
	b.Requests.NamesClass = true
	b.Requests.NoInstanceText = "Required parameter 'instance' is missing."
	b.Locks.HaveOwners = true
	b.Config.LabelRemovalFails = false

	// The snapshot lacks what follows.
	b.Server.Version = "3.3.0"
	b.Server.GuardsClients = true
	b.Connections.Abilities = append(b.Connections.Abilities, "mcpDraftRelease", "radV1", "radWatchV1")
	b.Requests.ConditionalQueries = true
	b.V3.KeepsNamespaces = true
	b.V3.CountsPagesExactly = true
	b.Auth.GuardsAccounts = true
	b.Auth.RefusesLoginsWithText = true
	b.Auth.UnknownUserFails = false
	return b
}
