package served

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// APIs returns the requests of clients that have worked at some node in the first snapshot, as the nodes of the second answer them.
func APIs(before, after snapshot.Snapshot) []seed.ClientAPI {
	return slices.DeleteFunc(slices.Clone(after.About().ClientAPIs), func(now seed.ClientAPI) bool {
		return !slices.ContainsFunc(before.About().ClientAPIs, func(was seed.ClientAPI) bool {
			return was.Request == now.Request && was.Version == now.Version && was.Problem == ""
		})
	})
}

// DescribeAPI names a request: "listeners over HTTP v1".
func DescribeAPI(a seed.ClientAPI) string {
	if a.Version == "" {
		return a.Request
	}
	return a.Request + " over " + snapshot.ProtocolName(a.Version)
}

// ClosedFeatures returns the APIs over which no node gives data any more, with their names in ClientOptions.Unsupported.
func ClosedFeatures(apis []seed.ClientAPI) (features []string) {
	for _, v := range clientVersions {
		isOfVersion := func(a seed.ClientAPI) bool { return a.Version == v.Name && a.Request != forLogins }
		works := func(a seed.ClientAPI) bool { return isOfVersion(a) && a.Problem == "" }
		if slices.ContainsFunc(apis, isOfVersion) && !slices.ContainsFunc(apis, works) {
			features = append(features, v.Client)
		}
	}
	return features
}
