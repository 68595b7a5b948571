package mutants

import (
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// clusterMutants returns servers whose defects show only in a cluster.
func clusterMutants() []Mutant {
	const copies = "same-data deregistration-replicated connection-end-replicated unhealthy-replicated expiry-replicated remote-change-pushed"
	const forwarding = "writes-at-any-node beats-at-any-node same-answers"
	return []Mutant{
		mutant("cluster.members-down", "Members never report to each other, and stay DOWN.",
			func(b *behaviour.Behaviour) {
				b.Cluster.StartsUp = false
				b.Cluster.ReportInitial = time.Hour
			}).
			mustFail("wrong-body", "same-members.list").
			mayFail("registration-replicated", copies, forwarding),
		mutant("cluster.all-lead", "Each member shows itself as the leader.",
			func(b *behaviour.Behaviour) { b.Cluster.ShowsLeader = false }).
			mustFail("wrong-body", "one-leader.list"),
		mutant("cluster.no-sync", "Ephemeral instances reach the other members only after an hour.",
			func(b *behaviour.Behaviour) {
				b.Cluster.SyncDelay = time.Hour
				b.Cluster.VerifyPeriod = time.Hour
			}).
			mustFail("never", "registration-replicated.{v1,v2,v3,grpc} unhealthy-replicated.statuses").
			mayFail(copies, forwarding),
		mutant("cluster.removals-not-synced", "Members keep their copies of instances that were removed.",
			func(b *behaviour.Behaviour) { b.Cluster.SyncsRemovals = false }).
			mustFail("never", "deregistration-replicated.{v1,v2,v3,grpc} connection-end-replicated.grpc expiry-replicated.statuses writes-at-any-node.deregister-v1").
			mayFail("same-answers"),
		mutant("cluster.attributes-not-synced", "Copies of instances lose their weight and metadata.",
			func(b *behaviour.Behaviour) { b.Cluster.SyncsAttributes = false }).
			mustFail("wrong-body", "same-data.{v1,v2,v3,grpc} same-answers.all"),
		mutant("cluster.writes-not-applied", "Durable writes of other members are applied only after an hour.",
			func(b *behaviour.Behaviour) { b.Cluster.ApplyDelay = time.Hour }).
			mustFail("missing", "same-data.persistent").
			mayFail("same-answers persistent-replicated writes-in-order config-replicated remote-config-notified one-compare-and-set"),
		mutant("cluster.remote-changes-not-pushed", "Changes from other members are not pushed to subscribers.",
			func(b *behaviour.Behaviour) { b.Cluster.PushesRemoteChanges = false }).
			mustFail("never", "remote-change-pushed.grpc"),
		mutant("cluster.no-forwarding", "Writes over v1 stay at the member that receives them.",
			func(b *behaviour.Behaviour) { b.Cluster.ForwardsV1 = false }).
			mustFail("wrong-status", "one-owner.v1").
			mayFail(forwarding),
		mutant("cluster.no-forwarding-of-v3", "Writes over v3 stay at the member that receives them.",
			func(b *behaviour.Behaviour) { b.Cluster.ForwardsV2 = false }).
			ofLine(behaviour.Line32).
			mustFail("never", "newer-writes-at-any-node.v3"),
		mutant("cluster.owners-differ", "Members disagree about who is responsible for an instance.",
			func(b *behaviour.Behaviour) { b.Cluster.SortsOwners = false }).
			mustFail("wrong-body", "writes-at-any-node.register-v1 beats-at-any-node.v1").
			mayFail("registration-replicated persistent-replicated writes-in-order", copies, forwarding),
		mutant("cluster.writes-applied-late", "Durable writes of other members are applied after 4 s.",
			func(b *behaviour.Behaviour) { b.Cluster.ApplyDelay = 4 * time.Second }).
			mustFail("too-late", "persistent-replicated.{register,deregister,service} config-replicated.publish-remove").
			mayFail("same-answers same-data.persistent writes-in-order remote-config-notified one-compare-and-set"),
		mutant("cluster.writes-applied-twice", "Durable writes of other members are applied again after 4 s.",
			func(b *behaviour.Behaviour) { b.Cluster.ApplyAgainAfter = 4 * time.Second }).
			mustFail("unexpected", "writes-in-order.{persistent,config}").
			mayFail("same-answers"),
		mutant("cluster.remote-configs-not-notified", "Listeners are not told of configurations that were published at other members.",
			func(b *behaviour.Behaviour) { b.Cluster.NotifiesRemoteChanges = false }).
			mustFail("never", "remote-config-notified.grpc"),
		mutant("cluster.local-compare-and-set", "Each member compares casMd5 with its own state only.",
			func(b *behaviour.Behaviour) { b.Cluster.SharedCAS = false }).
			mustFail("wrong-code", "one-compare-and-set.grpc"),
	}
}
