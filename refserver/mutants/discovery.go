package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// discoveryMutants returns servers whose lists are incorrect.
func discoveryMutants() []Mutant {
	return []Mutant{
		mutant("discovery.all-clusters", "Lists contain the instances of all clusters.",
			func(b *behaviour.Behaviour) { b.View.ClusterFilter = false }).
			mustFail("unexpected", "clusters-selected.{v1,v2,v3,grpc} subscription-clusters.grpc").
			mayFail("healthy-only pushed-clusters"),
		mutant("discovery.unhealthy-too", "The parameter healthyOnly is ignored.",
			func(b *behaviour.Behaviour) { b.View.HealthyOnly = false }).
			mustFail("unexpected", "healthy-only.{v1,v2,v3,grpc} naming.heartbeat.unhealthy-listed-by-default.{v1,v2}"),
		mutant("discovery.no-flags", "Instances in lists are neither enabled nor ephemeral.",
			func(b *behaviour.Behaviour) { b.View.ShowsFlags = false }).
			mustFail("wrong-body", "instance-data.{v1,v2,v3,grpc}"),
		mutant("discovery.no-time", "Lists of instances have the time 0.",
			func(b *behaviour.Behaviour) { b.View.TellsTime = false }).
			mustFail("wrong-body", "list-time.{v1,v2,grpc}"),
		mutant("discovery.disabled-hidden", "Administrators do not see disabled instances.",
			func(b *behaviour.Behaviour) { b.View.ShowsDisabledToAdmins = false }).
			mustFail("missing", "disabled-for-administrators.{v1,v3}"),
		mutant("discovery.count-of-page", "Service lists count the services of the page.",
			func(b *behaviour.Behaviour) { b.Services.CountsAll = false }).
			mustFail("wrong-body", "service-count.{v1,v2,v3,grpc}"),
		mutant("discovery.one-page", "Every page of a service list is the first one.",
			func(b *behaviour.Behaviour) { b.Services.Pages = false }).
			mustFail("wrong-body", "service-pages.{v1,v2,v3,grpc}"),
		mutant("discovery.all-clusters-pushed", "Pushes contain the instances of all clusters.",
			func(b *behaviour.Behaviour) { b.Push.SubscriberClusters = false }).
			mustFail("never", "pushed-clusters.grpc"),
		mutant("discovery.disabled-pushed", "Pushes and lists contain disabled instances.",
			func(b *behaviour.Behaviour) { b.View.HidesDisabled = false }).
			mustFail("never", "enabled-state-pushed.grpc").
			mayFail("clusters-selected healthy-only"),
		mutant("discovery.watch-ignored", "Clients cannot watch patterns of services.",
			func(b *behaviour.Behaviour) { b.Watch.Served = false }).
			ofLine(behaviour.Line30).
			mustFail("never", "watched-services.grpc"),
		mutant("discovery.subscribers-lost", "One unsubscription removes every subscriber.",
			func(b *behaviour.Behaviour) { b.Push.EndsForAll = true }).
			mustFail("wrong-body", "subscribers-listed.grpc"),
		mutant("discovery.watch-unfinished", "The end of the existing services of a pattern comes after a minute.",
			func(b *behaviour.Behaviour) { b.Watch.FinishDelay = time.Minute }).
			ofLine(behaviour.Line30).
			mustFail("never", "watch-finished.grpc"),
		mutant("discovery.watch-late", "The existing services of a pattern come after a minute.",
			func(b *behaviour.Behaviour) { b.Watch.SyncDelay = time.Minute }).
			ofLine(behaviour.Line30).
			mustFail("never", "watched-services.grpc"),
		mutant("discovery.own-id-ignored", "The server replaces the id that a client gives its instance.",
			func(b *behaviour.Behaviour) { b.Requests.IgnoresInstanceID = true }).
			mustFail("wrong-body", "own-instance-id.grpc"),
	}
}
