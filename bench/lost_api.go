package bench

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// comparedAPIs are the APIs that a new build must keep, whether or not a scenario uses them. An API precedes its parts.
var comparedAPIs = []struct{ feature, name, partOf string }{
	{feature: fixtures.GRPC, name: "gRPC port"},
	{feature: fixtures.GRPCBatch, name: "batch registration over gRPC", partOf: fixtures.GRPC},
	{feature: fixtures.HTTPv1, name: "HTTP API v1"},
	{feature: fixtures.HTTPv1Admin, name: "HTTP API v1 for administrators", partOf: fixtures.HTTPv1},
	{feature: fixtures.HTTPv2, name: "HTTP API v2"},
	{feature: fixtures.HTTPv3, name: "HTTP API v3"},
	{feature: fixtures.HTTPv3Admin, name: "HTTP API v3 for administrators", partOf: fixtures.HTTPv3},
}

// LostAPIs returns a sentence for each API that only the new server lacks, unless its release has removed that API.
func LostAPIs(old, next fixtures.Source) (sentences []string) {
	version := cmp.Or(next.Target().Version, fixtures.UnknownVersion)
	isLost := map[string]bool{}

	for _, a := range comparedAPIs {
		if isLost[a.partOf] || wasRemoved(a.feature, old.Target().Version, version) {
			continue
		}

		isLost[a.feature] = old.Feature(a.feature) == fixtures.Answered && next.Feature(a.feature) != fixtures.Answered
		if isLost[a.feature] {
			sentences = append(sentences, fmt.Sprintf(
				"expected the APIs of the old server, found no %s on the new server (version %s): turn it on, or check the order of the servers",
				a.name, version))
		}
	}
	return sentences
}

// wasRemoved reports whether Nacos has removed a feature on the way from an old version to a later version.
func wasRemoved(feature, oldVersion, newVersion string) bool {
	old, _ := release.Find(oldVersion)
	next, isKnown := release.Find(newVersion)
	reported, _ := release.Parse(newVersion)

	isOfNacos := isKnown && release.Matches(next.Version, fmt.Sprint(reported.Major))
	if !isOfNacos || next.Has(feature) {
		return false
	}

	// Within a line, only a setting or a plugin can make the difference.
	isOfLaterLine := release.Compare(newVersion, oldVersion) > 0 && next.Line != old.Line
	existedEarlier := slices.ContainsFunc(release.All(), func(r release.Release) bool {
		return r.Has(feature) && release.Compare(r.Version, newVersion) < 0
	})
	return isOfLaterLine && existedEarlier
}
