package mutants

import "github.com/nacos-tck/nacos-tck/refserver/behaviour"

// selectionMutants returns servers that give clients wrong instances or weights.
func selectionMutants() []Mutant {
	return []Mutant{
		mutant("selection.cluster-substring", "A cluster filter selects every cluster whose name is a part of it.",
			func(b *behaviour.Behaviour) { b.View.MatchesClusterParts = true }).
			mustFail("unexpected", "exact-cluster-names.{v1,v2,v3,grpc}"),
		mutant("selection.any-case", "Names of services that differ only in case are equal.",
			func(b *behaviour.Behaviour) { b.Services.IgnoresCase = true }).
			mustFail("unexpected", "exact-service-names.{v1,v2,v3,grpc}"),
		mutant("selection.zero-weight-lost", "Lists show the weight 0 as the default weight.",
			func(b *behaviour.Behaviour) { b.View.ZeroWeightIsDefault = true }).
			mustFail("wrong-body", "registered-weight.{v1,v2,v3,grpc} updated-weight.{v1,v2,v3,grpc}").
			mayFail("weight-pushed"),
		mutant("selection.stays-disabled", "A disabled instance stays disabled when it registers again.",
			func(b *behaviour.Behaviour) { b.Registration.KeepsDisabled = true }).
			mustFail("missing", "registration-disables.{v1,v2,v3,grpc}"),
		mutant("selection.weights-not-pushed", "Pushes show all instances with the default weight.",
			func(b *behaviour.Behaviour) { b.Push.OmitsWeights = true }).
			mustFail("never", "weight-pushed.grpc-{registered,updated} data-pushed.grpc"),
		mutant("selection.one-push-for-all", "All subscribers of a service get the clusters of one of them.",
			func(b *behaviour.Behaviour) { b.Push.SharesViews = true }).
			mustFail("never", "clusters-of-each-subscriber.grpc").
			mayFail("clusters-named data-pushed"),
		mutant("selection.clusters-unnamed", "Pushes omit the cluster filter of the subscription.",
			func(b *behaviour.Behaviour) { b.Push.OmitsClusters = true }).
			mustFail("never", "clusters-named.grpc"),
		mutant("selection.subscription-healthy-only", "The response to a subscription omits unhealthy instances.",
			func(b *behaviour.Behaviour) { b.View.SubscribingOmitsUnhealthy = true }).
			mustFail("wrong-body", "subscription-has-unhealthy.grpc"),
		mutant("selection.subscription-with-disabled", "The response to a subscription contains disabled instances, as in line 2.0.",
			func(b *behaviour.Behaviour) { b.Requests.SubscribingListsDisabled = true }).
			mustFail("wrong-body", "subscription-omits-disabled.grpc"),
		mutant("selection.short-lists", "Lists end after 100 instances.",
			func(b *behaviour.Behaviour) { b.View.MaxHosts = 100 }).
			mustFail("wrong-body", "long-list.grpc-{query,list}").
			mayFail("long-list-pushed"),
		mutant("selection.short-pushes", "Pushes and lists end after 128 instances.",
			func(b *behaviour.Behaviour) { b.View.MaxHosts = 128 }).
			mustFail("never", "long-list-pushed.grpc").
			mayFail("long-list"),
		mutant("selection.no-second-page", "Lists end after two instances.",
			func(b *behaviour.Behaviour) { b.View.MaxHosts = 2 }).
			mustFail("wrong-body", "instance-pages.v1").
			mayFail("clusters-of-each-subscriber data-pushed exact-cluster-names long-list long-list-pushed"),
		mutant("selection.disabled-listed", "Lists contain disabled instances.",
			func(b *behaviour.Behaviour) { b.View.HidesDisabled = false }).
			mustFail("unexpected", "parameter-enable.v1 registration-disables.{v1,v2,v3,grpc}").
			mayFail("clusters-of-each-subscriber subscription-omits-disabled"),
	}
}
