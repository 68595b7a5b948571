package decisions

import "slices"

// unchecked are the decisions of naming on which no conformance check depends, by the reason for that.
var unchecked = map[string][]string{
	"it is how line 1.4 is built, and gives results within the same limits": {
		"Heartbeat.ChecksServices", "HealthChecks.TaskPerCluster", "Datagrams.PollerPeriod",
	},
	"the request that shows it damages real servers": {
		"Heartbeat.ExpiryNeedsAddress", "Heartbeat.FullBeatNeedsAddress", "Services.ListsGroupless", "Datagrams.NeedsAddress",
	},
	"it needs an address that does not respond at all": {"HealthChecks.DeafAtOnce"},
	"it frees resources that clients no longer use":    {"Connections.Linger", "Watch.TrimPeriod"},
	"it shows only with megabytes of data": {
		"Connections.BlockedLimit", "Connections.Backlog", "Connections.SendErrorKeepsTimer", "Requests.ResetsOversized",
	},
	"it needs settings or limits that concern all clients of the server": {
		"Connections.ShedsFirst", "Connections.ShedsFromAll", "Connections.LimitsClients", "Connections.LimitCountsServers",
		"Connections.RefusalResets", "Connections.TLS", "HTTP.ContextPath",
	},
	"without it, checks are undeclared or untestable instead of failing": {
		"HTTP.ServesV2", "HTTP.ServesLoader", "Requests.Batches", "Requests.ReportsLimits",
	},
	"only some releases of line 2.0 have it": {"HTTP.ServesEarlyV2"},
	"only other servers see it": {
		"Requests.BetweenServers", "Requests.AsksIdentity", "Requests.DistroFailureSucceeds",
	},
	"it changed within Nacos 3, and only the recordings of real servers show it": {
		"Registration.RefusesBlankIP", "Connections.BlankSubscriptionCode", "HTTP.OmitsSwitchChecksum",
	},
	"it is not part of naming": {"Requests.MCP", "Requests.Agents", "Requests.ConditionalQueries"},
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
