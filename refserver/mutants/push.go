package mutants

import (
	"math"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

// pushMutants returns servers that notify subscribers incorrectly.
func pushMutants() []Mutant {
	return []Mutant{
		mutant("push.no-registrations", "Registrations are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnRegistration = false }).
			mustFail("never", "change-pushed.{persistent-udp,persistent-grpc} steady-changes-pushed.{grpc,udp} own-changes-pushed.grpc").
			mayFail("acknowledged-not-repeated change-pushed clusters-replaced datagram-content newest-last polling-keeps-subscription subscribed-clusters",
				"last-change-pushed"),
		mutant("push.no-deregistrations", "Deregistrations are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnDeregistration = false }).
			mustFail("never", "change-pushed.{deregistration-udp,persistent-udp,persistent-grpc}"),
		mutant("push.late", "Changes are pushed after 2 s.",
			func(b *behaviour.Behaviour) { b.Push.Delay = 2 * time.Second }).
			mustFail("too-late", "change-pushed.{registration-udp,update-udp,recovery-udp,deregistration-udp} datagram-content.udp subscribed-clusters.udp").
			mayFail("acknowledged-not-repeated change-pushed newest-last own-changes-pushed polling-keeps-subscription steady-changes-pushed",
				"last-change-pushed"),
		mutant("push.no-updates", "Changes of operators are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnMetadata = false }).
			mustFail("too-late", "change-pushed.update-udp"),
		mutant("push.no-recovery", "Instances that become healthy are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnRecovery = false }).
			mustFail("never", "change-pushed.recovery-udp"),
		mutant("push.no-illness", "Instances that become unhealthy are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnUnhealthy = false }).
			mustFail("never", "unhealthy-pushed.udp").
			mayFail("change-pushed.recovery-udp"),
		mutant("push.no-expiry", "Instances that are removed for missing heartbeats are not pushed.",
			func(b *behaviour.Behaviour) { b.Push.OnExpiry = false }).
			mustFail("never", "removal-pushed.udp"),
		mutant("push.postponed", "Every change postpones the push of earlier ones.",
			func(b *behaviour.Behaviour) { b.Push.KeepsEarliestStart = false }).
			mustFail("too-late", "steady-changes-pushed.{grpc,udp}").
			mayFail("newest-last"),
		mutant("push.separate", "Every change is pushed at once.",
			func(b *behaviour.Behaviour) {
				b.Push.Delay = 0
				b.Push.Tick = time.Nanosecond
			}).
			mustFail("unexpected", "changes-merged.{grpc,udp}").
			mayFail("acknowledged-not-repeated"),
		mutant("push.twice", "Every push is sent again after a second.",
			func(b *behaviour.Behaviour) { b.Push.RepeatAfter = time.Second }).
			mustFail("unexpected", "newest-last.{grpc,udp,repeated-grpc} acknowledged-not-repeated.{grpc,udp}").
			mayFail("times-increase"),
		mutant("push.no-time", "Lists have the time 0.",
			func(b *behaviour.Behaviour) { b.View.TellsTime = false }).
			mustFail("missing", "times-increase.{grpc,udp}"),
		mutant("push.once", "Pushes are never repeated.",
			func(b *behaviour.Behaviour) {
				b.Push.Retries = false
				b.Datagrams.Sends = 1
			}).
			mustFail("never", "unacknowledged-repeated.grpc rejected-repeated.grpc datagram-repeated.udp"),
		mutant("push.all-clusters", "Pushes and lists contain the instances of all clusters.",
			func(b *behaviour.Behaviour) { b.View.ClusterFilter = false }).
			mustFail("never", "clusters-replaced.grpc subscribed-clusters.udp"),
		mutant("push.silent-subscription", "Subscriptions are not answered with a push.",
			func(b *behaviour.Behaviour) { b.Push.OnFirstSubscribe = false }).
			mustFail("too-late", "new-subscription-pushed.grpc"),
		mutant("push.forgotten-subscribers", "Clients over HTTP are forgotten after 2 s.",
			func(b *behaviour.Behaviour) { b.Cleaning.ClientExpiry = 2 * time.Second }).
			mustFail("never", "polling-keeps-subscription.udp").
			mayFail("acknowledged-not-repeated change-pushed datagram-content removal-pushed subscribed-clusters unhealthy-pushed"),
		mutant("push.eternal-subscribers", "Subscribers over UDP are never forgotten.",
			func(b *behaviour.Behaviour) { b.Cleaning.IdleClientExpiry = time.Hour }).
			mustFail("unexpected", "subscription-expires.udp"),
		mutant("push.list-as-object", "Datagrams contain the list as an object.",
			func(b *behaviour.Behaviour) { b.Datagrams.ListAsText = false }).
			mustFail("never", "datagram-content.udp"),
		mutant("push.uncompressed", "Datagrams are not compressed.",
			func(b *behaviour.Behaviour) { b.Datagrams.CompressFrom = math.MaxInt }).
			mustFail("never", "long-datagram-compressed.udp"),
		mutant("push.other-interval", "Lists tell clients to read them again after 5 s.",
			func(b *behaviour.Behaviour) { b.View.CacheMillis = 5 * time.Second }).
			mustFail("wrong-body", "poll-interval.udp"),
		mutant("push.first-change-only", "A push omits the changes that came while it was delayed.",
			func(b *behaviour.Behaviour) { b.Push.SendsFirstChange = true }).
			mustFail("never", "last-change-pushed.{grpc,udp}").
			mayFail("clusters-replaced removal-pushed"),
		mutant("push.short-poll-interval", "Readers without pushes are told to read sooner, as in line 1.4.",
			func(b *behaviour.Behaviour) { b.View.ReadersCacheLess = true }).
			mustFail("wrong-body", "poll-interval.udp"),
		mutant("push.late-retry", "A failed push is repeated after a minute.",
			func(b *behaviour.Behaviour) { b.Push.RetryDelay = time.Minute }).
			mustFail("never", "{unacknowledged,rejected}-repeated.grpc"),
		mutant("push.long-wait", "A push waits 40 s for its acknowledgement.",
			func(b *behaviour.Behaviour) { b.Push.AckTimeout = 40 * time.Second }).
			mustFail("never", "unacknowledged-repeated.grpc"),
		mutant("push.long-wait-over-udp", "A datagram waits 80 s for its acknowledgement.",
			func(b *behaviour.Behaviour) { b.Datagrams.AckTimeout = 80 * time.Second }).
			mustFail("never", "datagram-repeated.udp"),
		mutant("push.none-over-udp", "Subscribers over UDP get no pushes, as in line 3.2.",
			func(b *behaviour.Behaviour) { b.Datagrams.Pushes = false }).
			mustFail("never", "change-pushed.registration-udp").
			mayFail("naming.push"),
		mutant("push.second-unsubscription-fails", "Unsubscribing fails without a subscription.",
			func(b *behaviour.Behaviour) { b.Push.EndNeedsSubscription = true }).
			mustFail("wrong-type", "repeated-unsubscription.grpc"),
	}
}
