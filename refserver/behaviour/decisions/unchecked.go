package decisions

import "slices"

// unchecked are the decisions of naming on which no conformance check depends, by the reason for that.
var unchecked = map[string][]string{
	"it is how line 1.4 is built, and gives results within the same limits": {
		"Heartbeat.ChecksServices", "HealthChecks.TaskPerCluster", "Datagrams.Pollers", "Datagrams.PollerPeriod",
	},
	"the request that shows it damages real servers": {
		"Heartbeat.ExpiryNeedsAddress", "Heartbeat.FullBeatNeedsAddress", "Services.ListsGroupless", "Datagrams.NeedsAddress",
	},
	"only input that no client library sends shows it": {
		"Heartbeat.FullBeatNullMetadata", "Heartbeat.InvalidIntervalIsZero", "Heartbeat.NullBeatFails", "Metadata.SkipsNulls",
		"Datagrams.NeedsMinorVersion", "Datagrams.SnapshotsAreOlder",
	},
	"it is a detail of line 1.4 that later lines do not have": {
		"Registration.SharesBeats", "Registration.KeepsID", "Registration.SmallIDs", "Registration.Apps",
		"Deregister.VainChanges", "View.KindOfInstance", "HealthChecks.CountsSurvive", "HealthChecks.AnnouncesFirstPass",
		"Services.DeleteWithdraws", "Services.ClusterSyntax",
	},
	"it changes only a text or property on which clients do not act": {
		"Services.NamesGroupApart", "View.DetailOfCluster", "View.CamelAllIPs", "Connections.ResetNamesConnection",
	},
	"it comes from the HTTP library of the server": {
		"HealthChecks.ResetContentCounts", "HealthChecks.Repeats", "HealthChecks.AcceptsGzip", "HealthChecks.ConnectionHeader",
	},
	"it needs an address that does not respond at all": {
		"HealthChecks.Timeout", "HealthChecks.DeafAtOnce",
	},
	"clients work with other values too": {
		"HealthChecks.FirstSpread", "Connections.Linger", "Connections.ResetWait", "Watch.Batch", "Watch.TrimPeriod",
	},
	"it shows only after minutes, or with megabytes of data": {
		"Connections.BlockedLimit", "Connections.Backlog", "Connections.SendErrorKeepsTimer", "Connections.MaxMessage",
		"Metadata.PersistentExpires",
	},
	"it needs settings or limits that concern all clients of the server": {
		"Connections.ShedsFirst", "Connections.ShedsFromAll", "Connections.LimitsClients", "Connections.LimitCountsServers",
		"Connections.RefusalResets", "Connections.TLS", "Watch.MaxPatterns", "Watch.MaxMatches",
	},
}

// whyUnchecked returns the reason why no check depends on a decision, empty if none is given.
func whyUnchecked(id string) string {
	for reason, ids := range unchecked {
		if slices.Contains(ids, id) {
			return reason
		}
	}
	return ""
}
