package behaviour

import "time"

// line30 returns Nacos 3.0 as differences from 2.5: it adds the v3 API and disables most of the older ones.
func line30() Behaviour {
	b := line25()
	b.Server.Version = "3.0.3"
	b.Server.AccessLogUnit = time.Microsecond
	b.Datagrams.SnapshotsAreOlder = true
	b.Connections = connections30()
	b.Requests = requests30()
	b.Watch = watch30()
	b.Locks = locks30()
	b.View.CamelAllIPs = true
	b.API = API{
		V3: true, OwnConsole: true, OpensClient: true,
		HidesFailures: true, SummarizesClients: true, LosesHosts: true, TellsRights: true, CamelCasesIP: true, ConnectionsHaveNamespaceID: true,
		EndsCatalog: true,
	}
	b.Framework = Framework{
		Hardens: true, NamesEndpoints: true, RefusesMethods: true, NamesArguments: true, PagesErrors: true, PagesStatuses: true, RedactsSource: true,
		KeepsFirstError: true, ListsTypes: true, BindsBrackets: true, RefusesUploads: true,
	}
	b.V3.SubscribersHaveAppLabel = true
	b.Metadata.SkipsNulls = true
	b.Services.NamesGroupApart = true
	b.HTTP.SecuresAnswers = false
	b.HTTP.RenamesVersions = true
	b.HealthChecks.Repeats = true
	b.HealthChecks.FollowsRedirects = true
	b.HealthChecks.ResetContentCounts = false
	b.HealthChecks.DeafAtOnce = false
	b.HealthChecks.ConnectionHeader = "keep-alive"
	n := &b.Namespaces
	n.DefaultID = "public"
	n.CustomType = 1
	n.ReservesDefault = true
	n.ReservedText = "namespaceId [%s] is default namespace id and already exist."
	b.Config = config30()
	b.ConfigHTTP = configHTTP30()
	b.Metrics = metrics30()
	b.Operations.RaftGroups += ",lock_acquire_service_v2"
	b.Auth = auth30()
	b.Cluster = cluster30()
	return b
}
