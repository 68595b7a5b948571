package behaviour

// line22 returns Nacos 2.2, the first line with the v2 API and without an upgrade from 1.x, as differences from 2.0. Most of them are
// what line 2.5 does.
func line22() Behaviour {
	b, later := line20(), line25()
	b.Server.Version = "2.2.3"
	b.Upgrade = Upgrade{}
	b.V1 = later.V1
	b.Framework = later.Framework
	b.Raft = later.Raft
	b.Cluster = later.Cluster
	b.Registration.ChecksIntervals = true
	b.Registration.ChecksCluster = true
	b.Push.SubscriberClusters = true
	b.View.AssumesEphemeral = false
	b.http22()
	b.grpc22()
	b.configs22()
	b.accounts22()

	b.Operations = later.Operations
	o := &b.Operations
	o.GrayIDs = false
	o.QueriesDerby = true
	o.RaftGroups = line20().Operations.RaftGroups
	b.Namespaces.ListsDescriptions = true
	b.Namespaces.UnknownText = later.Namespaces.UnknownText
	return b
}

func (b *Behaviour) http22() {
	h := &b.HTTP
	h.ServesV2 = true
	h.ServesEarlyV2 = false
	h.ChecksGroupedNames = true
	h.NamesMethodParameters = true
	h.TellsCharset = false
	h.SecuresAnswers = true
	h.ExplainsUnacceptable = false
	h.UnreadableAccept = 0
	b.V1.ProbeSwitches = false
	b.V1.BatchSwitch = true
	b.V1.CSharpSwitch = false
}

func (b *Behaviour) grpc22() {
	c, r := &b.Connections, &b.Requests
	c.EchoesVerb = true
	c.TLS = true
	c.DetectionPeriod = 0
	c.RuntimeErrorsKeepCodes = true
	r.Batches = true
	r.ChecksInstances = true
	r.NoInstanceText = requests25().NoInstanceText
	r.NamesClass = false
	r.SubscribingListsDisabled = false
	r.ReportsLimits = false
	r.BetweenServers = requests25().BetweenServers
}

func (b *Behaviour) configs22() {
	c, h := &b.Config, &b.ConfigHTTP
	c.PlainChecks = false
	c.NamesTenants = true
	c.BetaKeepsAddresses = false
	c.ReadsStored = false
	h.TellsEncryption = true
	h.ReadsUser = true
	h.BetaFound = configHTTP25().BetaFound
	h.ComparesNamespace = true
	h.HistoryRefusal = configHTTP25().HistoryRefusal
	h.HearsMembers = false
}

func (b *Behaviour) accounts22() {
	b.Auth = auth25()
	a := &b.Auth
	a.SeedsAdministrator = true
	a.ReservesAdministrator = false
	a.RefusesBoundRole = false
	a.GuardsOperations = false
	a.LiteralNamespaceOverGRPC = true
}
